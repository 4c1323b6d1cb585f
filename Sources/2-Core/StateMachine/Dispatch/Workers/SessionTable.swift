import Definitions
public import Messages
public import Units

/// The replicated part of a worker's session: what the worker may run and which leases it holds.
/// Only the leader knows the worker's credits and the time of its last message.
public struct SessionState: Sendable, Hashable {
  public internal(set) var id = RecordID.none
  public internal(set) var name = ""
  public internal(set) var version = ""
  public internal(set) var principal = ""
  public internal(set) var opened = Instant.epoch
  public internal(set) var capacity: UInt32 = 1
  public internal(set) var isDraining = false
  /// A copy of the availability of the worker's host, so that a grant needs no lookup.
  package var availability = HostAvailability.open
  public internal(set) var drain = DrainOrder()
  /// When the leader stopped waiting for the session's worker. Such a session is only kept for
  /// attempts with `without_contact`.
  public internal(set) var silentSince: Instant?
  package var builds = HandlerBuilds()
  /// The queues that the worker serves; empty means all queues.
  public internal(set) var queues: [String] = []
  /// The handlers that the worker can run, each as `module/handler`, or as `handler` if it belongs
  /// to no module. `module/*` matches all handlers of a module, and `*` the handlers of every
  /// module. An empty list allows any handler.
  public internal(set) var handlers: [String] = []
  public internal(set) var labels: [Label] = []
  /// The labels with which the worker's host was added.
  var hostLabels: [Label] = []
  /// The kinds of isolation that the worker's host enforces.
  public internal(set) var isolation: [String] = []
  /// The runtimes whose functions the worker can call, as the worker reported them.
  public var runtimes: [String] { capabilities.runtimes }
  public internal(set) var capabilities = Capabilities()
  public internal(set) var host = ""
  public internal(set) var process: UInt32 = 0
  /// Whether this is a copy that represents an added host. It is not stored.
  package var isStandIn = false
  /// The number of leases that occupy no slot. `countFreedSlots` rebuilds it at load time.
  var freedSlots: UInt8 = 0
  /// The executions that the session holds, in grant order. The list is rebuilt from the executions
  /// at load time.
  public internal(set) var leases: [RecordID] = []

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(name)
    record.text(version)
    record.text(principal)
    record.time(opened)
    record.number(UInt64(capacity))
    let hasOrder = drain != DrainOrder()
    var marks: UInt8 = (isDraining ? 1 : 0) | (hasOrder ? 2 : 0) | (builds.isEmpty ? 0 : 4)
    if !hostLabels.isEmpty { marks |= 0x20 }
    record.byte(marks | availability.rawValue << 3 | (silentSince == nil ? 0 : 0x80))
    if let silentSince { record.time(silentSince) }
    if hasOrder { drain.write(to: &record) }
    if !builds.isEmpty { builds.write(to: &record) }
    if !hostLabels.isEmpty { record.labels(hostLabels) }
    record.number(queues.count)
    for queue in queues { record.text(queue) }
    record.number(handlers.count)
    for handler in handlers { record.text(handler) }
    record.labels(labels)
    record.number(isolation.count)
    for kind in isolation { record.text(kind) }
    record.text(host)
    record.number(UInt64(process))
    capabilities.write(to: &record)
    return record.bytes
  }

  init() {}

  init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.id = id
    name = record.text()
    version = record.text()
    principal = record.text()
    opened = record.time()
    capacity = UInt32(truncatingIfNeeded: record.number())
    let marks = record.byte()
    isDraining = marks & 1 != 0
    availability = HostAvailability(rawValue: marks >> 3 & 3) ?? .closed
    if marks & 0x80 != 0 { silentSince = record.time() }
    if marks & 2 != 0 { drain = DrainOrder(from: &record) }
    if marks & 4 != 0 { builds = HandlerBuilds(from: &record) }
    if marks & 0x20 != 0 { hostLabels = record.labels() }
    for _ in 0..<record.items() { queues.append(record.text()) }
    for _ in 0..<record.items() { handlers.append(record.text()) }
    for _ in 0..<record.items() { labels.append(Label(record.text(), record.text())) }
    for _ in 0..<record.items() { isolation.append(record.text()) }
    host = record.text()
    process = UInt32(truncatingIfNeeded: record.number())
    capabilities = Capabilities(from: &record)
    if record.isDamaged { return nil }
  }
}

/// The sessions, sorted by id. There are at most a few thousand, and a new session always has the
/// highest id.
package struct SessionTable: Sendable {
  package private(set) var sessions: [SessionState] = []
  private var byLabel = LabelIndex()
  /// Increases when a session's index changes, or when the work that a session can run changes. It
  /// is not stored.
  package private(set) var revision: UInt64 = 0
  package private(set) var changes = SessionChanges()
  package var suspects = SuspectTable()
  /// The executions with `LaunchRecord.isOrphan`. The set is rebuilt at load time.
  package var orphans: Set<RecordID> = []
  /// The executions with `LiveExecution.reboot`. The set is rebuilt at load time.
  var rebooting: Set<RecordID> = []

  init() {}

  package func index(of id: RecordID) -> Int? {
    let index = sessions.lowerBound(where: { $0.id < id })
    return index < sessions.count && sessions[index].id == id ? index : nil
  }

  package subscript(index: Int) -> SessionState {
    @inline(__always) _read { yield sessions[index] }
    @inline(__always) _modify {
      changes.add(sessions[index].id)
      yield &sessions[index]
    }
  }

  /// - Precondition: the session's id is higher than all others.
  mutating func append(_ session: SessionState) {
    sessions.append(session)
    byLabel.add(session)
    changes.add(session.id)
    revision += 1
  }

  mutating func remove(at index: Int) {
    changes.add(sessions[index].id)
    byLabel.remove(sessions.remove(at: index))
    revision += 1
  }

  mutating func set(_ capabilities: Capabilities, at index: Int) {
    self[index].capabilities = capabilities
    revision += 1
  }

  mutating func set(
    _ availability: HostAvailability, at indexes: [Int], _ output: inout ApplyOutput
  ) {
    for index in indexes {
      self[index].availability = availability
      output.put(Keys.key(.session, sessions[index].id), sessions[index].encoded())
    }
    revision += 1
  }

  mutating func set(hostLabels: [Label], at indexes: [Int], _ output: inout ApplyOutput) {
    for index in indexes {
      byLabel.remove(sessions[index])
      self[index].hostLabels = hostLabels
      byLabel.add(sessions[index])
      output.put(Keys.key(.session, sessions[index].id), sessions[index].encoded())
    }
    revision += 1
  }

  /// Call this when the hosts that the sessions can serve have changed.
  mutating func placementsChanged() { revision += 1 }

  /// Whether any session may take only the work that selects it.
  package var hasOnlySelected: Bool {
    let label = SessionState.onlySelected
    return !byLabel.sessions(withOneOf: [LabelSelector.key(label.key, label.value)]).isEmpty
  }

  var withoutHostLabels: some Sequence<Int> {
    byLabel.sessions(withOneOf: [LabelIndex.noHostLabels]).lazy.compactMap(index(of:))
  }

  /// Returns session indexes in ascending order. They include every session that meets the
  /// requirements, and possibly others.
  package func candidates(for requirements: Requirements?) -> [Int] {
    guard let labels = requirements?.selectors.compactMap(\.indexedLabels).last else {
      return Array(sessions.indices)
    }
    return byLabel.sessions(withOneOf: labels).compactMap(index(of:))
  }
}
