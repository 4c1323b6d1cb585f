// Made by tools/generate from proto/carillon/v1/operations.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// A bulk action on many executions, scheduled runs or events. It first counts the matching items and
/// then processes them in steps, and it survives a change of leader.
public struct Operation: WireMessage {
  /// The kind of action that an operation carries out.
  public enum Kind: WireEnum {
    case unspecified
    /// Runs ended executions again, or delivers a consumer's dead letters again.
    case requeue
    /// Discards dead letters.
    case discard
    /// Cancels executions.
    case cancel
    /// Cancels the executions that wait in a queue.
    case purge
    /// Changes the priority of the executions that wait in a queue.
    case reprioritize
    /// Runs a schedule's job for past scheduled times.
    case backfill
    /// Delivers stored events again.
    case replay
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .requeue
      case 2: self = .discard
      case 3: self = .cancel
      case 4: self = .purge
      case 5: self = .reprioritize
      case 6: self = .backfill
      case 7: self = .replay
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .requeue: 1
      case .discard: 2
      case .cancel: 3
      case .purge: 4
      case .reprioritize: 5
      case .backfill: 6
      case .replay: 7
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "KIND_UNSPECIFIED"
      case .requeue: "REQUEUE"
      case .discard: "DISCARD"
      case .cancel: "CANCEL"
      case .purge: "PURGE"
      case .reprioritize: "REPRIORITIZE"
      case .backfill: "BACKFILL"
      case .replay: "REPLAY"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .requeue, .discard, .cancel, .purge, .reprioritize, .backfill, .replay]
  }

  /// The state of an operation.
  public enum State: WireEnum {
    case unspecified
    /// The operation is counting or processing items, or a backfill is waiting for its runs.
    case running
    /// The operation has processed all items. Some of them may have failed, except in a backfill.
    case succeeded
    /// The operation could not continue, or a run of a backfill did not complete. See `error`.
    case failed
    /// The operation was stopped by CancelOperation.
    case cancelled
    /// The request had `validate_only`, so the items were only counted.
    case dryRun
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .running
      case 2: self = .succeeded
      case 3: self = .failed
      case 4: self = .cancelled
      case 5: self = .dryRun
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .running: 1
      case .succeeded: 2
      case .failed: 3
      case .cancelled: 4
      case .dryRun: 5
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "STATE_UNSPECIFIED"
      case .running: "RUNNING"
      case .succeeded: "SUCCEEDED"
      case .failed: "FAILED"
      case .cancelled: "CANCELLED"
      case .dryRun: "DRY_RUN"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .running, .succeeded, .failed, .cancelled, .dryRun]
  }

  /// A run of a backfill that did not complete.
  public struct FailedRun: WireMessage {
    /// The scheduled time of the run.
    public var dueTime: Instant?
    /// The ID of the execution.
    public var execution: String = ""
    /// The state in which the execution ended: FAILED, TIMEOUT, EXPIRED or CANCELLED.
    public var state: String = ""
    /// The ID of the requeue that has since completed the run, if there is one.
    public var completedAs: String = ""

    public init(dueTime: Instant? = nil, execution: String = "", state: String = "", completedAs: String = "") {
      self.dueTime = dueTime
      self.execution = execution
      self.state = state
      self.completedAs = completedAs
    }

    public init() {}
  }

  /// The unique ID of the operation.
  public var id: String = ""
  /// The kind of action.
  public var kind: Operation.Kind = .unspecified
  /// The current state.
  public var state: Operation.State = .unspecified
  /// The number of items that the operation will process. It is a lower bound while `counting` is set.
  public var total: UInt64 = 0
  /// The number of items that were processed successfully. For a backfill, it is the number of runs that
  /// completed.
  public var done: UInt64 = 0
  /// The number of items that could not be processed. For a backfill, it is the number of runs that ended
  /// without completing.
  public var failed: UInt64 = 0
  /// The number of items that were counted but had changed or been deleted before they were reached. For
  /// a backfill, it is the number of runs that the overlap policy skipped.
  public var skipped: UInt64 = 0
  /// A human-readable description of the action, in one sentence.
  public var description: String = ""
  /// The reason why the operation failed or is waiting.
  public var error: ItemError?
  /// The errors of the first ten items that failed.
  public var itemErrors: [ItemError] = []
  /// The version of this record.
  public var version: UInt64 = 0
  /// When the operation was created.
  public var createTime: Instant?
  /// When the operation last changed.
  public var updateTime: Instant?
  /// The principal that started the operation, and with whose permissions it acts.
  public var creator: String = ""
  /// When the operation ended.
  public var endTime: Instant?
  /// The estimated time until the operation ends.
  public var estimate: TimeSpan?
  /// The selection in the request.
  public var selection: Selection?
  /// The schedule, queue or consumer that the operation acts on.
  public var subject: String = ""
  /// Whether the operation is still counting items. No item is processed until the count is finished.
  public var counting: Bool = false
  /// The principal that cancelled the operation.
  public var cancelledBy: String = ""
  /// The time range of a backfill, or of a replay by time.
  public var range: TimeRange?
  /// The new priority, if the kind is REPRIORITIZE.
  public var priority: UInt32 = 0
  /// Human-readable warnings about the request that started the operation.
  public var warnings: [String] = []
  /// The number of a backfill's runs that are waiting or running.
  public var liveRuns: UInt64 = 0
  /// The first 100 runs of a backfill that did not complete, in the order of their scheduled times.
  public var failedRuns: [Operation.FailedRun] = []
  /// The part of a backfill's range whose runs were not started, because the backfill stopped early. A
  /// backfill of this range, with the same `again` and `owed_only`, resumes it.
  public var remainingRange: TimeRange?
  /// Whether a backfill also repeats the times that are done.
  public var again: Bool = false
  /// Whether a backfill runs only the times that are owed.
  public var owedOnly: Bool = false

  public init(id: String = "", kind: Operation.Kind = .unspecified, state: Operation.State = .unspecified, total: UInt64 = 0, done: UInt64 = 0, failed: UInt64 = 0, skipped: UInt64 = 0, description: String = "", error: ItemError? = nil, itemErrors: [ItemError] = [], version: UInt64 = 0, createTime: Instant? = nil, updateTime: Instant? = nil, creator: String = "", endTime: Instant? = nil, estimate: TimeSpan? = nil, selection: Selection? = nil, subject: String = "", counting: Bool = false, cancelledBy: String = "", range: TimeRange? = nil, priority: UInt32 = 0, warnings: [String] = [], liveRuns: UInt64 = 0, failedRuns: [Operation.FailedRun] = [], remainingRange: TimeRange? = nil, again: Bool = false, owedOnly: Bool = false) {
    self.id = id
    self.kind = kind
    self.state = state
    self.total = total
    self.done = done
    self.failed = failed
    self.skipped = skipped
    self.description = description
    self.error = error
    self.itemErrors = itemErrors
    self.version = version
    self.createTime = createTime
    self.updateTime = updateTime
    self.creator = creator
    self.endTime = endTime
    self.estimate = estimate
    self.selection = selection
    self.subject = subject
    self.counting = counting
    self.cancelledBy = cancelledBy
    self.range = range
    self.priority = priority
    self.warnings = warnings
    self.liveRuns = liveRuns
    self.failedRuns = failedRuns
    self.remainingRange = remainingRange
    self.again = again
    self.owedOnly = owedOnly
  }

  public init() {}
}

public struct GetOperationRequest: WireMessage {
  /// The ID of the operation.
  public var operation: String = ""

  public init(operation: String = "") {
    self.operation = operation
  }

  public init() {}
}

public struct ListOperationsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
  }

  public init() {}
}

public struct ListOperationsResponse: WireMessage {
  /// The operations in this page.
  public var operations: [Operation] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""
  /// The number of running operations. It is omitted if the caller may see only some of them.
  public var counts: [Count] = []
  /// Set if the search stopped before it had filled the page.
  public var note: ListNote?

  public init(operations: [Operation] = [], nextPageToken: String = "", counts: [Count] = [], note: ListNote? = nil) {
    self.operations = operations
    self.nextPageToken = nextPageToken
    self.counts = counts
    self.note = note
  }

  public init() {}
}

public struct CancelOperationRequest: WireMessage {
  /// The ID of the operation.
  public var operation: String = ""

  public init(operation: String = "") {
    self.operation = operation
  }

  public init() {}
}

public struct WaitOperationRequest: WireMessage {
  /// The ID of the operation.
  public var operation: String = ""

  public init(operation: String = "") {
    self.operation = operation
  }

  public init() {}
}


extension Operation: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Operation
  public static var typeName: String { "carillon.v1.Operation" }
  public static var rules: MessageRules { MessageRules(91) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__operation()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    self.kind = Operation.Kind(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.kind.rawValue))
    self.state = Operation.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    self.total = unsafe c.pointee.total
    self.done = unsafe c.pointee.done
    self.failed = unsafe c.pointee.failed
    self.skipped = unsafe c.pointee.skipped
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    if unsafe c.pointee.error != nil {
      self.error = try unsafe Reading.message(c.pointee.error, "error")
    }
    if unsafe c.pointee.n_item_errors > 0 {
      self.itemErrors = try unsafe Reading.messages(c.pointee.n_item_errors, c.pointee.item_errors, "item_errors")
    }
    self.version = unsafe c.pointee.version
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    if unsafe c.pointee.end_time != nil { self.endTime = try unsafe Reading.instant(c.pointee.end_time, "end_time") }
    if unsafe c.pointee.estimate != nil { self.estimate = try unsafe Reading.timeout(c.pointee.estimate, "estimate") }
    if unsafe c.pointee.selection != nil {
      self.selection = try unsafe Reading.message(c.pointee.selection, "selection")
    }
    if unsafe c.pointee.subject.len > 0 { self.subject = try unsafe Reading.text(c.pointee.subject, "subject") }
    self.counting = unsafe c.pointee.counting != 0
    if unsafe c.pointee.cancelled_by.len > 0 { self.cancelledBy = try unsafe Reading.text(c.pointee.cancelled_by, "cancelled_by") }
    if unsafe c.pointee.range != nil {
      self.range = try unsafe Reading.message(c.pointee.range, "range")
    }
    self.priority = unsafe c.pointee.priority
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
    self.liveRuns = unsafe c.pointee.live_runs
    if unsafe c.pointee.n_failed_runs > 0 {
      self.failedRuns = try unsafe Reading.messages(c.pointee.n_failed_runs, c.pointee.failed_runs, "failed_runs")
    }
    if unsafe c.pointee.remaining_range != nil {
      self.remainingRange = try unsafe Reading.message(c.pointee.remaining_range, "remaining_range")
    }
    self.again = unsafe c.pointee.again != 0
    self.owedOnly = unsafe c.pointee.owed_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__operation__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.kind = .init(rawValue: .init(truncatingIfNeeded: kind.rawValue))
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    unsafe c.pointee.total = total
    unsafe c.pointee.done = done
    unsafe c.pointee.failed = failed
    unsafe c.pointee.skipped = skipped
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    if let error {
      unsafe c.pointee.error = Writing.message(error)
    }
    if !itemErrors.isEmpty {
      unsafe c.pointee.n_item_errors = itemErrors.count
      unsafe c.pointee.item_errors = Writing.messages(itemErrors)
    }
    unsafe c.pointee.version = version
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    if let endTime {
      unsafe c.pointee.end_time = Writing.instant(endTime)
    }
    if let estimate {
      unsafe c.pointee.estimate = Writing.timeout(estimate)
    }
    if let selection {
      unsafe c.pointee.selection = Writing.message(selection)
    }
    if !subject.isEmpty {
      unsafe c.pointee.subject = Writing.bytes(subject)
    }
    unsafe c.pointee.counting = counting ? 1 : 0
    if !cancelledBy.isEmpty {
      unsafe c.pointee.cancelled_by = Writing.bytes(cancelledBy)
    }
    if let range {
      unsafe c.pointee.range = Writing.message(range)
    }
    unsafe c.pointee.priority = priority
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
    unsafe c.pointee.live_runs = liveRuns
    if !failedRuns.isEmpty {
      unsafe c.pointee.n_failed_runs = failedRuns.count
      unsafe c.pointee.failed_runs = Writing.messages(failedRuns)
    }
    if let remainingRange {
      unsafe c.pointee.remaining_range = Writing.message(remainingRange)
    }
    unsafe c.pointee.again = again ? 1 : 0
    unsafe c.pointee.owed_only = owedOnly ? 1 : 0
  }
}

extension Operation.FailedRun: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Operation__FailedRun
  public static var typeName: String { "carillon.v1.Operation.FailedRun" }
  public static var rules: MessageRules { MessageRules(92) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__operation__failed_run()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.due_time != nil { self.dueTime = try unsafe Reading.instant(c.pointee.due_time, "due_time") }
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.state.len > 0 { self.state = try unsafe Reading.text(c.pointee.state, "state") }
    if unsafe c.pointee.completed_as.len > 0 { self.completedAs = try unsafe Reading.text(c.pointee.completed_as, "completed_as") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__operation__failed_run__init(c)
    if let dueTime {
      unsafe c.pointee.due_time = Writing.instant(dueTime)
    }
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !state.isEmpty {
      unsafe c.pointee.state = Writing.bytes(state)
    }
    if !completedAs.isEmpty {
      unsafe c.pointee.completed_as = Writing.bytes(completedAs)
    }
  }
}

extension GetOperationRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetOperationRequest
  public static var typeName: String { "carillon.v1.GetOperationRequest" }
  public static var rules: MessageRules { MessageRules(93) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_operation_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.operation.len > 0 { self.operation = try unsafe Reading.text(c.pointee.operation, "operation") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_operation_request__init(c)
    if !operation.isEmpty {
      unsafe c.pointee.operation = Writing.bytes(operation)
    }
  }
}

extension ListOperationsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListOperationsRequest
  public static var typeName: String { "carillon.v1.ListOperationsRequest" }
  public static var rules: MessageRules { MessageRules(94) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_operations_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_operations_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
  }
}

extension ListOperationsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListOperationsResponse
  public static var typeName: String { "carillon.v1.ListOperationsResponse" }
  public static var rules: MessageRules { MessageRules(95) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_operations_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_operations > 0 {
      self.operations = try unsafe Reading.messages(c.pointee.n_operations, c.pointee.operations, "operations")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
    if unsafe c.pointee.n_counts > 0 {
      self.counts = try unsafe Reading.messages(c.pointee.n_counts, c.pointee.counts, "counts")
    }
    if unsafe c.pointee.note != nil {
      self.note = try unsafe Reading.message(c.pointee.note, "note")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_operations_response__init(c)
    if !operations.isEmpty {
      unsafe c.pointee.n_operations = operations.count
      unsafe c.pointee.operations = Writing.messages(operations)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
    if !counts.isEmpty {
      unsafe c.pointee.n_counts = counts.count
      unsafe c.pointee.counts = Writing.messages(counts)
    }
    if let note {
      unsafe c.pointee.note = Writing.message(note)
    }
  }
}

extension CancelOperationRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CancelOperationRequest
  public static var typeName: String { "carillon.v1.CancelOperationRequest" }
  public static var rules: MessageRules { MessageRules(96) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__cancel_operation_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.operation.len > 0 { self.operation = try unsafe Reading.text(c.pointee.operation, "operation") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__cancel_operation_request__init(c)
    if !operation.isEmpty {
      unsafe c.pointee.operation = Writing.bytes(operation)
    }
  }
}

extension WaitOperationRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WaitOperationRequest
  public static var typeName: String { "carillon.v1.WaitOperationRequest" }
  public static var rules: MessageRules { MessageRules(97) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__wait_operation_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.operation.len > 0 { self.operation = try unsafe Reading.text(c.pointee.operation, "operation") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__wait_operation_request__init(c)
    if !operation.isEmpty {
      unsafe c.pointee.operation = Writing.bytes(operation)
    }
  }
}
