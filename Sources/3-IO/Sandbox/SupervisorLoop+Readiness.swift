import Units

extension SupervisorLoop {
  /// The report of which limits this host enforces and how, and which it cannot enforce.
  /// `clusterctl doctor` matches some of the enforced entries by their text, also those of older
  /// workers.
  var readiness: SupervisorReport {
    var features: Set<WorkerFeature> = [.scratch]
    var enforced = ["CPU time, open files and file size of each process"]
    var unenforced: [String] = []
    if let problem = groups.problem, !groups.limitsMemory || !groups.limitsProcesses {
      unenforced.append(
        """
        \(SupervisorReport.controlGroups) (\(problem); to have the kernel enforce limits, run \
        the worker alone in a delegated control group, such as a systemd unit with Delegate=yes)
        """)
    }
    if groups.limitsMemory {
      features.insert(.memory)
      enforced.append("\(SupervisorReport.memoryLimit) by control group")
    } else {
      unenforced.append(
        "\(SupervisorReport.memoryLimit) (no writable control group; sampled every 10 to 100 ms)")
    }
    if groups.limitsProcesses {
      features.insert(.processes)
      enforced.append("\(SupervisorReport.processLimit) by control group")
    } else {
      unenforced.append(
        "\(SupervisorReport.processLimit) (no writable control group; sampled every 100 ms)")
    }
    if groups.limitsCPU {
      features.insert(.cpu)
      enforced.append("\(SupervisorReport.cpuShare) by control group")
    } else {
      unenforced.append(
        """
        \(SupervisorReport.cpuShare) (no writable control group; limited by pausing the \
        processes)
        """)
    }
    enforced.append("scratch space by sampling")
    enforced.append(
      groups.kills
        ? "termination of all processes by control group"
        : "termination of all processes by process tree")
    if let problem = isolation.sandboxProblem {
      unenforced.append("\(SupervisorReport.sandbox) (\(problem))")
    } else {
      features.insert(.sandbox)
      enforced.append("\(SupervisorReport.sandbox) by namespaces and Landlock")
    }
    let needed = isolation.hidden.needed.map { "\(SupervisorReport.neededFiles) \($0)" }
    if let problem = isolation.hidingProblem ?? needed {
      unenforced.append("\(SupervisorReport.hiddenFiles) (\(problem))")
    } else {
      enforced.append("\(SupervisorReport.hiddenFiles) by mount namespace")
    }
    return .ready(enforced: enforced, unenforced: unenforced, features: features)
  }
}
