internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `GetWorker` and `DrainWorker`. A crashed worker's session may still exist after its
/// successor has started, so a name that several sessions share refers to the only connected one.
/// Only the leader knows which that is.
struct WorkerLookup {
  let context: ServiceContext
  private var node: Node { context.node }

  /// How long a follower waits for the leader before it reports the name as ambiguous.
  private static let leaderTimeout = TimeSpan.seconds(2)

  func register(_ router: inout Router) {
    let method = Methods.WorkerService.drainWorker
    node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      context.handle(call, method, .drainWorker, proceed: { drain($0, call) }, { _ in nil })
    }
    node.serve(into: &router, Methods.WorkerService.getWorker, .read) { call in
      do throws(Failure) {
        node.query(Query(.getWorker, call.request), try context.freshness(call), for: call) {
          finishGet($0, call)
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  private func drain(_ command: Command, _ call: NodeCall) {
    guard var request = try? DrainWorkerRequest(decoding: call.request),
      let session = connectedSession(among: sessions(sharing: request.worker))
    else { return context.submit(command, call) }
    request.worker = session.text
    context.submit(Command(command.header, body: request.encoded()), call)
  }

  private func finishGet(_ answer: NodeAnswer, _ call: NodeCall) {
    guard case .failure = answer.result, let request = try? GetWorkerRequest(decoding: call.request)
    else { return call.finish(answer) }
    let namesakes = sessions(sharing: request.worker)
    if let session = connectedSession(among: namesakes) {
      let query = Query(.getWorker, GetWorkerRequest(worker: session.text).encoded())
      return node.query(query, for: call) { call.finish($0) }
    }
    guard !namesakes.isEmpty, !call.requester.isForwarded, let leader = node.leaderID,
      leader != node.id
    else { return call.finish(answer) }
    node.callMember(
      leader, Methods.WorkerService.getWorker, call.request, for: call,
      deadline: node.turn.now + WorkerLookup.leaderTimeout
    ) { reply in
      guard case .success(let bytes) = reply else { return call.finish(answer) }
      call.respond(bytes, at: answer.position)
    }
  }

  /// Returns the sessions with this name if there are several. Returns none otherwise, or if the
  /// name is a session's ID.
  private func sessions(sharing name: String) -> [RecordID] {
    let all = node.readMachine { $0.allSessions } ?? []
    let named = all.filter { $0.name == name }.map(\.id)
    return named.count > 1 && !all.contains { $0.id.text == name } ? named : []
  }

  private func connectedSession(among sessions: [RecordID]) -> RecordID? {
    let connected = sessions.filter(node.isConnected)
    return connected.count == 1 ? connected[0] : nil
  }
}
