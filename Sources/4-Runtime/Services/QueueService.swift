internal import GRPC
internal import Messages
internal import Queries
internal import StateMachine

/// Implements `carillon.v1.QueueService`: queues, pools, holds and freezes. Purges and priority
/// changes are in `OperationService`.
struct QueueService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.QueueService
    context.registerRead(&router, Method.getQueue, .getQueue)
    context.registerRead(&router, Method.listQueues, .listQueues)
    context.registerWrite(
      &router, Method.updateQueue, .updateQueue, reading: UpdateQueueRequest.self
    ) { (request, checks) throws(Failure) in
      try checks.windows(request.queue?.windows ?? [], at: "queue.windows")
    }
    context.registerWrite(&router, Method.pauseQueue, .pauseQueue)
    context.registerWrite(&router, Method.resumeQueue, .resumeQueue)
    context.registerWrite(&router, Method.createPool, .createPool)
    context.registerRead(&router, Method.getPool, .getPool)
    context.registerRead(&router, Method.listPools, .listPools)
    context.registerWrite(&router, Method.updatePool, .updatePool)
    context.registerWrite(&router, Method.deletePool, .deletePool)
    context.registerRead(&router, Method.listHolds, .listHolds)
    context.registerWrite(&router, Method.releaseHold, .releaseHold)
    context.registerWrite(&router, Method.freeze, .freeze) { (body) throws(Failure) in
      try FreezeRequest(decoding: body).checkFilter()
    }
    context.registerWrite(&router, Method.unfreeze, .unfreeze)
    context.registerRead(&router, Method.listFreezes, .listFreezes)
  }
}
