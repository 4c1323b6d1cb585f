import Units

/// Distinguishes light load from heavy load. Under light load, a call mostly waits for bursts of
/// other work, so that work is done in small pieces. Under heavy load, large pieces are more
/// efficient, which benefits every call.
struct LoadGauge: Sendable {
  static let window = TimeSpan.milliseconds(250)

  /// The number of commands in one window at which the load counts as heavy.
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
    // Stay heavy through the next window, which needs time to fill.
    heavyUntil = windowEnd + LoadGauge.window
  }

  /// Marks the load as heavy because of work that was held back and is therefore missing from the
  /// count.
  mutating func markHeavy(at now: Monotonic) { add(commands: threshold, at: now) }

  func isHeavy(at now: Monotonic) -> Bool { now < heavyUntil }
}
