import Definitions
public import Messages
public import StateMachine
import Units

/// Finds the options of a request that reach no part of its run.
extension StateMachine {
  /// Returns the first option for which the leader rejects a request to run a job, before it is logged.
  public func fieldWithoutEffect(in request: EnqueueRequest) -> FieldWithoutEffect? {
    guard let job = jobs.slot(nameOrID: request.job) else { return nil }
    let flow = flowDefinition(of: job)
    if let flow, !flow.steps.isEmpty, !flow.hasCommands, let path = request.attemptOptions.first {
      return FieldWithoutEffect(
        path, "every step runs another job with that job's settings; set it on the steps' jobs")
    }
    let target = request.target.orEmpty.over(flow?.target)
    // A stored job that has both still runs.
    if target.isSpread, flow?.target?.isSpread != true,
      jobs[version: jobs[job: job].current].definition.message.launcher == "ssh"
    {
      return FieldWithoutEffect("target", Job.sshOnManyWorkers, isHarmful: true)
    }
    if target.stopsInVain, target.stopAfter != flow?.target?.stopAfter {
      return FieldWithoutEffect("target.stop_after", Target.noWavesToStop, isHarmful: true)
    }
    if !target.isSpread, let own = request.target,
      let field = Target.spreadFields.first(where: { $0.isSet(own) })
    {
      return FieldWithoutEffect(field.path, Target.runsOnce)
    }
    return unknownHost(in: request.placement, for: target)
  }

  /// A run would leave out a misspelt host of its list and still complete, or reach the hosts that a
  /// misspelt exclusion is meant to spare.
  public func unknownHost(in placement: Placement?, for target: Target?) -> FieldWithoutEffect? {
    guard let selector = try? LabelSelector(placement?.required ?? "", "") else { return nil }
    for term in selector.exclusions {
      let isHost = term.field == LabelSelector.hostKey && [.equal, .notEqual].contains(term.op)
      guard
        isHost
          ? !term.text.contains("*") && !knows(host: term.text)
          : term.field.hasPrefix("group.") && !anyHostHas(label: term.field)
      else { continue }
      let why = """
        '\((isHost ? term.text : term.field).withoutNUL)' excludes no host, so the run could reach \
        those that it should spare; correct the name, or remove the term (see 'clusterctl host list')
        """
      return FieldWithoutEffect("placement.required", why, isHarmful: true)
    }
    let hosts = selector.namedHosts
    guard target?.mode == .all, hosts.count > 1, let name = hosts.first(where: { !knows(host: $0) })
    else { return nil }
    let why = """
      no host is named '\(name.withoutNUL)', so the run would complete without it; correct the name, or \
      remove it (see 'clusterctl host list')
      """
    return FieldWithoutEffect("placement.required", why, isHarmful: true)
  }

  /// Options that concern a worker apply to the hosts, items and command steps of the job itself. A
  /// step that runs another job has that job's settings.
  func warnings(aboutOptionsOf request: EnqueueRequest, job: Int32) -> [String] {
    guard let flow = flowDefinition(of: job), !flow.steps.isEmpty, !flow.hasCommands else {
      return []
    }
    var warnings = request.attemptOptions.map {
      """
      \($0) has no effect, because every step runs another job with that job's settings: set it \
      on the steps' jobs instead
      """
    }
    if !request.queue.isEmpty {
      warnings.append(
        "queue has no effect on the steps, because every step runs another job in that job's queue")
    }
    return warnings
  }

  /// Returns warnings about target fields that have no effect. `Services` cannot produce these,
  /// because the effect of a target without a mode depends on the job.
  func warnings(about target: Target, of job: Int32) -> [String] {
    let merged = target.over(flowDefinition(of: job)?.target)
    let launcher = jobs[version: jobs[job: job].current].definition.message.launcher
    return merged.warnings(forLauncher: launcher)
      + (target.mode == .unspecified ? merged.ignoredFieldWarnings : [])
      + merged.fieldsWithoutWaves.map(\.warning)
  }
}

extension EnqueueRequest {
  /// The paths of the options that are set, and that only an attempt on a worker uses.
  fileprivate var attemptOptions: [String] {
    let timeouts = timeouts.orEmpty
    let options: [(path: String, isSet: Bool)] = [
      ("timeouts.attempt", timeouts.attempt != nil),
      ("timeouts.progress", timeouts.progress != nil),
      ("timeouts.kill_grace", timeouts.killGrace != nil),
      ("timeouts.max_overrun", timeouts.maxOverrun != nil),
      ("timeouts.without_contact", timeouts.withoutContact != nil),
      ("retry", retry.orEmpty != RetryPolicy()),
    ]
    return options.filter(\.isSet).map(\.path)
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

  /// Only a stored job gets this warning, because the leader rejects the combination in a request.
  func warnings(forLauncher launcher: String) -> [String] {
    guard isSpread, launcher == "ssh" else { return [] }
    return [
      """
      the target selects workers, and each of them repeats the command on the job's one SSH host. To \
      run on many SSH hosts, add them with 'clusterctl host add' and remove the job's launcher
      """
    ]
  }
}
