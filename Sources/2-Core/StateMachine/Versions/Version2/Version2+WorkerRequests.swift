import Messages
import Units

extension Version2 {
  // MARK: Sessions

  mutating func openSession(
    _ request: OpenSessionRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome {
    guard let hello = request.hello else { throw .field("hello", .fieldInvalid, "it is required") }
    var session = SessionState()
    guard (1...255).contains(hello.name.utf8.count) else {
      throw .field("hello.name", .nameInvalid, "a worker's name has 1 to 255 bytes")
    }
    try Bounds.check(text: hello.version, "hello.version", 255)
    try Bounds.check(text: hello.host, "hello.host", 255)
    try Bounds.check(labels: hello.labels, "hello.labels")
    guard (1...10_000).contains(hello.capacity) else {
      throw .field(
        "hello.capacity", .fieldInvalid, "it is 1 to 10,000 attempts at once, not \(hello.capacity)"
      )
    }
    guard hello.queues.count <= 256, hello.handlers.count <= 4_096, hello.isolation.count <= 64
    else {
      throw .field(
        "hello", .fieldInvalid,
        "at most 256 queues, 4,096 handlers and 64 kinds of isolation may be named")
    }
    for (place, queue) in hello.queues.enumerated() {
      if let failure = Names.refuse(queue, "hello.queues[\(place)]") { throw failure }
    }
    session.name = hello.name
    session.version = hello.version
    session.capacity = hello.capacity
    session.queues = hello.queues
    session.labels = hello.labels
    session.isolation = hello.isolation
    session.host = hello.host
    session.process = hello.process
    guard !hello.handlers.isEmpty || hello.anyHandler else {
      throw .field(
        "hello.handlers", .fieldInvalid, "name the handlers that it runs, or say any_handler")
    }
    if !hello.anyHandler {
      for (place, handler) in hello.handlers.enumerated() {
        let field = "hello.handlers[\(place)]"
        try Bounds.check(text: handler.name, "\(field).name", 1_024)
        try Bounds.check(text: handler.module, "\(field).module", 128)
        session.handlers.append(
          handler.module.isEmpty ? handler.name : "\(handler.module)/\(handler.name)")
      }
    }
    let id = try openSession(session, principal: command.principal, &output)
    return answer(output) {
      var welcome = Welcome(session: id.text, ttl: settings.ttl)
      welcome.killGrace = settings.killGracePeriod
      welcome.epoch = 1
      return OpenSessionResponse(welcome: welcome).encoded()
    }
  }

  mutating func closeSession(
    _ request: CloseSessionRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome {
    // A repeated close succeeds, because the first answer may have been lost.
    if let place = sessions.place(of: try sessionID(command, request.session)) {
      closeSession(at: place, &output)
    }
    return answer(output) { Empty().encoded() }
  }

  /// The session that sent a request: from the header or, for a plain client, from the request
  /// itself.
  private func sessionID(_ command: Invocation, _ text: String) throws(Failure) -> RecordID {
    let own = command.item.session
    if own != .none { return own }
    return try id(text, "session")
  }

  mutating func drainWorker(
    _ request: DrainWorkerRequest, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome {
    let place = try workerPlace(request.worker)
    let span = try Bounds.check(span: request.deadline, "deadline", .hours(24 * 30))
    try Bounds.check(text: request.note, "note")
    drain(at: place, deadline: span.map { time + $0 }, undo: request.undo, &output)
    return answer(output) { Rendering.worker(self, place).encoded() }
  }

  /// Finds a session by its id, or by its worker's name if only one session has that name.
  func workerPlace(_ text: String) throws(Failure) -> Int {
    if let id = RecordID(text: text), let place = sessions.place(of: id) { return place }
    let named = sessions.sessions.indices.filter { sessions[$0].name == text }
    guard named.count <= 1 else {
      throw .field(
        "worker", .fieldInvalid, "\(named.count) sessions are named '\(text)': give the id")
    }
    guard let place = named.first else { throw .notFound("worker", text) }
    return place
  }

  // MARK: Attempts

  /// The lease that a worker's request names.
  private func lease(
    _ execution: String, _ token: UInt64, _ path: String
  ) throws(Failure) -> LeaseID {
    guard token != 0 else {
      throw .field("\(path).token", .fieldInvalid, "the lease's token is required")
    }
    return LeaseID(
      execution: try id(execution, "\(path).execution"), token: RecordID(token))
  }

  mutating func complete(
    _ request: CompleteExecutionRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome {
    guard let message = request.complete else {
      throw .field("complete", .fieldInvalid, "it is required")
    }
    let lease = try lease(message.execution, message.token, "complete")
    var report = CompletionReport()
    report.execution = lease.execution
    report.token = lease.token
    report.result = message.result
    if !message.contentType.isEmpty {
      try Bounds.check(text: message.contentType, "complete.content_type", 255)
      report.contentType = message.contentType
    }
    if !message.events.isEmpty { report.events = try events(message.events, "complete.events") }
    if !message.enqueues.isEmpty { report.followUps = try followUps(message.enqueues) }
    let session = try sessionID(command, request.session)
    guard let result = try complete(report, session: session, &output) else {
      return .deferred(
        .ended(execution: lease.execution, token: lease.token, kind: command.kind))
    }
    return answer(output) {
      CompleteExecutionResponse(
        state: Rendering.state(result.state), created: result.created.map(\.text)
      ).encoded()
    }
  }

  /// The most events in one request.
  static let mostEvents = 1_000

  func events(_ drafts: [EventDraft], _ path: String) throws(Failure) -> [NewEvent] {
    guard drafts.count <= Version2.mostEvents else {
      throw .field(
        path, .fieldInvalid,
        "\(drafts.count) events are given, at most \(Version2.mostEvents) may be at once")
    }
    var newEvents: [NewEvent] = []
    newEvents.reserveCapacity(drafts.count)
    for (place, draft) in drafts.enumerated() {
      var list = Unsupported()
      list.check("\(path)[\(place)].not_before_time", draft.notBeforeTime != nil)
      try list.refuse()
      var new = NewEvent()
      new.name = draft.name
      new.source = draft.source
      new.key = draft.key
      new.payload = draft.payload
      new.contentType = draft.contentType
      new.headers = draft.headers
      try Bounds.check(text: draft.source, "\(path)[\(place)].source", 256)
      try Bounds.check(text: draft.key, "\(path)[\(place)].key", 256)
      try Bounds.check(text: draft.contentType, "\(path)[\(place)].content_type", 255)
      try Bounds.check(labels: draft.headers, "\(path)[\(place)].headers")
      if !draft.causation.isEmpty {
        new.cause = try id(draft.causation, "\(path)[\(place)].causation")
      }
      if !draft.correlation.isEmpty {
        new.root = try id(draft.correlation, "\(path)[\(place)].correlation")
      }
      newEvents.append(new)
    }
    return newEvents
  }

  private func followUps(_ requests: [EnqueueRequest]) throws(Failure) -> [FollowUp] {
    guard requests.count <= Version2.mostEvents else {
      throw .field(
        "complete.enqueues", .fieldInvalid,
        "\(requests.count) are given, at most \(Version2.mostEvents) may be at once")
    }
    var followUps: [FollowUp] = []
    for (place, request) in requests.enumerated() {
      let path = "complete.enqueues[\(place)]"
      var plain = EnqueueRequest()
      plain.job = request.job
      plain.payload = request.payload
      plain.contentType = request.contentType
      plain.dedupKey = request.dedupKey
      var list = Unsupported()
      list.check("\(path): fields besides job, payload, content_type, dedup_key", plain != request)
      try list.refuse()
      followUps.append(
        FollowUp(
          job: request.job, payload: request.payload, contentType: request.contentType,
          dedupKey: request.dedupKey))
    }
    return followUps
  }

  mutating func fail(
    _ request: FailExecutionRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome {
    guard let message = request.fail else { throw .field("fail", .fieldInvalid, "it is required") }
    let lease = try lease(message.execution, message.token, "fail")
    var list = Unsupported()
    list.check("fail.result", !message.result.isEmpty)
    list.check("fail.events", !message.events.isEmpty)
    var report = FailureReport()
    report.execution = lease.execution
    report.token = lease.token
    report.error = FailureReport.truncate(message.error)
    report.exitCode = message.exitCode ?? 0
    switch message.outcome {
    case .unspecified, .failed: report.outcome = .failed
    case .timeout: report.outcome = .timeout
    case .cancelled: report.outcome = .cancelled
    case .lost: report.outcome = .lost
    case .memory: report.outcome = .memory
    case .interrupted: report.outcome = .interrupted
    case .snoozed: report.outcome = .snoozed
    case .completed, .unrecognized:
      throw .field("fail.outcome", .fieldInvalid, "an attempt that failed has no such outcome")
    }
    let month = TimeSpan.hours(24 * 31)
    switch message.next {
    case nil: break
    case .retryAfter(let span):
      report.retryAfter = try Bounds.check(span: span, "fail.retry_after", month)
    case .final(let isFinal): report.isFinal = isFinal
    case .snooze(let span):
      report.outcome = .snoozed
      report.retryAfter = try Bounds.check(span: span, "fail.snooze", month)
    case .hold: list.check("fail.hold", true)
    }
    try list.refuse()
    let session = try sessionID(command, request.session)
    guard let result = fail(report, session: session, &output) else {
      return .deferred(
        .ended(execution: lease.execution, token: lease.token, kind: command.kind))
    }
    return answer(output) {
      FailExecutionResponse(state: Rendering.state(result.state), nextAttemptTime: result.next)
        .encoded()
    }
  }

  mutating func appendLogs(
    _ request: AppendLogsRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome {
    guard let chunk = request.chunk else {
      throw .field("chunk", .fieldInvalid, "it is required")
    }
    let lease = try lease(chunk.execution, chunk.token, "chunk")
    guard chunk.data.count <= Int(Version2.mostLogBytes) else {
      throw tooLarge("chunk.data", chunk.data.count, Version2.mostLogBytes)
    }
    var report = LogChunkReport(
      execution: lease.execution, token: lease.token, offset: chunk.offset)
    report.data = chunk.data
    var list = Unsupported()
    list.check(
      "chunk.compression", chunk.compression != .unspecified && chunk.compression != .none)
    try list.refuse()
    report.size = UInt64(chunk.uncompressedBytes)
    report.dropped = min(chunk.droppedBytes, 1 << 40)
    let session = try sessionID(command, request.session)
    guard let end = try appendLogs(report, session: session, &output) else {
      return .deferred(
        .ended(execution: lease.execution, token: lease.token, kind: command.kind))
    }
    return answer(output) { AppendLogsResponse(nextOffset: end.next, full: end.isFull).encoded() }
  }

  mutating func reportProgress(
    _ request: ReportProgressRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome {
    guard let report = request.progress else {
      throw .field("progress", .fieldInvalid, "it is required")
    }
    let lease = try lease(report.execution, report.token, "progress")
    guard report.percent <= 100 else {
      throw .field("progress.percent", .fieldInvalid, "it is 0 to 100, not \(report.percent)")
    }
    try Bounds.check(text: report.message, "progress.message", 512)
    let session = try sessionID(command, request.session)
    guard
      let cancelling = reportProgress(
        lease, percent: UInt8(report.percent), message: report.message, session: session, &output)
    else {
      return .deferred(
        .ended(execution: lease.execution, token: lease.token, kind: command.kind))
    }
    return answer(output) { ReportProgressResponse(cancelling: cancelling).encoded() }
  }

  mutating func extendLease(
    _ request: ExtendLeaseRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome {
    guard let extend = request.extend else {
      throw .field("extend", .fieldInvalid, "it is required")
    }
    let lease = try lease(extend.execution, extend.token, "extend")
    guard let span = try Bounds.check(span: extend.by, "extend.by", Version2.mostExtension)
    else { throw .field("extend.by", .fieldInvalid, "it is required") }
    let session = try sessionID(command, request.session)
    guard let deadline = extendLease(lease, by: span, session: session, &output) else {
      return .deferred(
        .ended(execution: lease.execution, token: lease.token, kind: command.kind))
    }
    return answer(output) { ExtendLeaseResponse(deadlineTime: deadline).encoded() }
  }
}

extension Version2.FailureReport {
  /// Shortens an error that is too long, at the end of a whole character.
  static func truncate(_ text: String) -> String {
    guard text.utf8.count > mostError else { return text }
    var end = text.utf8.index(text.utf8.startIndex, offsetBy: mostError)
    while end.samePosition(in: text) == nil { end = text.utf8.index(before: end) }
    return String(text[..<end])
  }
}
