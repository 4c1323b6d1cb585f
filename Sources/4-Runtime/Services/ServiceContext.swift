internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// The logic that all services share: idempotency keys, command headers, and the handling of plain
/// writes and reads. Most methods are plain: they validate the request, submit a command or query,
/// and respond. Each node has one context, which is used on its event loop.
struct ServiceContext {
  let node: Node
  let schemas = SchemaCache()
  let hookRejections = HookRejections()
  let machines = MachineBinding()
  let bundles: BundleInspector
  let logs: LogReader

  init(node: Node) {
    self.node = node
    bundles = BundleInspector(node: node)
    logs = LogReader(node)
  }

  /// Validates an encoded request. It may run on any thread.
  typealias Check = @Sendable (Bytes) throws(Failure) -> Void

  /// The command that a request becomes.
  struct ConvertedRequest: Sendable {
    var kind: CommandKind
    var body: Bytes
    /// The payloads to check against their jobs' schemas.
    var payloads: Payloads?
    var warnings: AnswerWarnings?
    /// Whether the response contains jobs whose handlers must be looked up.
    var checksHandlers = false
    /// Finds the fields that have no effect in the current state.
    var ignoredFields: IgnoredFields.Check?
  }

  /// Converts an encoded request to a command. It may run on any thread. Returns nil if the request
  /// itself is the command's body and has no payloads to check.
  typealias RequestConverter = @Sendable (Bytes) throws(Failure) -> ConvertedRequest?

  // MARK: Methods that are one command or one query

  /// Registers a write whose command body is the request, byte for byte.
  func registerWrite(
    _ router: inout Router, _ method: Messages.Method, _ kind: CommandKind,
    check: Check? = nil
  ) {
    guard let check else { return registerConvertedWrite(&router, method, kind) { _ in nil } }
    registerConvertedWrite(&router, method, kind) { body throws(Failure) in
      try check(body)
      return nil
    }
  }

  /// Registers a write whose command is built by `convert`. If that returns nil, the body is the
  /// request.
  func registerConvertedWrite(
    _ router: inout Router, _ method: Messages.Method, _ kind: CommandKind,
    convert: @escaping RequestConverter
  ) {
    node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      handle(call, method, kind, convert)
    }
  }

  /// Validates a write and builds its command.
  ///
  /// - Parameter proceed: receives the command if it needs more handling than a plain submit.
  func handle(
    _ call: NodeCall, _ method: Messages.Method, _ kind: CommandKind,
    proceed: ((Command) -> Void)? = nil, _ convert: @escaping RequestConverter
  ) {
    if ServiceContext.isExpensive(call.request, kind) {
      return handleLarge(call, method, kind, proceed, convert)
    }
    do throws(Failure) {
      let converted = try convert(call.request)
      let header = try header(converted?.kind ?? kind, call, method)
      let command = Command(header, body: converted?.body ?? call.request)
      if let proceed { proceed(command) } else { submit(command, call, from: converted) }
    } catch {
      reject(call, kind, error, at: node.appliedPosition)
    }
  }

  // MARK: Large requests

  /// Larger requests are checked on another thread, so that they do not block all other calls.
  static let largeRequestSize = 64 << 10
  /// Batches have a lower threshold, because many small items take longer to check than one payload
  /// of the same size. Several batches that arrive in one turn would delay the leader's heartbeats.
  static let largeBatchSize = 2 << 10

  /// Whether a request must be checked on another thread. Size alone does not decide that, because a few
  /// lines of YAML can expand to a megabyte, and a short masking rule to a large automaton.
  @inline(__always)
  static func isExpensive(_ request: Bytes, _ kind: CommandKind) -> Bool {
    switch kind {
    case .applyModule: true
    case .enqueueBatch, .reportRun: request.count > largeBatchSize
    case .applyJobs: request.count > largeBatchSize || Checks.hasMaskingRules(inJobsOf: request)
    case .createJob, .updateJob:
      request.count > largeRequestSize || Checks.hasMaskingRules(inJobsOf: request)
    case .updateSettings:
      request.count > largeRequestSize || Checks.hasMaskingRules(inSettingsOf: request)
    default: request.count > largeRequestSize
    }
  }

  private func handleLarge(
    _ call: NodeCall, _ method: Messages.Method, _ kind: CommandKind,
    _ proceed: ((Command) -> Void)?, _ convert: @escaping RequestConverter
  ) {
    let (request, version) = (call.request, node.machineVersion)
    let isAccepted = node.runOffLoop(bytes: max(request.count, ServiceContext.largeBatchSize)) {
      ServiceContext.checkLarge(request, method, convert, version)
    } then: { result in
      do throws(Failure) {
        if let refusal = result.refusal { throw refusal }
        let versionCheck = version == node.machineVersion ? result.versionCheck : nil
        let header = try header(
          result.converted?.kind ?? kind, call, method, versionCheck: versionCheck)
        let command = Command(header, body: result.converted?.body ?? request)
        if let proceed {
          proceed(command)
        } else {
          submit(command, call, from: result.converted)
        }
      } catch {
        reject(call, kind, error, at: node.appliedPosition)
      }
    }
    if !isAccepted { reject(call, kind, ServiceContext.busy, at: node.appliedPosition) }
  }

  private struct LargeRequestResult: Sendable {
    var refusal: Failure?
    var converted: ConvertedRequest?
    var versionCheck: VersionCheckResult?
  }

  private static func checkLarge(
    _ request: Bytes, _ method: Messages.Method, _ convert: RequestConverter, _ version: UInt32
  ) -> LargeRequestResult {
    if let map = method.requestRules.oversizedMap(request, maximum: StateMachine.labelLimit) {
      let refusal = Refusal.tooMany(map.path, count: map.count, maximum: StateMachine.labelLimit)
      return LargeRequestResult(refusal: refusal.clientFailure)
    }
    do throws(Failure) {
      // A batch may have more fields, since it is converted one item at a time and applied in
      // steps.
      if method != Methods.ExecutionService.enqueueBatch {
        try method.requestRules.checkFieldCount(request)
      }
      try TextBound.check(request, of: method)
      let converted = try convert(request)
      return LargeRequestResult(
        converted: converted,
        versionCheck: VersionCheckResult(
          refusal: VersionCheck.refusal(of: request, method, at: version),
          hash: Hash128(of: request)))
    } catch {
      return LargeRequestResult(refusal: error)
    }
  }

  /// The results of checking a request that are needed for its command's header.
  struct VersionCheckResult: Sendable {
    /// The result of `VersionCheck`.
    let refusal: Failure?
    /// The hash of the request's bytes.
    let hash: Hash128
  }

  /// Registers a write whose command is built by `make`.
  func registerWrite(
    _ router: inout Router, _ method: Messages.Method,
    make: @escaping (NodeCall) throws(Failure) -> Command
  ) {
    node.serve(into: &router, method, .write) { call in
      do throws(Failure) {
        submit(try make(call), call)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  /// Registers a read whose query body is the request, byte for byte.
  func registerRead(_ router: inout Router, _ method: Messages.Method, _ kind: QueryKind) {
    node.serve(into: &router, method, .read, isForwardable: true) { call in
      do throws(Failure) {
        let (query, freshness) = (Query(kind, call.request), try freshness(call))
        if kind == .listLogs { return logs.query(query, freshness, for: call) { call.finish($0) } }
        node.query(query, freshness, for: call) { call.finish($0) }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  private func submit(_ command: Command, _ call: NodeCall, from converted: ConvertedRequest?) {
    if let check = converted?.ignoredFields, let failure = node.readMachine(check) {
      return submit(command, after: { $0(failure) }, for: call) { call.finish($0) }
    }
    if converted?.kind == .complete, converted?.payloads != nil,
      var request = try? CompleteExecutionRequest(decoding: command.body),
      let given = request.complete,
      case let report = followingRenames(given), report.enqueues != given.enqueues
    {
      request.complete = report
      return submit(Command(command.header, body: request.encoded()), call, Payloads(of: report))
    }
    guard let converted, converted.checksHandlers || converted.kind == .updateJob else {
      return submit(command, call, converted?.payloads, warnings: converted?.warnings)
    }
    submit(command, after: stateCheck(of: command), for: call) { answer in
      JobWrites(context: self).finish(
        call, answer.with(converted.warnings), converted.kind,
        checksHandlers: converted.checksHandlers)
    }
  }

  func submit(
    _ command: Command, _ call: NodeCall, _ payloads: Payloads? = nil,
    warnings: AnswerWarnings? = nil
  ) {
    let check = if let payloads { stateCheck(of: payloads) } else { stateCheck(of: command) }
    switch command.header.kind {
    case .executeJob, .cancelExecution, .approveExecution, .runCommand:
      submit(command, after: check, for: call) { call.finish(withWaitingDetail($0).with(warnings)) }
    case .disableJob:
      let undoing = AnswerWarnings(Job.self) { $0.codedWarnings += $0.stopWarnings }
      submit(command, after: check, for: call) { call.finish($0.with(undoing).with(warnings)) }
    case .createSchedule:
      submit(command, after: check, for: call) {
        ScheduleService(context: self).finishCreation(call, withSyncWarning($0).with(warnings))
      }
    case .complete, .fail:
      submit(command, after: check, for: call) { [kind = command.header.kind] in
        guard case .failure(let failure) = $0.result else { return call.finish($0) }
        reject(call, kind, failure, at: $0.position)
      }
    case .updateSettings:
      let shared = node.readMachine { AnswerWarnings(aboutBucketsOf: $0) }
      submit(command, after: check, for: call) { call.finish($0.with(warnings).with(shared)) }
    case .updateSchedule:
      submit(command, after: check, for: call) { call.finish(withSyncWarning($0).with(warnings)) }
    case let kind
    where check == nil && warnings == nil
      && (kind == .enqueue || AuditValues.requestType(of: kind) == nil):
      node.submit(command, answering: call)
    default: submit(command, after: check, for: call) { call.finish($0.with(warnings)) }
    }
  }

  /// Ends a call whose preliminary read has failed. A retry with an idempotency key gets the
  /// original response, even if the resource that it names no longer exists.
  func finish(
    _ call: NodeCall, _ answer: NodeAnswer, _ header: CommandHeader,
    render: @escaping (NodeAnswer) -> NodeAnswer = { $0 }
  ) {
    guard let key = header.idempotency else { return call.finish(answer) }
    node.query(Query(.keyedAnswer, key.encoded()), for: call) { known in
      guard case .success(let bytes) = known.result else { return call.finish(known) }
      guard bytes.first == 1 else { return call.finish(answer) }
      call.finish(render(NodeAnswer(.success(Bytes(bytes.dropFirst())), at: known.position)))
    }
  }

  // MARK: Machine version checks

  /// Returns the reason why a write is rejected at the active machine version, or nil if it is
  /// accepted.
  func refusal(of request: Bytes, _ method: Messages.Method) -> Failure? {
    VersionCheck.refusal(of: request, method, at: node.machineVersion)
  }

  func checkVersion(of request: Bytes, _ method: Messages.Method) throws(Failure) {
    if let failure = refusal(of: request, method) { throw failure }
  }

  // MARK: Headers

  /// Builds the header of a call's command. Throws if the request is rejected.
  func header(
    _ kind: CommandKind, _ call: NodeCall, _ method: Messages.Method,
    session: RecordID = .none, versionCheck: VersionCheckResult? = nil
  ) throws(Failure) -> CommandHeader {
    let principal = call.requester.principal.name
    var idempotency: CommandHeader.Idempotency?
    if let key = call.idempotencyKey {
      guard (1...128).contains(key.utf8.count), Metadata.isLegal(value: key)
      else {
        throw Failure.field(
          "idempotency-key", .fieldInvalid,
          """
          invalid idempotency key (\(key.utf8.count) bytes): must be 1 to 128 printable ASCII \
          characters
          """)
      }
      let hash = versionCheck?.hash ?? Hash128(of: call.request)
      idempotency =
        call.keyScope.map { .init(scope: $0, body: hash) }
        ?? .init(principal: principal, method: method.path, key: key, hash: hash)
      if call.hasKnownKey, principal != BuiltInPrincipal.anonymous {
        // A client that has obtained its token since the first call must not run the work twice.
        let earlier = CommandHeader.Idempotency(
          principal: BuiltInPrincipal.anonymous, method: method.path, key: key, hash: hash)
        if call.isAnswered(earlier) { idempotency = earlier }
      }
      let ttl = try ServiceContext.keyTTL(call.metadata["idempotency-ttl"])
      idempotency?.ttl = ttl
    }
    let refusal =
      if let versionCheck { versionCheck.refusal } else { refusal(of: call.request, method) }
    // A call that succeeded before an upgrade gets the same response again.
    if let refusal, !call.isAnswered(idempotency) { throw refusal }
    var header = header(kind, of: call, session: session)
    header.idempotency = idempotency
    header.trace = call.requester.trace
    return header
  }

  /// Parses `idempotency-ttl` into the form of `CommandHeader.Idempotency.ttl`.
  static func keyTTL(_ text: String?) throws(Failure) -> UInt16 {
    guard let text else { return 0 }
    guard let duration = TimeSpan(text: text), duration > .zero else {
      throw Failure.field(
        "idempotency-ttl", .fieldInvalid,
        """
        invalid duration '\(text.prefix(bytes: 40))': use a positive number and a unit, such \
        as 5m
        """)
    }
    return UInt16(exactly: (duration.microseconds - 1) / 1_000_000 + 1) ?? 0
  }

  /// Builds the header of the command for one message of a stream. The command has no trace,
  /// because the call's trace covers the whole stream.
  func header(
    _ kind: CommandKind, of stream: NodeCall, session: RecordID = .none
  ) -> CommandHeader {
    var header = node.header(kind, for: stream)
    header.session = session
    return header
  }

  func freshness(_ call: NodeCall) throws(Failure) -> Freshness {
    try Freshness(call.metadata)
  }

  /// Rejects the use of another principal's session in hellos, renewals and polls, which apply does
  /// not see.
  func checkOwner(of session: RecordID, _ call: NodeCall) throws(Failure) {
    switch node.standing(of: call, in: session) {
    case .permitted: break
    case .foreign: throw Refusal.foreignSession.clientFailure
    case .claimable:
      // If this fails, the next renewal tries again, or finds that another principal claimed the
      // session first.
      node.submit(Command(header(.claimSession, of: call, session: session)), for: nil) { _ in }
    }
  }

  /// Parses a session ID from a request.
  static func session(_ text: String) throws(Failure) -> RecordID {
    guard let id = RecordID(text: text) else {
      throw Failure.field(
        "session", .idInvalid,
        "invalid session ID '\(text.prefix(40))': must be 13 characters of Crockford base32")
    }
    return id
  }
}
