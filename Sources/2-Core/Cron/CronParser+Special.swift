/// Parses the items that are not plain numbers, and creates the error messages.
extension CronParser {
  /// Parses `?`, `L`, `L-3`, `LW`, `15W`, `5L`, `FRIL` and `1#2`. Returns nil for any other item.
  func special(_ base: Range<Int>, _ field: CronField) throws(CronError) -> CronTerm? {
    guard field == .day || field == .weekday else {
      if text(base) == "?" {
        throw error(
          .syntax, "'?' is only allowed in the day fields, not in the \(field.name) field", base,
          field,
          hint: "use * to match any \(field.name)")
      }
      return nil
    }
    let read = text(base).uppercased()
    if read == "?" { return .unspecified }
    return field == .day ? try specialDay(read, base) : try specialWeekday(read, base)
  }

  private func specialDay(_ read: String, _ base: Range<Int>) throws(CronError) -> CronTerm? {
    if read == "L" { return .lastDay(before: 0) }
    if read == "LW" || read == "WL" { return .lastWorkday }
    if read.hasPrefix("L-") {
      let columns = (base.lowerBound + 2)..<base.upperBound
      guard let before = number(columns) else { throw notUnderstood(base, .day) }
      guard (1...30).contains(before) else {
        throw error(
          .outOfRange, "L-\(before) is out of range L-1 to L-30", base, .day,
          hint: "L-3 means three days before the last day of the month")
      }
      return .lastDay(before: before)
    }
    if read.hasSuffix("W") {
      return .nearestWorkday(try value(base.lowerBound..<(base.upperBound - 1), .day))
    }
    return nil
  }

  private func specialWeekday(_ read: String, _ base: Range<Int>) throws(CronError) -> CronTerm? {
    if read == "L" {
      throw error(
        .syntax, "'L' in the day of week field must follow a day", base, .weekday,
        hint: "for example, use 5L for the last Friday of the month")
    }
    let parts = split(base, "#")
    if parts.count == 2 {
      let weekday = try value(parts[0], .weekday) % 7
      guard let number = number(parts[1]) else { throw notUnderstood(base, .weekday) }
      guard (1...5).contains(number) else {
        throw error(
          .outOfRange, "week \(number) in '\(text(base))' is out of range 1–5",
          caret(parts[1]), .weekday,
          hint: "1#2 means the second Monday of the month, and 1L the last Monday")
      }
      return .nth(weekday: weekday, number)
    }
    if read.hasSuffix("L"), read.count > 1 {
      return .lastOfMonth(weekday: try value(base.lowerBound..<(base.upperBound - 1), .weekday) % 7)
    }
    return nil
  }

  // MARK: Errors

  func notUnderstood(_ columns: Range<Int>, _ field: CronField) -> CronError {
    if let index = columns.first(where: { characters[$0].isInvisible }) {
      return error(
        .syntax, "the \(field.name) field contains an invisible character", index..<(index + 1),
        field,
        hint: "delete the character \(characters[index].codes)")
    }
    return error(
      .syntax, "invalid \(field.name) '\(text(columns))'", caret(columns), field,
      hint: "this field accepts \(field.allowed)")
  }

  func outOfRange(_ value: Int, _ columns: Range<Int>, _ field: CronField) -> CronError {
    let replacement: String
    switch field {
    case .second, .minute, .hour: replacement = String(value % field.range.count)
    case .day: replacement = value == 0 ? "1" : "L"
    case .month: replacement = value == 0 ? "1" : "12"
    case .weekday: replacement = "SUN"
    }
    let fixed = String(
      characters[..<columns.lowerBound] + Array(replacement) + characters[columns.upperBound...])
    let hint = suggests ? suggestion(for: fixed) : nil
    return error(
      .outOfRange, "\(field.name) \(text(columns)) is out of range \(field.rangeText)", columns,
      field, hint: hint ?? "this field accepts \(field.allowed)")
  }

  /// Returns a hint such as "to run every day at 02:01, use '1 2 * * *'", or nil if `candidate` is
  /// not a valid expression.
  func suggestion(for candidate: String) -> String? {
    let parser = CronParser(text: candidate, spread: spread, suggests: false)
    guard let expression = try? parser.expression() else { return nil }
    return "to run \(expression.wordsForHint), use '\(candidate)'"
  }

  func error(
    _ reason: CronError.Reason, _ message: String, _ columns: Range<Int>,
    _ field: CronField? = nil, hint: String
  ) -> CronError {
    CronError(
      reason: reason, message: message,
      expression: String(characters.prefix(CronExpression.maxText)), columns: columns,
      field: field, hint: hint)
  }

  // MARK: Characters

  func text(_ columns: Range<Int>) -> String { String(characters[columns]) }

  /// Widens an empty range to one column, so that a caret can be drawn under it.
  func caret(_ columns: Range<Int>) -> Range<Int> {
    columns.isEmpty ? columns.lowerBound..<(columns.lowerBound + 1) : columns
  }

  /// Parses a decimal number, which saturates at nine digits. Returns nil for any other text.
  func number(_ columns: Range<Int>) -> Int? {
    guard !columns.isEmpty else { return nil }
    var value = 0
    for character in characters[columns] {
      guard character.isASCII, let digit = character.wholeNumberValue else { return nil }
      value = min(value * 10 + digit, 999_999_999)
    }
    return value
  }

  /// Returns the ranges between separators, including empty ones.
  func split(_ columns: Range<Int>, _ separator: Character) -> [Range<Int>] {
    var pieces: [Range<Int>] = []
    var start = columns.lowerBound
    for column in columns where characters[column] == separator {
      pieces.append(start..<column)
      start = column + 1
    }
    pieces.append(start..<columns.upperBound)
    return pieces
  }
}

extension Character {
  /// Whether this is a line break, an unusual or zero-width space, or a control character. Such
  /// characters often slip in when text is copied.
  var isInvisible: Bool {
    isWhitespace
      || unicodeScalars.allSatisfy {
        $0.properties.generalCategory == .control || $0.properties.generalCategory == .format
      }
  }

  /// The character's code points, such as `U+000D`.
  var codes: String {
    unicodeScalars.map { scalar in
      let code = String(scalar.value, radix: 16, uppercase: true)
      return "U+" + String(repeating: "0", count: max(0, 4 - code.count)) + code
    }.joined(separator: " ")
  }
}
