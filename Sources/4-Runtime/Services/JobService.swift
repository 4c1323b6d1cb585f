internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `carillon.v1.JobService`: job definitions and manual runs.
struct JobService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.JobService
    JobWrites(context: context).register(into: &router)
    JobVersionService(context: context).register(into: &router)
    context.registerWrite(&router, Method.renameJob, .renameJob)
    context.registerWrite(&router, Method.deleteJob, .deleteJob)
    context.registerWrite(&router, Method.enableJob, .enableJob)
    context.registerWrite(&router, Method.disableJob, .disableJob)
    getJob(&router, Method.getJob)
    context.registerRead(&router, Method.listJobs, .listJobs)
    context.registerRead(&router, Method.summarizeJobs, .summarizeJobs)
    context.registerRead(&router, Method.listJobDays, .listJobDays)
    executeJob(&router, Method.executeJob)
  }

  /// Gives a healthy job a next step if it still has dead letters.
  private func getJob(_ router: inout Router, _ method: Messages.Method) {
    let node = context.node
    node.serve(into: &router, method, .read, isForwardable: true) { call in
      do throws(Failure) {
        let name = try GetJobRequest(decoding: call.request).job
        node.query(Query(.getJob, call.request), try context.freshness(call), for: call) { answer in
          guard let advice = node.readMachine({ $0.adviceAboutLetters(ofJob: name) }),
            var job = try? Job(decoding: answer.result.get()), job.health?.state == .healthy
          else { return call.finish(answer) }
          job.health = advice
          call.respond(job.encoded(), at: answer.position)
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  /// Responds with the new execution. With `wait`, it responds once the execution has ended.
  private func executeJob(_ router: inout Router, _ method: Messages.Method) {
    let node = context.node
    node.serve(into: &router, method, .write) { call in
      do throws(Failure) {
        let request = try ExecuteJobRequest(decoding: call.request)
        try Checks.json(request.payload, request.contentType, at: "payload")
        try IgnoredFields.check(request)
        let command = Command(try context.header(.executeJob, call, method), body: call.request)
        var options = EnqueueRequest(job: request.job)
        (options.target, options.placement) = (request.target, request.placement)
        if let field = node.readMachine({ $0.fieldWithoutEffect(in: options) }) {
          let failure = IgnoredFields.failure(field)
          return context.submit(command, after: { $0(failure) }, for: call) { call.finish($0) }
        }
        let payloads = Payloads(
          Payload(bytes: request.payload, contentType: request.contentType),
          for: [.nameOrID(request.job)])
        guard request.wait else { return context.submit(command, call, payloads) }
        context.submit(command, after: context.stateCheck(of: payloads), for: call) { answer in
          guard case .success(let bytes) = answer.result,
            let made = try? Execution(decoding: bytes)
          else { return call.finish(answer) }
          guard made.disposition != .unspecified else {
            return Waiter.await(made.id, call, context)
          }
          let additions = AnswerWarnings(Execution.self) { $0.disposition = made.disposition }
          Waiter.await(made.id, call, context, warnings: additions)
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }
}
