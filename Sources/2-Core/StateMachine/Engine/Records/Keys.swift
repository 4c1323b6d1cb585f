import Definitions
public import Units

/// The key space of the replicated state. The store and the overlay of unwritten changes in front of
/// it use the same keys.
///
/// A key is one byte for its kind, followed by fixed-width big-endian numbers. Keys therefore sort by
/// age, and inserts append. Kinds below 0x80 hold the state that apply bases decisions on, and are
/// loaded at every start. Kinds from 0x80 on are only read by queries and grants.
///
/// The table shows each kind in hexadecimal, the rest of its key, and its value.
///
/// ```
/// 01                          log position, time, digest, counters
/// 02                          ClockRecord
/// 10 setting                  MachineSettings
/// 11                          zone bundle
/// 12 node                     MemberRecord
/// 13                          whether access control is on
/// 14 binding                  BindingRecord
/// 15 token                    TokenRecord
/// 16 pool                     PoolState
/// 17 hash of a label's key    first execution for which the label is indexed
/// 18 freeze                   FreezeState
/// 19 secret                   SecretState
/// 1A                          the id of the key that seals new values
/// 1B calendar                 CalendarState
/// 1C                          NoticeSettings
/// 1D channel                  ChannelState
/// 1E job                      JobWatch; under job 0, the progress of WatchTable
/// 1F                          RestoreRecord
/// 20 job                      JobState
/// 21 job version              JobVersion that a live execution still uses
/// 22 job                      JobCounts
/// 23 job                      ScheduleRemoval
/// 24 schedule                 ScheduleState
/// 25 job group                Ledger.Series
/// 26 name                     QueueState
/// 27                          Ledger
/// 28 module                   ModuleState
/// 29 bundle hash              BundleState
/// 2A type                     EventTypeState
/// 2B type                     EventSeries; under type 0, EventLedger.Position
/// 2C consumer                 ConsumerDefinition
/// 2D consumer                 ConsumerProgress
/// 2E consumer serial          PendingEvent
/// 2F consumer offset          DeadEvent
/// 30 session                  SessionState
/// 31 hash of a host's name    HostRecord
/// 32 hash of a host's name    its workers in DepartedHosts
/// 33 execution                the store in ResultStores that it holds
/// 34 store                    the number of its results
/// 35 job                      its hosts in LeftOutHosts
/// 36 execution                the window in ThrottleWindows that it opened
/// 37 deleted job              its list of JobRename
/// 39 name of a queue          WindowPlan
/// 3A issuer                   IssuerRecord
/// 3B last sign-in             IdentityRecord
/// 3C silence                  SilenceState
/// 3F owner key                Bucket of a gate
/// 40 execution                LiveExecution
/// 41 execution                DeadLetterRecord
/// 42 root                     number of executions in a chain of causes
/// 43 maintenance              HostMaintenance
/// 44 execution                PendingBatch, keyed by its first execution
/// 45 execution                how much of that batch has been created
/// 46 event                    EventRecord of a delayed event
/// 47 execution                CoalescedEvents.Run that waits for the execution to end
/// 48 operation                OperationRecord
/// 49 event                    HookCalls.Call
/// 4A                          counters of OutboxTable
/// 4B recipient                Outbox
/// 4C recipient                SealNotificationsCommand of the message that is being sent
/// 4D serial                   JobNotice
/// 4E part key                 AlertSource, IncidentState or AlertThread
/// 50 record                   KeyRecords: hashes of idempotency keys
/// 51 execution                Flow.Source
/// 52 execution                Flow.Progress
/// 53 execution index          FlowMember
/// 55 name                     Team
/// 56 name of a host           HostOwners
/// 58                          LogArchive
/// 59 schedule time            StateRange; see TimeTable for time 0 and schedule 0
/// 5E job                      its record in ReportTable
/// 80 execution                FinishedExecution
/// 81 job execution            NewExecutionRecord
/// 82 execution                payload that is too large for NewExecutionRecord
/// 83 execution                result that is too large for FinishedExecution
/// 84 execution attempt        AttemptRecord of all attempts but the last
/// 85 execution attempt offset log chunk; under attempt 0, JointLogIndex
/// 86 execution                the execution that it was requeued as
/// 87 state execution          index of ended executions by state
/// 88 label's hash execution   index of ended executions by label
/// 89 hash of a job's name     marker that a job with this name was deleted
/// 8A schedule number          SkipRange, for all but a schedule's newest range
/// 8B job group end execution  LedgerEntry
/// 8C number                   LedgerNote
/// 8D execution                FlowArchive
/// 8E store number             ChildResult
/// 90 offset                   EventRecord
/// 91 index                    first offset, count and remaining count of an entry's events
/// 92 root id                  a record in the chain of causes that began with root
/// 93 series offset            EventSeries.Entry
/// 98 event                    offset of an event that was delayed
/// 9A execution attempt offset LogBlock
/// 9B end execution            a log that will move to a bucket; under end 0, a deleted log
/// 9C bucket revision object   an unconfirmed upload; under revision 0, an object to delete
/// A0 record                   KeyRecords: responses stored under idempotency keys
/// B0 bundle hash chunk        bytes of a bundle
/// B1 module number            manifest of a version that was replaced
/// C0 index position           AuditRecord
/// C1 hour job minute          OutcomeMinute
/// C8 job day%64               JobDay
/// C9 version                  MachineSettings that were replaced
/// D0 job version              RevisionRecord
/// D1 job version bound        VersionUse
/// D2 job version              marker of an ExpiredVersion
/// ```
public enum Keys {
  public enum Kind: UInt8, Sendable, CaseIterable {
    case meta = 0x01
    case clock = 0x02
    case setting = 0x10
    case zones = 0x11
    case member = 0x12
    case access = 0x13
    case binding = 0x14
    case token = 0x15
    case pool = 0x16
    case indexedLabel = 0x17
    case freeze = 0x18
    case secret = 0x19
    case secretKey = 0x1A
    case calendar = 0x1B
    case noticeSettings = 0x1C
    case noticeChannel = 0x1D
    case jobWatch = 0x1E
    case restore = 0x1F
    case job = 0x20
    case jobVersion = 0x21
    case jobCounts = 0x22
    case scheduleRemoval = 0x23
    case schedule = 0x24
    case series = 0x25
    case queue = 0x26
    case ledger = 0x27
    case module = 0x28
    case bundle = 0x29
    case eventType = 0x2A
    case eventSeries = 0x2B
    case consumer = 0x2C
    case consumerProgress = 0x2D
    case pendingEvent = 0x2E
    case deadEvent = 0x2F
    case session = 0x30
    case host = 0x31
    case departedHost = 0x32
    case resultHolder = 0x33
    case resultStore = 0x34
    case leftOutHosts = 0x35
    /// Keyed by the execution that opened the window.
    case throttleWindow = 0x36
    case formerNames = 0x37
    /// Keyed by queue name.
    case windowPlan = 0x39
    case issuer = 0x3A
    case identity = 0x3B
    case silence = 0x3C
    case revocation = 0x3D
    /// Keyed by job.
    case watchdog = 0x3E
    /// Keyed by `GateID`. Holds the usage of a rate limit, and any hold on the gate.
    case bucket = 0x3F
    case live = 0x40
    case deadLetter = 0x41
    case root = 0x42
    case maintenance = 0x43
    case batch = 0x44
    case batchProgress = 0x45
    case delayedEvent = 0x46
    case coalescedRun = 0x47
    case operation = 0x48
    case hookCall = 0x49
    case notificationCounts = 0x4A
    case outbox = 0x4B
    case notificationMessage = 0x4C
    case notification = 0x4D
    case incident = 0x4E
    case idempotency = 0x50
    case flow = 0x51
    case flowProgress = 0x52
    case flowMember = 0x53
    case addedHost = 0x54
    case team = 0x55
    case hostOwners = 0x56
    case logArchive = 0x58
    case times = 0x59
    case reports = 0x5E
    case finished = 0x80
    case creation = 0x81
    case payload = 0x82
    case result = 0x83
    case attempt = 0x84
    case log = 0x85
    case requeued = 0x86
    case byState = 0x87
    case byLabel = 0x88
    case removedJob = 0x89
    case skip = 0x8A
    case ledgerEntry = 0x8B
    case ledgerNote = 0x8C
    case flowArchive = 0x8D
    case flowResult = 0x8E
    case event = 0x90
    case eventIndex = 0x91
    case correlation = 0x92
    case eventByType = 0x93
    case eventOffset = 0x98
    case logBlock = 0x9A
    case logQueue = 0x9B
    case logTrash = 0x9C
    case answer = 0xA0
    case bundleChunk = 0xB0
    case moduleVersion = 0xB1
    case audit = 0xC0
    case outcomes = 0xC1
    /// The job definitions of an audit event, by its id, until the leader has masked them. Before machine
    /// version 12 they are in the event itself, and this record only marks it.
    case unmaskedAudit = 0xC2
    case jobDay = 0xC8
    case earlierSettings = 0xC9
    case jobRevision = 0xD0
    case versionUse = 0xD1
    case expiredVersion = 0xD2
  }

  /// The keys from `lower` (inclusive) to `upper` (exclusive).
  public struct Range: Hashable, Sendable {
    public var lower: Bytes
    public var upper: Bytes

    public init(lower: Bytes, upper: Bytes) {
      self.lower = lower
      self.upper = upper
    }
  }

  /// The range that `StateMachine.Loader` has to read, in key order.
  public static let decisions = Range(lower: [0x01], upper: [0x80])

  /// The key of `StateMachine.metaRecord()`, which the replica writes with every batch.
  public static let meta: Bytes = [Kind.meta.rawValue]

  @inline(__always)
  public static func key(_ kind: Kind) -> Bytes { [kind.rawValue] }

  // Most keys have one of the next two forms. They are built as array literals because the compiler
  // allocates those directly, whereas an array created by a call looks up its type at run time.

  @inline(__always)
  public static func key(_ kind: Kind, _ number: UInt64) -> Bytes {
    [
      kind.rawValue, byte(0, of: number), byte(1, of: number), byte(2, of: number),
      byte(3, of: number), byte(4, of: number), byte(5, of: number), byte(6, of: number),
      byte(7, of: number),
    ]
  }

  @inline(__always)
  public static func key(_ kind: Kind, _ first: UInt64, _ second: UInt64) -> Bytes {
    [
      kind.rawValue, byte(0, of: first), byte(1, of: first), byte(2, of: first),
      byte(3, of: first), byte(4, of: first), byte(5, of: first), byte(6, of: first),
      byte(7, of: first), byte(0, of: second), byte(1, of: second), byte(2, of: second),
      byte(3, of: second), byte(4, of: second), byte(5, of: second), byte(6, of: second),
      byte(7, of: second),
    ]
  }

  /// Returns one byte of `number`. Index 0 is the most significant byte.
  @inline(__always)
  private static func byte(_ index: UInt64, of number: UInt64) -> UInt8 {
    UInt8(truncatingIfNeeded: number >> (56 - 8 * index))
  }

  package static func key(_ kind: Kind, _ id: RecordID) -> Bytes { key(kind, id.rawValue) }

  static func key(_ kind: Kind, _ name: String) -> Bytes {
    var key = Bytes()
    key.reserveCapacity(1 + name.utf8.count)
    key.append(kind.rawValue)
    key.append(contentsOf: name.utf8)
    return key
  }

  static func key(_ kind: Kind, _ hash: ContentHash) -> Bytes { [kind.rawValue] + hash.bytes }

  public static func bundleChunk(_ hash: ContentHash, _ number: UInt32) -> Bytes {
    var key = key(.bundleChunk, hash)
    key.append(bigEndian: number)
    return key
  }

  /// Returns the key of an attempt's log chunk. `offset` is the position of the chunk's first byte
  /// in the log.
  public static func log(_ execution: RecordID, attempt: UInt16, offset: UInt64) -> Bytes {
    var key = key(.log, execution)
    key.append(bigEndian: attempt)
    key.append(bigEndian: offset)
    return key
  }

  /// The common prefix of the keys of an attempt's log chunks.
  package static func attemptLog(_ execution: RecordID, _ attempt: UInt16) -> Bytes {
    var key = key(.log, execution)
    key.append(bigEndian: attempt)
    return key
  }

  /// Returns the offset at the end of a log chunk's key.
  package static func logOffset(_ key: Bytes) -> UInt64? {
    guard key.count == 19 else { return nil }
    var reader = ByteReader(key[11...])
    return reader.bigEndian(UInt64.self)
  }

  /// Returns the number that follows a key's kind byte.
  package static func number(_ key: Bytes) -> UInt64? {
    guard key.count >= 9 else { return nil }
    var reader = ByteReader(key[1...])
    return reader.bigEndian(UInt64.self)
  }

  package static func id(_ key: Bytes) -> RecordID? { number(key).map { RecordID($0) } }

  /// Returns the second of the two numbers that follow a key's kind byte.
  package static func secondID(_ key: Bytes) -> RecordID? {
    guard key.count == 17 else { return nil }
    var reader = ByteReader(key[9...])
    return reader.bigEndian(UInt64.self).map { RecordID($0) }
  }

  static func attempt(_ execution: RecordID, _ attempt: UInt16) -> Bytes {
    var key = key(.attempt, execution)
    key.append(bigEndian: attempt)
    return key
  }

  /// Returns the range of all keys of a kind.
  public static func all(_ kind: Kind) -> Range {
    Range(lower: [kind.rawValue], upper: [kind.rawValue + 1])
  }

  /// Returns the range of all keys that start with `prefix`. The prefix must contain a byte other
  /// than 0xFF.
  public static func starting(with prefix: Bytes) -> Range {
    var upper = prefix
    while upper.last == 0xFF { upper.removeLast() }
    precondition(!upper.isEmpty, "a key prefix must contain a byte other than 0xFF")
    upper[upper.count - 1] += 1
    return Range(lower: prefix, upper: upper)
  }
}

extension RecordWriter {
  /// Writes the beginning of a key, in the same format as `Keys.key`.
  mutating func key(_ kind: Keys.Kind, _ number: UInt64) {
    arena.append(kind.rawValue)
    arena.append(bigEndian: number)
  }

  mutating func key(_ kind: Keys.Kind, _ group: UInt64, _ id: RecordID) {
    key(kind, group)
    keyPart(id.rawValue)
  }
}
