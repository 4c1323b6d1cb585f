package import Messages
package import Units

/// Limits that apply to every record that a client writes. Field paths are autoclosures, so they
/// are only built when a check fails.
package enum Bounds {
  /// The maximum length of a list of modules, queues, patterns, teams or approvers.
  package static let maxAccessItems = 64
  package static let labels = 64
  static let labelKey = 63
  package static let labelValue = 256
  package static let text = 4_096
  static let config = 256 << 10

  package static func check(labels: [Label], _ field: @autoclosure () -> String) throws(Refusal) {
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

  package static func id(_ text: String, _ field: @autoclosure () -> String) throws(Refusal)
    -> RecordID
  {
    guard let id = RecordID(text: text), id != .none else {
      throw .badID(field(), text: text)
    }
    return id
  }

  package static func check(
    text: String, _ field: @autoclosure () -> String, _ maximum: Int = Bounds.text
  )
    throws(Refusal)
  {
    guard text.utf8.count <= maximum else {
      throw .textTooLong(field(), bytes: text.utf8.count, maximum: maximum)
    }
  }

  /// Returns the duration. Throws a refusal if it is negative or above `maximum`.
  package static func check(
    span: TimeSpan?, _ field: @autoclosure () -> String, _ maximum: TimeSpan
  )
    throws(Refusal) -> TimeSpan?
  {
    guard let span else { return nil }
    guard span >= .zero, span <= maximum else {
      throw .durationOutOfRange(field(), value: span, maximum: maximum)
    }
    return span
  }
}
