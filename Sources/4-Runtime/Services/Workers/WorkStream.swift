internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// A worker's `Work` stream on the leader: its session, its credits, and the responses to its
/// messages. The stream ends when the session ends, the client disconnects, or the leader changes.
final class WorkStream {
  private let call: NodeCall
  private let context: ServiceContext
  private var node: Node { context.node }
  private let leaseCheck = LeaseCheck()
  private var session: RecordID?
  /// Whether a Hello is being processed. Other messages are rejected in the meantime.
  private var isAnsweringHello = false
  private var isSettingCapabilities = false
  private var isOver = false
  /// Whether the worker was asked to drain by a deadline.
  private var hasDeadline = false
  /// The results that are sent together at the end of the turn.
  private var results: [WorkResponse.Result] = []
  private var isFlushing = false
  /// The number of state-changing messages that have no result yet. Limiting it bounds how much of
  /// the leader's batches one worker can fill.
  private var unanswered = 0
  private var lastCredit: (count: Int, grant: UInt64) = (0, 0)
  /// The worker cannot have received a later grant. It is never 0, which would mean unknown.
  private var lastSentGrant: UInt64 = 1

  static let unansweredLimit = 4_096
  static let creditLimit: UInt32 = 65_536

  init(_ call: NodeCall, _ context: ServiceContext) {
    self.call = call
    self.context = context
  }

  func start() {
    call.onMessage { [self] message in
      received(message)
    } refused: { [self] in
      finish($0)
    }
    call.onHalfClose { [self] in finish(.ok) }
    call.onCancel { [self] _ in
      close()
      call.release()
    }
  }

  // MARK: From the worker

  private func received(_ bytes: Bytes) {
    guard !isOver, !receivedPlainCompletion(bytes) else { return }
    do throws(Failure) {
      guard let request = try decoded(bytes) else { return }
      guard let message = request.message else {
        throw Failure.field(
          "message", .fieldInvalid,
          "the message is empty: set one of its fields, such as hello or beat")
      }
      if case .hello(let hello) = message, let refusal = hello.refusalOfOldRelease {
        node.logRefusedWorker(refusal.message)
        throw refusal
      }
      let refusal = context.refusal(of: bytes, Methods.WorkerService.work)
      if let refusal, !message.hasResult { throw refusal }
      if case .hello(let hello) = message { return try handleHello(hello) }
      guard let session, !isAnsweringHello else {
        throw Failure(
          .failedPrecondition, .sessionExpired,
          "send Hello and wait for Welcome before sending any other message")
      }
      if let refusal { return reject(bytes, refusal, request.sequence, session) }
      if !message.hasResult { try context.checkOwner(of: session, call) }
      do throws(Failure) {
        if message.hasResult { try call.countReport(bytes: bytes.count, now: node.turn.now) }
        try handle(message, request, session)
      } catch {
        reject(bytes, error, request.sequence, session)
      }
    } catch {
      finish(error)
    }
  }

  /// Submits the most frequent message without decoding it and encoding it again. Returns false for any
  /// other message.
  private func receivedPlainCompletion(_ bytes: Bytes) -> Bool {
    guard let session, !isAnsweringHello,
      let (sequence, request) = PlainCompletion.split(workRequest: bytes),
      let result = PlainCompletion(request)?.result,
      case .none = context.refusal(of: bytes, Methods.WorkerService.work)
    else { return false }
    do throws(Failure) {
      try call.countReport(bytes: bytes.count, now: node.turn.now)
      try Checks.json(result, "", at: "complete.result")
      submit(.complete, Bytes(request), sequence, session)
    } catch {
      reject(bytes, error, sequence, session)
    }
    return true
  }

  /// Decodes a message. Returns nil for an unreadable report about one attempt, which is rejected
  /// individually. Ending the stream would stop all of the worker's other attempts, and the worker
  /// would resend the report on the next stream.
  private func decoded(_ bytes: Bytes) throws(Failure) -> WorkRequest? {
    do throws(Failure) {
      try WorkRequest.rules.checkFieldCount(bytes)
      try TextBound.check(bytes, of: Methods.WorkerService.work)
      return try WorkRequest(decoding: bytes)
    } catch {
      guard let session, !isAnsweringHello, let sequence = WorkRequest.sequence(ofReport: bytes)
      else {
        throw error
      }
      reject(bytes, error, sequence, session)
      return nil
    }
  }

  private func handle(
    _ message: WorkRequest.Message, _ request: WorkRequest, _ session: RecordID
  ) throws(Failure) {
    switch message {
    case .hello: break
    case .credit(let credit):
      lastCredit = (Int(min(credit.count, WorkStream.creditLimit)), request.lastGrant)
      node.credit(session: session, lastCredit.count, lastGrant: lastCredit.grant)
    case .beat(let beat):
      node.renewToken(of: call)
      node.note(problem: beat.problem, of: session)
      let sequence = request.sequence
      node.renew(
        session: session, lastGrant: request.lastGrant, held: beat.held.map { RecordID($0.token) }
      ) { [self] isConfirmed in
        // An unconfirmed renewal gets no response, because the worker has its own deadline and sees
        // the stream end.
        guard isConfirmed else { return }
        send(
          .beat(
            WorkResponse.Beat(
              confirmedSequence: sequence, capabilities: node.capabilities(of: session),
              machineVersion: node.machineVersion, stops: node.stopOrders(for: session)))
        )
        if node.mayLeave(session) { send(.drain(WorkResponse.Drain())) }
      }
    case .capabilities(let capabilities): set(capabilities, of: session)
    case .complete(let given):
      let complete = context.followingRenames(given)
      try Checks.complete(complete, at: "complete")
      submit(
        .complete, CompleteExecutionRequest(complete: complete).encoded(), request.sequence,
        session,
        creates: !complete.events.isEmpty || !complete.enqueues.isEmpty,
        after: Payloads(of: complete).flatMap { context.stateCheck(of: $0) })
    case .fail(let fail):
      try Checks.fail(fail)
      submit(
        .fail, FailExecutionRequest(fail: fail).encoded(), request.sequence, session,
        after: Payloads(of: fail).flatMap { context.stateCheck(of: $0) })
    case .log(let chunk):
      let checked = try Checks.log(chunk, at: "log", now: node.wallClock)
      submit(.appendLogs, AppendLogsRequest(chunk: checked).encoded(), request.sequence, session)
    case .progress(let report):
      submit(
        .reportProgress, ReportProgressRequest(progress: report).encoded(), request.sequence,
        session)
    case .extend(let extend):
      submit(.extendLease, ExtendLeaseRequest(extend: extend).encoded(), request.sequence, session)
    case .goodbye(let goodbye):
      let lastGrant = request.lastGrant > 0 ? request.lastGrant : lastSentGrant
      let closing = CloseSessionRequest(lastGrant: lastGrant, reason: goodbye.reason)
      let header = context.header(.closeSession, of: call, session: session)
      node.submit(Command(header, body: closing.encoded()), for: nil) { [self] answer in
        if case .failure(let failure) = answer.result { finish(failure) } else { finish(.ok) }
      }
    }
  }

  /// Ignores a change while another one is in flight. The next beat reveals this, and the worker
  /// repeats the change.
  private func set(_ capabilities: Capabilities, of session: RecordID) {
    guard !isSettingCapabilities, capabilities != node.capabilities(of: session) else { return }
    isSettingCapabilities = true
    let header = context.header(.setCapabilities, of: call, session: session)
    node.submit(Command(header, body: capabilities.encoded()), for: nil) { [self] answer in
      isSettingCapabilities = false
      if case .failure(let failure) = answer.result, failure.code == .invalidArgument {
        finish(failure)
      }
    }
  }

  private func submit(
    _ kind: CommandKind, _ body: Bytes, _ sequence: UInt64, _ session: RecordID,
    creates: Bool = false, after check: ServiceContext.StateCheck? = nil
  ) {
    expectResult()
    let header = context.header(kind, of: call, session: session)
    context.submit(Command(header, body: body), after: check, for: nil) { [self] answer in
      let index = answer.position.index.rawValue
      switch answer.result {
      case .success(let bytes):
        let created = creates ? (try? CompleteExecutionResponse(decoding: bytes))?.created : nil
        add(WorkResponse.Result(sequence: sequence, created: created ?? [], index: index))
      case .failure(let failure):
        context.record(failure, of: body, context.header(kind, of: call, session: session)) {
          // Another leader may have accepted the message, so the worker resends it to that leader.
          if $0.code == .unavailable { return self.finish($0) }
          self.add(WorkResponse.Result(sequence: sequence, error: ItemError($0), index: index))
        }
      }
    }
  }

  /// Responds to a message that was rejected before it became a command.
  private func reject(_ bytes: Bytes, _ refusal: Failure, _ sequence: UInt64, _ session: RecordID) {
    expectResult()
    // `complete` is field 3 of the message, and `fail` is field 4.
    let isFail = WireView(bytes).last(4) != nil
    let header = context.header(isFail ? .fail : .complete, of: call, session: session)
    context.record(refusal, of: bytes, field: isFail ? 4 : 3, header) { [self] failure in
      // Resuming the stream now would deliver a message within the delivery of this one.
      node.turn.atEnd {
        self.add(WorkResponse.Result(sequence: sequence, error: ItemError(failure)))
      }
    }
  }

  private func expectResult() {
    unanswered += 1
    if unanswered >= WorkStream.unansweredLimit { call.pause() }
  }

  private func add(_ result: consuming WorkResponse.Result) {
    results.append(result)
    flushLater()
    unanswered -= 1
    // Messages that were held back arrive immediately, and may reach the limit again.
    if unanswered == WorkStream.unansweredLimit - 1 { call.resume() }
  }

  // MARK: Hello

  private func handleHello(_ hello: Hello) throws(Failure) {
    guard session == nil, !isAnsweringHello else {
      throw Failure(
        .failedPrecondition, .fieldInvalid,
        "Hello was already sent on this stream: open a new stream to send another")
    }
    isAnsweringHello = true
    node.renewToken(of: call)
    guard !hello.session.isEmpty else { return open(hello) }
    let known = try ServiceContext.session(hello.session)
    // The read is linearizable, so that a session that has just been lost does not appear to be
    // open.
    node.query(Query(.barrier, []), for: nil) { [self] answer in
      guard !isOver else { return }
      if case .failure(let failure) = answer.result { return finish(failure) }
      guard node.hasSession(known) else { return open(hello) }
      do throws(Failure) { try context.checkOwner(of: known, call) } catch { return finish(error) }
      attach(known, hello)
    }
  }

  private func open(_ hello: Hello) {
    let bound: Hello
    do throws(Failure) {
      bound = try context.machines.bind(hello, of: call, on: node) ?? hello
    } catch { return finish(error) }
    let command = Command(
      context.header(.openSession, of: call),
      body: OpenSessionRequest(hello: bound).encoded())
    node.submit(command, for: nil) { [self] answer in
      guard !isOver else { return }
      switch answer.result {
      case .failure(let failure): finish(failure)
      case .success(let bytes):
        guard let opened = try? OpenSessionResponse(decoding: bytes),
          let id = RecordID(text: opened.welcome?.session ?? "")
        else {
          return finish(
            Failure(.internal, .internalError, "cannot decode the new session's record"))
        }
        var fresh = hello
        fresh.lastGrant = 0
        fresh.held = []
        attach(id, fresh)
      }
    }
  }

  private func attach(_ id: RecordID, _ hello: Hello) {
    session = id
    isAnsweringHello = false
    let welcome = node.welcome(to: id, hello)
    let held = Set(welcome.stillHeld.map(\.token))
    lastSentGrant = max(lastSentGrant, hello.lastGrant, held.max() ?? 0)
    let cancels = node.cancelMessages(for: id, held: hello.held).filter { held.contains($0.token) }
    let checked = leaseCheck.guarding(sink, of: id, call, context) { [self] failure in
      if let failure { return finish(Failure(.unavailable, failure.reason, failure.message)) }
      // The worker does not know of the lease, so it would not replace the credit that the lease used.
      if !isOver { node.credit(session: id, lastCredit.count, lastGrant: lastCredit.grant) }
    }
    node.attach(
      session: id, lastGrant: hello.lastGrant, held: hello.held.map { RecordID($0.token) },
      sink: checked)
    send(.welcome(welcome))
    for message in cancels { cancel(message) }
  }

  // MARK: To the worker

  private var sink: SessionSink {
    SessionSink(
      lease: { [self] lease, grant in
        guard !isOver else { return }
        // The stream may have attached to another principal's session before access control was
        // enabled.
        if let session, node.isForeign(session, to: call) {
          return finish(Refusal.foreignSession.clientFailure)
        }
        lastSentGrant = max(lastSentGrant, grant)
        // The lease is already encoded, so it becomes field 1 of the response unchanged.
        call.send(WorkStream.wrap(node.traced(lease: lease, for: call)))
      },
      cancel: { [self] execution, token, reason, grace in
        cancel(node.cancelMessage(execution, token, reason, grace: grace))
      },
      leaseEnded: { [self] execution, token in
        let reason = "the lease has ended"
        cancel(.init(execution: execution.text, token: token.rawValue, reason: reason, void: true))
      },
      drain: { [self] deadline in
        var drain = session.flatMap { node.drainMessage(for: $0) } ?? WorkResponse.Drain()
        drain.deadlineTime = deadline ?? drain.deadlineTime
        hasDeadline = hasDeadline || drain.deadlineTime != nil
        send(.drain(drain))
      },
      resume: { [self] in
        // The worker only needs to learn that the deadline no longer applies, so it is moved past
        // the end of any attempt.
        guard hasDeadline else { return }
        let never = node.wallClock + .hours(24 * 366)
        send(.drain(WorkResponse.Drain(deadlineTime: never)))
      },
      ended: { [self] why in ended(why) })
  }

  private func ended(_ why: SessionEnd) {
    switch why {
    case .closed:
      finish(
        Failure(
          .failedPrecondition, .sessionExpired,
          "the session has ended: kill its attempts and open a new session"))
    case .replaced:
      // The session now belongs to the other stream, which a detach would disconnect.
      session = nil
      finish(
        Failure(.aborted, .sessionExpired, "a newer stream for this session replaced this one"))
    case .leaderChanged(let leader):
      var failure = Failure(
        .unavailable, .leaderChanged,
        "this node is no longer the leader: reconnect to the new leader",
        retryAfter: .milliseconds(20))
      if let leader { failure.metadata = [Failure.Entry("leader", leader.description)] }
      finish(failure)
    }
  }

  private func cancel(_ message: WorkResponse.Cancel) {
    leaseCheck.maxCancelledToken = max(leaseCheck.maxCancelledToken, message.token)
    send(.cancel(message))
  }

  private func send(_ message: WorkResponse.Message) {
    guard !isOver else { return }
    call.send(WorkResponse(message: message).encoded())
  }

  private func flushLater() {
    guard !isFlushing else { return }
    isFlushing = true
    node.turn.atEnd { [self] in
      isFlushing = false
      guard !results.isEmpty else { return }
      send(.results(WorkResponse.Results(results: results)))
      results.removeAll(keepingCapacity: true)
    }
  }

  /// Wraps an encoded lease in a `WorkResponse`, as its `lease` field (field 1, a message).
  static func wrap(_ lease: Bytes) -> Bytes {
    var bytes: Bytes = []
    bytes.reserveCapacity(lease.count + 6)
    bytes.append(0x0A)
    bytes.appendVarint(UInt64(lease.count))
    bytes += lease
    return bytes
  }

  // MARK: Closing

  private func finish(_ failure: Failure) { finish(Status(failure)) }

  private func finish(_ status: Status) {
    guard !isOver else { return }
    close()
    call.finish(status)
  }

  private func close() {
    guard !isOver else { return }
    isOver = true
    if let session { node.detach(session: session) }
  }
}

extension WorkRequest.Message {
  /// Whether the message gets its own result, so that rejecting it need not end the stream.
  fileprivate var hasResult: Bool {
    switch self {
    case .complete, .fail, .log, .progress, .extend: true
    case .hello, .credit, .beat, .goodbye, .capabilities: false
    }
  }
}

extension ItemError {
  init(_ failure: Failure) {
    self.init(
      code: UInt32(failure.code.rawValue), reason: failure.reason.rawValue,
      message: failure.message, field: failure.violations.first?.field ?? "",
      retryAfter: failure.retryAfter)
  }
}
