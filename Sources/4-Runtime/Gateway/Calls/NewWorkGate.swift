import HummingbirdCore
import Messages
import NIOCore
import Synchronization
import Units

/// Applies `NewWorkLimit` to the requests of the REST API.
final class NewWorkGate: Sendable {
  private static let overloaded = HTTPProblem(.overloaded).response

  private let limit: Mutex<NewWorkLimit>
  private let onRejection: @Sendable () -> Void

  init(_ options: GatewayOptions) {
    limit = Mutex(NewWorkLimit(options.limits))
    onRejection = options.onOverloadRejection
  }

  private var now: Monotonic { Monotonic(nanoseconds: NIODeadline.now().uptimeNanoseconds) }

  /// Returns the response to a request that must be rejected, or nil if it is accepted.
  func rejection(of route: Route) -> Response? {
    guard route.method.isNewWork, limit.withLock({ $0.rejectsRequest(at: now) }) else { return nil }
    onRejection()
    return Self.overloaded
  }

  /// Starts to measure a call to the node. Returns nil if it is not new work, or may wait for its
  /// execution.
  func begin(_ route: Route, _ message: Bytes) -> NewWorkLimit.Ticket? {
    guard route.method.isNewWork else { return nil }
    let isExecuteJob = route.method.path == Methods.JobService.executeJob.path
    if isExecuteJob, ExecuteJobRequest.mayWait(message) { return nil }
    return limit.withLock { $0.begin(at: now) }
  }

  func end(_ ticket: NewWorkLimit.Ticket) { limit.withLock { $0.end(ticket, at: now) } }
}
