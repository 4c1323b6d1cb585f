/// Counts of consumer activity. Reports include them, because the checks pass trivially if nothing
/// happened.
public struct ConsumerCounts: Hashable, Sendable, CustomStringConvertible {
  public private(set) var drained = 0
  public private(set) var deliveries = 0
  /// Deliveries that followed a rejection or a timeout.
  public private(set) var repeated = 0
  public private(set) var rejections = 0
  public private(set) var deadLetters = 0
  public private(set) var replays = 0
  public private(set) var replayed = 0

  public init() {}

  public mutating func add(_ observation: ConsumerObservation) {
    switch observation {
    case .delivery(let delivery):
      deliveries += 1
      if delivery.count > 1 { repeated += 1 }
      if delivery.isReplayed { replayed += 1 }
    case .confirmed(.reject, _, _): rejections += 1
    case .deadLetter: deadLetters += 1
    case .replayed: replays += 1
    case .drained: drained += 1
    case .created, .fetching, .replying, .confirmed, .gap, .replaying: break
    }
  }

  public static func += (left: inout ConsumerCounts, right: ConsumerCounts) {
    left.drained += right.drained
    left.deliveries += right.deliveries
    left.repeated += right.repeated
    left.rejections += right.rejections
    left.deadLetters += right.deadLetters
    left.replays += right.replays
    left.replayed += right.replayed
  }

  public var description: String {
    """
    \(drained) drained, \(deliveries) deliveries, \(rejections) rejected, \
    \(repeated) repeated after a rejection or timeout, \(deadLetters) dead letters, \
    \(replayed) deliveries in \(replays) replays
    """
  }
}
