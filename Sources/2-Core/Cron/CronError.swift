/// An error in a schedule's expression, with its position in the text and a hint on how to fix it.
public struct CronError: Error, Hashable, Sendable {
  /// The reason codes. They are part of the public API and must not change.
  public enum Reason: String, CaseIterable, Hashable, Sendable {
    case syntax = "CRON_SYNTAX"
    case outOfRange = "CRON_OUT_OF_RANGE"
    case neverFires = "CRON_NEVER_FIRES"
  }

  public let reason: Reason
  /// A description of the error that does not repeat the expression, such as "minute 61 is out of
  /// range 0–59".
  public let message: String
  /// The expression that was parsed, truncated to `CronExpression.maxText` characters.
  public let expression: String
  /// The range of characters in `expression` that caused the error.
  public let columns: Range<Int>
  /// The field that contains the error, or nil if the error is not limited to one field.
  public let field: CronField?
  /// Advice on how to fix the error, without a full stop. Empty if there is no useful advice.
  public let hint: String

  /// The characters of the expression at `columns`.
  public var read: String {
    let characters = Array(expression)
    return String(characters[columns.clamped(to: 0..<characters.count)])
  }

  /// The error as up to four lines: the message, the expression, carets under the error, and the
  /// hint if there is one.
  public var rendered: String {
    let caret = String(repeating: "^", count: max(1, columns.count))
    var lines = [
      message, "  " + expression,
      "  " + String(repeating: " ", count: columns.lowerBound) + caret,
    ]
    if !hint.isEmpty { lines.append("hint: " + hint) }
    return lines.joined(separator: "\n")
  }
}

extension CronError: CustomStringConvertible {
  public var description: String { rendered }
}
