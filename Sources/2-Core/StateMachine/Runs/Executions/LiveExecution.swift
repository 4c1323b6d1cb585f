package import Definitions
import Messages
package import Units

/// An execution that has not ended. It has only the few fields that decisions need, and is kept
/// both in memory and in the store. All other fields are in its `NewExecutionRecord`.
///
/// Only the fields that every waiting execution needs are inline, in an order that needs no padding.
package struct LiveExecution: Sendable, Hashable {
  package enum Phase: UInt8, Sendable, Hashable {
    /// A free slot of the table.
    case free = 0
    /// PENDING, or DELAYED if `notBefore` is in the future, or BLOCKED if `blocks` is not empty.
    case waiting = 1
    case running = 2
  }

  package var id = RecordID.none
  package var phase = Phase.free
  package var priority: UInt8 = 5
  /// Stored in the upper four bits of the `phase` byte.
  package var role = ScheduleRole.own
  /// Whether the execution is in its version's `ReadyQueue`. Not stored.
  package var isReady = false
  package var blocks: Blocks = []
  /// Whether the execution may be crashing its workers (see `SuspectTable`). Stored in
  /// the highest bit of `lost`.
  package var isSuspect = false
  /// The number of grants so far, which is also the number of the last attempt.
  package var attempt: UInt16 = 0
  /// Slots in `StateMachine.jobs`, `.versions` and `.queues`. Not stored.
  package var job: Int32 = -1
  package var version: Int32 = -1
  package var queue: Int32 = -1
  /// The slots of the job's previous and next execution. Maintained by `ExecutionTable`, and not
  /// stored.
  var previous: Int32 = -1
  var next: Int32 = -1
  /// Part of `footprint`. The maximum means that there is no footprint.
  private var payloadBytes = UInt32.max

  package var created = Instant.epoch
  /// The original due time. It orders executions of equal priority, and does not change on a retry.
  package var due = Instant.epoch
  package var notBefore = Instant.epoch
  /// The execution becomes EXPIRED if it has not started by this time. The epoch means never.
  package var startBy: Instant {
    get { extras.box?.value.startBy ?? .epoch }
    set { if newValue != startBy { extras.edit { $0.startBy = newValue } } }
  }

  /// The number of attempts that count toward the retry limit.
  var used: UInt16 {
    get { attempts.box?.value.used ?? 0 }
    set { if newValue != used { attempts.edit { $0.used = newValue } } }
  }
  /// The number of consecutive LOST and MEMORY outcomes.
  var lost: UInt8 {
    get { attempts.box?.value.lost ?? 0 }
    set { if newValue != lost { attempts.edit { $0.lost = newValue } } }
  }
  /// The number of times that the handler asked to be called again later.
  var snoozes: UInt16 {
    get { attempts.box?.value.snoozes ?? 0 }
    set { if newValue != snoozes { attempts.edit { $0.snoozes = newValue } } }
  }

  /// The fields of the current lease. The token and the session are `none` while the execution is
  /// waiting.
  package var token: RecordID {
    get { attempts.box?.value.token ?? .none }
    set { if newValue != token { attempts.edit { $0.token = newValue } } }
  }
  package var session: RecordID {
    get { attempts.box?.value.session ?? .none }
    set { if newValue != session { attempts.edit { $0.session = newValue } } }
  }
  package var granted: Instant {
    get { attempts.box?.value.granted ?? .epoch }
    set { if newValue != granted { attempts.edit { $0.granted = newValue } } }
  }
  var deadline: Instant {
    get { attempts.box?.value.deadline ?? .epoch }
    set { if newValue != deadline { attempts.edit { $0.deadline = newValue } } }
  }
  /// The reason why the worker was asked to end the attempt. The state stays RUNNING, and is shown
  /// as CANCELLING.
  package var cancelling: CancelReason? {
    get { attempts.box?.value.cancelling }
    set { if newValue != cancelling { attempts.edit { $0.cancelling = newValue } } }
  }
  /// The reason in a client's request to cancel the execution. If the request arrives after the
  /// timeout, the note is set even if it is empty.
  package var cancelNote: String? {
    get { rare?.value.cancelNote }
    set { change(isSet: newValue != nil) { $0.cancelNote = newValue } }
  }
  /// The number of log bytes that the attempt has sent so far.
  package var logged: UInt64 {
    get { attempts.box?.value.logged ?? 0 }
    set { if newValue != logged { attempts.edit { $0.logged = newValue } } }
  }
  /// The number of log bytes that were dropped.
  package var logDropped: UInt64 {
    get { rare?.value.logDropped ?? 0 }
    set { change(isSet: newValue != 0) { $0.logDropped = newValue } }
  }
  /// Set only while the execution is running.
  package var rejection: ReportRejection? {
    get { rare?.value.rejection }
    set { change(isSet: newValue != nil) { $0.rejection = newValue } }
  }
  /// Whether a grant was taken back without counting as an attempt.
  var wasDropped: Bool {
    get { rare?.value.wasDropped ?? false }
    set { change(isSet: newValue) { $0.wasDropped = newValue } }
  }
  /// A percentage from 0 to 100.
  package var progress: UInt8 {
    get { attempts.box?.value.progress ?? 0 }
    set { if newValue != progress { attempts.edit { $0.progress = newValue } } }
  }
  package var progressMessage: String {
    get { rare?.value.progressMessage ?? "" }
    set { change(isSet: !newValue.isEmpty) { $0.progressMessage = newValue } }
  }
  /// Set only while the execution is running.
  package var stopFailure: StopFailure? {
    get { rare?.value.stopFailure }
    set { change(isSet: newValue != nil) { $0.stopFailure = newValue } }
  }
  /// Set only while an attempt with a launcher is running.
  package var launch: LaunchRecord? {
    get { rare?.value.launch?.value }
    set { change(isSet: newValue != nil) { $0.launch = newValue.map(Boxed.init) } }
  }
  /// Set only while an attempt that expects a reboot is running.
  package var reboot: ExpectedReboot? {
    get { rare?.value.reboot?.value }
    set { change(isSet: newValue != nil) { $0.reboot = newValue.map(Boxed.init) } }
  }

  /// The added host on which the attempt runs, or the host of a watched run. It is empty for an attempt
  /// on its worker's own host.
  var addedHost: String {
    get { rare?.value.addedHost ?? "" }
    set { change(isSet: !newValue.isEmpty) { $0.addedHost = newValue } }
  }

  /// The hash of the job and the deduplication key, or zero if there is no key.
  package var dedup: Hash128 {
    get { extras.box?.value.dedup ?? .zero }
    set { if newValue != dedup { extras.edit { $0.dedup = newValue } } }
  }
  /// The hash of the job and the payload, or zero if no schedule has to see the execution. Set from
  /// machine version 13 on.
  var values: Hash128 {
    get { extras.box?.value.values ?? .zero }
    set { if newValue != values { extras.edit { $0.values = newValue } } }
  }
  package var schedule: RecordID {
    get { extras.box?.value.schedule ?? .none }
    set { if newValue != schedule { extras.edit { $0.schedule = newValue } } }
  }
  /// The event or execution that caused this execution.
  package var cause: RecordID {
    get { extras.box?.value.cause ?? .none }
    set { if newValue != cause { extras.edit { $0.cause = newValue } } }
  }
  /// The first record of the chain of causes, which is the execution itself if nothing caused it.
  package var root: RecordID {
    get { extras.box?.value.root ?? id }
    set { if newValue != root { extras.edit { $0.root = newValue } } }
  }
  /// The listeners in the chain of causes, oldest first.
  var chain: [RecordID] {
    get { rare?.value.chain ?? [] }
    set { change(isSet: !newValue.isEmpty) { $0.chain = newValue } }
  }
  package var requeuedFrom: RecordID {
    get { rare?.value.requeuedFrom ?? .none }
    set { change(isSet: newValue != .none) { $0.requeuedFrom = newValue } }
  }
  /// The scheduled time of an execution that is not a regular run of a schedule, and so has
  /// another `due`.
  package var carriedTime: ScheduledTime? {
    get { rare?.value.carriedTime }
    set { change(isSet: newValue != nil) { $0.carriedTime = newValue } }
  }
  /// Whether the execution is a run of the backfill in `carriedTime`, or the requeue of such a run.
  var isOfBackfill: Bool {
    get { rare?.value.isOfBackfill ?? false }
    set { change(isSet: newValue) { $0.isOfBackfill = newValue } }
  }
  /// The hashes of the labels that `ExecutionIndex` has keys for.
  package var labelHashes: [UInt64] {
    get { extras.box?.value.labelHashes ?? [] }
    set {
      if !(newValue.isEmpty && labelHashes.isEmpty) { extras.edit { $0.labelHashes = newValue } }
    }
  }
  /// Nil if the execution was created before the ledger was opened.
  var footprint: Footprint? {
    get {
      if payloadBytes == .max { return nil }
      return Footprint(
        logBytes: attempts.box?.value.logBytes ?? 0, payloadBytes: payloadBytes,
        logChunks: attempts.box?.value.logChunks ?? 0)
    }
    set {
      let (old, new) = (footprint ?? Footprint(), newValue ?? Footprint(payloadBytes: .max))
      payloadBytes = new.payloadBytes
      if (old.logBytes, old.logChunks) == (new.logBytes, new.logChunks) { return }
      attempts.edit { ($0.logBytes, $0.logChunks) = (new.logBytes, new.logChunks) }
    }
  }
  /// The execution's own placement, which applies in addition to its job's.
  package var placement: PlacementRule? {
    get { extras.box?.value.placement }
    set { if newValue !== placement { extras.edit { $0.placement = newValue } } }
  }
  /// Whether the execution keeps its job version and placement, whatever happens to its job.
  package var isFixed: Bool { placement?.fixed != nil }
  package var options: ExecutionOptions {
    get { extras.box?.value.options ?? ExecutionOptions() }
    set { if !(newValue.isEmpty && options.isEmpty) { extras.edit { $0.options = newValue } } }
  }
  private var attempts = Sparse<AttemptFields>()
  private var extras = Sparse<ExtraFields>()
  private var rare: Boxed<RareFields>? { extras.box?.value.rare }

  /// The fields that are unused until the first grant.
  private struct AttemptFields: SparseFields {
    var token = RecordID.none
    var session = RecordID.none
    var granted = Instant.epoch
    var deadline = Instant.epoch
    var logged: UInt64 = 0
    var logBytes: UInt64 = 0
    var used: UInt16 = 0
    var snoozes: UInt16 = 0
    var lost: UInt8 = 0
    var progress: UInt8 = 0
    var cancelling: CancelReason?
    var logChunks: UInt8 = 0
  }

  /// The fields that a plain request leaves unset.
  private struct ExtraFields: SparseFields {
    var startBy = Instant.epoch
    var dedup = Hash128.zero
    var values = Hash128.zero
    var schedule = RecordID.none
    var cause = RecordID.none
    var labelHashes: [UInt64] = []
    var placement: PlacementRule?
    var options = ExecutionOptions()
    var rare: Boxed<RareFields>?
    var root: RecordID?
  }

  /// These fields are large, and even most executions with `ExtraFields` do not use them.
  private struct RareFields: Sendable, Hashable {
    var cancelNote: String?
    var logDropped: UInt64 = 0
    var rejection: ReportRejection?
    var wasDropped = false
    var progressMessage = ""
    var stopFailure: StopFailure?
    var launch: Boxed<LaunchRecord>?
    var reboot: Boxed<ExpectedReboot>?
    var chain: [RecordID] = []
    var addedHost = ""
    var requeuedFrom = RecordID.none
    var carriedTime: ScheduledTime?
    var isOfBackfill = false
  }

  @inline(__always)
  private mutating func change(isSet: Bool, _ body: (inout RareFields) -> Void) {
    if !isSet, case .none = rare { return }
    var fields = rare?.value ?? RareFields()
    body(&fields)
    extras.edit { $0.rare = fields == RareFields() ? nil : Boxed(fields) }
  }

  /// Begins an attempt under the lease `token`.
  mutating func start(
    _ token: RecordID, _ session: RecordID, at time: Instant, for timeout: TimeSpan
  ) {
    phase = .running
    isReady = false
    attempts.edit {
      ($0.token, $0.session, $0.granted, $0.deadline) = (token, session, time, time + timeout)
      ($0.logged, $0.progress) = (0, 0)
    }
    logDropped = 0
    progressMessage = ""
  }

  /// When the cluster next acts on an attempt that its worker has not ended. It asks the worker to
  /// stop at `deadline`, and ends the attempt itself at `notBefore`.
  var end: Instant { cancelling == nil ? deadline : notBefore }

  package func state(at time: Instant) -> ExecutionState {
    switch phase {
    case .running: .running
    case .waiting, .free: !blocks.isEmpty ? .blocked : notBefore <= time ? .pending : .delayed
    }
  }

  /// Encodes the record. `job`, `version` and `queue` are the stored values that the slots refer
  /// to.
  func encoded(job: RecordID, version: UInt64, queue: String) -> Bytes {
    var record = RecordWriter(capacity: 96)
    writeHead(job: job, version: version, queue: queue, to: &record)
    writeTail(to: &record)
    return record.bytes
  }

  /// Encodes the fields that are usually equal among executions that are enqueued together.
  func writeHead(
    job: RecordID, version: UInt64, queue: String, to record: inout RecordWriter
  ) {
    record.byte(1)
    record.id(job)
    record.number(version)
    record.text(queue)
    record.byte(phase.rawValue | role.rawValue << 4)
    record.byte(priority)
    record.time(created)
    record.signed((due - created).microseconds)
    record.signed((notBefore - due).microseconds)
    record.number(UInt64(attempt))
    record.number(UInt64(used))
    record.byte(isSuspect ? lost | 0x80 : lost)
    record.number(UInt64(snoozes))
  }

  func writeTail(to record: inout RecordWriter) {
    record.id(root)
    // Rarely used fields follow a mask, so that the common record stays short.
    let mask: UInt8 =
      (startBy == .epoch ? 0 : 1) | (phase == .running ? 2 : 0) | (dedup == .zero ? 0 : 4)
      | (schedule == .none ? 0 : 8) | (cause == .none ? 0 : 16) | (chain.isEmpty ? 0 : 32)
      | (requeuedFrom == .none ? 0 : 64)
    record.byte(labelHashes.isEmpty ? mask : mask | 128)
    if mask & 1 != 0 { record.time(startBy) }
    if mask & 2 != 0 {
      record.id(token)
      record.id(session)
      record.signed((granted - created).microseconds)
      record.signed((deadline - granted).microseconds)
      if case .none = rare {
        record.byte(cancelling?.rawValue ?? 0)
      } else {
        let marks: UInt8 = (cancelNote == nil ? 0 : 0x80) | (stopFailure == nil ? 0 : 0x40)
        let remote: UInt8 = (launch == nil ? 0 : 0x20) | (addedHost.isEmpty ? 0 : 0x10)
        record.byte((cancelling?.rawValue ?? 0) | marks | remote | (reboot == nil ? 0 : 8))
        reboot?.write(to: &record)
        if !addedHost.isEmpty { record.text(addedHost) }
        launch?.write(to: &record)
        if let stopFailure {
          record.time(stopFailure.since)
          record.text(stopFailure.error)
        }
        if let cancelNote { record.text(cancelNote) }
      }
      record.number(logged)
      record.number(logDropped)
      record.byte(progress)
      record.text(progressMessage)
    }
    if mask & 4 != 0 { record.hash(dedup) }
    if mask & 8 != 0 { record.id(schedule) }
    if mask & 16 != 0 { record.id(cause) }
    if mask & 32 != 0 {
      record.number(chain.count)
      for listener in chain { record.id(listener) }
    }
    if mask & 64 != 0 { record.id(requeuedFrom) }
    if !labelHashes.isEmpty { record.numbers(labelHashes) }
    // Further fields follow a second mask, which is omitted if it is 0.
    var marks: UInt8 = isFixed ? 16 : 0
    if case .some = rare {
      marks |= (wasDropped ? 32 : 0) | (rejection == nil ? 0 : 64) | (carriedTime == nil ? 0 : 128)
    }
    let more: UInt8 =
      (footprint == nil ? 0 : 1) | (placement == nil ? 0 : 2) | (options.isEmpty ? 0 : 4)
      | (blocks.isEmpty ? 0 : 8) | marks
    if more != 0 || values != .zero { record.byte(more) }
    footprint?.write(to: &record)
    placement?.write(to: &record)
    if more & 4 != 0 { options.write(to: &record) }
    if more & 8 != 0 { record.byte(blocks.rawValue) }
    placement?.fixed?.write(to: &record)
    if more & 64 != 0 { rejection?.write(to: &record) }
    if more & 128 != 0 {
      carriedTime?.write(to: &record)
      record.flag(isOfBackfill)
    }
    if values != .zero { record.hash(values) }
  }

  /// A decoded record. The caller has to look up the slots.
  package struct Decoded: Sendable, Hashable {
    package var execution: LiveExecution
    package var job: RecordID
    package var version: UInt64
    package var queue: String
  }

  /// Returns nil if the bytes are not a valid live record.
  package static func decode(_ id: RecordID, _ bytes: Bytes) -> Decoded? {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    var live = LiveExecution()
    live.id = id
    let job = record.id()
    let version = record.number()
    let queue = record.text()
    let byte = record.byte()
    guard let phase = Phase(rawValue: byte & 0x0F), phase != .free,
      let role = ScheduleRole(rawValue: byte >> 4)
    else { return nil }
    live.phase = phase
    live.role = role
    live.priority = record.byte()
    live.created = record.time()
    live.due = live.created + record.duration()
    live.notBefore = live.due + record.duration()
    live.attempt = UInt16(truncatingIfNeeded: record.number())
    live.used = UInt16(truncatingIfNeeded: record.number())
    let lost = record.byte()
    (live.lost, live.isSuspect) = (lost & 0x7F, lost & 0x80 != 0)
    live.snoozes = UInt16(truncatingIfNeeded: record.number())
    live.root = record.id()
    let mask = record.byte()
    if mask & 1 != 0 { live.startBy = record.time() }
    if mask & 2 != 0 {
      live.token = record.id()
      live.session = record.id()
      live.granted = live.created + record.duration()
      live.deadline = live.granted + record.duration()
      let cancelling = record.byte()
      live.cancelling = CancelReason(rawValue: cancelling & 0x07)
      if cancelling & 0x08 != 0 { live.reboot = ExpectedReboot(from: &record) }
      if cancelling & 0x10 != 0 { live.addedHost = record.text() }
      if cancelling & 0x20 != 0 { live.launch = .read(from: &record) }
      if cancelling & 0x40 != 0 {
        live.stopFailure = StopFailure(since: record.time(), error: record.text())
      }
      if cancelling & 0x80 != 0 { live.cancelNote = record.text() }
      live.logged = record.number()
      live.logDropped = record.number()
      live.progress = record.byte()
      live.progressMessage = record.text()
    }
    if mask & 4 != 0 { live.dedup = record.hash() }
    if mask & 8 != 0 { live.schedule = record.id() }
    if mask & 16 != 0 { live.cause = record.id() }
    if mask & 32 != 0 { live.chain = (0..<record.items()).map { _ in record.id() } }
    if mask & 64 != 0 { live.requeuedFrom = record.id() }
    if mask & 128 != 0 { live.labelHashes = record.numbers() }
    let more = record.isAtEnd ? 0 : record.byte()
    if more & 1 != 0 { live.footprint = Footprint(from: &record) }
    if more & 2 != 0 { live.placement = .read(from: &record) }
    if more & 4 != 0 { live.options = ExecutionOptions(from: &record) }
    if more & 8 != 0 { live.blocks = Blocks(rawValue: record.byte()) }
    if more & 16 != 0 {
      live.placement = PlacementRule(live.placement, fixedTo: Placement(from: &record))
    }
    live.wasDropped = more & 32 != 0
    if more & 64 != 0 { live.rejection = .read(from: &record) }
    if more & 128 != 0 {
      (live.carriedTime, live.isOfBackfill) = (ScheduledTime(from: &record), record.flag())
    }
    if !record.isAtEnd { live.values = record.hash() }
    return record.isDamaged
      ? nil : Decoded(execution: live, job: job, version: version, queue: queue)
  }
}
