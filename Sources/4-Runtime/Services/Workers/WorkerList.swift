internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `ListWorkers`. The list is replicated, but only the leader knows whether the workers
/// are requesting work, and why not.
struct WorkerList {
  let context: ServiceContext
  private var node: Node { context.node }

  /// How long to wait for that information from the leader.
  private static let leaderTimeout = TimeSpan.milliseconds(500)

  func register(_ router: inout Router) {
    let method = Methods.WorkerService.listWorkers
    node.serve(into: &router, method, .read) { call in
      do throws(Failure) {
        let query = Query(.listWorkers, call.request)
        node.query(query, try context.freshness(call), for: call) { answer in
          guard case .success(let bytes) = answer.result,
            let list = try? ListWorkersResponse(decoding: bytes)
          else { return call.finish(answer) }
          addSeenTimes(list, call) { list in
            var list = list
            // A forwarding node needs the IDs, and hides them itself.
            if !call.requester.isForwarded, let visibility = node.visibility(for: call) {
              list.workers = list.workers.map { visibility.view(of: $0) }
            }
            call.respond(list.encoded(), at: answer.position)
          }
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  private func addSeenTimes(
    _ list: ListWorkersResponse, _ call: NodeCall,
    _ completion: @escaping (ListWorkersResponse) -> Void
  ) {
    guard !node.isLeading else { return completion(withSeenTimes(list)) }
    guard !call.requester.isForwarded, let leader = node.leaderID, leader != node.id else {
      return completion(list)
    }
    node.callMember(
      leader, Methods.WorkerService.listWorkers, call.request, for: call,
      deadline: node.turn.now + WorkerList.leaderTimeout
    ) { reply in
      guard case .success(let bytes) = reply, let known = try? ListWorkersResponse(decoding: bytes)
      else { return completion(list) }
      var list = list
      let byID = Dictionary(known.workers.map { ($0.id, $0) }) { first, _ in first }
      for index in list.workers.indices {
        let worker = byID[list.workers[index].id]
        list.workers[index].seenTime = worker?.seenTime
        list.workers[index].problem = worker?.problem ?? ""
      }
      completion(list)
    }
  }

  private func withSeenTimes(_ list: ListWorkersResponse) -> ListWorkersResponse {
    var list = list
    let now = node.wallClock
    let idle = Dictionary((node.silentWorkers + node.idleWorkers).map { ($0.session, $0.span) }) {
      first, _ in first
    }
    for index in list.workers.indices {
      let id = RecordID(text: list.workers[index].id)
      list.workers[index].seenTime = id.flatMap { idle[$0] }.map { now - $0 }
      list.workers[index].problem = id.flatMap { node.workerProblems[$0] } ?? ""
    }
    return list
  }
}
