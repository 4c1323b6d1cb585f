import Raft
import Replica
import Units

/// The output of a run: statistics, the digest of everything that happened, and the history.
struct Report {
  var statistics = Outcome.Statistics()
  private(set) var coverage = [Int](repeating: 0, count: FaultKind.allCases.count)
  var trace = TraceDigest()
  let keepsHistory: Bool
  private let echo: (@Sendable (String) -> Void)?
  private(set) var history: [String] = []

  /// At least this many of the newest lines of the history are kept, which is enough for a whole
  /// run.
  static let maximum = 500_000

  init(keepsHistory: Bool, echo: (@Sendable (String) -> Void)?) {
    self.keepsHistory = keepsHistory
    self.echo = echo
  }

  mutating func count(_ kind: FaultKind, times: Int = 1) { coverage[kind.rawValue] += times }

  mutating func record(_ input: ReplicaInput, at index: Int, _ now: Monotonic) {
    trace.mix(now.nanoseconds << 4 ^ UInt64(index))
    trace.mix(input)
    guard keepsHistory else { return }
    // Every turn ends, so this line would add nothing. Its consequences have their own lines.
    if case .endOfTurn = input { return }
    add("n\(index + 1) < \(input)", now)
  }

  mutating func record(_ effect: ReplicaEffect) { trace.mix(effect) }

  mutating func recordState(_ digest: Hash128) { trace.mix(digest.high ^ digest.low) }

  /// Adds a line to the history; the text is built only if the history is kept.
  mutating func note(_ line: @autoclosure () -> String, _ now: Monotonic) {
    if keepsHistory { add(line(), now) }
  }

  private mutating func add(_ line: String, _ now: Monotonic) {
    let line = "\((now.nanoseconds - 1_000_000_000) / 1_000) \(Report.short(line).prefix(400))"
    history.append(line)
    echo?(line)
    if history.count >= 2 * Report.maximum { history.removeFirst(Report.maximum) }
  }

  /// Shortens lists of bytes to the first few values and their count: `[10, 25, 10, 8, … 87]`.
  static func short(_ line: String) -> String {
    var result = ""
    var rest = line[...]
    while let start = rest.firstIndex(of: "[") {
      result += rest[..<start]
      let list = rest[start...].dropFirst().prefix { $0.isNumber || $0 == "," || $0 == " " }
      let end = list.endIndex
      let count = list.split(separator: ",").count
      if count > 6, end < rest.endIndex, rest[end] == "]" {
        let first = list.split(separator: ",").prefix(4).joined(separator: ",")
        result += "[\(first), … \(count)]"
        rest = rest[rest.index(after: end)...]
      } else {
        result += "["
        rest = rest[start...].dropFirst()
      }
    }
    return result + rest
  }
}
