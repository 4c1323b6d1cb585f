import Units

/// The time that a handler's other processes get after its end. A filter of its output, such as
/// `tee`, still has lines to write then. A daemon looks the same, so the time is short.
struct Finishing: Equatable {
  private let began: Monotonic
  private let quietTime: TimeSpan
  private let latestEnd: Monotonic
  private var lastOutput: Monotonic
  /// When to look next whether a process is left.
  private(set) var checkAt: Monotonic

  /// Processes that keep writing get this many times the quiet time.
  static let maxExtension: Int64 = 5

  /// - Parameter deadline: the time at which the attempt ends in any case.
  init(quietTime: TimeSpan, deadline: Monotonic, now: Monotonic) {
    self.quietTime = quietTime
    latestEnd = min(deadline, now + quietTime * Finishing.maxExtension)
    (began, lastOutput, checkAt) = (now, now, now)
  }

  /// When the remaining processes are killed.
  var end: Monotonic { min(latestEnd, lastOutput + quietTime) }

  mutating func noteOutput(_ now: Monotonic) { lastOutput = now }

  /// Most filters end within milliseconds, so the first checks follow each other closely.
  mutating func noteCheck(_ now: Monotonic) {
    let pause = TimeSpan.microseconds((now - began).microseconds / 4)
    checkAt = min(end, now + min(max(pause, .milliseconds(1)), .milliseconds(50)))
  }
}
