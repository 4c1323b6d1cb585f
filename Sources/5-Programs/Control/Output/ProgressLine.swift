package import Units

/// Shows progress in one line on standard error, which is updated in place and removed at the end.
/// Shows nothing if standard error is not a terminal.
package struct ProgressLine {
  private let label: String
  private let isShown = Terminal.isErrorTerminal
  private let start = TimeText.now()
  private var shown = Instant.epoch
  private var hasLine = false

  /// The minimum time between two updates.
  static let pause = TimeSpan.milliseconds(100)

  package init(_ label: String) { self.label = label }

  /// Shows the progress of a transfer in bytes.
  package mutating func show(_ done: UInt64, of all: UInt64) {
    guard isDue() else { return }
    Terminal.replaceErrorLine(ProgressLine.text(label, done, all, shown - start))
  }

  package mutating func show(_ text: String) {
    guard isDue() else { return }
    // A line that wraps cannot be overwritten.
    Terminal.replaceErrorLine(Table.cut("\(label)  \(text)", to: (Terminal.width ?? 80) - 1))
  }

  private mutating func isDue() -> Bool {
    let now = TimeText.now()
    guard isShown, now - shown >= ProgressLine.pause else { return false }
    shown = now
    hasLine = true
    return true
  }

  package func clear() { if hasLine { Terminal.replaceErrorLine("") } }

  static func text(_ label: String, _ done: UInt64, _ all: UInt64, _ duration: TimeSpan) -> String {
    "\(label)  \(ByteCount(done)) of \(ByteCount(all))  \(bar(done, all))  \(rate(done, duration))"
  }

  /// Returns a bar such as `██████████░░░░░░░░░░  50 %`.
  static func bar(_ done: UInt64, _ all: UInt64) -> String {
    let part = all == 0 ? 1 : min(1, Double(done) / Double(all))
    let filled = Int(part * 20)
    return String(repeating: "█", count: filled) + String(repeating: "░", count: 20 - filled)
      + "  \(Int(part * 100)) %"
  }

  /// Returns a rate such as `36 MiB/s`.
  package static func rate(_ bytes: UInt64, _ duration: TimeSpan) -> String {
    let microseconds = max(1, duration.microseconds)
    return "\(ByteCount(UInt64(Double(bytes) * 1_000_000 / Double(microseconds))))/s"
  }
}
