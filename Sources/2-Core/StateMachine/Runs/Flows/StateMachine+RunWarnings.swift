import Messages
import Units

/// Finds the options of a request that reach no part of its run.
extension StateMachine {
  /// Options that concern a worker apply to the hosts, items and command steps of the job itself. A
  /// step that runs another job has that job's settings.
  func warnings(aboutOptionsOf request: EnqueueRequest, job: Int32) -> [String] {
    guard let flow = flowDefinition(of: job), !flow.steps.isEmpty, !flow.hasCommands else {
      return []
    }
    var warnings: [String] = []
    if !request.pools.isEmpty, !version.follows(.wholeRuns) {
      warnings.append(
        """
        pools has no effect, because a job with steps does not run on a worker: set it on the \
        steps' jobs instead
        """)
    }
    guard version.follows(.runOptionWarnings) else { return warnings }
    let timeouts = request.timeouts.orEmpty
    let options: [(path: String, isSet: Bool)] = [
      ("timeouts.attempt", timeouts.attempt != nil),
      ("timeouts.progress", timeouts.progress != nil),
      ("timeouts.kill_grace", timeouts.killGrace != nil),
      ("timeouts.max_overrun", timeouts.maxOverrun != nil),
      ("timeouts.without_contact", timeouts.withoutContact != nil),
      ("retry", request.retry.orEmpty != RetryPolicy()),
      ("concurrency_key", !request.concurrencyKey.isEmpty && !version.follows(.wholeRuns)),
    ]
    warnings += options.filter(\.isSet).map {
      """
      \($0.path) has no effect, because every step runs another job with that job's settings: set it \
      on the steps' jobs instead
      """
    }
    if !request.queue.isEmpty {
      warnings.append(
        "queue has no effect on the steps, because every step runs another job in that job's queue")
    }
    return warnings
  }
}

extension Target {
  /// The warnings about all fields without effect, for a target that is complete.
  var warnings: [String] { ignoredFieldWarnings + fieldsWithoutWaves.map(\.warning) }

  /// The fields that are set although they act only between waves, and all hosts run in one wave.
  package var fieldsWithoutWaves: [(path: String, warning: String)] {
    guard isSpread else { return [] }
    // A run on all hosts may have any number of them.
    let hosts = mode == .count ? Int(count) : FlowCheck.maxWidth
    let waves = wave(ofHost: hosts - 1, among: hosts)
    var fields: [(path: String, why: String)] = []
    // The failure of a canary stops the run whatever `stop_after` says.
    if stopAfter > 0, waves <= (canary > 0 ? 2 : 1) {
      let which = canary > 0 ? "all hosts other than the canary's" : "all hosts"
      fields.append(("target.stop_after", "it stops later waves and \(which) start at once"))
    }
    if pause > .zero, waves == 1 { fields.append(("target.wave_pause", "all hosts start at once")) }
    let remedy = "set target.wave to a smaller number of hosts, such as 1"
    return fields.map { ($0.path, "\($0.path) has no effect, because \($0.why): \(remedy)") }
  }

  /// This is not an error, because one SSH address may lead to a different machine from each worker.
  package func warnings(forLauncher launcher: String) -> [String] {
    guard isSpread, launcher == "ssh" else { return [] }
    return [
      """
      the target selects workers, and each of them repeats the command on the job's one SSH host. To \
      run on many SSH hosts, add them with 'clusterctl host add' and remove the job's launcher
      """
    ]
  }
}
