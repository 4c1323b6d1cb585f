import GRPC
import Logging
public import Messages
import Replica
public import Units

/// This node's time, and its reports about a wrong clock.
extension Node {
  /// The system clock, without a jump that the clock guard is ignoring.
  public var wallClock: Instant {
    let (system, now) = (Clock.now, turn.now)
    return replicaBox?.read { $0.time(system, now: now) } ?? system
  }

  /// Whether this node leads, and its clock agrees with the time that a majority confirms.
  public var isClockAgreed: Bool {
    guard let offset = replicaBox?.status.clockOffset else { return false }
    return max(offset, .zero - offset) <= options.replica.clockTolerance
  }

  /// Whether `wallClock` is known to disagree with the cluster's time or with the voters' clocks.
  public var isTimeWrong: Bool {
    if case .clusterAhead? = clockProblem { return true }
    return replicaBox?.status.clockOffset != nil && !isClockAgreed
  }

  /// Like `isTimeWrong`, but also true while the clock guard ignores a jump.
  public var isClockWrong: Bool { clockProblem != nil || isTimeWrong }

  private var clockProblem: ClockProblem? {
    let (system, now) = (Clock.now, Clock.monotonic)
    return replicaBox?.read { $0.clockProblem(system, now: now) }
  }

  /// The cluster's time minus the system clock while there is a `clockWarning`, and otherwise zero.
  var clockError: TimeSpan {
    switch clockProblem {
    case .jumped(let jump): .zero - jump
    case .clusterAhead(let distance): distance
    case nil: .zero
    }
  }

  public static let clockRemedy =
    "correct the clock or, if it is right, run 'clusterctl cluster confirm-time'"

  /// Describes how the cluster's time and the system clock disagree. Nil if they agree.
  public var clockWarning: (code: Warning.Code, text: String)? {
    switch clockProblem {
    case .jumped(let jump):
      (
        .clockJumped,
        """
        the clock of \(options.name) has jumped \(jump > .zero ? "forward" : "back") by \
        \(Node.rounded(jump)), which the node ignores for up to 11 minutes\
        \(jump > .zero ? ", so scheduled runs may be held" : "")
        """
      )
    case .clusterAhead(let distance):
      (
        .clusterTimeAhead,
        """
        the cluster's time is \(Node.rounded(distance)) ahead of the clock of \(options.name), so \
        schedules, retries and notifications may have stopped
        """
      )
    case nil: nil
    }
  }

  func logClockChange() {
    let warning = clockWarning
    guard warning?.code != loggedClockWarning else { return }
    loggedClockWarning = warning?.code
    guard let warning else {
      return logger.notice("the cluster's time agrees with the clock again")
    }
    logger.warning("\(warning.text): \(Node.clockRemedy)")
  }

  private static func rounded(_ duration: TimeSpan) -> String {
    let seconds = (duration.microseconds.magnitude + 500_000) / 1_000_000
    let units: [(size: UInt64, name: String)] = [
      (86_400, "days"), (3_600, "hours"), (60, "minutes"),
    ]
    let unit = units.first { seconds >= 2 * $0.size } ?? (size: 1, name: "seconds")
    return "\((seconds + unit.size / 2) / unit.size) \(unit.name)"
  }
}
