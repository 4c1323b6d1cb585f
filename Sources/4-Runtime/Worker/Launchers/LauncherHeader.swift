import Messages
import Units

/// The `# carillon-KEY: WORD...` lines at the start of a launcher. Unknown keys and words are ignored,
/// because a launcher may be newer than its worker.
struct LauncherHeader: Sendable {
  static let maxBytes = 1_024

  let name: String
  private let lines: [Substring]

  init(name: String, start: Bytes) {
    self.name = name
    let all = String(decoding: start, as: UTF8.self)
      .split(separator: "\n", omittingEmptySubsequences: false)
    // A line that is cut off could turn `host_key` into `host`.
    lines = all.dropLast(start.count < Self.maxBytes ? 0 : 1)
  }

  /// Returns the words of each line with this key.
  subscript(key: String) -> [[String]] {
    let prefix = "# carillon-\(key):"
    return lines.filter { $0.hasPrefix(prefix) }.map {
      $0.dropFirst(prefix.count).split(separator: " ").map(String.init)
    }
  }

  func supports(_ word: String) -> Bool { self["supports"].joined().contains(word) }

  /// Whether the launcher's engine creates its own namespaces, and leaves a process that holds them.
  var hasHelper: Bool { self["requires"].joined().contains { $0.hasSuffix(":unconfined") } }

  /// The worker's features that describe this launcher to the cluster.
  var traits: [String] {
    var words = ["background", "stop-anywhere", "stop-on-host"].filter(supports)
    let limit = TimeSpan(text: self["ends-within"].first?.joined() ?? "")
    if let limit, limit >= .zero, limit <= .hours(365 * 24) {
      words.append("ends-\((limit.milliseconds + 999) / 1_000)")
    }
    return words.map { "\(name)/\($0)" }
  }

  /// Returns the options for `stop`. A change to an option that is not correctable may point to another
  /// machine, where `stop` would find nothing and succeed.
  func options(_ original: [Label], correctedBy current: [Label]) -> [Label] {
    let changed = Set(original).symmetricDifference(current).map(\.key)
    return Set(changed).isSubset(of: self["correctable"].joined()) ? current : original
  }
}
