import Units

/// Tracks the time that a handler's other processes get to finish after the handler exits. An
/// output filter such as `tee` may still have lines to write. The time is short, because a daemon
/// cannot be told apart from such a filter.
struct Finishing: Equatable {
  private var began: Monotonic
  private let quietTime: TimeSpan
  /// The time at which the attempt ends regardless.
  var deadline: Monotonic
  private var lastOutput: Monotonic
  /// The next time to check whether any process is left.
  private(set) var checkAt: Monotonic

  /// Processes that keep writing get this many times the quiet time.
  static let maxExtension: Int64 = 5

  init(quietTime: TimeSpan, deadline: Monotonic, now: Monotonic) {
    self.quietTime = quietTime
    self.deadline = deadline
    (began, lastOutput, checkAt) = (now, now, now)
  }

  /// The time at which the remaining processes are killed.
  var end: Monotonic {
    min(deadline, began + quietTime * Finishing.maxExtension, lastOutput + quietTime)
  }

  /// Postpones the beginning of this time, because the job's own program is still running.
  mutating func postpone(_ now: Monotonic) {
    (began, lastOutput, checkAt) = (now, now, min(deadline, now + .milliseconds(20)))
  }

  mutating func noteOutput(_ now: Monotonic) { lastOutput = now }

  /// Most filters exit within milliseconds, so the first checks are close together.
  mutating func noteCheck(_ now: Monotonic) {
    let pause = TimeSpan.microseconds((now - began).microseconds / 4)
    checkAt = min(end, now + min(max(pause, .milliseconds(1)), .milliseconds(50)))
  }
}
