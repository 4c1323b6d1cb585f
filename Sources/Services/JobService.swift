internal import GRPC
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// `carillon.v1.JobService`: job definitions, and the manual trigger.
struct JobService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.JobService
    context.registerWrite(&router, Method.createJob, .createJob) { (body, checks) throws(Failure) in
      try checks.job(try CreateJobRequest(decoding: body).job, at: "job")
    }
    context.registerWrite(&router, Method.updateJob, .updateJob) { (body, checks) throws(Failure) in
      let request = try UpdateJobRequest(decoding: body)
      try checks.job(request.job, at: "job")
      // The zone may be meant for the schedule that the job has.
      if request.updateMask.contains("zone"), let zone = request.job?.zone {
        _ = try checks.zone(zone, at: "job.zone")
      }
    }
    context.registerWrite(&router, Method.deleteJob, .deleteJob)
    context.registerWrite(&router, Method.enableJob, .enableJob)
    context.registerWrite(&router, Method.disableJob, .disableJob)
    context.registerWrite(&router, Method.applyJobs, .applyJobs) { (body, checks) throws(Failure) in
      for (place, job) in try ApplyJobsRequest(decoding: body).jobs.enumerated() {
        try checks.job(job, at: "jobs[\(place)]")
      }
    }
    context.registerRead(&router, Method.getJob, .getJob)
    context.registerRead(&router, Method.listJobs, .listJobs)
    executeJob(&router, Method.executeJob)
  }

  /// Answers with the new execution; with `wait`, once it has ended.
  private func executeJob(_ router: inout Router, _ method: Messages.Method) {
    let node = context.node
    node.serve(into: &router, method, .write) { call in
      do throws(Failure) {
        let request = try ExecuteJobRequest(decoding: call.request)
        try Checks.json(request.payload, request.contentType, at: "payload")
        let command = Command(try context.header(.executeJob, call, method), body: call.request)
        let payloads = Payloads(
          Payload(bytes: request.payload, contentType: request.contentType),
          for: [.nameOrID(request.job)])
        guard request.wait else { return context.submit(command, call, payloads) }
        context.submit(command, after: context.stateCheck(of: payloads), for: call) { answer in
          guard case .success(let bytes) = answer.result,
            let made = try? Execution(decoding: bytes)
          else { return call.finish(answer) }
          Waiter.await(made.id, call, context)
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }
}
