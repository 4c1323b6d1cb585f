import Units

/// A node's two clocks: a monotonic clock that may run fast or slow, and a wall clock with an
/// offset that may jump.
struct NodeClock {
  /// How much the clock runs fast, in parts per million.
  private(set) var drift: Int64 = 0
  /// The offset of the wall clock from `start` plus the monotonic time passed.
  var skew = TimeSpan.zero
  private var anchor = Monotonic.zero
  private var localAtAnchor = Monotonic.zero

  init() {}

  /// Creates a clock without drift, whose monotonic time continues from `local`.
  init(at now: Monotonic, showing local: Monotonic) {
    anchor = now
    localAtAnchor = local
  }

  /// Sets the wall clock to `time`.
  mutating func setWall(_ time: Instant, at now: Monotonic) {
    skew = time - (NodeClock.start + (monotonic(now) - .zero))
  }

  static let start = Instant(seconds: 1_700_000_000)

  /// Changes the speed of the clock from `now` on.
  mutating func setDrift(_ parts: Int64, at now: Monotonic) {
    let local = monotonic(now)
    anchor = now
    localAtAnchor = local
    drift = parts
  }

  /// Returns the monotonic time that the clock shows at the simulation time `now`.
  func monotonic(_ now: Monotonic) -> Monotonic {
    let passed = (now - anchor).microseconds
    if drift == 0 { return localAtAnchor + TimeSpan(microseconds: passed) }
    return localAtAnchor + TimeSpan(microseconds: passed * (1_000_000 + drift) / 1_000_000)
  }

  func wall(_ now: Monotonic) -> Instant {
    NodeClock.start + (monotonic(now) - .zero) + skew
  }

  /// Returns the simulation time at which the clock shows `local`, or slightly later.
  func simulationTime(_ local: Monotonic) -> Monotonic {
    let passed = local - localAtAnchor
    if passed > .hours(24) { return .distantFuture }
    if drift == 0 { return anchor + passed }
    return anchor
      + TimeSpan(microseconds: passed.microseconds * 1_000_000 / (1_000_000 + drift) + 1)
  }
}
