import Definitions
import Leader
import Messages
public import StateMachine
public import Units

/// Continues a state that apply cannot: it replays the rest of an earlier release's log, and migrates the
/// state to the oldest machine version that this build applies.
///
/// The replay uses today's rules, apart from the `SettledRule`s. It accepts the same commands as the
/// earlier release, and gives them the same IDs, fencing tokens and event offsets. The stored bytes and
/// the digest differ, so only one node of a cluster converts, and the others install its result.
///
/// Entries of a version that this build applies are applied as usual.
public struct Converter {
  public var machine: StateMachine
  private var hasBegun = false
  private var check: LeaseCheck

  public init(_ machine: consuming StateMachine) {
    check = LeaseCheck(after: machine.index)
    self.machine = machine
  }

  /// Applies the next entry.
  ///
  /// - Parameter batch: nil for an entry without commands.
  public mutating func apply(
    index: LogIndex, term: Term, batch: Bytes?, into output: inout ApplyOutput
  ) {
    if !hasBegun, machine.version < StateMachine.oldestVersion { machine.beginConversion(&output) }
    hasBegun = true
    guard let batch else { return machine.advance(index: index, term: term) }
    let isEarlier = machine.version < StateMachine.oldestVersion
    let first = output.outcomes.count
    machine.apply(index: index, term: term, batch: batch, into: &output) { machine, item, output in
      // An earlier log has no decisions about alerts, so the converter makes them for the leader.
      if isEarlier, output.outcomes.count == first,
        let decisions = machine.decideEarlierAlerts()
      {
        _ = machine.run(CommandBatchReader.Item(decisions), &output)
      }
      return Converter.run(item, in: &machine, &output)
    }
    if isEarlier { check.add(batch, at: index, output) }
  }

  /// The first sign that the replay has differed from what the earlier release did, or nil if there is
  /// none. The result must then be discarded.
  public var difference: String? { check.difference }

  private static func run(
    _ item: CommandBatchReader.Item, in machine: inout StateMachine,
    _ output: inout ApplyOutput
  ) -> CommandOutcome {
    let version = machine.version
    guard version < StateMachine.oldestVersion, let kind = CommandKind(rawValue: item.kind) else {
      return machine.run(item, &output)
    }
    let item = version < 3 ? FirstReleaseFields.known(item, kind) : item
    let isRejected =
      item.idempotency.map(machine.isRepeat) != true
      && EarlierRefusals(item: item, version: version).rejects(kind, in: machine)
    let outcome = isRejected ? .refused(.unreadable("")) : machine.run(item, &output)
    if case .refused(let refusal) = outcome, let key = item.idempotency,
      isStored(refusal, at: version)
    {
      machine.store(refusal, under: key, of: kind, &output)
    }
    if machine.version > version { machine.migrate(from: version, &output) }
    return outcome
  }

  /// Returns whether a refusal used up its idempotency key, and with it a record ID.
  private static func isStored(_ refusal: Refusal, at version: UInt32) -> Bool {
    version < 11 && refusal.reason != .permissionDenied
      && (version < 4 || refusal.failure().retryAfter == nil)
  }
}
