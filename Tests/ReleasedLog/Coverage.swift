import Messages
public import StateMachine
public import Units

/// Counts the commands of logs by kind, and their refusals by rule.
public struct Coverage: Sendable {
  public struct Counts: Sendable {
    public var accepted: [CommandKind: Int] = [:]
    /// By `Coverage.rule`. Machine versions 1 and 2 have no rules, so theirs are by reason.
    public var refusals: [String: Int] = [:]
  }

  /// By the machine version after each entry.
  public private(set) var versions: [UInt32: Counts] = [:]

  public init() {}

  /// Adds an entry that `machine` has just applied.
  ///
  /// - Parameter operations: those that ran before the entry. A step is accepted even if it fails
  ///   its operation, which then keeps the refusal.
  public mutating func add(
    _ kinds: [CommandKind], _ outcomes: [CommandOutcome], operations: [RecordID],
    _ machine: StateMachine
  ) {
    let version = machine.version
    var refusals: [String] = []
    for (kind, outcome) in zip(kinds, outcomes) {
      switch outcome {
      case .success: versions[version, default: Counts()].accepted[kind, default: 0] += 1
      case .failure(let failure): refusals.append(failure.reason.rawValue)
      case .refused(let refusal): refusals.append(Coverage.rule(refusal))
      case .deferred: break
      }
    }
    for id in operations where kinds.contains(.operationStep) {
      if let refusal = machine.operations[id]?.error { refusals.append(Coverage.rule(refusal)) }
    }
    for name in refusals { versions[version, default: Counts()].refusals[name, default: 0] += 1 }
  }

  /// The name of the case. Two cases stand for several rules: `signIn.ticketUsed`, `quota.job`.
  public static func rule(_ refusal: Refusal) -> String {
    switch refusal {
    case .signIn(let rule): "signIn.\(rule)"
    case .quota(let kind, _): "quota.\(kind)"
    default: Mirror(reflecting: refusal).children.first?.label ?? "\(refusal)"
    }
  }
}
