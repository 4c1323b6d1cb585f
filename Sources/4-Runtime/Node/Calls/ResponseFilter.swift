import Definitions
public import Messages
import StateMachine
public import Units

/// Inspects an encoded response on the event loop. Returns the work that computes what the principal may
/// see of it, which can run on any thread, or nil if the principal may see all of it.
public typealias ResponseFilter = (Bytes, Principal) -> (@Sendable () -> Bytes)?

extension Node {
  /// Filters every response and stream message of a registered method, except for callers that are
  /// operators of the whole cluster.
  public func filterResponses(of method: Messages.Method, _ filter: @escaping ResponseFilter) {
    for served in pipeline.methods where served.path == method.path {
      served.responseFilter = filter
    }
  }
}

extension NodeCall {
  /// Larger responses are filtered on another thread.
  private static let maxFilteredOnLoop = 16 << 10

  @inline(__always)
  func filtering(_ response: Bytes) -> (@Sendable () -> Bytes)? {
    guard let filter = method.responseFilter, !requester.principal.rights.hasEverywhere(.operator)
    else { return nil }
    return filter(response, requester.principal)
  }

  func respond(with work: @escaping @Sendable () -> Bytes, size: Int, at position: LogPosition) {
    let trailers = method.trailers(of: position)
    // The handler of a long call still listens for its cancellation, and would end it a second time.
    guard size > Self.maxFilteredOnLoop, !isLong, let node = method.pipeline?.node else {
      return respond(work(), trailers: trailers)
    }
    node.runInBackground(work) { [self] in respond($0, trailers: trailers) }
  }
}
