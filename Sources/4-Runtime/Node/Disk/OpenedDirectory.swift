import Files
import GRPC
import Journal
import Messages
import Raft
import Replica
import StateMachine
import Storage
import Units

/// An open store, the state machine loaded from it, and the threads that serve it.
struct OpenState: Sendable {
  let threads: StateThreads
  let machine: StateMachine
  let configurations: StoredConfigurations

  /// Opens the store and loads the state machine's part of it, which may take long.
  init(directory: String, inbox: Inbox, options: NodeOptions) throws(NodeEnd) {
    do {
      try self.init(opening: directory, inbox, options)
    } catch let error as StorageError {
      throw NodeEnd(error)
    } catch let error as NodeEnd {
      throw error
    } catch {
      throw NodeEnd(.data, "cannot read the state in \(directory): \(error)")
    }
  }

  /// - Throws: `StorageError`, with `damaged` if a checksum does not match; `NodeEnd` if the data
  ///   is intact but this build cannot read it.
  fileprivate init(
    opening directory: String, _ inbox: Inbox, _ options: NodeOptions
  ) throws {
    let store = try StateStore(
      directory: directory, options: StateStore.Options(compactsAutomatically: false))
    if !options.isPaced { store.turnPacingOff() }
    machine = try OpenState.load(store, directory, options.machineVersion)
    configurations = try OpenState.configurations(store, directory)
    threads = StateThreads(store, applied: .zero) { inbox.post(.failed($0)) }
  }

  static func load(
    _ store: borrowing StateStore, _ directory: String, _ version: UInt32
  ) throws -> StateMachine {
    var loader = StateMachine.Loader(knows: version)
    var range = Keys.decisions
    while true {
      let page = try store.scan(
        StateScan(
          lower: range.lower, upper: range.upper, limit: 16_384, byteLimit: 8 << 20))
      do {
        for row in page.rows { try loader.add(row.key, row.value) }
      } catch { throw OpenState.unsupported(error.message, directory) }
      guard page.hasMore, let last = page.rows.last else { break }
      range.lower = last.key + [0]
    }
    do {
      // Without `consume`, the variable would keep a second copy of the tables that `finish` changes.
      return try (consume loader).finish()
    } catch { throw OpenState.unsupported(error.message, directory) }
  }

  /// The error for data that this build cannot read. Its checksums match, so it is not treated as
  /// damaged and is not moved aside.
  static func unsupported(_ why: String, _ directory: String) -> NodeEnd {
    NodeEnd(
      .data,
      """
      the state in \(directory) is intact, but this release cannot read it: \(why); start the \
      release that wrote the state, or move the data directory away and let the node join as a \
      new member
      """)
  }

  private static func configurations(
    _ store: borrowing StateStore, _ directory: String
  ) throws -> StoredConfigurations {
    guard let record = try store.get(StoredConfigurations.key) else {
      return StoredConfigurations()
    }
    guard let stored = StoredConfigurations(decoding: record) else {
      throw OpenState.unsupported("the stored cluster membership is malformed", directory)
    }
    return stored
  }
}

/// A data directory that has been locked, opened and loaded. All methods may block.
struct OpenedDirectory: Sendable {
  let dataDirectory: SynchronizedDirectory
  let identity: NodeIdentity
  let log: LogWriter
  let state: OpenState
  let restored: RestoredState
  /// The CRC32C of each body in `restored.damaged`.
  let checksums: [UInt32]
  let terms: TermRuns
  /// The outcome of log recovery, which is reported to the operator.
  let decision: RecoveryDecision

  /// Unreadable data that was moved aside during this start.
  private(set) var setAside: SetAsideData?
  /// The folder with a copy of the data, if an earlier release wrote it.
  private(set) var keptCopy: String?
  /// The addresses that a node without a cluster contacts to join: the configured ones and those of
  /// the saved members.
  let knownAddresses: [Address]

  /// Opens the directory. Unreadable data is first moved aside if other nodes have a copy
  /// (`DamageResponse`).
  init(_ options: NodeOptions, incarnation: Incarnation, inbox: Inbox) throws(NodeEnd) {
    let path = options.dataDirectory
    let isEmpty = !DataDirectory.containsNode(path) && !Files.exists(path + "/log")
    if !options.founds && options.join.isEmpty && isEmpty { throw .nothingToJoin(path) }
    do {
      if let reason = try DataDirectory.removalReason(path: path) {
        throw NodeEnd(removalReason: reason)
      }
      do {
        self = try OpenedDirectory(opening: options, incarnation, inbox)
      } catch let damage as UnreadableData {
        let setAside = try DamageResponse(damage, options).setDataAside(incarnation)
        self = try OpenedDirectory(opening: options, incarnation, inbox)
        self.setAside = setAside
      }
    } catch let damage as UnreadableData {
      throw NodeEnd(.data, damage.what)
    } catch let error as StorageError {
      throw NodeEnd(error)
    } catch let error as NodeEnd {
      throw error
    } catch {
      throw NodeEnd(.data, "cannot open the data directory \(path): \(error)")
    }
  }

  /// - Throws: `UnreadableData` for data that cannot be repaired; everything is closed again then.
  private init(
    opening options: NodeOptions, _ incarnation: Incarnation, _ inbox: Inbox
  ) throws {
    let path = options.dataDirectory
    let directory: DataDirectory
    do throws(StorageError) {
      directory = try DataDirectory(path: path, incarnation: incarnation)
    } catch {
      guard error.code == .unreadable else { throw error }
      throw UnreadableData(error.finding, nil)
    }
    let identity = directory.identity
    var log: RaftLog
    do throws(StorageError) {
      log = try directory.openLog(OpenedDirectory.logOptions(options))
    } catch {
      guard error.code == .unreadable else { throw error }
      throw UnreadableData(error.finding, identity)
    }
    var recovered = log.recovered
    do {
      state = try OpenState(
        opening: try directory.stateDirectory(), inbox, options)
    } catch let error as StorageError {
      guard error.code == .damaged || error.code == .unreadable else { throw error }
      // The log can replace the state only if it is undamaged and complete from its first entry.
      var canRebuildState = recovered.base.index == .zero && identity.node.rawValue != 0
      if case .bodiesDamaged = recovered.decision { canRebuildState = false }
      throw UnreadableData(error.finding, identity, canRebuildState: canRebuildState)
    }
    var isOpen = false
    let threads = state.threads
    defer { if !isOpen { threads.stop() } }
    let machine = state.machine
    let applied = LogPosition(term: machine.term, index: machine.index)
    switch recovered.fit(applied: applied) {
    case .fits: break
    case .resetLog:
      try log.append([LogBatch(reset: applied)])
      recovered = recovered.reset(to: applied)
    case .gap:
      throw UnreadableData(
        """
        log entries are missing: the state ends at entry \(applied), but the log in \
        \(directory.logDirectory) only begins after entry \(recovered.base)
        """, identity)
    }
    let membership = DataDirectory.savedMembership(path: path)
    let damaged = try OpenedDirectory.skipFlushedDamage(
      &log, &recovered, applied, identity, membership)
    restored = try OpenedDirectory.restore(
      log, recovered, state, applied.index, damaged, identity)
    if try OpenedDirectory.needsConversion(machine, log, recovered, damaged) {
      keptCopy = try directory.keepCopy(at: machine.index) { target throws(StorageError) in
        try blocking { threads.link(into: target, completion: $0) }
      }
    }
    checksums = damaged.compactMap { log.checksum(at: $0) }
    decision = recovered.decision
    terms = TermRuns(recovered)
    self.identity = identity
    knownAddresses = DamageResponse.otherAddresses(
      DataDirectory.savedMembership(path: path), options)
    self.log = LogWriter(
      log, onDurable: { inbox.post(.durable($0)) }, onFailure: { inbox.post(.failed($0)) })
    dataDirectory = SynchronizedDirectory(directory)
    isOpen = true
  }

  /// Returns whether an earlier release wrote the state, or the log if the state is still empty.
  private static func needsConversion(
    _ machine: StateMachine, _ log: borrowing RaftLog, _ recovered: RecoveredLog,
    _ damaged: [LogIndex]
  ) throws(StorageError) -> Bool {
    guard !machine.isFounded else { return machine.needsConversion }
    guard
      let first = recovered.entries.first(where: { $0.kind == EntryKind.command.rawValue })?.index,
      !damaged.contains(first)
    else { return false }
    let entry = try log.read(from: first, through: first, maxBytes: 1).first
    return entry.map { machine.needsConversion(toApply: $0.payload) } ?? false
  }

  /// The ring of headers has to cover the longest possible log: the entries kept before a flush,
  /// those that trigger the next flush, and those that arrive while it runs. The log grows longer
  /// only while a snapshot is on its way to a slow member. A damaged header beyond the ring makes
  /// the log unreadable.
  private static func logOptions(_ options: NodeOptions) -> RaftLog.Options {
    let longest =
      min(options.replica.tailEntries, 1 << 20) + Int(min(options.replica.flushEntries, 1 << 20))
    let usual = RaftLog.Options(segmentSize: options.limits.logSegment)
    return RaftLog.Options(
      segmentSize: usual.segmentSize, ringSlots: max(usual.ringSlots, longest * 3 / 2))
  }

  /// Compacts the log past the damaged entries that the flushed state already covers, and returns
  /// those that are still needed.
  private static func skipFlushedDamage(
    _ log: inout RaftLog, _ recovered: inout RecoveredLog, _ applied: LogPosition,
    _ identity: NodeIdentity, _ membership: SavedMembership?
  ) throws -> [LogIndex] {
    guard case .bodiesDamaged(let indexes) = recovered.decision else { return [] }
    if let last = indexes.last(where: { $0 <= applied.index }), let header = log.header(at: last) {
      try log.append([LogBatch(compactUpTo: header.position)])
      recovered.entries.removeAll { $0.index <= last }
      recovered.base = header.position
    }
    var needed = indexes.filter { $0 > applied.index }
    if let entry = OpenedDirectory.savedConfiguration(membership, needed, log, identity) {
      try log.append([LogBatch(repaired: [entry])])
      needed.removeAll { $0 == entry.index }
    }
    for index in needed {
      guard let header = log.header(at: index), header.kind == EntryKind.configuration.rawValue
      else {
        continue
      }
      throw UnreadableData(
        """
        entry \(header.position) of the log in \(log.directory), which lists the cluster's \
        members, is damaged
        """, identity)
    }
    return needed
  }

  /// Repairs a damaged configuration entry from the saved membership, which has the newest
  /// configuration in the same encoding. The copy is used only if it matches the checksum in the
  /// entry's header.
  private static func savedConfiguration(
    _ membership: SavedMembership?, _ damaged: [LogIndex], _ log: borrowing RaftLog,
    _ identity: NodeIdentity
  ) -> JournalEntry? {
    guard let membership, membership.incarnation == identity.incarnation,
      damaged.contains(membership.index),
      let header = log.header(at: membership.index),
      header.kind == EntryKind.configuration.rawValue,
      Int(header.size) == membership.configuration.count,
      log.checksum(at: membership.index) == CRC32C(membership.configuration).value
    else { return nil }
    return JournalEntry(
      term: header.term, index: header.index, kind: header.kind, payload: membership.configuration)
  }

  private static func restore(
    _ log: borrowing RaftLog, _ recovered: RecoveredLog, _ state: OpenState, _ applied: LogIndex,
    _ damaged: [LogIndex], _ identity: NodeIdentity
  ) throws -> RestoredState {
    var entries: [EntryHeader] = []
    entries.reserveCapacity(recovered.entries.count)
    var configurations: [PlacedConfiguration] = []
    for entry in recovered.entries {
      guard let kind = EntryKind(rawValue: entry.kind) else {
        throw NodeEnd(
          .data,
          """
          entry \(entry) of the log in \(log.directory) is of kind \(entry.kind), which this \
          release does not support: start the release that wrote it
          """)
      }
      entries.append(
        EntryHeader(term: entry.term, index: entry.index, kind: kind, size: entry.size))
      guard kind == .configuration else { continue }
      let read = try log.read(from: entry.index, through: entry.index, maxBytes: 1)
      guard let payload = read.first?.payload,
        let configuration = Configuration(decoding: payload)
      else {
        throw NodeEnd(
          .data,
          """
          entry \(entry) of the log in \(log.directory) is intact, but this release cannot read \
          its list of members: start the release that wrote the log
          """)
      }
      configurations.append(
        PlacedConfiguration(index: entry.index, configuration: configuration))
    }
    let base = LogPosition(term: recovered.base.term, index: recovered.base.index)
    var baseConfiguration = PlacedConfiguration(index: .zero, configuration: .none)
    if base.index > .zero {
      guard let stored = state.configurations.newest(at: base.index) else {
        throw UnreadableData(
          """
          the node's stored state is incomplete: it has no record of the cluster's members at entry \
          \(base), after which the log in \(log.directory) begins
          """,
          identity)
      }
      baseConfiguration = stored
    }
    return RestoredState(
      hardState: HardState(term: recovered.hardState.term, vote: recovered.hardState.vote),
      base: base, baseConfiguration: baseConfiguration, entries: entries,
      configurations: configurations, applied: applied, damaged: damaged)
  }
}
