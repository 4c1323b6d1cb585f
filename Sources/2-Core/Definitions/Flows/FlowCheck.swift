package import Messages
package import Units

/// Stateless validation of steps, targets and children.
package enum FlowCheck {
  package static let maxSteps = 100
  static let maxStepPayloadBytes = 16 << 10
  /// The maximum size of the commands of all of a job's steps together.
  static let maxCommandBytes = 256 << 10
  /// The maximum number of children at all levels of one request. The response names an execution
  /// for each of them.
  package static let maxChildren = 1_000
  /// Upper bounds for the settings `flow_depth` and `flow_width`.
  package static let maxDepth = 16
  package static let maxWidth = 10_000
  static let maxDuration = TimeSpan.hours(24 * 30)

  /// Validates a target that runs on several hosts. Other targets are not checked, because earlier
  /// releases accepted any values together with the mode ONE.
  package static func target(_ target: Target?, _ field: String) throws(Refusal) {
    guard let target, target.isSpread else { return }
    let prefix = field + separator(in: field)
    if target.mode == .all, target.count > 0 { throw .meaningless("\(prefix)count") }
    if target.mode == .count, !(1...maxWidth).contains(Int(target.count)) {
      throw .outOfRange(
        "\(prefix)count", value: Int64(target.count), minimum: 1, maximum: Int64(maxWidth))
    }
    if target.wave > 0, target.wavePercent > 0 {
      throw .exclusive("\(prefix)wave_percent", other: "wave")
    }
    try check(target.wavePercent, "\(prefix)wave_percent", maximum: 100)
    try check(target.canary, "\(prefix)canary", maximum: maxWidth)
    _ = try Bounds.check(span: target.wavePause, "\(prefix)wave_pause", maxDuration)
    _ = try Bounds.check(span: target.waitForHost, "\(prefix)wait_for_host", maxDuration)
    _ = try Bounds.check(span: target.seenWithin, "\(prefix)seen_within", maxDuration)
  }

  private static func check(_ value: UInt32, _ field: String, maximum: Int) throws(Refusal) {
    guard value <= maximum else {
      throw .outOfRange(field, value: Int64(value), minimum: 0, maximum: Int64(maximum))
    }
  }

  private static func separator(in field: String) -> String {
    field.utf8.starts(with: "manifest/".utf8) ? "/" : "."
  }

  /// Returns the path of a step's field, in the syntax of a request or of a manifest.
  package static func field(_ steps: String, _ index: Int, _ key: String) -> String {
    separator(in: steps) == "/" ? "\(steps)/\(index)/\(key)" : "\(steps)[\(index)].\(key)"
  }

  package static func steps(of job: Job, _ path: String) throws(Refusal) {
    let steps = job.steps
    guard !steps.isEmpty else { return }
    if !job.handler.isEmpty { throw .exclusive(path, other: "handler") }
    if job.isCommand { throw .exclusive(path, other: "command") }
    if job.atBoot { throw .exclusive(path, other: "at_boot") }
    guard steps.count <= maxSteps else {
      throw .tooMany(path, count: steps.count, maximum: maxSteps)
    }
    var names: Set<Bytes> = []
    for (index, step) in steps.enumerated() {
      if let refusal = Names.refuse(job: step.name, field(path, index, "name")) { throw refusal }
      if let refusal = Names.refuse(job: step.jobName, field(path, index, "job")) { throw refusal }
      try check(step) { field(path, index, $0) }
      guard names.insert(Bytes(step.name.utf8)).inserted else {
        throw .givenTwice(field(path, index, "name"), name: step.name)
      }
      guard step.payload.count <= maxStepPayloadBytes else {
        throw .tooLarge(
          field(path, index, "payload"), bytes: UInt64(step.payload.count),
          maximum: UInt64(maxStepPayloadBytes))
      }
    }
    let commandBytes = steps.reduce(0) { $0 + $1.command.utf8.count }
    guard commandBytes <= maxCommandBytes else {
      throw .tooLarge(path, bytes: UInt64(commandBytes), maximum: UInt64(maxCommandBytes))
    }
    for (index, step) in steps.enumerated() {
      if let source = step.listStep {
        let key = field(path, index, separator(in: path) == "/" ? "forEach" : "for_each")
        guard names.contains(Bytes(source.utf8)) else {
          let names = [source.prefix(bytes: 255)] + steps.map(\.name)
          throw .flow(FlowRefusal(.unknownStep, key, names: names))
        }
        if source != step.name, step.listOutput == nil,
          steps.contains(where: { $0.name == source && !$0.forEach.isEmpty })
        {
          throw .flow(FlowRefusal(.listOfFanOut, key, names: [source]))
        }
      }
      var seen: Set<String> = []
      for need in step.needs {
        guard names.contains(Bytes(need.utf8)) else {
          let names = [need.prefix(bytes: 255)] + steps.map(\.name)
          throw .flow(FlowRefusal(.unknownStep, field(path, index, "needs"), names: names))
        }
        guard seen.insert(need).inserted else {
          throw .givenTwice(field(path, index, "needs"), name: need)
        }
      }
    }
    _ = try ordered(steps.withImpliedNeedsUpToVersion10, path)
    try undoes(of: job, path)
  }

  /// Validates the fields of a step other than its name and its job.
  private static func check(_ step: FlowStep, field: (String) -> String) throws(Refusal) {
    if !step.runsJob, !step.job.isEmpty { throw .exclusive(field("command"), other: "job") }
    try LaunchCheck.command(step.command, field("command"))
    if step.needsNothing, !step.needs.isEmpty {
      throw .exclusive(field("needs"), other: "needs_nothing")
    }
    if case .unrecognized(let value) = step.when {
      throw .unknownValue(field("when"), value: value)
    }
    _ = try LabelSelector(step.on, field("on"))
    _ = try Bounds.check(span: step.timeout, field("timeout"), maxDuration)
    try check(step.retries ?? 0, field("retries"), maximum: 1_000)
    try check(step.parallel, field("parallel"), maximum: maxWidth)
    let forEach = field(separator(in: field("")) == "/" ? "forEach" : "for_each")
    try Bounds.check(text: step.forEach, forEach, 1_024)
    if step.forEach.isEmpty {
      if step.parallel > 0 { throw .required(forEach) }
    } else if step.listSource == nil, step.listOutput == nil {
      throw .flow(FlowRefusal(.badListPointer, forEach, names: [step.forEach]))
    }
    guard case .payload(let path) = step.listSource, !step.payload.isEmpty else { return }
    do {
      _ = try FanOutList.items(at: path, in: step.payload, maxCount: maxWidth)
    } catch {
      let rule: FlowRefusal.Rule = error == .notAList ? .notAList : .listTooLong
      throw .flow(FlowRefusal(rule, forEach, names: [step.name, step.forEach], limit: maxWidth))
    }
  }

  /// Sorts the steps so that each follows the steps that it needs, and otherwise keeps their order.
  package static func ordered(_ steps: [FlowStep], _ field: String = "") throws(Refusal)
    -> [FlowStep]
  {
    var (order, done, trail) = ([FlowStep](), Set<String>(), [String]())
    func visit(_ name: String) throws(Refusal) {
      guard !done.contains(name), let step = steps.first(where: { $0.name == name }) else { return }
      if let start = trail.firstIndex(of: name) {
        throw .flow(FlowRefusal(.cycle, field, names: trail[start...] + [name]))
      }
      trail.append(name)
      for need in step.needs { try visit(need) }
      trail.removeLast()
      done.insert(name)
      order.append(step)
    }
    for step in steps { try visit(step.name) }
    return order
  }

  // MARK: Children

  package static func descendants(of request: EnqueueRequest) -> Int {
    request.children.reduce(0) { $0 + 1 + descendants(of: $1) }
  }

  package static func stored(child: EnqueueRequest, _ path: String) throws(Refusal) -> Bytes {
    // Children cannot be deduplicated, because the execution that holds the key could belong to
    // another parent.
    if !child.dedupKey.isEmpty { throw .flow(FlowRefusal(.notForChild, "\(path)dedup_key")) }
    if child.deduplication != nil { throw .flow(FlowRefusal(.notForChild, "\(path)deduplication")) }
    var request = child
    (request.children, request.parent) = ([], "")
    return request.encoded()
  }
}
