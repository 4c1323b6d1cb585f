import Units

/// Tells a light load from a heavy one. Under a light load a call waits mostly for the bursts of other
/// work, which is therefore done in small pieces. Under a heavy one large pieces cost less, and every
/// call gains from that.
struct LoadGauge: Sendable {
  static let window = TimeSpan.milliseconds(250)

  /// Commands in one window from which on the load is heavy.
  private let threshold: Int
  private var windowEnd = Monotonic.zero
  private var commands = 0
  private var heavyUntil = Monotonic.zero

  init(commandsPerSecond: Int) {
    threshold = commandsPerSecond * Int(LoadGauge.window.milliseconds) / 1_000
  }

  mutating func add(commands count: Int, at now: Monotonic) {
    if now >= windowEnd { (windowEnd, commands) = (now + LoadGauge.window, 0) }
    commands += count
    guard commands >= threshold else { return }
    // Through the next window, which needs its time to fill.
    heavyUntil = windowEnd + LoadGauge.window
  }

  /// For work that was held back, and so has not shown in the count.
  mutating func markHeavy(at now: Monotonic) { add(commands: threshold, at: now) }

  func isHeavy(at now: Monotonic) -> Bool { now < heavyUntil }
}
