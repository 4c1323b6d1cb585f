internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `carillon.v1.WorkerService`: the `Work` stream, and equivalent unary calls for simple
/// clients.
struct WorkerService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.WorkerService
    let context = context
    context.node.serve(into: &router, Method.work, .leader, checksLargeRequests: true) { call in
      WorkStream(call, context).start()
    }
    SessionOpening(context: context).register(&router, Method.openSession)
    SessionClosing(context: context).register(&router, Method.closeSession)
    sessionWrites(&router)
    reportRun(&router, Method.reportRun)
    keepAlive(&router, Method.keepAlive)
    LeasePoll.register(context, &router, Method.leaseExecutions)
    WorkerList(context: context).register(&router)
    WorkerLookup(context: context).register(&router)
    context.registerRead(&router, Method.listChildResults, .listChildResults)
    context.registerRead(&router, Method.checkWorkspaces, .checkWorkspaces)
  }

  /// Registers a session's reports. Apply finds the session in the request.
  private func sessionWrites(_ router: inout Router) {
    typealias Method = Methods.WorkerService
    context.registerConvertedWrite(&router, Method.completeExecution, .complete) {
      body throws(Failure) -> ServiceContext.ConvertedRequest? in
      guard let complete = try CompleteExecutionRequest(decoding: body).complete else { return nil }
      try Checks.complete(complete, at: "complete")
      return ServiceContext.ConvertedRequest(
        kind: .complete, body: body, payloads: Payloads(of: complete))
    }
    context.registerConvertedWrite(&router, Method.failExecution, .fail) {
      body throws(Failure) -> ServiceContext.ConvertedRequest? in
      guard let fail = (try? FailExecutionRequest(decoding: body))?.fail else { return nil }
      try Checks.fail(fail)
      return ServiceContext.ConvertedRequest(kind: .fail, body: body, payloads: Payloads(of: fail))
    }
    context.registerWrite(&router, Method.appendLogs) { (call) throws(Failure) in
      var request = try AppendLogsRequest(decoding: call.request)
      if let chunk = request.chunk {
        request.chunk = try Checks.log(chunk, at: "chunk", now: context.node.wallClock)
      }
      return Command(
        try context.header(.appendLogs, call, Method.appendLogs), body: request.encoded())
    }
    context.registerWrite(&router, Method.reportProgress, .reportProgress)
    context.registerWrite(&router, Method.extendLease, .extendLease)
  }

  private func reportRun(_ router: inout Router, _ method: Messages.Method) {
    let node = context.node
    node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      let job = (try? ReportRunRequest(decoding: call.request))?.job ?? ""
      let (rules, now) = (node.readMachine { $0.logRules(ofJob: job) }, node.wallClock)
      context.handle(call, method, .reportRun) { body throws(Failure) in
        guard let rules else { throw ServiceContext.busy }
        let report = try Checks.report(
          ReportRunRequest(decoding: body), masking: rules.masking, maxBytes: rules.maxBytes,
          now: now)
        return ServiceContext.ConvertedRequest(kind: .reportRun, body: report.encoded())
      }
    }
  }

  private func keepAlive(_ router: inout Router, _ method: Messages.Method) {
    let node = context.node
    node.serve(into: &router, method, .leader) { call in
      do throws(Failure) {
        let request = try KeepAliveRequest(decoding: call.request)
        let session = try ServiceContext.session(request.session)
        guard node.hasSession(session) else { throw WorkerService.unknownSession }
        try context.checkOwner(of: session, call)
        node.renewToken(of: call)
        node.renew(
          session: session, lastGrant: request.lastGrant,
          held: request.held.map { RecordID($0.token) }
        ) { isConfirmed in
          guard isConfirmed else {
            return call.fail(WorkerService.notRenewed, at: node.appliedPosition)
          }
          guard node.hasSession(session) else {
            return call.fail(WorkerService.unknownSession, at: node.appliedPosition)
          }
          var response = KeepAliveResponse(ttl: node.settings?.ttl)
          response.cancels = node.cancelMessages(for: session, held: request.held)
          // A stream announces the end of a lease too, but possibly behind a large message.
          let owned = Set(node.leases(of: session).map(\.token.rawValue))
          response.cancels += request.held.filter { !$0.ended && !owned.contains($0.token) }.map {
            .init(
              execution: $0.execution, token: $0.token, reason: "the lease has ended", void: true)
          }
          response.drain = node.drainMessage(for: session)
          call.respond(response.encoded(), at: node.appliedPosition)
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  static let notRenewed = Failure(
    .unavailable, .leaderChanged, "a quorum did not confirm the session's renewal: try again",
    retryAfter: .milliseconds(50))

  static let unknownSession = Failure(
    .failedPrecondition, .sessionExpired,
    "session not found: kill its attempts and open a new session")
}
