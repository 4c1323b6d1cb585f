import Units

/// Tracks the time that a handler's other processes get to finish after the handler exits. An
/// output filter such as `tee` may still have lines to write. The time is short, because a daemon
/// cannot be told apart from such a filter.
struct Finishing: Equatable {
  private let began: Monotonic
  private let quietTime: TimeSpan
  private let latestEnd: Monotonic
  private var lastOutput: Monotonic
  /// The next time to check whether any process is left.
  private(set) var checkAt: Monotonic

  /// Processes that keep writing get this many times the quiet time.
  static let maxExtension: Int64 = 5

  /// - Parameter deadline: the time at which the attempt ends regardless.
  init(quietTime: TimeSpan, deadline: Monotonic, now: Monotonic) {
    self.quietTime = quietTime
    latestEnd = min(deadline, now + quietTime * Finishing.maxExtension)
    (began, lastOutput, checkAt) = (now, now, now)
  }

  /// The time at which the remaining processes are killed.
  var end: Monotonic { min(latestEnd, lastOutput + quietTime) }

  mutating func noteOutput(_ now: Monotonic) { lastOutput = now }

  /// Most filters exit within milliseconds, so the first checks are close together.
  mutating func noteCheck(_ now: Monotonic) {
    let pause = TimeSpan.microseconds((now - began).microseconds / 4)
    checkAt = min(end, now + min(max(pause, .milliseconds(1)), .milliseconds(50)))
  }
}
