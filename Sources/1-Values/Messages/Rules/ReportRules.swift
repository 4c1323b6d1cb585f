public import Units

/// Limits for the reports of an attempt. Workers check each line of a handler against them, and the
/// cluster checks each request, so both accept the same reports.
public enum ReportRules {
  /// The maximum number of events that one attempt may publish.
  public static let maxEvents = 1_000
  /// The maximum sizes of names, keys and messages, in bytes.
  public static let maxEventNameBytes = 128
  public static let maxEventKeyBytes = 256
  public static let maxProgressMessageBytes = 512
  /// The maximum delay before the next attempt.
  public static let maxDelay = TimeSpan.hours(24 * 31)
  /// The minimum duration of a snooze. A shorter one would restart a handler in a tight loop.
  public static let minSnooze = TimeSpan.seconds(1)

  /// Returns whether `name` is a valid event name: parts that consist of letters, digits, `_` and
  /// `-`, separated by dots or colons.
  public static func isEventName(_ name: String) -> Bool {
    guard name.utf8.count <= maxEventNameBytes else { return false }
    var isInWord = false
    for byte in name.utf8 {
      let isSeparator = EventPattern.isSeparator(byte)
      guard isSeparator ? isInWord : isWord(byte) else { return false }
      isInWord = !isSeparator
    }
    return isInWord
  }

  private static func isWord(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
      UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "_"), UInt8(ascii: "-"):
      true
    default: false
    }
  }
}
