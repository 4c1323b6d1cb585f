import Definitions
public import Messages
import StateMachine
import Units

/// The output of a failed run, reduced to what distinguishes it from that of other runs.
public struct FailureOutput: Sendable {
  /// Half of these lines are taken from each end. One further fingerprint stands for all others.
  private static let maxLines = 400
  private static let dateWords = Set(
    """
    mon tue wed thu fri sat sun monday tuesday wednesday thursday friday saturday sunday jan feb mar apr \
    may jun jul aug sep oct nov dec january february march april june july august september october \
    november december am pm
    """.split(separator: " "))

  private static let timeUnits = Set(
    "ms s sec secs second seconds min mins minute minutes h hour hours".split(separator: " "))
  private static let sizeUnits = Set("% k m g t kb mb gb tb".split(separator: " ") + [""])

  let run: String
  /// The distinct lines, in order.
  private(set) var lines: [(fingerprint: UInt64, text: String)] = []
  /// The counts and percentages in those lines, each with a fingerprint of its line and position.
  private(set) var measures: [(fingerprint: UInt64, value: UInt64, text: String)] = []

  /// - Parameter log: pages of the attempt's log, which may overlap.
  public init(of failure: JobNotice, log: [ListLogsResponse]) {
    run = failure.run
    var seen: Set<UInt64> = []
    for line in log.flatMap(\.lines) where line.stream != .system {
      let text = line.text.prefix(bytes: 1_024)
      let fingerprint = AlertCause("", error: Self.comparable(text)).error & 0xFFFF_FFFF
      if seen.insert(fingerprint).inserted { lines.append((fingerprint, text)) }
      for (position, value) in Self.measures(in: text).enumerated()
      where measures.count < Self.maxLines {
        measures.append((fingerprint ^ UInt64(position), value, text))
      }
    }
    guard lines.count > Self.maxLines else { return }
    let middle = Self.maxLines / 2..<lines.count - Self.maxLines / 2
    let sum = lines[middle].reduce(0) { $0 ^ $1.fingerprint }
    lines.replaceSubrange(middle, with: [(sum, "(a line in the middle of the output)")])
  }

  /// Returns the numbers that stand alone in a text, and are neither a date nor a duration. Of a number
  /// above 999, only the count of its digits matters.
  private static func measures(in text: String) -> [UInt64] {
    guard text.contains(where: \.isLetter) else { return [] }
    let words = text.lowercased().split { $0.isWhitespace || ",;=()".contains($0) }
    return words.indices.compactMap { index in
      let neighbours = words[max(index - 1, 0)..<min(index + 2, words.count)]
      let digits = words[index].prefix(while: \.isNumber)
      // The number may be `85.5%` or `1/12`, or may end a sentence. `1.52` is probably a duration, and
      // `05/01` a date.
      var unit = words[index].dropFirst(digits.count)
      if unit.last == "." { unit.removeLast() }
      let rest = unit.dropFirst().drop(while: \.isNumber)
      let isFraction = unit.first == "/" && digits.first != "0" && !unit.hasPrefix("/0")
      if isFraction || unit.first == "." && !rest.isEmpty { unit = rest }
      guard let value = UInt64(digits), sizeUnits.contains(unit),
        !neighbours.contains(where: dateWords.contains), !timeUnits.contains(neighbours.last ?? "")
      else { return nil }
      return value < 1_000 ? value : 1_000 + UInt64(min(digits.count, 20))
    }
  }

  /// Prepares a text for `AlertCause`, which ignores the words that contain a digit. Dates, IDs and
  /// temporary names differ from run to run, whereas `sda1`, `web-02` and `10.0.0.5` say what failed.
  static func comparable(_ text: String) -> String {
    let words = text.split { $0.isWhitespace || #"/:,;=()"'"#.contains($0) }
    return words.compactMap { word -> String? in
      let parts = word.split { !$0.isLetter && !$0.isNumber }
      if parts.count == 1, dateWords.contains(parts[0].lowercased()[...]) { return nil }
      // These are the names that mktemp and rsync make up.
      if word.hasPrefix("tmp") && word.count > 8 || word.hasPrefix(".") && parts.last?.count == 6 {
        return nil
      }
      let digits = word.count(where: \.isNumber)
      let isAddress =
        word.split(separator: ".").map { UInt8($0) != nil } == [true, true, true, true]
      guard digits > 0, isAddress || word.first?.isLetter == true || word.count > digits + 6 else {
        return String(word)
      }
      let isID = parts.contains { part in
        part.contains(where: \.isNumber) && part.contains(where: \.isLetter) && part.count >= 6
          && (part.allSatisfy(\.isHexDigit) || part.dropFirst().contains(where: \.isUppercase))
      }
      guard !isID else { return nil }
      guard isAddress || digits <= 3 else { return word.filter { !$0.isNumber } }
      return word.map {
        $0.wholeNumberValue.map { String(repeating: "#", count: min($0, 9)) + "~" } ?? "\($0)"
      }.joined()
    }.joined(separator: " ")
  }
}

extension JobNotice {
  /// Identifies the attempt that a notification is about.
  var run: String { "\(execution) \(attempt)" }

  public var logRequest: ListLogsRequest {
    ListLogsRequest(execution: execution, attempt: attempt, pageSize: 1_000)
  }
}

/// What the leader remembers about a source. It is stored, but apply does not read it.
struct AlertNotes: Sendable {
  private static let maxLines = 1_000

  /// The cluster's ID in the keys of pagers, which must not change while they hold an alert.
  var cluster = ""
  /// When a finding last began.
  var since = Instant.epoch
  /// The start of the job's own incident, to which the following fields belong.
  var incidentStart = Instant.epoch
  /// The longest delay up to the acknowledgement.
  var seenDelay = TimeSpan.zero
  /// The last attempt whose output was compared, and the fingerprints of all such lines, oldest first.
  var comparedRun = ""
  var lines: [UInt64] = []
  /// For each measure, its fingerprint followed by its smallest and largest value in 10 bits each.
  var ranges: [UInt64] = []
  /// New lines that some recipient has yet to be sent.
  var newOutput = ""
  /// How often new lines have been sent.
  var newOutputCount = 0
  /// When the job last failed, to within a day.
  var lastFailure = Instant.epoch

  /// Remembers the lines of a failure, and returns whether any differs from those of the earlier ones.
  mutating func learn(_ output: FailureOutput) -> Bool {
    guard output.run != comparedRun else { return false }
    let (known, current) = (Set(lines), output.lines.map(\.fingerprint))
    var new = output.lines.filter { !known.contains($0.fingerprint) }.map(\.text)
    lines = Array(
      (lines.filter { [all = Set(current)] in !all.contains($0) } + current).suffix(Self.maxLines))
    // A number that varies anyway soon stops reaching new extremes, but one that gets worse does not.
    let earlier = ranges.count
    for (fingerprint, value, text) in output.measures {
      guard let index = ranges.firstIndex(where: { $0 >> 20 == fingerprint }) else {
        if ranges.count < Self.maxLines / 4 {
          ranges.append(fingerprint << 20 | value << 10 | value)
        }
        continue
      }
      let (low, high) = (ranges[index] >> 10 & 1_023, ranges[index] & 1_023)
      ranges[index] = fingerprint << 20 | min(low, value) << 10 | max(high, value)
      if index < earlier, value < low || value > high, !new.contains(text) { new.append(text) }
    }
    if comparedRun.isEmpty { new = [] }
    comparedRun = output.run
    let texts =
      newOutput.split(separator: "\n").map(String.init) + new.map { $0.prefix(bytes: 200) }
    newOutput = texts.prefix(10).joined(separator: "\n")
    return !new.isEmpty
  }

  var encoded: Bytes {
    var record = RecordWriter()
    for text in [cluster, comparedRun, newOutput] { record.text(text) }
    for time in [since, incidentStart] { record.time(time) }
    record.duration(seenDelay)
    record.numbers(lines)
    record.numbers(ranges)
    record.number(newOutputCount)
    record.time(lastFailure)
    return record.bytes
  }
}

extension AlertNotes {
  /// Ignores any fields that a later release has appended.
  init(_ bytes: Bytes) {
    guard !bytes.isEmpty else { return }
    var record = RecordReader(bytes)
    (cluster, comparedRun, newOutput) = (record.text(), record.text(), record.text())
    (since, incidentStart) = (record.time(), record.time())
    (seenDelay, lines, ranges) = (record.duration(), record.numbers(), record.numbers())
    (newOutputCount, lastFailure) = (record.count(), record.time())
  }
}
