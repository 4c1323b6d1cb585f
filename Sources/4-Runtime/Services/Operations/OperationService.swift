internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `carillon.v1.OperationService`, and the methods of other services that start an
/// operation.
struct OperationService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.OperationService
    let node = context.node
    read(&router, Method.getOperation) { call, freshness in
      node.query(Query(.getOperation, call.request), freshness, for: call) {
        call.finish(context.worded($0))
      }
    }
    read(&router, Method.listOperations) { call, freshness in
      node.query(Query(.listOperations, call.request), freshness, for: call) { answer in
        guard case .success(let bytes) = answer.result,
          var page = try? ListOperationsResponse(decoding: bytes)
        else { return call.finish(answer) }
        page.operations = page.operations.map { context.worded($0) }
        call.respond(page.encoded(), at: answer.position)
      }
    }
    read(&router, Method.waitOperation) { (call, _) throws(Failure) in
      let request = GetOperationRequest(
        operation: try WaitOperationRequest(decoding: call.request).operation)
      let waiter = Waiter(
        get: Query(.getOperation, request.encoded()), call: call, node: node, render: context.worded
      )
      waiter.start { bytes in
        (try? Operation(decoding: bytes)).flatMap {
          $0.state == .running ? RecordID(text: $0.id) : nil
        }
      }
    }
    write(&router, Method.cancelOperation) { call, method throws(Failure) in
      let command = Command(try context.header(.cancelOperation, call, method), body: call.request)
      node.submit(command, for: call) { call.finish(context.worded($0)) }
    }

    start(&router, Methods.ExecutionService.cancelExecutions, OperationRequests.cancel)
    start(&router, Methods.ExecutionService.discardExecutions, OperationRequests.discard)
    start(&router, Methods.QueueService.purgeQueue, OperationRequests.purge)
    start(&router, Methods.QueueService.reprioritizeQueue, OperationRequests.reprioritize)
    start(&router, Methods.EventService.replayEvents, OperationRequests.replay)
    start(&router, Methods.ConsumerService.requeueDeadLetters, OperationRequests.requeueEvents)
    start(&router, Methods.ConsumerService.discardDeadLetters, OperationRequests.discardEvents)
    write(&router, Methods.ScheduleService.backfillSchedule) { call, method throws(Failure) in
      let request = try BackfillScheduleRequest(decoding: call.request)
      try OperationStart(.backfill, call, method, context).backfill(request)
    }
  }

  private func start<Request: WireMessage>(
    _ router: inout Router, _ method: Messages.Method,
    _ read: @escaping (Request) throws(Failure) -> OperationRequests.Reading
  ) {
    write(&router, method) { call, method throws(Failure) in
      let (spec, isDryRun) = try read(Request(decoding: call.request))
      try OperationStart(spec.kind, call, method, context).run(spec, isDryRun: isDryRun)
    }
  }

  private func read(
    _ router: inout Router, _ method: Messages.Method,
    _ handle: @escaping (NodeCall, Freshness) throws(Failure) -> Void
  ) {
    context.node.serve(into: &router, method, .read) { call in
      do throws(Failure) {
        try handle(call, context.freshness(call))
      } catch {
        call.fail(error, at: context.node.appliedPosition)
      }
    }
  }

  private func write(
    _ router: inout Router, _ method: Messages.Method,
    _ handle: @escaping (NodeCall, Messages.Method) throws(Failure) -> Void
  ) {
    context.node.serve(into: &router, method, .write) { call in
      do throws(Failure) {
        try handle(call, method)
      } catch {
        call.fail(error, at: context.node.appliedPosition)
      }
    }
  }
}
