extension CronExpression {
  /// An error if the expression looks like Quartz or AWS syntax, and numbers its days. Those dialects
  /// use `?` and number Sunday as 1, whereas cron numbers Sunday as 0.
  public var ambiguousDays: CronError? {
    let fields = text.split { $0 == " " || $0 == "\t" }
    guard fields.count > 4, fields.contains("?"), let field = fields.last,
      let named = CronExpression.named(field)
    else { return nil }
    let start = text[..<field.startIndex].count
    return CronError(
      reason: .syntax,
      message:
        "the day of week '\(field)' is ambiguous beside '?': Sunday is 1 in Quartz and AWS, but 0 here",
      expression: text, columns: start..<(start + field.count), field: .weekday,
      hint: "write '\(named)' for the meaning in Quartz, or replace '?' with '*' for \(weekdays)")
  }

  /// Returns the day-of-week field with Quartz's day numbers replaced by names, or nil if the field
  /// has no day numbers.
  private static func named(_ field: Substring) -> String? {
    let names = CronField.weekday.shortNames
    var named = ""
    var hasNumber = false
    var isDay = true
    for letter in field {
      if isDay, let digit = letter.wholeNumberValue, letter.isASCII {
        guard (1...7).contains(digit) else { return nil }
        named += names[digit - 1]
        hasNumber = true
        continue
      }
      // The digits that follow are a step or a week number, not a day.
      if letter == "/" || letter == "#" { isDay = false }
      if letter == "," { isDay = true }
      named.append(letter)
    }
    return hasNumber ? named : nil
  }
}
