internal import Messages

/// Tells the user who has cancelled a run which of its steps still run, and what holds them back.
enum CleanupReport {
  /// Prints nothing if the flow cannot be read, since the cancellation itself has succeeded.
  static func print(for run: Execution, on cluster: Cluster) async {
    guard run.children > 0,
      let nodes = try? await FlowFollower(cluster: cluster, id: run.id).read()
    else { return }
    let open = nodes.dropFirst().filter {
      ($0.runsAlways || $0.runsOnFailure && $0.phase != .planned) && !$0.parent.isEmpty
        && [.running, .waiting, .paused, .planned, .away].contains($0.phase)
    }
    guard !open.isEmpty else { return }
    let names = LogText.printable(Set(open.map(\.step)).sorted().joined(separator: ", "))
    Terminal.printError(
      "note: these cleanup steps still run: \(names); see 'clusterctl execution flow \(run.id)'")
    var remedies = Set(nodes.compactMap { $0.execution.flatMap(remedy(for:)) })
    // A run does not report that it is paused until its running steps have stopped.
    let job: Job? = try? await cluster.read(Methods.JobService.getJob, GetJobRequest(job: run.job))
    if job?.enabled == false, open.contains(where: { $0.phase != .running }) {
      remedies.insert(enabling(run.job, isModule: false))
    }
    Terminal.warn(remedies.sorted().map { "cleanup steps wait while \($0)" })
  }

  private static func remedy(for part: Execution) -> String? {
    guard let waiting = part.waiting else { return nil }
    switch waiting.reason {
    case .frozen:
      return "a job is frozen; to release them, end the freeze with 'clusterctl unfreeze'"
    case .jobDisabled:
      return enabling(waiting.on.first ?? part.job, isModule: waiting.subject == .module)
    default: return nil
    }
  }

  private static func enabling(_ name: String, isModule: Bool) -> String {
    isModule
      ? "module \(name) is disabled; to release them, run 'clusterctl module enable \(name)'"
      : "job \(name) is disabled; to release them, run 'clusterctl job enable \(name)'"
  }
}
