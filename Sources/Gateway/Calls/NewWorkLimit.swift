import GRPC
import Units

/// Limits the concurrent requests that submit new work while the gateway cannot keep up (decision 0059).
/// Such requests wait for the gateway's own event loop, so the node does not see them.
struct NewWorkLimit {
  /// This many concurrent requests are always accepted, however slow the machine is.
  static let minRequests = 256
  /// The duration of a request that the limit aims for. It excludes the time in the socket.
  static let targetWait = TimeSpan.milliseconds(200)
  private static let minWindow = TimeSpan.milliseconds(100)

  struct Ticket {
    fileprivate let start: Monotonic
    /// The number of requests in progress at the start, including this one.
    fileprivate let position: Int
  }

  /// The requests that have ended since `start`.
  private struct Window {
    let start: Monotonic
    var minWait: TimeSpan?
    var totalWait = TimeSpan.zero
    var totalPositions = 0
  }

  private var inProgress = 0
  private var maxInProgress = minRequests
  private var period = OverloadPeriod()
  private var window = Window(start: .zero)
  private var lastMinWait = TimeSpan.zero

  /// Counts a request, and returns whether to reject it.
  mutating func rejectsRequest(at now: Monotonic) -> Bool {
    guard period.isActive(at: now) else { return false }
    let isRejected = inProgress >= maxInProgress
    period.count(isRejected: isRejected, at: now)
    return isRejected
  }

  mutating func begin(at now: Monotonic) -> Ticket {
    inProgress += 1
    return Ticket(start: now, position: inProgress)
  }

  mutating func end(_ ticket: Ticket, at now: Monotonic) {
    inProgress -= 1
    let wait = now - ticket.start
    let minWait = min(wait, window.minWait ?? wait)
    window.minWait = minWait
    window.totalWait = window.totalWait + wait
    window.totalPositions += ticket.position
    let duration = now - window.start
    guard duration >= Self.minWindow else { return }

    // A request's position divided by its wait is the rate at which requests are served.
    let capacity =
      window.totalPositions * Int(Self.targetWait.microseconds)
      / Int(max(1, window.totalWait.microseconds))
    maxInProgress = max(Self.minRequests, capacity)
    // After a stall, the waits are long too, but they fall.
    let isDraining = (lastMinWait - minWait).microseconds > duration.microseconds / 10
    if min(minWait, lastMinWait) > Self.targetWait, !isDraining { period.noteOverload(at: now) }
    (window, lastMinWait) = (Window(start: now), minWait)
  }
}
