import Leader
import Messages
import Queries
import StateMachine
import Units

/// What `Services` and the leader do for requests that take a query or several entries.
extension Leader {
  // MARK: Batches

  mutating func enqueueBatch(
    _ requests: [EnqueueRequest], expecting rule: String? = nil, file: String = #fileID,
    line: UInt = #line
  ) {
    expect(rule, .enqueueItems, bytes: Leader.items(requests), file: file, line: line)
  }

  /// The body of `enqueueItems`; empty if a request is invalid.
  static func items(_ requests: [EnqueueRequest]) -> Bytes {
    do {
      var writer = try EnqueueItemsCommand.Writer(requests: requests.count, size: 0)
      for request in requests { try writer.add(request) }
      return writer.finished()
    } catch {
      return []
    }
  }

  /// Ticks until no split work is left. Every second step is a small one, if the version allows it.
  mutating func finishSteps() {
    for step in 0..<1_000 where machine.needsTick(at: clock + .milliseconds(5)) {
      apply(
        [Command(CommandHeader(.tick))], after: .milliseconds(5),
        takesSmallStep: machine.mayTakeSmallStep && step % 2 == 0)
    }
  }

  // MARK: Operations

  /// - Parameter isCounted: whether the call has had the time to count before it starts.
  @discardableResult
  mutating func start(
    _ kind: OperationSpec.Kind, isCounted: Bool = true, expecting rule: String? = nil,
    file: String = #fileID, line: UInt = #line, _ change: (inout OperationSpec) -> Void
  ) -> RecordID {
    var spec = OperationSpec(kind)
    change(&spec)
    var body = StartOperationCommand(spec).encoded()
    if isCounted, kind != .backfill { body = query(.operationCount, body) ?? body }
    if kind == .backfill {
      let minutes = (spec.backfill.end.seconds - spec.backfill.start.seconds) / 60
      body = StartOperationCommand(spec, Tally(complete: UInt64(minutes))).encoded()
    }
    let answer = expect(rule, kind.command, bytes: body, file: file, line: line)
    return Leader.id((try? Operation(decoding: answer))?.id)
  }

  /// Nil if the operation has ended or has to wait. A backfill's due times are a minute apart.
  func nextStep(of id: RecordID) -> Bytes? {
    guard let operation = machine.operations[id], operation.state == .running else { return nil }
    switch machine.nextWork(of: operation, now: clock) {
    case nil: return nil
    case .query(let step): return answer(step)
    case .dueTimes(let schedule, let maximum):
      let range = operation.spec.backfill
      var step = OperationStepCommand(for: operation)
      var due = operation.lastDue < range.start ? range.start : operation.lastDue + .seconds(60)
      while step.dueTimes.count < maximum, due < range.end {
        step.dueTimes.append(due)
        due = due + .seconds(60)
      }
      step.scheduleVersion = schedule?.number ?? 0
      step.isFinal = due >= range.end
      return step.encoded()
    }
  }

  /// Proposes the steps of an operation until it has ended or has to wait.
  mutating func proceed(_ id: RecordID, steps: Int = 50) {
    for _ in 0..<steps {
      guard let step = nextStep(of: id) else { return }
      propose(.operationStep, step)
    }
  }

  // MARK: Modules

  /// Uploads a bundle of one byte and applies the manifest with it.
  mutating func deploy(
    _ manifest: Bytes, bundle: UInt8, file: String = #fileID, line: UInt = #line
  ) {
    let chunk = BundleChunkCommand(
      bundle: ContentHash(of: [bundle]), chunk: 0, isLast: true, bytes: [bundle])
    expect(nil, .putBundleChunk, bytes: chunk.encoded(), file: file, line: line)
    expectAccepted(.applyModule, Scripts.apply(manifest, bundle: [bundle]), file: file, line: line)
  }

  mutating func rollBack(
    _ module: String, to release: String = "", file: String = #fileID, line: UInt = #line
  ) {
    let request = RollbackModuleRequest(module: module, moduleVersion: release)
    expect(
      nil, .applyModule, bytes: query(.rollback, request.encoded()) ?? [], file: file, line: line)
  }

  // MARK: Workers

  @discardableResult
  mutating func open(_ hello: Hello, file: String = #fileID, line: UInt = #line) -> RecordID {
    expectAccepted(.openSession, OpenSessionRequest(hello: hello), file: file, line: line)
    return machine.allSessions.last?.id ?? .none
  }

  mutating func close(_ session: RecordID) {
    expectAccepted(.closeSession, CloseSessionRequest(session: session.text), session: session)
  }

  /// Proposes one pair without asking `readyWork`, so that apply alone decides. Nil if it is void.
  @discardableResult
  mutating func offer(_ execution: RecordID, to session: RecordID) -> Grant? {
    propose(.grant, GrantCommand(pairs: [.init(execution: execution, session: session)]).encoded())
    return grants.first
  }
}
