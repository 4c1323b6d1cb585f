import Units

/// Parses a cron expression in one pass over at most `CronExpression.maxText` characters. Every
/// error identifies the characters that caused it.
struct CronParser {
  let characters: [Character]
  let spread: UInt64
  /// Whether errors suggest a corrected expression. This is false while a suggestion itself is
  /// parsed.
  let suggests: Bool
  /// Whether a range of weekdays or months may wrap around the end of the week or year.

  init(text: String, spread: UInt64, suggests: Bool) {
    self.characters = Array(text.prefix(CronExpression.maxText + 1))
    self.spread = spread
    self.suggests = suggests
  }

  static let macros: [(name: String, text: String)] = [
    ("@yearly", "0 0 1 1 *"), ("@annually", "0 0 1 1 *"), ("@monthly", "0 0 1 * *"),
    ("@weekly", "0 0 * * 0"), ("@daily", "0 0 * * *"), ("@midnight", "0 0 * * *"),
    ("@hourly", "0 * * * *"), ("@minutely", "* * * * *"),
  ]

  func expression() throws(CronError) -> CronExpression {
    let text = String(characters)
    guard characters.count <= CronExpression.maxText else {
      throw error(
        .syntax, "the expression is longer than \(CronExpression.maxText) characters",
        0..<1, hint: "split it into several schedules")
    }
    let words = self.words()
    guard let first = words.first else {
      throw error(
        .syntax, "the expression is empty", 0..<1,
        hint: "for example, use '@hourly' to run every hour")
    }
    if characters[first.lowerBound] == "@" { return try macro(words) }
    try rejectZone(first)
    guard words.count == 5 || words.count == 6 else { throw wrongCount(words) }

    var terms: [[CronTerm]] = words.count == 5 ? [[.range(from: 0, through: 0, step: 1)]] : []
    let fields = CronField.allCases.suffix(words.count)
    for (field, word) in zip(fields, words) { terms.append(try list(word, field)) }
    let expression = CronExpression(text: text, terms: terms, hasSeconds: words.count == 6)
    guard expression.matchesAnyDay else {
      let day = words[words.count - 3].lowerBound
      throw error(
        .neverFires,
        """
        the expression never matches, because \(expression.dateWords.withoutLeadingOn) does \
        not exist
        """,
        day..<words[words.count - 1].upperBound,
        hint: """
          February has at most 29 days, and April, June, September and November have 30; use \
          'L' for the last day of the month
          """)
    }
    return expression
  }

  private func words() -> [Range<Int>] {
    var words: [Range<Int>] = []
    var start: Int?
    for (column, character) in characters.enumerated() {
      if character == " " || character == "\t" {
        if let from = start { words.append(from..<column) }
        start = nil
      } else if start == nil {
        start = column
      }
    }
    if let from = start { words.append(from..<characters.count) }
    return words
  }

  private func macro(_ words: [Range<Int>]) throws(CronError) -> CronExpression {
    let word = words[0]
    let name = text(word).lowercased()
    if let found = CronParser.macros.first(where: { $0.name == name }) {
      guard words.count == 1 else {
        throw error(
          .syntax, "unexpected text after \(name)", words[1].lowerBound..<characters.count,
          hint: "\(name) is a complete expression, short for '\(found.text)'")
      }
      let parser = CronParser(text: found.text, spread: spread, suggests: false)
      let meant = try parser.expression()
      return CronExpression(text: String(characters), terms: meant.terms, hasSeconds: false)
    }
    let hint =
      switch name {
      case "@reboot":
        """
        @reboot has no scheduled times: use it as the job's own schedule, or set at_boot on the \
        job
        """
      case "@every":
        "@every is an interval, not a cron expression: set it as the schedule's interval"
      default: "use one of " + CronParser.macros.map(\.name).joined(separator: ", ")
      }
    throw error(.syntax, "unsupported shorthand '\(name)'", word, hint: hint)
  }

  private func rejectZone(_ word: Range<Int>) throws(CronError) {
    guard let equals = characters[word].firstIndex(of: "=") else { return }
    let key = text(word.lowerBound..<equals)
    guard key == "TZ" || key == "CRON_TZ" else { return }
    throw error(
      .syntax, "a time zone is not allowed inside the expression", word,
      hint: "set the schedule's zone to \(text((equals + 1)..<word.upperBound)) instead")
  }

  private func wrongCount(_ words: [Range<Int>]) -> CronError {
    let names = "minute, hour, day of month, month, day of week"
    let columns = words.count > 6 ? words[6].lowerBound..<characters.count : 0..<characters.count
    var hint = "for example, use '30 2 * * *' to run every day at 02:30"
    if let index = words.joined().first(where: { characters[$0].isInvisible }) {
      // Only spaces and tabs separate fields, but a no-break space looks like a space.
      hint = "replace the invisible character \(characters[index].codes) with a space"
    } else if suggests, words.count == 4, let fixed = suggestion(for: String(characters) + " *") {
      hint = fixed
    }
    return error(
      .syntax,
      """
      a cron expression needs 5 fields (\(names)), or 6 with seconds first, but this one has \
      \(words.count)
      """, columns, hint: hint)
  }

  // MARK: Fields

  private func list(_ word: Range<Int>, _ field: CronField) throws(CronError) -> [CronTerm] {
    var terms: [CronTerm] = []
    for item in split(word, ",") {
      guard !item.isEmpty else {
        let column = min(item.lowerBound, characters.count - 1)
        throw error(
          .syntax, "the list in the \(field.name) field has an empty item next to ','",
          column..<(column + 1), field,
          hint: "this field accepts \(field.allowed)")
      }
      if let wrapped = try wrapRange(item, field) {
        terms += wrapped
      } else {
        terms.append(try term(item, field))
      }
    }
    if terms.count > 1, terms.contains(.unspecified) {
      // Look the item up by its text, because a range that wraps around produces two terms.
      let odd = split(word, ",").first { text($0) == "?" } ?? word
      throw error(
        .syntax, "'?' cannot be part of a list", odd, field, hint: "use '?' by itself, or remove it"
      )
    }
    return terms
  }

  private func term(_ item: Range<Int>, _ field: CronField) throws(CronError) -> CronTerm {
    let parts = split(item, "/")
    guard parts.count <= 2 else {
      throw error(
        .syntax, "the \(field.name) field has more than one step", item, field,
        hint: "use a single step, such as */5")
    }
    let base = parts[0]
    let step = parts.count == 2 ? try self.step(parts[1], field) : nil
    if let special = try special(base, field) {
      guard step == nil else {
        throw error(
          .syntax, "'\(text(base))' cannot have a step", item, field,
          hint: "a step can only follow *, a value or a range")
      }
      return special
    }
    if base.count == 1, characters[base.lowerBound] == "*" { return .every(step: step ?? 1) }
    if let first = base.first, characters[first] == "H" || characters[first] == "h" {
      return try hashed(base, field, step: step)
    }
    let (from, through) = try range(base, field)
    guard let through else {
      // `5/15` begins at 5 and continues to the end of the field.
      return .range(
        from: from, through: step == nil ? from : field.values.upperBound, step: step ?? 1)
    }
    return .range(from: from, through: through, step: step ?? 1)
  }

  /// Parses ranges such as `FRI-MON` and `NOV-FEB`, which wrap around the end of the week or the
  /// year. These have an obvious meaning, whereas a backward range of clock times could be a
  /// mistake and is rejected.
  private func wrapRange(_ item: Range<Int>, _ field: CronField) throws(CronError) -> [CronTerm]? {
    guard field == .weekday || field == .month else { return nil }
    let parts = split(item, "/")
    let ends = split(parts[0], "-")
    guard parts.count <= 2, ends.count == 2, !ends[0].isEmpty, !ends[1].isEmpty,
      !"Hh".contains(characters[ends[0].lowerBound])
    else { return nil }
    let values = field.values
    func known(_ columns: Range<Int>) throws(CronError) -> Int {
      let value = try self.value(columns, field)
      return values.contains(value) ? value : values.lowerBound
    }
    let from = try known(ends[0])
    let through = try known(ends[1])
    // A range that ends on Sunday, the week's seventh day, does not wrap around.
    guard from > through, field == .month || through > 0 else { return nil }
    let step = parts.count == 2 ? try self.step(parts[1], field) : 1
    let rest = (values.upperBound - from) % step
    let next = values.lowerBound + step - rest - 1
    let first = CronTerm.range(from: from, through: values.upperBound, step: step)
    return next > through ? [first] : [first, .range(from: next, through: through, step: step)]
  }

  private func step(_ columns: Range<Int>, _ field: CronField) throws(CronError) -> Int {
    guard let step = number(columns) else {
      throw error(
        .syntax, "the step '\(text(columns))' in the \(field.name) field is not a number",
        caret(columns), field, hint: "use a whole number, such as */5")
    }
    guard (1...field.values.count).contains(step) else {
      let hint: String
      switch field {
      case .second, .minute, .hour:
        hint =
          """
          a step restarts every \
          \(field == .hour ? "day" : field == .minute ? "hour" : "minute"); for a longer \
          period, use an interval instead of a cron expression
          """
      default: hint = "a step cannot exceed the number of values in the field"
      }
      throw error(
        .outOfRange,
        """
        the step \(text(columns)) in the \(field.name) field is out of range \
        1–\(field.values.count)
        """, columns, field, hint: hint)
    }
    return step
  }

  /// Parses `a` or `a-b`. The second value of the result is nil for `a`.
  private func range(_ base: Range<Int>, _ field: CronField) throws(CronError) -> (Int, Int?) {
    let ends = split(base, "-")
    guard ends.count <= 2, ends.allSatisfy({ !$0.isEmpty }) else {
      throw notUnderstood(base, field)
    }
    let from = try value(ends[0], field)
    // A single 7 means Sunday, which is stored as 0.
    guard ends.count == 2 else { return (field == .weekday && from == 7 ? 0 : from, nil) }
    var through = try value(ends[1], field)
    // FRI-SUN and 5-0 end on the following Sunday.
    if field == .weekday, through == 0, from > 0 { through = 7 }
    guard from <= through else {
      throw error(
        .outOfRange, "the range \(text(base)) in the \(field.name) field ends before it starts",
        base, field,
        hint: """
          to wrap around, use \
          \(text(ends[0]))-\(field.values.upperBound),\(field.values.lowerBound)-\(text(ends[1]))
          """)
    }
    return (from, through)
  }

  func value(_ columns: Range<Int>, _ field: CronField) throws(CronError) -> Int {
    if let number = number(columns) {
      guard field.range.contains(number) else { throw outOfRange(number, columns, field) }
      return number
    }
    let name = text(columns).uppercased()
    if let index = field.shortNames.firstIndex(of: name) { return index + field.values.lowerBound }
    throw notUnderstood(columns, field)
  }

  /// Parses `H` and `H(a-b)`. `spread` determines the value, or the first value if there is a step.
  private func hashed(
    _ base: Range<Int>, _ field: CronField, step: Int?
  ) throws(CronError) -> CronTerm {
    // As in Jenkins, choose only among the days that exist in every month.
    var window = field == .day ? 1...28 : field.values
    if base.count > 1 {
      let open = base.lowerBound + 1
      guard characters[open] == "(", characters[base.upperBound - 1] == ")" else {
        throw notUnderstood(base, field)
      }
      let (from, through) = try range((open + 1)..<(base.upperBound - 1), field)
      window = from...(through ?? from)
    }
    var generator = SeededGenerator(seed: spread &+ UInt64(field.rawValue) &* 0x9E37_79B9)
    guard let step else {
      let value = window.lowerBound + Int(generator.below(UInt64(window.count)))
      return .range(from: value, through: value, step: 1)
    }
    let phase = Int(generator.below(UInt64(min(step, window.count))))
    return .range(from: window.lowerBound + phase, through: window.upperBound, step: step)
  }
}
