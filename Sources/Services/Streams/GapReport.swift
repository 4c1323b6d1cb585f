internal import Messages
internal import StateMachine

/// Tells a subscriber about offsets without events.
///
/// Retention by type may remove every other event. Who gets all events can count offsets, and is told of
/// each hole. For the others the holes of a page are one message, sent in the place of the last, so that
/// a client can still resume after any gap's last offset.
struct GapReport {
  private let listsEachHole: Bool
  private var firstHole: UInt64 = 0
  /// Offsets in holes that were not reported yet.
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
    case .damaged: reason = "this node cannot read its record"
    }
    let gap = SubscribeResponse.Gap(
      firstOffset: offsets.lowerBound, lastOffset: offsets.upperBound - 1, reason: reason)
    return holes(before: offsets.lowerBound) + [gap]
  }

  /// Reports what is left, for example before a mark lets the client resume behind it.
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
