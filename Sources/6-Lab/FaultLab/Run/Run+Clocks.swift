internal import Client
internal import Messages
internal import NIOCore
internal import NIOPosix
internal import Units

/// A running check that a clock fault took effect.
struct ClockCheck {
  enum Verdict: Sendable {
    case right
    case wrong(String)
    /// The check has no result, for the given reason.
    case unseen(String)
  }

  var text: String
  var task: Task<Verdict, Never>
}

/// Checks that clock faults took effect.
extension Run {
  /// The delay before a clock is first read. libfaketime compares whole seconds, so it keeps its
  /// settings for up to two seconds. A new rate also makes the clock jump, which must happen before
  /// the first reading.
  static let clockDelay = TimeSpan.milliseconds(2_500)
  /// How long a drifting clock is observed.
  static let driftDuration = TimeSpan.seconds(4)
  /// How far a clock may deviate from the offset that was set, in microseconds.
  private static let clockSlack: Int64 = 1_000_000

  /// Checks after a few seconds that the node's wall clock is off by `offset`.
  func watchClock(_ text: String, _ index: Int, _ offset: TimeSpan) {
    guard let setting = lab?.clockSettings[index] else { return }
    checkClock(text, index) { run, clock in
      try? await Task.sleep(for: .microseconds(Run.clockDelay.microseconds))
      let reading = await clock.read()
      guard await run.clockSetting(index) == setting else {
        return .wrong(
          "the clock was corrected before it could be checked, which takes \(Run.clockDelay)")
      }
      guard let reading else { return .unseen("n\(index + 1) does not respond") }
      guard abs((reading.ahead - offset).microseconds) > Run.clockSlack + reading.error.microseconds
      else { return .right }
      return .wrong("the clock of n\(index + 1) is off by \(reading.ahead) instead of \(offset)")
    }
  }

  /// Checks that the node's clock runs too fast or too slow: over a few seconds, it must gain or
  /// lose as much time as the rate specifies.
  func watchDrift(_ text: String, _ index: Int, permille: Int) {
    guard let setting = lab?.clockSettings[index] else { return }
    checkClock(text, index) { run, clock in
      try? await Task.sleep(for: .microseconds(Run.clockDelay.microseconds))
      guard let first = await clock.read() else {
        return .unseen("n\(index + 1) does not respond")
      }
      var last = first
      while last.time - first.time < Run.driftDuration {
        try? await Task.sleep(for: .milliseconds(250))
        guard let reading = await clock.read(), await run.clockSetting(index) == setting else {
          break
        }
        last = reading
      }
      return LabClock.verdict(
        from: first, to: last, permille: permille, of: "n\(index + 1)")
    }
  }

  private func checkClock(
    _ text: String, _ index: Int,
    _ body: @escaping @Sendable (Run, LabClock) async -> ClockCheck.Verdict
  ) {
    guard let address = lab?.addresses[index] else { return }
    let loop = group.next()
    let connecting = clientOptions
    let task = Task {
      guard let client = try? await LabClient.connect(to: [address], options: connecting, on: loop)
      else {
        return ClockCheck.Verdict.unseen("n\(index + 1) does not respond")
      }
      let verdict = await body(self, LabClock(client: client))
      await client.client.close()
      return verdict
    }
    clockChecks.append(ClockCheck(text: text, task: task))
  }

  private func clockSetting(_ index: Int) -> UInt64? { lab?.clockSettings[index] }
}

/// Compares a node's wall clock with this machine's.
struct LabClock: Sendable {
  let client: LabClient

  struct Reading: Sendable {
    /// This machine's time in the middle of the call.
    var time: Monotonic
    /// How far the node's clock is ahead of this machine's.
    var ahead: TimeSpan
    /// The uncertainty of the reading, which is half of the call's duration.
    var error: TimeSpan
  }

  /// Reads the node's clock. Returns nil if the node does not respond.
  func read() async -> Reading? {
    let (began, before) = (System.now, System.wallClock)
    guard let time = try? await client.status(local: true).time else { return nil }
    let half = TimeSpan.microseconds((System.now - began).microseconds / 2)
    return Reading(time: began + half, ahead: time - (before + half), error: half)
  }

  /// Checks whether the clock gained as much as its rate specifies between two readings. The
  /// tolerance is a third of that amount plus the error of the readings.
  static func verdict(
    from first: Reading, to last: Reading, permille: Int, of node: String
  ) -> ClockCheck.Verdict {
    let duration = (last.time - first.time).microseconds
    let wanted = duration * Int64(permille - 1_000) / 1_000
    let seen = (last.ahead - first.ahead).microseconds
    let slack = first.error.microseconds + last.error.microseconds + 5_000
    guard abs(wanted) > 3 * slack else {
      return .unseen(
        """
        observing \(node) for \(TimeSpan.microseconds(duration)) was too short, given calls \
        that took \(first.error * 2) and \(last.error * 2)
        """)
    }
    guard abs(seen - wanted) > abs(wanted) / 3 + slack else { return .right }
    return .wrong(
      """
      the clock of \(node) gained \(TimeSpan.microseconds(seen)) in \
      \(TimeSpan.microseconds(duration)) instead of \(TimeSpan.microseconds(wanted))
      """)
  }
}
