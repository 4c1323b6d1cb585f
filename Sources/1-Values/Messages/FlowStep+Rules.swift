import Units

extension Job {
  /// Whether any of the job's steps has a command of its own.
  public var hasStepCommands: Bool { steps.contains { !$0.runsJob } }

  /// Whether the job's process settings apply to a command: its own, or those of its steps.
  public var runsCommands: Bool { isCommand || hasStepCommands }

  /// Whether a stored job's steps run in the listed order. Before machine version 13, they never did.
  public var runsInOrder: Bool { defaultsVersion > 0 && !steps.isEmpty && !steps.statesNeeds }
}

extension FlowStep {
  /// Where a step with `for_each` finds its list.
  public enum ListSource: Hashable, Sendable {
    /// `path` holds the keys and indexes that lead to the list.
    case payload(path: [[UInt8]])
    case result(step: String, path: [[UInt8]])
  }

  /// Whether the step runs another job, rather than a command of its own.
  public var runsJob: Bool { command.isEmpty }

  /// The name of the job that the step runs. It is meaningful only if `runsJob` is true.
  public var jobName: String { job.isEmpty ? name : job }

  /// Whether the step still runs after another step has failed.
  public var isCleanup: Bool { when == .failure || when == .always }

  /// Whether the step starts with its run, in a flow that does not run in the listed order.
  public var waitsForNothing: Bool { needs.isEmpty && !isCleanup && listStep == nil }

  /// The output that the step fans out over, if `for_each` is `/outputs/STEP/NAME`.
  public var listOutput: (step: String, name: String)? {
    guard forEach.utf8.starts(with: "/outputs/".utf8) else { return nil }
    let path = JSONCursor.steps(ofPointer: forEach).map { String(decoding: $0, as: UTF8.self) }
    return path.count == 3 ? (path[1], path[2]) : nil
  }

  /// The step whose result or output has the list of `for_each`.
  public var listStep: String? {
    if case .result(let step, _) = listSource { step } else { listOutput?.step }
  }

  /// The parsed `for_each`, or nil if it is empty, invalid or points to an output.
  public var listSource: ListSource? {
    guard forEach.utf8.first == UInt8(ascii: "/") else { return nil }
    let path = JSONCursor.steps(ofPointer: forEach)
    if path[0].elementsEqual("payload".utf8) { return .payload(path: Array(path.dropFirst())) }
    guard path.count >= 2, path[0].elementsEqual("results".utf8) else { return nil }
    return .result(step: String(decoding: path[1], as: UTF8.self), path: Array(path.dropFirst(2)))
  }
}

extension [FlowStep] {
  /// The steps, each of which also needs the step that has its list.
  private var withListNeeds: [FlowStep] {
    var steps = self
    for (index, step) in enumerated() {
      if let source = step.listStep, !step.needs.contains(source) {
        steps[index].needs.append(source)
      }
    }
    return steps
  }

  /// Whether any step says what it waits for. Otherwise the steps run in the listed order.
  public var statesNeeds: Bool { contains { !$0.needs.isEmpty || $0.needsNothing } }

  /// The steps, each of which needs all that are listed before it. A failure step also covers the
  /// ordinary steps below it, but must precede the next step that always runs, which may release a lock.
  public var inListedOrder: [FlowStep] {
    var (order, deferred) = ([Int](), [Int]())
    for (index, step) in enumerated() {
      if step.when == .always { (order, deferred) = (order + deferred, []) }
      if step.when == .failure { deferred.append(index) } else { order.append(index) }
    }
    order += deferred
    var steps = self
    for (position, index) in order.enumerated() {
      steps[index].needs = order[..<position].map { self[$0].name }
    }
    return steps.withListNeeds
  }

  /// Whether a step that is not the first starts at once, although it does not say so.
  public var hasUnstatedStarts: Bool {
    statesNeeds && filter(\.waitsForNothing).dropFirst().contains { !$0.needsNothing }
  }

  /// The steps with their implicit dependencies added to `needs`.
  public var withImpliedNeeds: [FlowStep] {
    statesNeeds ? withImpliedNeeds(for: \.needs.isEmpty) : inListedOrder
  }

  /// Adds the implicit dependencies of steps that do not run in the listed order. A cleanup step without
  /// `needs` needs every ordinary step, and if it always runs, also every step that runs on failure.
  /// Steps that depend on the cleanup step are left out, so this never adds a cycle.
  ///
  /// - Parameter waitsForAll: whether a cleanup step gets the implicit dependencies.
  public func withImpliedNeeds(for waitsForAll: (FlowStep) -> Bool) -> [FlowStep] {
    var steps = withListNeeds
    // If two cleanup steps could each wait for the other's followers, the later one waits.
    let open = indices.reversed().filter { self[$0].isCleanup && waitsForAll(self[$0]) }
    guard !open.isEmpty else { return steps }
    var followers = map { step in indices.filter { steps[$0].needs.contains(step.name) } }
    func addNeeds(to index: Int, where matches: (FlowStep) -> Bool) {
      var (later, unvisited) = (Set([index]), [index])
      while let next = unvisited.popLast() {
        unvisited += followers[next].filter { later.insert($0).inserted }
      }
      for other in indices
      where matches(self[other]) && !later.contains(other) && !followers[other].contains(index) {
        steps[index].needs.append(self[other].name)
        followers[other].append(index)
      }
    }
    for index in open { addNeeds(to: index) { !$0.isCleanup } }
    for index in open where self[index].when == .always {
      addNeeds(to: index) { $0.when == .failure }
    }
    return steps
  }

  /// Like `withImpliedNeeds`, for runs from before machine version 11. There, a cleanup step without
  /// `needs` needs every step that neither is a cleanup step nor depends on one.
  public var withImpliedNeedsUpToVersion10: [FlowStep] {
    var steps = withListNeeds
    guard contains(where: { $0.isCleanup && $0.needs.isEmpty }) else { return steps }
    var late = Set(filter(\.isCleanup).map(\.name))
    while let next = steps.first(where: {
      !late.contains($0.name) && $0.needs.contains(where: late.contains)
    }) {
      late.insert(next.name)
    }
    let others = map(\.name).filter { !late.contains($0) }
    for (index, step) in enumerated() where step.isCleanup && step.needs.isEmpty {
      steps[index].needs += others.filter { !steps[index].needs.contains($0) }
    }
    return steps
  }
}

extension Target {
  /// Parses the size of a wave as a percentage, from `1%` to `100%`.
  public static func percent(in text: String) -> UInt32? {
    let digits = text.utf8.dropLast()
    guard text.utf8.last == UInt8(ascii: "%"), digits.first != UInt8(ascii: "+"),
      let percent = UInt32(String(decoding: digits, as: UTF8.self)), (1...100).contains(percent)
    else { return nil }
    return percent
  }
}
