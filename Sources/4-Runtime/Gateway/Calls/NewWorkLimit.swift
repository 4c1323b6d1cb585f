import GRPC
import Units

/// Limits the concurrent requests that submit new work while the gateway cannot keep up (decision 0059).
/// Such requests wait for the gateway's own event loop, so the node does not see them.
struct NewWorkLimit {
  /// The duration of a request that the limit aims for. It excludes the time in the socket.
  static let targetWait = TimeSpan.milliseconds(200)
  /// The limit starts when all requests of two consecutive windows have taken longer than this.
  private static let startWait = TimeSpan.milliseconds(250)
  private static let minWindow = TimeSpan.milliseconds(100)

  struct Ticket {
    fileprivate let start: Monotonic
    /// The number of requests in progress at the start, including this one.
    fileprivate let position: Int
  }

  /// The requests that have ended since `start`.
  private struct Window {
    let start: Monotonic
    var count = 0
    var minWait: TimeSpan?
    var totalWait = TimeSpan.zero
    var totalPositions = 0
  }

  private let minRequests: Int
  private let maxConnections: Int
  private var inProgress = 0
  private var maxInProgress = 0
  private var period = OverloadPeriod()
  private var window = Window(start: .zero)
  private var last = (minWait: TimeSpan.zero, backlog: 0)

  init(_ limits: GatewayLimits) {
    (minRequests, maxConnections) = (limits.minNewWork, limits.connections)
  }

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
    window.count += 1
    window.minWait = minWait
    window.totalWait = window.totalWait + wait
    window.totalPositions += ticket.position
    let duration = now - window.start
    guard duration >= Self.minWindow else { return }

    // A request's position divided by its wait is the rate at which requests are served.
    let rate = window.totalPositions * 1_000_000 / Int(max(1, window.totalWait.microseconds))
    // If all connections are served within a second, their limit already bounds the wait. Such requests
    // are also so cheap that rejecting them would save little.
    let capacity = rate >= maxConnections ? .max : rate * Int(Self.targetWait.milliseconds) / 1_000
    maxInProgress = max(minRequests, capacity)
    // After a stall or a burst, the waits are long too, but the backlog shrinks.
    let isDraining = last.backlog - inProgress > window.count / 10
    let isBacklogged =
      min(minWait, last.minWait) > Self.startWait && min(inProgress, last.backlog) > maxInProgress
    if isBacklogged, !isDraining { period.noteOverload(at: now) }
    (window, last) = (Window(start: now), (minWait, inProgress))
  }
}
