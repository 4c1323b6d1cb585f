import Definitions
package import Messages
package import Units

/// The options that few executions have. An execution without any of them spends only one word of
/// memory on them.
package struct ExecutionOptions: Sendable, Hashable {
  private struct Sections: Sendable, Hashable {
    var limits: LimitOptions?
    var attempts: Boxed<AttemptOptions>?
    var flow: Boxed<FlowOptions>?
    var deduplication: Boxed<Deduplication>?
    var approval: Boxed<ApprovalState>?
    var runner: Boxed<String>?
    var requesters: Boxed<[String]>?
    var runKey: Hash128?

    var mask: UInt8 {
      (limits == nil ? 0 : 1) | (attempts == nil ? 0 : 2) | (flow == nil ? 0 : 4) | requestMask
        | requesterMask | keyMask
    }
    private var requesterMask: UInt8 { requesters == nil ? 0 : 64 }
    private var keyMask: UInt8 { runKey == nil ? 0 : 128 }
    private var requestMask: UInt8 {
      (deduplication == nil ? 0 : 8) | (approval == nil ? 0 : 16) | (runner == nil ? 0 : 32)
    }
  }

  private var sections: Boxed<Sections>?

  init() {}

  init(_ request: EnqueueRequest, _ path: String) throws(Refusal) {
    if let limits = try LimitOptions(request, path) { self.limits = limits }
    if let attempts = try AttemptOptions(request, path) { self.attempts = attempts }
    if let flow = try FlowOptions(request, path) { self.flow = flow }
    if let rule = request.deduplication { deduplication = rule }
  }

  @inline(__always)
  package var isEmpty: Bool { if case .none = sections { true } else { false } }

  package var limits: LimitOptions? {
    get { sections?.value.limits }
    set { change { $0.limits = newValue } }
  }

  package var attempts: AttemptOptions? {
    get { sections?.value.attempts?.value }
    set { change { $0.attempts = newValue.map(Boxed.init) } }
  }

  package var flow: FlowOptions? {
    get { sections?.value.flow?.value }
    set { change { $0.flow = newValue.map(Boxed.init) } }
  }

  /// The request's deduplication rule. It is removed when the execution is created.
  var deduplication: Deduplication? {
    get { sections?.value.deduplication?.value }
    set { change { $0.deduplication = newValue.map(Boxed.init) } }
  }

  /// Stored only in the live record, so that a requeue does not inherit it.
  package var approval: ApprovalState? {
    get { sections?.value.approval?.value }
    set { change { $0.approval = newValue.map(Boxed.init) } }
  }

  /// The runner that started the execution and may cancel it. Apply cannot read the creator from the
  /// creation record. Like `approval`, this is stored only in the live record.
  var runner: String? {
    get { sections?.value.runner?.value }
    set { change { $0.runner = newValue.map(Boxed.init) } }
  }

  /// The people who chose the execution's time or values. See `StateMachine.tracksAllRequesters`.
  var requesters: [String] {
    get { sharedRequesters?.value ?? [] }
    set { change { $0.requesters = newValue.isEmpty ? nil : Boxed(newValue) } }
  }

  @inline(__always)
  var sharedRequesters: Boxed<[String]>? { sections?.value.requesters }

  /// The idempotency key for launchers, in a scheduled run and its parts.
  package var runKey: Hash128? {
    get { sections?.value.runKey }
    set { change { $0.runKey = newValue } }
  }

  private mutating func change(_ body: (inout Sections) -> Void) {
    var changed = sections?.value ?? Sections()
    body(&changed)
    sections = changed.mask == 0 ? nil : Boxed(changed)
  }

  package func fill(_ execution: inout Execution) {
    limits?.fill(&execution)
    attempts?.fill(&execution)
    flow?.fill(&execution)
    if let approval { execution.approval = approval }
  }

  func write(to record: inout RecordWriter) {
    record.byte(sections?.value.mask ?? 0)
    limits?.write(to: &record)
    attempts?.write(to: &record)
    flow?.write(to: &record)
    if let deduplication { record.blob(deduplication.encoded()) }
    if let approval { record.blob(approval.encoded()) }
    if let runner { record.text(runner) }
    if let sharedRequesters { record.texts(sharedRequesters.value) }
    if let runKey { record.hash(runKey) }
  }

  init(from record: inout RecordReader) {
    let mask = record.byte()
    if mask & 1 != 0 { limits = LimitOptions(from: &record) }
    if mask & 2 != 0 { attempts = AttemptOptions(from: &record) }
    if mask & 4 != 0 { flow = FlowOptions(from: &record) }
    if mask & 8 != 0 { deduplication = try? Deduplication(decoding: record.blob()) }
    if mask & 16 != 0 { approval = try? ApprovalState(decoding: record.blob()) }
    if mask & 32 != 0 { runner = record.text() }
    if mask & 64 != 0 { requesters = record.texts() }
    if mask & 128 != 0 { runKey = record.hash() }
    if mask != sections?.value.mask ?? 0 { record.fail() }
  }
}

extension EnqueueRequest {
  /// Whether the request sets any field that `ExecutionOptions` reads. Asking each section instead
  /// would copy the request.
  @inline(__always)
  var hasOptions: Bool {
    guard case .none = retry, case .none = timeouts, case .none = finishByTime, case .none = target,
      case .none = deduplication, concurrencyKey.isEmpty, fairnessKey.isEmpty, fairnessWeight == 0,
      pools.isEmpty, children.isEmpty, parent.isEmpty, childPolicy == .unspecified
    else { return true }
    return false
  }
}
