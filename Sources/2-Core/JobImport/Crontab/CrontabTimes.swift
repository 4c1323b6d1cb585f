import Cron
import Units

/// Converts the time fields of a crontab line to an expression that the cluster accepts.
struct CrontabTimes {
  static let weekdays = "sunday monday tuesday wednesday thursday friday saturday".words
  private static let months =
    "january february march april may june july august september october november december".words
  /// The number of values in each field.
  private static let sizes = [60, 24, 31, 12, 7]

  /// Nil for `@reboot`.
  private(set) var expression: String?
  /// Whether the fields name a date such as February 31, which is a usual way to switch a line off.
  private(set) var neverMatches = false
  private(set) var notes: [String] = []

  /// Removes the time fields from the start of a line.
  static func popFields(_ line: inout String) -> [String] {
    var first = line.popWord()
    // In cronie, a leading dash suppresses the run's syslog entry.
    if first.hasPrefix("-") { first.removeFirst() }
    let count = first == "@every" ? 1 : first.hasPrefix("@") ? 0 : 4
    return [first] + (0..<count).map { _ in line.popWord() }
  }

  /// Whether a word in the position of the user or the command is really an extra time field.
  static func isField(_ word: String) -> Bool {
    guard let first = word.unicodeScalars.first, first != "/", first != "#" else { return false }
    return word.lowercased().split(whereSeparator: "*?,-/#".contains).allSatisfy { part in
      String(part).number != nil || weekdays.contains { $0.prefix(3) == part }
    }
  }

  init(_ fields: [String]) throws(Unimportable) {
    var text = fields.joined(separator: " ").lowercased()
    guard text.utf8.count <= CronExpression.maxText else {
      throw Unimportable("the time fields are longer than \(CronExpression.maxText) bytes")
    }
    if let odd = text.unicodeScalars.first(where: { !$0.isASCII }) {
      let code = String(odd.value, radix: 16, uppercase: true)
      throw Unimportable(
        """
        the time fields contain the non-ASCII character \
        U+\(String(repeating: "0", count: max(0, 4 - code.count)))\(code), perhaps pasted from \
        a web page; retype them
        """)
    }
    if fields.count == 5 {
      guard !fields.contains("") else {
        throw Unimportable("expected either NAME=value, or five time fields and a command")
      }
      text = fields.enumerated().map { index, field in
        field.parts(",").map { translate($0, field: index) }.joined(separator: ",")
      }.joined(separator: " ")
    } else if text == "@at" || text == "@manually" {
      throw Unimportable(
        """
        \(text) is dkron syntax and is not supported; use 'clusterctl job create', and \
        'clusterctl schedule create --at' for a single run
        """)
    } else if text != fields[0] || text == "@minutely" {
      noteForeign(fields[0])
    }
    if text == "@reboot" { return }
    do throws(CronError) {
      let parsed = try Recurrence(checking: text, anchor: .epoch)
      if !notes.isEmpty, !text.contains("H") {
        notes[notes.count - 1] += "; the job runs \(parsed.words)"
      }
    } catch {
      neverMatches = error.reason == .neverFires
      guard neverMatches else { throw Unimportable("\(error.message); \(error.hint)") }
    }
    expression = text
  }

  private mutating func translate(_ item: String, field: Int) -> String {
    var (range, step) = item.cut(at: "/").map { ($0, "/" + $1) } ?? (item, "")
    let size = Self.sizes[field]
    if let number = String(step.dropFirst()).number, number > size {
      notes.append(
        """
        the step in \(item.cited) is larger than its field, so only the first value matches, as \
        in cron
        """)
      step = "/\(size)"
    }
    if range == "*" { return range + step }
    let lowest = field == 2 || field == 3 ? 1 : 0
    if let (from, through) = range.cut(at: "~") {
      notes.append("for \(item.cited), the cluster picks a random value once and then keeps it")
      if range == "~" { return "H" + step }
      return
        "H(\(from.isEmpty ? "\(lowest)" : from)-\(through.isEmpty ? "\(lowest + size - 1)" : through))"
        + step
    }
    let names = field == 3 ? Self.months : field == 4 ? Self.weekdays : []
    var (ends, values) = (range.parts("-"), [Int]())
    for (index, end) in ends.enumerated() {
      if let number = end.number {
        values.append(number)
      } else if end.count >= 3,
        let found = names.firstIndex(where: { $0.hasPrefix(end.lowercased()) })
      {
        values.append(lowest + found)
        ends[index] = String(end.prefix(3))
      }
    }
    range = ends.joined(separator: "-")
    if range != item.parts("/")[0]
      || values.count < ends.count || values != values.sorted() || ends.count == 1 && !step.isEmpty
    {
      noteForeign(item)
    }
    return range + step
  }

  private mutating func noteForeign(_ spelling: String) {
    notes.append("Debian's cron rejects or misinterprets \(spelling.cited)")
  }
}
