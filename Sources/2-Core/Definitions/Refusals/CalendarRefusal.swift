import Messages

public struct CalendarRefusal: Hashable, Sendable {
  public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
    /// `text` is the invalid line.
    case badDay = 1
    /// `text` is a schedule that uses the calendar.
    case inUse = 2
    case shortWindow = 3
  }

  public let rule: Rule
  public let text: String
  let field: String

  package init(_ rule: Rule, _ text: String = "", field: String) {
    (self.rule, self.text, self.field) = (rule, text, field)
  }

  init(from record: inout RecordReader) {
    rule = record.value()
    text = record.text()
    field = record.text()
  }

  func write(to record: inout RecordWriter) {
    record.byte(rule.rawValue)
    record.text(text)
    record.text(field)
  }

  var status: (StatusCode, Reason) {
    (rule == .inUse ? .failedPrecondition : .invalidArgument, .fieldInvalid)
  }
}
