import Messages
import StateMachine
import Units

/// Compares a replay with what the log itself shows of the original: the leader granted only executions
/// that existed, and workers reported under the tokens that they had received.
struct LeaseCheck {
  private struct Offer: Hashable {
    var execution: RecordID
    var entry: LogIndex
  }

  private let start: LogIndex
  private var created: Set<RecordID> = []
  /// The executions that the leader tried to grant, with the token that the replay gave to each.
  private var offers: [Offer: RecordID] = [:]
  /// The offers under whose token a worker has reported, and (below) those with another token. Only the
  /// former are conclusive, because a client can send any token.
  private var confirmed: Set<Offer> = []
  private var contradicted: [(offer: Offer, entry: LogIndex)] = []
  private var missing: String?

  /// - Parameter start: the last entry that the earlier release applied itself.
  init(after start: LogIndex) { self.start = start }

  var difference: String? {
    missing
      ?? contradicted.first { !confirmed.contains($0.offer) }.map {
        """
        entry \($0.entry) reports on execution \($0.offer.execution) under a lease that the replay of \
        entry \($0.offer.entry) did not grant
        """
      }
  }

  mutating func add(_ batch: Bytes, at index: LogIndex, _ output: ApplyOutput) {
    for change in output.changes where change.key[0] == Keys.Kind.creation.rawValue {
      var id = ByteReader(change.key.suffix(8))
      created.insert(RecordID(id.bigEndian(UInt64.self) ?? 0))
    }
    for case .granted(let grant) in output.leaderEffects {
      offers[Offer(execution: grant.execution, entry: index)] = grant.token
    }
    guard var reader = CommandBatchReader(batch) else { return }
    while let item = reader.next() {
      switch CommandKind(rawValue: item.kind) {
      case .grant:
        for pair in GrantCommand(item.body)?.pairs ?? [] { offer(pair.execution, at: index) }
      case .complete:
        guard let message = (try? CompleteExecutionRequest(decoding: item.body))?.complete else {
          break
        }
        report(on: message.execution, RecordID(message.token), at: index)
      case .fail:
        guard let message = (try? FailExecutionRequest(decoding: item.body))?.fail else { break }
        report(on: message.execution, RecordID(message.token), at: index)
      default: break
      }
    }
  }

  private mutating func offer(_ execution: RecordID, at index: LogIndex) {
    let offer = Offer(execution: execution, entry: index)
    if offers[offer] == nil { offers[offer] = RecordID.none }
    guard missing == nil, execution.index > start, !created.contains(execution) else { return }
    missing = "entry \(index) grants execution \(execution), which the replay did not create"
  }

  private mutating func report(on execution: String, _ token: RecordID, at index: LogIndex) {
    guard let id = RecordID(text: execution),
      case let offer = Offer(execution: id, entry: token.index),
      let granted = offers[offer]
    else { return }
    if granted == token { confirmed.insert(offer) } else { contradicted.append((offer, index)) }
  }
}
