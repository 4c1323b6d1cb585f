import Messages
import Units

extension StateMachine {
  /// The maximum number of labels on a resource, or of headers on an event.
  public static let labelLimit = Bounds.labels
}

/// Limits that apply to every record that a client writes. Field paths are autoclosures, so they
/// are only built when a check fails.
enum Bounds {
  static let labels = 64
  static let labelKey = 63
  static let labelValue = 256
  static let text = 4_096
  static let config = 256 << 10

  static func check(labels: [Label], _ field: @autoclosure () -> String) throws(Refusal) {
    guard labels.count <= Bounds.labels else {
      throw .tooMany(field(), count: labels.count, maximum: Bounds.labels)
    }
    for label in labels {
      guard (1...labelKey).contains(label.key.utf8.count) else {
        throw .badLabelKey(field(), key: label.key)
      }
      guard label.value.utf8.count <= labelValue else {
        throw .textTooLong(
          "\(field()).\(label.key)", bytes: label.value.utf8.count, maximum: labelValue)
      }
    }
  }

  static func id(_ text: String, _ field: @autoclosure () -> String) throws(Refusal) -> RecordID {
    guard let id = RecordID(text: text), id != .none else {
      throw .badID(field(), text: text)
    }
    return id
  }

  static func check(text: String, _ field: @autoclosure () -> String, _ maximum: Int = Bounds.text)
    throws(Refusal)
  {
    guard text.utf8.count <= maximum else {
      throw .textTooLong(field(), bytes: text.utf8.count, maximum: maximum)
    }
  }

  /// Returns the duration. Throws a refusal if it is negative or above `maximum`.
  static func check(span: TimeSpan?, _ field: @autoclosure () -> String, _ maximum: TimeSpan)
    throws(Refusal) -> TimeSpan?
  {
    guard let span else { return nil }
    guard span >= .zero, span <= maximum else {
      throw .durationOutOfRange(field(), value: span, maximum: maximum)
    }
    return span
  }
}
