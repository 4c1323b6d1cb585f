package import Definitions
import Messages
package import Units

extension StateMachine {
  mutating func openSession(
    _ request: OpenSessionRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let hello = request.hello else { throw .required("hello") }
    var session = SessionState()
    guard (1...255).contains(hello.name.utf8.count) else {
      throw .badName("hello.name", kind: .worker, name: hello.name)
    }
    try Bounds.check(text: hello.version, "hello.version", 255)
    try Bounds.check(text: hello.host, "hello.host", 255)
    try Bounds.check(labels: hello.labels, "hello.labels")
    guard (1...10_000).contains(hello.capacity) else {
      throw .outOfRange("hello.capacity", value: Int64(hello.capacity), minimum: 1, maximum: 10_000)
    }
    for (field, count, maximum) in [
      ("hello.queues", hello.queues.count, 256), ("hello.handlers", hello.handlers.count, 4_096),
      ("hello.isolation", hello.isolation.count, 64),
    ] where count > maximum {
      throw .tooMany(field, count: count, maximum: maximum)
    }
    for (index, queue) in hello.queues.enumerated() {
      if let refusal = Names.refuse(queue, "hello.queues[\(index)]") { throw refusal }
    }
    try checkQueues(of: hello, command)
    session.name = hello.name
    session.version = hello.version
    session.capacity = hello.capacity
    session.queues = hello.queues
    session.labels = hello.labels
    session.isolation = hello.isolation
    if let capabilities = hello.capabilities {
      try capabilities.check("hello.capabilities")
      session.capabilities = capabilities
    }
    session.builds = HandlerBuilds(hello.handlers)
    session.host = hello.host
    session.process = hello.process
    guard !hello.handlers.isEmpty || hello.anyHandler else {
      throw .required("hello.handlers")
    }
    if !hello.anyHandler {
      for (index, handler) in hello.handlers.enumerated() {
        let field = "hello.handlers[\(index)]"
        try Bounds.check(text: handler.name, "\(field).name", 1_024)
        try Bounds.check(text: handler.module, "\(field).module", 128)
        session.handlers.append(
          handler.module.isEmpty ? handler.name : "\(handler.module)/\(handler.name)")
      }
    }
    session.principal = command.principal
    session.hostLabels = labels(ofHost: session.hostLabel)
    try checkHost(of: session)
    let boot = try planBoot(of: session)
    let id = try openSession(session, principal: command.principal, &output)
    if let boot { start(boot, &output) }
    noteBoots(onHost: session.hostLabel, &output)
    return answer(output) {
      var welcome = Welcome(session: id.text, ttl: settings.ttl)
      welcome.killGrace = settings.killGracePeriod
      welcome.epoch = 1
      return OpenSessionResponse(welcome: welcome).encoded()
    }
  }

  /// Replaces a session's capabilities. This happens when a runtime is installed or removed, or
  /// when the cluster reaches a version that accepts capabilities.
  mutating func setCapabilities(
    _ capabilities: Capabilities, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index: Int = try session(try sessionID(command, ""))
    try capabilities.check("capabilities")
    var session = sessions[index]
    session.capabilities = capabilities
    try checkHost(of: session)
    let boot = try planBoot(of: session)
    sessions.set(capabilities, at: index)
    output.put(Keys.key(.session, session.id), session.encoded())
    if version.follows(settled: .disposableWorkers), session.isLeaving,
      session.availability == .open
    {
      for run in unfinishedRuns(on: session.hostLabel) { exemptFromDrain(run, &output) }
      sessions.set(.finishingRuns, at: [index], &output)
    }
    if let boot { start(boot, &output) }
    noteBoots(onHost: session.hostLabel, &output)
    return .success([])
  }

  mutating func closeSession(
    _ request: CloseSessionRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let crash = request.crash
    if let evidence = crash?.evidence, evidence != .processesGone, evidence != .rebooted {
      throw .required("crash.evidence")
    }
    // Closing a session again succeeds, because the first response may have been lost.
    if let index = sessions.index(of: try sessionID(command, request.session)) {
      if let crash {
        closeCrashedSession(at: index, crash, reason: request.reason, &output)
      } else {
        let isGoodbye = version.follows(settled: .unreceivedPolls) || command.item.session != .none
        closeSession(
          at: index, reason: request.reason,
          lastGrant: isGoodbye && request.lastGrant > 0 ? request.lastGrant : .max, &output)
      }
    }
    return answer(output) { Empty().encoded() }
  }

  /// Returns the session that sent a request. The id comes from the command's header or, for a
  /// plain client, from the request itself. Throws a refusal if another principal owns the session.
  package func sessionID(_ command: Invocation, _ text: String) throws(Refusal) -> RecordID {
    let own = command.item.session
    let session = own != .none ? own : try id(text, "session")
    if access.isOn, standing(of: command.principal, in: session) == .foreign {
      throw .foreignSession
    }
    return session
  }

  mutating func drainWorker(
    _ request: DrainWorkerRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try workerIndex(request.worker)
    let duration = try Bounds.check(span: request.deadline, "deadline", .hours(24 * 30))
    try Bounds.check(text: request.note, "note")
    let order = DrainOrder(deadline: duration.map { time + $0 }, note: request.note)
    drain(at: index, order, undo: request.undo, &output)
    return answer(.worker(index), &output)
  }

  /// Finds a session by its id in canonical form, or by its worker's name if only one session has
  /// that name. Other spellings of an id are tried last, because a host name may look like an id.
  package func workerIndex(_ text: String, _ visibility: Visibility = .all) throws(Refusal) -> Int {
    let id = RecordID(text: text)
    let byID = id.flatMap { sessions.index(of: $0) }.flatMap {
      shows(sessions[$0], to: visibility) ? $0 : nil
    }
    if let byID, id?.text == text { return byID }
    let named = sessions.sessions.indices.filter {
      sessions[$0].name == text && shows(sessions[$0], to: visibility)
    }
    guard named.count <= 1 else {
      throw .ambiguous("worker", kind: .worker, name: text, count: named.count)
    }
    guard let index = named.first ?? byID else { throw .notFound(.worker, name: text) }
    return index
  }
}
