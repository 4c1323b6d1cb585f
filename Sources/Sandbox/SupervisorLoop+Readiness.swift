import Units

extension SupervisorLoop {
  /// What this host can enforce and by which means, and what it cannot.
  var readiness: SupervisorReport {
    var features: Set<WorkerFeature> = [.scratch]
    var enforced = ["CPU time, open files and file size of each process"]
    var unenforced: [String] = []
    if let problem = groups.problem, !groups.limitsMemory || !groups.limitsProcesses {
      unenforced.append(
        "\(SupervisorReport.controlGroups) (\(problem); for limits that the kernel enforces, start the "
          + "worker alone in a delegated group, as systemd's Delegate=yes provides)")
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
      enforced.append("processes of the attempt by control group")
    } else {
      unenforced.append(
        "processes of the attempt (no writable control group; sampled every 100 ms)")
    }
    if groups.limitsCPU {
      features.insert(.cpu)
      enforced.append("\(SupervisorReport.cpuShare) by control group")
    } else {
      unenforced.append("\(SupervisorReport.cpuShare) (no writable control group; kept by pauses)")
    }
    enforced.append("scratch space by sampling")
    enforced.append(groups.kills ? "whole kill by control group" : "whole kill by process tree")
    if let problem = isolation.sandboxProblem {
      unenforced.append("\(SupervisorReport.sandbox) (\(problem))")
    } else {
      features.insert(.sandbox)
      enforced.append("\(SupervisorReport.sandbox) by namespaces and Landlock")
    }
    let needed = isolation.hidden.needed.map { "handlers need other files in \($0)" }
    if let problem = isolation.hidingProblem ?? needed {
      unenforced.append("\(SupervisorReport.hiddenFiles) (\(problem))")
    } else {
      enforced.append("\(SupervisorReport.hiddenFiles) by mount namespace")
    }
    return .ready(enforced: enforced, unenforced: unenforced, features: features)
  }
}
