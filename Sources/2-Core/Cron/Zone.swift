public import Units

/// A time zone: its offsets from UTC over time, parsed from a TZif file (RFC 8536).
///
/// The file's explicit transitions apply first. After the last one, the rule in the footer applies
/// indefinitely.
public struct Zone: Hashable, Sendable {
  /// A period `start ..< end` with a constant UTC offset, in seconds since the epoch.
  public struct Segment: Hashable, Sendable {
    public let start: Int64
    public let end: Int64
    /// The number of seconds to add to UTC to get the wall time.
    public let offset: Int64
    public let isDaylight: Bool
    /// The zone's abbreviation in this period, such as `CEST` or `+0530`.
    public let abbreviation: String
  }

  struct LocalType: Hashable, Sendable {
    var offset: Int64
    var isDaylight: Bool
    var abbreviation: String
  }

  /// The maximum magnitude of a UTC offset. RFC 8536, section 3.2, allows -25 to +26 hours.
  static let maxOffset: Int64 = 26 * 3_600

  /// The transition times in seconds since the epoch, strictly increasing.
  let transitions: [Int64]
  /// For each transition, the index in `types` of the type that applies from then on.
  let typeIndices: [UInt8]
  let types: [LocalType]
  /// The index in `types` of the type that applies before the first transition.
  let firstType: Int
  /// The rule that applies after the last transition. If nil, the type of that transition continues
  /// to apply.
  let rule: PosixRule?

  public static let utc = Zone(
    transitions: [], typeIndices: [],
    types: [LocalType(offset: 0, isDaylight: false, abbreviation: "UTC")], firstType: 0, rule: nil)

  init(
    transitions: [Int64], typeIndices: [UInt8], types: [LocalType], firstType: Int, rule: PosixRule?
  ) {
    precondition(
      transitions.count == typeIndices.count, "there must be one type for each transition")
    self.transitions = transitions
    self.typeIndices = typeIndices
    self.types = types
    self.firstType = firstType
    self.rule = rule
  }

  /// Returns the segment that contains `second`, in O(log transitions).
  public func segment(at second: Int64) -> Segment {
    var low = 0
    var high = transitions.count
    while low < high {
      let middle = (low + high) / 2
      if transitions[middle] <= second { low = middle + 1 } else { high = middle }
    }
    // `low` is now the number of transitions at or before `second`.
    if low == transitions.count, let rule {
      let earliest = transitions.last ?? .min
      return rule.segment(at: second, from: earliest)
    }
    let type = types[low == 0 ? firstType : Int(typeIndices[low - 1])]
    return Segment(
      start: low == 0 ? .min : transitions[low - 1],
      end: low == transitions.count ? .max : transitions[low], offset: type.offset,
      isDaylight: type.isDaylight, abbreviation: type.abbreviation)
  }

  /// Returns the segment that contains `instant`.
  public func segment(at instant: Instant) -> Segment { segment(at: instant.seconds) }

  /// Returns the wall time at `second`, in seconds since 1970-01-01T00:00 local time.
  public func wall(at second: Int64) -> Int64 { second + segment(at: second).offset }

  /// Returns the latest wall time that the clocks have shown up to `second`. This can be later than
  /// the current wall time if the clocks were set back within the last two days.
  func furthestWall(by second: Int64) -> Int64 {
    var current = segment(at: second)
    var furthest = second + current.offset
    // A wall time shown before a transition can be ahead by at most twice the maximum offset.
    let horizon = second - 2 * Zone.maxOffset
    while current.start > horizon {
      let before = segment(at: current.start - 1)
      furthest = max(furthest, current.start - 1 + before.offset)
      current = before
    }
    return furthest
  }

  /// Returns the first second at which the wall clock has reached or passed `wall`.
  ///
  /// For a wall time that exists, this is its first occurrence. For a wall time in a gap, it is the
  /// end of the gap. The result never decreases as `wall` grows.
  func firstSecond(reaching wall: Int64) -> Int64 {
    var current = segment(at: wall - Zone.maxOffset)
    while true {
      let second = max(current.start, wall - current.offset)
      if second < current.end { return second }
      current = segment(at: current.end)
    }
  }
}

/// The reason why a zone or a zone bundle cannot be used.
public struct ZoneError: Error, Hashable, Sendable, CustomStringConvertible {
  public enum Reason: String, Hashable, Sendable {
    /// The bundle has no zone of that name.
    case unknown = "ZONE_UNKNOWN"
    /// The bytes are damaged, or have a format that is not supported.
    case malformed = "ZONE_MALFORMED"
  }

  public let reason: Reason
  public let message: String
  /// Advice on how to fix the error. Empty if there is no useful advice.
  public let hint: String

  init(_ reason: Reason, _ message: String, hint: String = "") {
    self.reason = reason
    self.message = message
    self.hint = hint
  }

  public var description: String { hint.isEmpty ? message : "\(message); \(hint)" }
}
