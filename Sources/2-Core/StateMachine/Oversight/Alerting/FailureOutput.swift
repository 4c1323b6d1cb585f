public import Messages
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

  let run: String
  /// The distinct lines, in order.
  private(set) var lines: [(fingerprint: UInt64, text: String)] = []

  /// - Parameter log: pages of the attempt's log, which may overlap.
  public init(of failure: JobNotice, log: [ListLogsResponse]) {
    run = failure.run
    var seen: Set<UInt64> = []
    for line in log.flatMap(\.lines) where line.stream != .system {
      let text = line.text.prefix(bytes: 1_024)
      let fingerprint = AlertCause("", error: Self.comparable(text)).error & 0xFFFF_FFFF
      if seen.insert(fingerprint).inserted { lines.append((fingerprint, text)) }
    }
    guard lines.count > Self.maxLines else { return }
    let middle = Self.maxLines / 2..<lines.count - Self.maxLines / 2
    let sum = lines[middle].reduce(0) { $0 ^ $1.fingerprint }
    lines.replaceSubrange(middle, with: [(sum, "(a line in the middle of the output)")])
  }

  /// Prepares a text for `AlertCause`, which ignores the words that contain a digit. The names of days,
  /// months and temporary files also differ from run to run, whereas `sda1` and `db2` are names.
  static func comparable(_ text: String) -> String {
    text.split(whereSeparator: \.isWhitespace).compactMap { word -> String? in
      let bare = word.split { !$0.isLetter && !$0.isNumber }
      if bare.count == 1, dateWords.contains(bare[0].lowercased()[...]) { return nil }
      if word.split(separator: "/").contains(where: { $0.hasPrefix("tmp.") }) { return nil }
      let letters = bare.last?.prefix(while: \.isLetter) ?? ""
      let number = bare.last?.dropFirst(letters.count) ?? ""
      guard letters.count > 1, word.count(where: \.isNumber) == number.count, number.count <= 2,
        let value = UInt8(number)
      else { return String(word) }
      return word.filter { !$0.isNumber } + String(repeating: "#", count: Int(value) + 1)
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
  /// New lines that some recipient has yet to be sent.
  var newOutput = ""

  /// Remembers the lines of a failure, and returns whether any differs from those of the earlier ones.
  mutating func learn(_ output: FailureOutput) -> Bool {
    guard output.run != comparedRun else { return false }
    let (known, current) = (Set(lines), output.lines.map(\.fingerprint))
    let new = comparedRun.isEmpty ? [] : output.lines.filter { !known.contains($0.fingerprint) }
    lines = Array(
      (lines.filter { [all = Set(current)] in !all.contains($0) } + current).suffix(Self.maxLines))
    comparedRun = output.run
    let texts =
      newOutput.split(separator: "\n").map(String.init) + new.map { $0.text.prefix(bytes: 200) }
    newOutput = texts.prefix(10).joined(separator: "\n")
    return !new.isEmpty
  }

  var encoded: Bytes {
    var record = RecordWriter()
    for text in [cluster, comparedRun, newOutput] { record.text(text) }
    for time in [since, incidentStart] { record.time(time) }
    record.duration(seenDelay)
    record.numbers(lines)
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
    (seenDelay, lines) = (record.duration(), record.numbers())
  }
}
