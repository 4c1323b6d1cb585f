package import Definitions
package import Messages
package import Units

/// A parent execution and its members. A flow exists until the parent and all its descendants have
/// ended.
package struct Flow: Sendable {
  package enum Kind: UInt8, Sendable, CaseIterable {
    /// The parent has a handler, which runs after the children. Parents of the other kinds never
    /// run on a worker.
    case children
    case steps
    case hosts
    /// The parent is a step with `for_each`, and has one member for each item of its list.
    case items
  }

  package enum Stage: UInt8, Sendable, CaseIterable {
    /// The flow waits for the parent's start time, its approval, or the enclosing flow.
    case waiting
    /// The flow waits for its turn among the flows of its job.
    case queued
    case running
    /// The children have ended, and the parent may run.
    case released
  }

  /// The part of a flow that changes often.
  package struct Progress: Sendable, Hashable {
    /// More retries than any step may have.
    static let noRetries = 10_000

    package var stage = Stage.waiting
    /// When the flow is next advanced, or `distantFuture` if it waits for a member to end.
    package var wake = Instant.distantFuture
    package var began = Instant.epoch
    /// Whether the plan has been turned into members.
    package var hasMembers = false
    /// The parent's final state, once it has ended.
    var parentState = ExecutionState.blocked
    /// Whether the parent's records were deleted before its children had ended.
    var isDeleted = false
    package var wave = 0
    /// When the current wave starts, or the latest retry of a flow of steps.
    package var waveStart = Instant.epoch
    var hostCheck = Instant.epoch
    /// The total size of the flow and all flows below it. Only the top-level flow tracks it.
    var size = FlowSize()
    /// The line in which a queued flow waits.
    var line = FlowLine()
    /// The disabled or frozen job that keeps the flow's next members from starting.
    package var pausedBy = RecordID.none
    /// The reason and the grace period of a request to cancel the parent, which its members inherit.
    package var cancelNote = ""
    var cancelGrace: TimeSpan?
    /// The step that made the flow fail before any member started.
    var obstacle: FailedPart?
    /// The stored size of the ended parts that retention keeps together with this run.
    var partBytes = 0

    package var site = RunSite()
    package var stop: FlowStop?
    var held = HeldLimits()
    /// The window scopes in which a part of the run has started.
    var startedIn: [UInt64] = []
    /// The retries that a sub-flow has used, or `noRetries` once it has been cancelled.
    package var retries = 0
    /// The known hosts that a run on all hosts has left out.
    package var omitted: [OmittedHosts] = []

    fileprivate var hasVersion11Fields: Bool {
      held != HeldLimits() || !startedIn.isEmpty || line.variant != 0
        || site != RunSite() || stop != nil || retries > 0 || !omitted.isEmpty
    }
  }

  /// The values that are fixed when the parent is created, including those that its members
  /// inherit.
  package struct Source: Sendable {
    package var kind = Kind.children
    package var job = RecordID.none
    package var top = RecordID.none
    /// The parent's flow options.
    package var options = FlowOptions()
    package var payload: Bytes = []
    package var contentType = ""
    package var labels: [Label] = []
    package var principal = ""
    package var otherRequesters: [String] = []
    package var trace = ""
    package var cause = ExecutionCause()
    /// Whether the payload and the plan exceeded the memory limit for flows, which makes the flow
    /// fail.
    package var isTooLarge = false
    /// Whether the flow runs all of its job's steps on each host.
    package var runsStepsByHost = false
    /// The job versions that a fixed flow holds: first its own, and then those of its parts.
    package var pins: [VersionPin] = []
    /// Whether an enclosing flow holds the versions that this flow needs.
    package var usesOuterPins = false
    /// The parent, if it has ended while members were still running or had yet to clean up. It keeps
    /// its deduplication key and its place in its schedule until the flow closes.
    package var endedParent: Boxed<LiveExecution.Decoded>?

    package var policy: Execution.ChildPolicy {
      if options.policy != .unspecified { return options.policy }
      return kind == .hosts || kind == .items ? .continue : .failParent
    }

    /// The payload, unless an enclosing flow stores it.
    var ownPayload: Bytes { options.payloadOwner == .none ? payload : [] }
    var hasSteps: Bool { kind == .steps || runsStepsByHost }
    /// Whether the flow runs the steps of one host.
    package var isHostRun: Bool { kind == .steps && !options.host.isEmpty }
    /// Whether the flow counts against its job's concurrency limit.
    var countsAsRun: Bool { hasSteps && !isHostRun }

    package init(
      kind: Flow.Kind = Kind.children, job: RecordID = RecordID.none, top: RecordID = RecordID.none,
      options: FlowOptions = FlowOptions(), payload: Bytes = [], contentType: String = "",
      labels: [Label] = [], principal: String = "", otherRequesters: [String] = [],
      trace: String = "", cause: ExecutionCause = ExecutionCause(), isTooLarge: Bool = false,
      runsStepsByHost: Bool = false, pins: [VersionPin] = [], usesOuterPins: Bool = false,
      endedParent: Boxed<LiveExecution.Decoded>? = nil
    ) {
      self.kind = kind
      self.job = job
      self.top = top
      self.options = options
      self.payload = payload
      self.contentType = contentType
      self.labels = labels
      self.principal = principal
      self.otherRequesters = otherRequesters
      self.trace = trace
      self.cause = cause
      self.isTooLarge = isTooLarge
      self.runsStepsByHost = runsStepsByHost
      self.pins = pins
      self.usesOuterPins = usesOuterPins
      self.endedParent = endedParent
    }
  }

  package var source: Source
  package var progress = Progress()
  package var members: [FlowMember] = []

  package init(
    source: Flow.Source, progress: Flow.Progress = Progress(), members: [FlowMember] = []
  ) {
    self.source = source
    self.progress = progress
    self.members = members
  }
}

extension Flow.Progress {
  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 64)
    record.byte(1)
    record.byte(stage.rawValue)
    record.time(wake)
    record.time(began)
    record.flag(hasMembers)
    record.byte(parentState.rawValue)
    record.flag(isDeleted)
    record.number(wave)
    record.time(waveStart)
    record.time(hostCheck)
    record.number(size.members)
    record.number(size.bytes)
    guard
      line != FlowLine() || pausedBy != .none || !cancelNote.isEmpty || cancelGrace != nil
        || obstacle != nil || partBytes > 0 || hasVersion11Fields
    else { return record.bytes }
    record.byte(line.priority)
    record.text(line.queue)
    record.id(pausedBy)
    record.text(cancelNote)
    record.flag(cancelGrace != nil)
    if let cancelGrace { record.duration(cancelGrace) }
    record.number(partBytes)
    record.flag(obstacle != nil)
    if let obstacle { record.blob(obstacle.encoded()) }
    guard hasVersion11Fields else { return record.bytes }
    site.write(to: &record)
    record.flag(stop != nil)
    if let stop {
      record.byte(stop.state.rawValue)
      record.text(stop.reason)
      record.byte(stop.outcome.rawValue)
    }
    for number in [line.variant, line.key, held.key] { record.number(number) }
    record.claims(held.pools)
    record.numbers(startedIn)
    if retries > 0 || !omitted.isEmpty { record.number(retries) }
    if !omitted.isEmpty { omitted.write(to: &record) }
    return record.bytes
  }

  init(from record: inout RecordReader) {
    self.init(
      stage: record.value(), wake: record.time(), began: record.time(), hasMembers: record.flag(),
      parentState: record.value(), isDeleted: record.flag(), wave: record.count(),
      waveStart: record.time(), hostCheck: record.time(),
      size: FlowSize(members: record.count(), bytes: record.count()))
    if record.isAtEnd { return }
    line = FlowLine(priority: record.byte(), queue: record.text())
    (pausedBy, cancelNote) = (record.id(), record.text())
    if record.flag() { cancelGrace = record.duration() }
    partBytes = record.count()
    if record.flag() { obstacle = try? FailedPart(decoding: record.blob()) }
    if record.isAtEnd { return }
    site = RunSite(from: &record)
    if record.flag() {
      stop = FlowStop(state: record.value(), reason: record.text(), outcome: record.value())
    }
    (line.variant, line.key, held.key) = (record.number(), record.number(), record.number())
    (held.pools, startedIn) = (record.claims(), record.numbers())
    if !record.isAtEnd { retries = record.count() }
    if !record.isAtEnd { omitted = .init(from: &record) }
  }
}

extension Flow.Source {
  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 128 + ownPayload.count)
    record.byte(1)
    record.byte(kind.rawValue)
    record.id(job)
    record.id(top)
    options.write(to: &record)
    record.blob(ownPayload)
    record.text(contentType)
    record.labels(labels)
    record.text(principal)
    record.text(trace)
    cause.write(to: &record)
    record.flag(isTooLarge)
    guard
      runsStepsByHost || !pins.isEmpty || usesOuterPins || endedParent != nil
        || !otherRequesters.isEmpty
    else {
      return record.bytes
    }
    record.flag(runsStepsByHost)
    record.flag(usesOuterPins)
    record.texts(otherRequesters)
    record.number(pins.count)
    for pin in pins {
      record.id(pin.job)
      record.number(pin.version)
    }
    if let parent = endedParent?.value {
      record.id(parent.execution.id)
      record.blob(
        parent.execution.encoded(job: parent.job, version: parent.version, queue: parent.queue))
    }
    return record.bytes
  }

  init(from record: inout RecordReader) {
    self.init(
      kind: record.value(), job: record.id(), top: record.id(), options: FlowOptions(from: &record),
      payload: record.blob(), contentType: record.text(), labels: record.labels(),
      principal: record.text(), trace: record.text(), cause: ExecutionCause(from: &record),
      isTooLarge: record.flag())
    if record.isAtEnd { return }
    (runsStepsByHost, usesOuterPins) = (record.flag(), record.flag())
    otherRequesters = record.texts()
    pins = (0..<record.items()).map { _ in VersionPin(job: record.id(), version: record.number()) }
    if record.isAtEnd { return }
    endedParent = LiveExecution.decode(record.id(), record.blob()).map(Boxed.init)
    if endedParent == nil { record.fail() }
  }
}
