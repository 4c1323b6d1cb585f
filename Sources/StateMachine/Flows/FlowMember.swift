import Messages
import Units

/// A child, a step or a host of a flow. It exists before its execution, and outlasts it.
struct FlowMember: Sendable, Hashable {
  enum Status: UInt8, Sendable, CaseIterable {
    case planned
    /// Its execution is blocked until the flow begins.
    case held
    /// Its execution is live, or children of that still are.
    case open
    case ended
    case skipped
  }

  var kind: Flow.Kind
  /// Of the step or the host.
  var name = ""
  var job = ""
  /// Places of earlier steps.
  var needs: [Int] = []
  /// A step's own payload, or a child's `EnqueueRequest` without its children.
  var input: Bytes = []
  var wave = 0
  /// Its parent added it while it ran, and would do so again in a new run.
  var isAdded = false

  var status = Status.planned
  var execution = RecordID.none
  /// Terminal once the execution has ended.
  var state = ExecutionState.blocked
  var reason = ""
  /// It completed before a requeue.
  var isKept = false
  /// Since when its host is known to be away; the epoch if it is not.
  var awaySince = Instant.epoch
  /// The number of its record in the flow's `ResultStores`; 0 if it has none.
  var result: UInt64 = 0
  var resultBytes = 0
  /// The members of its own flow, before that is created and after it has closed.
  var inner: [FlowMember] = []

  var isOver: Bool { status == .ended || status == .skipped }
  var hasCompleted: Bool { status == .ended && state == .completed }
  var hasFailed: Bool { status == .ended && state != .completed }
  var label: String { name.isEmpty ? job : name }

  /// For the flow that repeats its own.
  var repeated: FlowMember {
    guard !hasCompleted else {
      var kept = self
      (kept.isKept, kept.wave) = (true, 0)
      return kept
    }
    var member = unstarted
    member.inner = inner
    return member
  }

  fileprivate var unstarted: FlowMember {
    var member = FlowMember(kind: kind, name: name, job: job, input: input, isAdded: isAdded)
    if kind == .children, status != .planned, var request = try? EnqueueRequest(decoding: input) {
      // As in any requeue, the times of the first request do not hold again.
      (request.notBeforeTime, request.startByTime, request.finishByTime) = (nil, nil, nil)
      request.delay = nil
      member.input = request.encoded()
    }
    return member
  }
}

extension [FlowMember] {
  /// What a run from the beginning takes over: the children that clients asked for.
  var restarted: [FlowMember] {
    filter { $0.kind == .children && !$0.isAdded }.map {
      var member = $0.unstarted
      member.inner = $0.inner.restarted
      return member
    }
  }

  var size: FlowSize {
    reduce(FlowSize()) { $0 + FlowSize(members: 1, bytes: $1.input.count) + $1.inner.size }
  }
}

/// Of a flow with all the flows below it. A requeue carries that much in one command.
struct FlowSize: Sendable, Hashable {
  static let max = FlowSize(members: 20_000, bytes: 2 << 20)

  var members = 0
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
  mutating func member(_ member: FlowMember) {
    byte(member.kind.rawValue)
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
  }

  mutating func members(_ members: [FlowMember]) {
    number(members.count)
    for item in members { member(item) }
  }
}

extension RecordReader {
  mutating func member(depth: Int = 0) -> FlowMember {
    FlowMember(
      kind: value(), name: text(), job: text(), needs: numbers().map { Int(clamping: $0) },
      input: blob(), wave: count(), isAdded: flag(), status: value(), execution: id(),
      state: value(), reason: text(), isKept: flag(), awaySince: time(), result: number(),
      resultBytes: count(), inner: members(depth: depth + 1))
  }

  mutating func members(depth: Int = 0) -> [FlowMember] {
    if depth > 2 * FlowCheck.maxDepth { fail() }
    return isDamaged ? [] : (0..<items()).map { _ in member(depth: depth) }
  }
}
