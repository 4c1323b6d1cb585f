public import Definitions
public import Messages
import Queries
public import StateMachine
public import Units

/// Counts the commands of logs by kind and their refusals by rule, and notes what they store.
public struct Coverage: Sendable {
  public struct Counts: Sendable {
    public var accepted: [CommandKind: Int] = [:]
    /// By `Coverage.rule`. Machine versions 1 and 2 have no rules, so theirs are by reason.
    public var refusals: [String: Int] = [:]
    /// The kinds of the records that were written.
    public var records: Set<Keys.Kind> = []
    /// The names of the events that the runtime published.
    public var events: Set<String> = []
    /// What became of the accepted `enqueue` commands.
    public var dispositions: Set<EnqueueResponse.Disposition> = []
  }

  /// By the machine version after each entry.
  public private(set) var versions: [UInt32: Counts] = [:]

  public init() {}

  /// Adds an entry that `machine` has just applied.
  ///
  /// - Parameter operations: those that ran before the entry. A step is accepted even if it fails
  ///   its operation, which then keeps the refusal.
  public mutating func add(
    _ kinds: [CommandKind], _ output: ApplyOutput, operations: [RecordID],
    _ machine: StateMachine
  ) {
    var counts = versions.removeValue(forKey: machine.version) ?? Counts()
    var refusals: [String] = []
    for (kind, outcome) in zip(kinds, output.outcomes) {
      switch outcome {
      case .success(let answer):
        counts.accepted[kind, default: 0] += 1
        if kind == .enqueue, let response = try? EnqueueResponse(decoding: answer) {
          counts.dispositions.insert(response.disposition)
        }
      case .failure(let failure): refusals.append(failure.reason.rawValue)
      case .refused(let refusal): refusals.append(Coverage.rule(refusal))
      case .deferred: break
      }
    }
    for id in operations where kinds.contains(.operationStep) {
      if let refusal = machine.operations[id]?.error { refusals.append(Coverage.rule(refusal)) }
    }
    for name in refusals { counts.refusals[name, default: 0] += 1 }
    for change in output.changes {
      guard let value = change.value, let kind = Keys.Kind(rawValue: change.key[0]) else {
        continue
      }
      counts.records.insert(kind)
      if kind == .event, let event = EventRecord(offset: 0, value), event.source == "carillon" {
        counts.events.insert(event.name)
      }
    }
    versions[machine.version] = counts
  }

  /// The name of the case. Some cases stand for several rules: `signIn.ticketUsed`, `quota.job`.
  public static func rule(_ refusal: Refusal) -> String {
    switch refusal {
    case .signIn(let rule): "signIn.\(rule)"
    case .quota(let kind, _): "quota.\(kind)"
    case .badLaunch(_, let rule, _): "badLaunch.\(rule)"
    case .approval(let refusal): "approval.\(refusal.rule)"
    case .calendar(let refusal): "calendar.\(refusal.rule)"
    case .flow(let refusal): "flow.\(refusal.rule)"
    case .gate(let refusal): "gate.\(refusal.rule)"
    case .host(let refusal): "host.\(refusal.rule)"
    case .pool(let refusal): "pool.\(refusal.rule)"
    case .rename(let obstacle, _, _): "rename.\(obstacle)"
    case .revision(let refusal): "revision.\(refusal.rule)"
    case .secret(let refusal): "secret.\(refusal.rule)"
    case .team(let refusal): "team.\(refusal.rule)"
    default: Mirror(reflecting: refusal).children.first?.label ?? "\(refusal)"
    }
  }
}
