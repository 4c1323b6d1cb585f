package import Definitions
package import Messages
package import Units

/// The parts of a step's definition that decide whether it runs and how its outcome counts.
package struct StepRule: Sendable, Hashable {
  package var when = FlowStep.When.success
  package var allowsFailure = false
  /// Whether the step runs a command of its own, as an execution of the flow's job.
  var isCommand = false
  /// False for a cleanup step that waits for all other steps because it names none.
  var namesNeeds = true
  var forEach = ""
  /// The ID of the step's `StepCondition`, or 0 if it has none.
  var condition: UInt64 = 0
  /// A hash of the step's `inputs`, or 0 if it has none.
  var inputs: UInt64 = 0

  package var isCleanup: Bool { when != .success }
}

extension StepRule {
  init(_ step: FlowStep, namesNeeds: Bool) {
    self.init(
      when: step.isCleanup ? step.when : .success, allowsFailure: step.allowFailure,
      isCommand: !step.runsJob, namesNeeds: namesNeeds, forEach: step.forEach)
    condition = StepCondition.id(of: step.condition)
    inputs = StepTrace.hash(step.inputs)
  }
}

/// A child, a step, a host or an item of a flow. The member exists both before and after its execution.
package struct FlowMember: Sendable, Hashable {
  package enum Status: UInt8, Sendable, CaseIterable {
    case planned
    /// The member's execution is blocked until the flow begins.
    case held
    /// The member's execution, or one of its descendants, is live.
    case open
    case ended
    case skipped
  }

  package var kind: Flow.Kind
  /// The name of the step or the host.
  package var name = ""
  package var job = ""
  /// The indexes of the earlier steps that this step needs.
  package var needs: [Int] = []
  /// A step's own payload, an item, or a child's `EnqueueRequest` without its children.
  package var input: Bytes = []
  package var wave = 0
  /// Whether the parent added this member while it ran, and would therefore add it again in a new
  /// run.
  var isAdded = false

  package var status = Status.planned
  package var execution = RecordID.none
  /// The execution's final state, once it has ended.
  package var state = ExecutionState.blocked
  package var reason = ""
  /// Whether the member completed before a requeue, and so does not run again.
  package var isKept = false
  /// The time since which the member's host is known to be away, or the epoch if it is not away.
  package var awaySince = Instant.epoch
  /// The `awaySince` of a host for which the run does not wait.
  static let longAgo = Instant.epoch + TimeSpan.seconds(1)
  /// The number of the member's result in the flow's `ResultStores`, or 0 if it has none.
  var result: UInt64 = 0
  var resultBytes = 0
  /// The members of this member's own flow, before that flow is created and after it has closed.
  package var inner: [FlowMember] = []

  package var rule = StepRule()
  /// Whether the items of a step with `for_each` are known. They are in `inner`.
  var hasList = false
  /// Whether the member, or a part of it, ended without the approval that it needed.
  var isRejected = false
  /// The beginning of the execution's error message. A step that lacks a value has the value's name
  /// here, and one that is treated as done has the operator's note.
  package var error = ""

  /// The host of the member's latest attempt, or empty if it has not started on a worker.
  var ranOn = ""
  /// The site of the run when the member last started, if the member follows its run.
  var site: Boxed<RunSite>?
  /// The values that the step has written to `$CARILLON_OUTPUT`.
  package var outputs: [Label] = []
  /// The terms in the conditions of later steps that are true for this step's result.
  var matches: [StepCondition.Match] = []
  /// Whether the ended member, or a part of it, had an attempt.
  var hasStarted = false
  /// Whether the member is or contains a cleanup step that failed and was not allowed to.
  var hasFailedCleanup = false

  /// Whether the host `ranOn` will not return once its worker has gone.
  var ranOnEphemeral = false
  var trace: StepTrace {
    get { boxedTrace?.value ?? StepTrace() }
    set { boxedTrace = newValue == StepTrace() ? nil : Boxed(newValue) }
  }
  var boxedTrace: Boxed<StepTrace>?

  fileprivate var hasVersion11Fields: Bool {
    !ranOn.isEmpty || site != nil || rule.condition != 0 || !outputs.isEmpty
      || !matches.isEmpty || hasStarted || hasFailedCleanup || boxedTrace != nil
  }

  fileprivate var isExtended: Bool {
    rule != StepRule() || hasList || isRejected || !error.isEmpty || hasVersion11Fields
  }

  var workspace: RecordID { site?.value.workspace ?? .none }
  package var isOver: Bool { status == .ended || status == .skipped }
  /// Whether the step was skipped as unnecessary, which is neither a failure nor an obstacle to a join.
  package var isBypassed: Bool {
    status == .skipped
      && (reason == FlowReason.conditionNotMet || reason == FlowReason.branchSkipped
        || reason == FlowReason.nothingToUndo)
  }
  package var hasCompleted: Bool { status == .ended && state == .completed }
  package var hasFailed: Bool { status == .ended && state != .completed }
  /// Whether the member has failed and was not allowed to.
  package var isFailure: Bool {
    hasFailed && (!rule.allowsFailure || isRejected || hasFailedCleanup)
  }
  /// Whether this host failed in an earlier run, and the requeue has named only other hosts.
  var isLeftOut: Bool { kind == .hosts && isKept && isFailure }
  package var hasSucceeded: Bool { status == .ended && !isFailure }
  /// Whether a requeue keeps the member's outcome. A cancelled step has not had its chance to succeed.
  package var isDone: Bool { hasSucceeded && state != .cancelled }
  fileprivate var bytes: Int { input.count + outputs.textBytes + trace.resultValues.textBytes }
  package var label: String {
    kind == .items ? FanOutList.label(of: input) : name.isEmpty ? job : name
  }

  func variablesHash(in flow: FlowDefinition?) -> UInt64 {
    rule.isCommand ? StepTrace.hash(flow?.environment ?? []) : 0
  }

  /// The member as it is carried over into a requeued flow.
  var repeated: FlowMember {
    guard !isDone else {
      var kept = self
      (kept.isKept, kept.wave) = (true, 0)
      return kept
    }
    var member = unstarted
    member.inner = inner
    return member
  }

  var unstarted: FlowMember {
    var member = FlowMember(kind: kind, name: name, job: job, input: input, isAdded: isAdded)
    (member.rule, member.hasList) = (rule, hasList)
    if kind == .children, status != .planned, var request = try? EnqueueRequest(decoding: input) {
      // As in any requeue, the delay and the deadlines of the original request no longer apply.
      (request.notBeforeTime, request.startByTime, request.finishByTime) = (nil, nil, nil)
      request.delay = nil
      member.input = request.encoded()
    }
    return member
  }
}

extension [FlowMember] {
  /// The members that a restart from the beginning carries over: the children that clients
  /// requested.
  var restarted: [FlowMember] {
    filter { $0.kind == .children && !$0.isAdded }.map {
      var member = $0.unstarted
      member.inner = $0.inner.restarted
      return member
    }
  }

  var hasCleanup: Bool { contains(where: \.rule.isCleanup) }

  /// Returns the indexes of the steps that a step needs, directly or indirectly.
  func ancestors(of index: Int) -> [Int] {
    var isNeeded = [Bool](repeating: false, count: index + 1)
    isNeeded[index] = true
    // Every step follows the steps that it needs.
    for step in (0...index).reversed() where isNeeded[step] {
      for need in self[step].needs where need < step { isNeeded[need] = true }
    }
    return (0..<index).filter { isNeeded[$0] }
  }

  var size: FlowSize {
    reduce(FlowSize()) { $0 + FlowSize(members: 1, bytes: $1.bytes) + $1.inner.size }
  }
}

/// The size of a flow, including all flows below it. It is limited because a requeue carries the
/// whole flow in one command.
package struct FlowSize: Sendable, Hashable {
  package static let max = FlowSize(members: 20_000, bytes: FanOutList.maxBytes)

  package var members = 0
  var bytes = 0

  var fits: Bool { members <= Self.max.members && bytes <= Self.max.bytes }

  static func + (left: Self, right: Self) -> Self {
    Self(members: left.members + right.members, bytes: left.bytes + right.bytes)
  }

  static func - (left: Self, right: Self) -> Self {
    Self(members: left.members - right.members, bytes: left.bytes - right.bytes)
  }
}

extension RecordWriter {
  /// Writes a kind. Its highest bit announces that further fields follow.
  mutating func kind(_ kind: Flow.Kind, isExtended: Bool) {
    byte(kind.rawValue | (isExtended ? 0x80 : 0))
  }

  mutating func member(_ member: FlowMember) {
    kind(member.kind, isExtended: member.isExtended)
    text(member.name)
    text(member.job)
    numbers(member.needs.map { UInt64($0) })
    blob(member.input)
    number(member.wave)
    flag(member.isAdded)
    byte(member.status.rawValue)
    id(member.execution)
    byte(member.state.rawValue)
    text(member.reason)
    flag(member.isKept)
    time(member.awaySince)
    number(member.result)
    number(member.resultBytes)
    members(member.inner)
    guard member.isExtended else { return }
    let rule = member.rule
    signed(Int64(rule.when.rawValue))
    for value in [rule.allowsFailure, rule.isCommand, rule.namesNeeds] { flag(value) }
    text(rule.forEach)
    flag(member.hasList)
    var mask: UInt8 = (member.isRejected ? 1 : 0) | (member.hasVersion11Fields ? 2 : 0)
    if rule.inputs != 0 { mask |= 16 }
    byte(mask | (member.boxedTrace == nil ? 0 : 4) | (member.ranOnEphemeral ? 8 : 0))
    text(member.error)
    if rule.inputs != 0 { number(rule.inputs) }
    guard member.hasVersion11Fields else { return }
    text(member.ranOn)
    flag(member.site != nil)
    member.site?.value.write(to: &self)
    number(rule.condition)
    labels(member.outputs)
    number(member.matches.count)
    for value in member.matches.flatMap({ [$0.condition, $0.terms] }) { number(value) }
    for value in [member.hasStarted, member.hasFailedCleanup] { flag(value) }
    member.boxedTrace?.value.write(to: &self)
  }

  mutating func members(_ members: [FlowMember]) {
    number(members.count)
    for item in members { member(item) }
  }
}

extension RecordReader {
  mutating func kind() -> (Flow.Kind, isExtended: Bool) {
    let byte = byte()
    let kind = Flow.Kind(rawValue: byte & 0x7F)
    if kind == nil { fail() }
    return (kind ?? .children, byte & 0x80 != 0)
  }

  mutating func member(depth: Int = 0) -> FlowMember {
    let (kind, isExtended) = kind()
    var member = FlowMember(
      kind: kind, name: text(), job: text(), needs: numbers().map { Int(clamping: $0) },
      input: blob(), wave: count(), isAdded: flag(), status: value(), execution: id(),
      state: value(), reason: text(), isKept: flag(), awaySince: time(), result: number(),
      resultBytes: count(), inner: members(depth: depth + 1))
    guard isExtended else { return member }
    member.rule = StepRule(
      when: FlowStep.When(rawValue: Int32(truncatingIfNeeded: signed())), allowsFailure: flag(),
      isCommand: flag(), namesNeeds: flag(), forEach: text())
    member.hasList = flag()
    let mask = byte()
    (member.isRejected, member.error) = (mask & 1 != 0, text())
    if mask & 16 != 0 { member.rule.inputs = number() }
    guard mask & 2 != 0 else { return member }
    (member.ranOn, member.ranOnEphemeral) = (text(), mask & 8 != 0)
    if flag() { member.site = Boxed(RunSite(from: &self)) }
    (member.rule.condition, member.outputs) = (number(), labels())
    member.matches = (0..<items()).map { _ in .init(condition: number(), terms: number()) }
    (member.hasStarted, member.hasFailedCleanup) = (flag(), flag())
    if mask & 4 != 0 { member.trace = StepTrace(from: &self) }
    return member
  }

  mutating func members(depth: Int = 0) -> [FlowMember] {
    if depth > 2 * FlowCheck.maxDepth { fail() }
    return isDamaged ? [] : (0..<items()).map { _ in member(depth: depth) }
  }
}
