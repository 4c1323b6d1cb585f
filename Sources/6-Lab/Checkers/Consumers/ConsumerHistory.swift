/// The observations about one consumer, arranged for `ConsumerDelivery`.
struct ConsumerHistory {
  /// A delivery that reached a client. The cluster decided it between the recording positions
  /// `requested` and `received`.
  struct Receipt {
    var delivery: ConsumerObservation.Delivery
    var requested: UInt64
    var received: UInt64
  }

  /// The deliveries of an event until it is settled. A replay begins a second round.
  struct Round: Hashable {
    var offset: UInt64
    var isReplayed = false
  }

  private struct Mark: Hashable {
    var reply: ConsumerObservation.Reply
    var offset: UInt64
    var token: UInt64
  }

  private(set) var definitions: [ConsumerObservation.Definition] = []
  /// Sorted by token, which is the order in which the cluster claims to have decided them.
  private(set) var receipts: [Receipt] = []
  /// The delivery with the highest token of each round.
  private(set) var newest: [Round: ConsumerObservation.Delivery] = [:]
  private(set) var gaps: [(first: UInt64, last: UInt64, count: UInt64)] = []
  private(set) var replays: [(first: UInt64, last: UInt64, requested: UInt64)] = []
  private(set) var replayed: (done: UInt64, skipped: UInt64)?
  /// Maps the offset of each dead letter to its number of deliveries.
  private(set) var deadLetters: [UInt64: UInt64] = [:]
  private(set) var drained: (offset: UInt64, acknowledged: UInt64, lost: UInt64)?
  private var sendings: [Mark: UInt64] = [:]
  private var confirmations: [Mark: UInt64] = [:]

  init(_ entries: [Recording.RecordedObservation]) {
    var requests: [UInt32: UInt64] = [:]
    for entry in entries {
      guard case .consumer(_, let observation) = entry.observation else { continue }
      switch observation {
      case .created(let definition): definitions.append(definition)
      case .fetching: requests[entry.process] = entry.order
      case .delivery(let delivery):
        receipts.append(
          Receipt(
            delivery: delivery, requested: requests[entry.process] ?? 0, received: entry.order))
      case .replying(let reply, let offset, let token):
        let mark = Mark(reply: reply, offset: offset, token: token)
        sendings[mark] = sendings[mark] ?? entry.order
      case .confirmed(let reply, let offset, let token):
        let mark = Mark(reply: reply, offset: offset, token: token)
        confirmations[mark] = confirmations[mark] ?? entry.order
      case .gap(let first, let last, let count): gaps.append((first, last, count))
      case .replaying(let first, let last): replays.append((first, last, entry.order))
      case .replayed(let done, let skipped): replayed = (done, skipped)
      case .deadLetter(let offset, let deliveries): deadLetters[offset] = deliveries
      case .drained(let offset, let acknowledged, let lost): drained = (offset, acknowledged, lost)
      }
    }
    receipts.sort { ($0.delivery.token, $0.received) < ($1.delivery.token, $1.received) }
    for receipt in receipts { newest[receipt.delivery.round] = receipt.delivery }
  }

  /// Returns the position at which the first of `replies` to a delivery was sent.
  func sent(
    _ replies: ConsumerObservation.Reply..., to delivery: ConsumerObservation.Delivery?
  ) -> UInt64? {
    marks(replies, delivery).compactMap { sendings[$0] }.min()
  }

  /// Returns the position at which the first of `replies` to a delivery was confirmed.
  func confirmed(
    _ replies: ConsumerObservation.Reply..., to delivery: ConsumerObservation.Delivery?
  ) -> UInt64? {
    marks(replies, delivery).compactMap { confirmations[$0] }.min()
  }

  func isInReplay(_ offset: UInt64, before position: UInt64 = .max) -> Bool {
    replays.contains { $0.first <= offset && offset <= $0.last && $0.requested < position }
  }

  private func marks(
    _ replies: [ConsumerObservation.Reply], _ delivery: ConsumerObservation.Delivery?
  ) -> [Mark] {
    guard let delivery else { return [] }
    return replies.map { Mark(reply: $0, offset: delivery.offset, token: delivery.token) }
  }
}

extension ConsumerObservation.Delivery {
  var round: ConsumerHistory.Round { .init(offset: offset, isReplayed: isReplayed) }
}
