import Definitions
public import Units

/// Starts the attempts that the leader has matched to workers. A pair that is no longer allowed
/// when the entry is applied is ignored.
public struct GrantCommand: Hashable, Sendable {
  /// An execution that may start, and the session of the worker that will run it.
  public struct Pair: Hashable, Sendable {
    public var execution: RecordID
    public var session: RecordID

    public init(execution: RecordID, session: RecordID) {
      self.execution = execution
      self.session = session
    }
  }

  public var pairs: [Pair]

  public init(pairs: [Pair]) { self.pairs = pairs }

  public func encoded() -> Bytes {
    var record = RecordWriter(capacity: 8 + 16 * pairs.count)
    record.byte(1)
    record.number(pairs.count)
    for pair in pairs {
      record.id(pair.execution)
      record.id(pair.session)
    }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    let count = record.items()
    pairs = []
    pairs.reserveCapacity(count)
    for _ in 0..<count { pairs.append(Pair(execution: record.id(), session: record.id())) }
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}

/// Identifies a lease by its execution and its fencing token.
public struct LeaseID: Hashable, Sendable {
  public var execution: RecordID
  public var token: RecordID

  public init(execution: RecordID, token: RecordID) {
    self.execution = execution
    self.token = token
  }

  static func write(_ leases: [LeaseID], to record: inout RecordWriter) {
    record.number(leases.count)
    for lease in leases {
      record.id(lease.execution)
      record.id(lease.token)
    }
  }

  static func read(from record: inout RecordReader) -> [LeaseID] {
    var leases: [LeaseID] = []
    for _ in 0..<record.items() {
      leases.append(LeaseID(execution: record.id(), token: record.id()))
    }
    return leases
  }
}

/// Takes back grants that their session never received. These grants do not count as attempts. A
/// lease whose token has changed in the meantime is not affected.
public struct ReturnCommand: Hashable, Sendable {
  public var leases: [LeaseID]

  public init(leases: [LeaseID]) { self.leases = leases }

  public func encoded() -> Bytes {
    var record = RecordWriter(capacity: 8 + 16 * leases.count)
    record.byte(1)
    LeaseID.write(leases, to: &record)
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    leases = LeaseID.read(from: &record)
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}

/// Asks workers to end these attempts as timed out before their stored deadline. This enforces
/// limits that only the leader can check, such as the progress timeout.
public typealias TimeoutCommand = ReturnCommand

/// Ends the session of a worker that has been silent for the session's time to live, and releases
/// its leases. The command has no effect if its entry has a later term, because only the leader of
/// `term` measured the silence.
public struct SessionLostCommand: Hashable, Sendable {
  public var session: RecordID
  public var term: Term
  /// How long the silence has lasted beyond the session's time to live. Leases with a longer
  /// `without_contact` are kept, and so is their session. It must be zero before
  /// `MachineVersion.v9`.
  public var overdue: TimeSpan

  public init(session: RecordID, term: Term, overdue: TimeSpan = .zero) {
    self.session = session
    self.term = term
    self.overdue = overdue
  }

  public func encoded() -> Bytes {
    var record = RecordWriter(capacity: 24)
    record.byte(1)
    record.id(session)
    record.number(term.rawValue)
    if overdue > .zero { record.duration(overdue) }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    session = record.id()
    term = Term(record.number())
    overdue = record.isAtEnd ? .zero : record.duration()
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
