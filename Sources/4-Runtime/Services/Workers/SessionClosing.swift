internal import Definitions
internal import GRPC
internal import Messages
internal import NIOCore
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `CloseSession`. A report that the session's host has rebooted is verified against
/// information that only the leader has. A clone of the host has the same files and a different
/// boot ID, but the original keeps renewing its session.
struct SessionClosing {
  let context: ServiceContext
  private var node: Node { context.node }

  func register(_ router: inout Router, _ method: Messages.Method) {
    node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      context.handle(call, method, .closeSession, proceed: { close($0, call) }, { _ in nil })
    }
  }

  private func close(_ command: Command, _ call: NodeCall) {
    guard let request = try? CloseSessionRequest(decoding: call.request), let crash = request.crash,
      crash.evidence == .rebooted, let id = RecordID(text: request.session)
    else { return context.submit(command, call) }
    // The read is linearizable, since a new leader may not have applied the session yet.
    node.query(Query(.barrier, []), for: call) { answer in
      guard case .success = answer.result else { return call.finish(answer) }
      guard node.readMachine({ $0.session(id) })?.matches(crash) == true else {
        return context.submit(command, call)
      }
      guard !node.isForeign(id, to: call) else {
        return call.fail(Refusal.foreignSession.clientFailure, at: node.appliedPosition)
      }
      awaitSilence(of: id, call) { context.submit(command, call) }
    }
  }

  /// Calls `completion` once the session has been silent for its time-to-live, or has ended. Otherwise
  /// it fails the call.
  private func awaitSilence(of id: RecordID, _ call: NodeCall, completion: @escaping () -> Void) {
    guard let before = node.lastContact(with: id), let ttl = node.settings?.ttl else {
      return call.fail(SessionClosing.leaderChanged, at: node.appliedPosition)
    }
    let wait = before.time + ttl - node.turn.now
    guard wait > .zero else { return completion() }
    node.turn.eventLoop.assumeIsolated().scheduleTask(
      in: .microseconds(wait.microseconds)
    ) {
      guard node.hasSession(id) else { return completion() }
      guard let after = node.lastContact(with: id), after.term == before.term else {
        return call.fail(SessionClosing.leaderChanged, at: node.appliedPosition)
      }
      guard after.time == before.time else {
        return call.fail(SessionClosing.stillAlive, at: node.appliedPosition)
      }
      completion()
    }
  }

  private static let leaderChanged = Failure(
    .unavailable, .leaderChanged,
    "the leader changed while the crash report was being checked: try again",
    retryAfter: .milliseconds(50))

  private static let stillAlive = Failure(
    .failedPrecondition, .fieldInvalid,
    """
    the session's worker is still running, so the caller's host is probably a clone of that \
    worker's host: give each worker its own name and data directory
    """)
}
