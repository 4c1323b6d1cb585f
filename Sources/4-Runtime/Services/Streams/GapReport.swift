internal import Messages
internal import Queries
internal import StateMachine

/// Reports offsets without events to a subscriber.
///
/// Retention by event type may delete every other event. A subscriber to all events can count
/// offsets, so it receives a message for each hole. For other subscribers, the holes of a page are
/// merged into one message. It is sent at the position of the last hole, so that a client can still
/// resume after the last offset of any gap.
struct GapReport {
  private let listsEachHole: Bool
  private var firstHole: UInt64 = 0
  /// The number of offsets in holes that have not been reported yet.
  private var count: UInt64 = 0

  private static let trimmed = "trimmed by retention"

  init(listsEachHole: Bool) { self.listsEachHole = listsEachHole }

  mutating func gaps(for offsets: Range<UInt64>, _ cause: StoredEvents.Cause)
    -> [SubscribeResponse.Gap]
  {
    let reason: String
    switch cause {
    case .hole, .lastHole, .trimmed:
      if count == 0 { firstHole = offsets.lowerBound }
      count += offsets.upperBound - offsets.lowerBound
      return cause == .hole && !listsEachHole ? [] : holes(before: offsets.upperBound)
    case .unused: reason = "the log went on here after a restore or a recovery"
    case .damaged: reason = "this node cannot read the event's record"
    }
    let gap = SubscribeResponse.Gap(
      firstOffset: offsets.lowerBound, lastOffset: offsets.upperBound - 1, reason: reason)
    return holes(before: offsets.lowerBound) + [gap]
  }

  /// Reports the remaining holes, for example before a mark would let the client resume after them.
  mutating func holes(before end: UInt64) -> [SubscribeResponse.Gap] {
    guard count > 0 else { return [] }
    var gap = SubscribeResponse.Gap(
      firstOffset: firstHole, lastOffset: end - 1, reason: GapReport.trimmed)
    if count < end - firstHole {
      (gap.count, gap.reason) = (count, "\(count) of them, \(GapReport.trimmed)")
    }
    count = 0
    return [gap]
  }
}
