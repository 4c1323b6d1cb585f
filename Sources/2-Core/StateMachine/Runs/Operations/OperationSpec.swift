import Definitions
public import Units

/// Describes what an operation should do. `Services` builds it from the request of each method that
/// starts one.
public struct OperationSpec: Hashable, Sendable {
  public enum Kind: UInt8, Hashable, Sendable, CaseIterable {
    case cancel = 1
    case discard = 2
    case requeue = 3
    case purge = 4
    case reprioritize = 5
    case backfill = 6
    case replay = 7
    /// These two kinds act on a consumer's dead letters.
    case requeueEvents = 8
    case discardEvents = 9

    package var isAboutEvents: Bool {
      self == .replay || self == .requeueEvents || self == .discardEvents
    }

    /// The command that starts the operation. Each kind has its own command, because permissions
    /// and auditing depend on the command kind.
    public var command: CommandKind {
      switch self {
      case .cancel: .startCancel
      case .discard: .startDiscard
      case .requeue: .startRequeue
      case .purge: .startPurge
      case .reprioritize: .startReprioritize
      case .backfill: .startBackfill
      case .replay: .startReplay
      case .requeueEvents: .startRequeueEvents
      case .discardEvents: .startDiscardEvents
      }
    }
  }

  public var kind: Kind
  public var filter = ""
  /// An alternative to `filter` for cancel and discard. These executions are processed immediately.
  public var ids: [RecordID] = []
  /// The queue, the consumer, the job, or the schedule as `job/name`.
  public var subject = ""
  /// The reason that the caller gave.
  public var reason = ""
  /// For a cancellation, the grace period between SIGTERM and SIGKILL.
  public var grace: TimeSpan?
  public var priority: UInt8 = 0
  public var failedOnly = false
  public var keepsDefinition = false
  public var backfill = Backfill()
  /// Set for the kinds that act on events.
  package var events: EventSelection?

  public struct Backfill: Hashable, Sendable {
    public var schedule = RecordID.none
    /// The range of scheduled times, including `start` and excluding `end`.
    public var start = Instant.epoch
    public var end = Instant.epoch
    public var overlap = OverlapPolicy.bufferAll
    /// The interval between the executions of two consecutive scheduled times.
    public var spacing = TimeSpan.zero
    /// Whether the backfill runs the scheduled times that calendars and windows exclude, instead of
    /// the others.
    public var runsExcluded = false
    /// Whether the backfill starts no more runs after one has ended without completing.
    public var stopsOnFailure = false
    /// Whether every time runs from the beginning, whatever its state.
    public var repeats = false
    public var isOwedOnly = false
    /// Whether a user has named the range of skips, which also runs those that were intended.
    public var namesSkip = false

    /// These are stored in the byte of `overlap`, from its highest bit down.
    fileprivate var marks: [Bool] {
      get { [runsExcluded, stopsOnFailure, repeats, isOwedOnly, namesSkip] }
      set {
        (runsExcluded, stopsOnFailure) = (newValue[0], newValue[1])
        (repeats, isOwedOnly, namesSkip) = (newValue[2], newValue[3], newValue[4])
      }
    }

    public init() {}
  }

  public static let maxIDs = 1_000

  public init(_ kind: Kind) { self.kind = kind }

  /// Whether the operation makes the state larger, which is not allowed when the disk is nearly
  /// full.
  public var grows: Bool { kind == .requeue || kind == .backfill || kind == .replay }

  /// The interval between two items.
  package var spacing: TimeSpan { events?.spacing ?? backfill.spacing }

  func write(to record: inout RecordWriter) {
    record.byte(kind.rawValue)
    record.text(filter)
    record.numbers(ids.map(\.rawValue))
    record.text(subject)
    record.text(reason)
    record.byte(priority)
    record.byte((failedOnly ? 1 : 0) | (grace == nil ? 0 : 2))
    if let grace { record.duration(grace) }
    record.flag(keepsDefinition)
    record.id(backfill.schedule)
    record.time(backfill.start)
    record.time(backfill.end)
    record.byte(
      backfill.marks.reduce(UInt8(0)) { $0 << 1 | ($1 ? 1 : 0) } << 3 | backfill.overlap.rawValue)
    record.duration(backfill.spacing)
    events?.write(to: &record)
  }

  init(from record: inout RecordReader) {
    kind = record.value()
    filter = record.text()
    ids = record.numbers().map { RecordID($0) }
    subject = record.text()
    reason = record.text()
    priority = record.byte()
    let marks = record.byte()
    failedOnly = marks & 1 != 0
    if marks & 2 != 0 { grace = record.duration() }
    keepsDefinition = record.flag()
    backfill.schedule = record.id()
    backfill.start = record.time()
    backfill.end = record.time()
    let marked = record.byte()
    backfill.marks = (0..<5).map { (bit: UInt8) in marked & (0x80 >> bit) != 0 }
    if let overlap = OverlapPolicy(rawValue: marked & 7) {
      backfill.overlap = overlap
    } else {
      record.fail()
    }
    backfill.spacing = record.duration()
    if kind.isAboutEvents { events = EventSelection(from: &record) }
  }
}

/// The number of executions or scheduled times that an operation has found. A large count takes
/// several queries.
public struct Tally: Hashable, Sendable {
  public var count: UInt64 = 0
  public var isComplete = false
  /// Only executions below this id belong to the operation, namely those that existed when the
  /// count began. Otherwise a requeue would find the executions that it has created. It is `none`
  /// before the first query.
  package var end = RecordID.none
  /// The executions up to and including this one have been counted.
  package var counted = RecordID.none

  public init() {}

  public init(complete count: UInt64) {
    self.count = count
    isComplete = true
  }

  func write(to record: inout RecordWriter) {
    record.number(count)
    record.flag(isComplete)
    record.id(end)
    record.id(counted)
  }

  init(from record: inout RecordReader) {
    count = record.number()
    isComplete = record.flag()
    end = record.id()
    counted = record.id()
  }
}

/// Starts an operation, with as much of its count as the call had time for. It is also the request
/// and the response of `QueryKind.operationCount`, which continues the count.
public struct StartOperationCommand: Hashable, Sendable {
  public var spec: OperationSpec
  public var tally: Tally

  public init(_ spec: OperationSpec, _ tally: Tally = Tally()) {
    self.spec = spec
    self.tally = tally
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    spec.write(to: &record)
    tally.write(to: &record)
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    spec = OperationSpec(from: &record)
    tally = Tally(from: &record)
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}

extension OperationSpec.Kind {
  /// The name of the kind in `carillon.v1`.
  package var name: String {
    switch self {
    case .cancel: "CANCEL"
    case .discard, .discardEvents: "DISCARD"
    case .requeue, .requeueEvents: "REQUEUE"
    case .purge: "PURGE"
    case .reprioritize: "REPRIORITIZE"
    case .backfill: "BACKFILL"
    case .replay: "REPLAY"
    }
  }
}

extension OperationRecord.State {
  /// The name of the state in `carillon.v1`.
  package var name: String {
    switch self {
    case .running: "RUNNING"
    case .succeeded: "SUCCEEDED"
    case .failed: "FAILED"
    case .cancelled: "CANCELLED"
    }
  }
}
