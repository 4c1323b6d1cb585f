import Definitions
package import Messages
package import Units

/// The leader's decision about who is told what. It contains only results, so the rules can change in any
/// release.
package struct AlertDecisions: Sendable {
  /// The facts up to this entry have been considered.
  package var index: LogIndex
  /// See `StateMachine.basis(of:)`.
  package var basis = Hash128(of: [])
  package var sources: [(id: RecordID, source: AlertSource)] = []
  package var threads: [(key: UInt64, thread: AlertThread)] = []
  package var states: [IncidentState] = []
  /// When each source must be checked again.
  package var checks: [(id: RecordID, time: Instant)] = []
  /// The notifications to queue, each with its recipient.
  package var notifications: [JobNotice] = []
  /// The scheduled time of the weekly summary, if the notifications contain one.
  package var summaryTime: Instant?

  package func command(for machine: StateMachine) -> Command {
    var record = RecordWriter()
    record.byte(1)
    record.number(index.rawValue)
    record.hash(machine.basis(of: self))
    record.time(summaryTime ?? .epoch)
    func list<Item>(_ items: [Item], _ write: (Item, inout RecordWriter) -> Void) {
      record.number(items.count)
      for item in items { write(item, &record) }
    }
    list(sources) {
      $1.id($0.id)
      $1.blob(IncidentTable.encode($0.source.write))
    }
    list(threads) {
      $1.number($0.key)
      $0.thread.write(to: &$1)
    }
    list(states) { $0.write(to: &$1) }
    list(checks) {
      $1.id($0.id)
      $1.time($0.time)
    }
    list(notifications) { $1.blob($0.encoded()) }
    return Command(CommandHeader(.decideAlerts), body: record.bytes)
  }

  package init(
    index: LogIndex, basis: Hash128 = Hash128(of: []),
    sources: [(id: RecordID, source: AlertSource)] = [],
    threads: [(key: UInt64, thread: AlertThread)] = [], states: [IncidentState] = [],
    checks: [(id: RecordID, time: Instant)] = [], notifications: [JobNotice] = [],
    summaryTime: Instant? = nil
  ) {
    self.index = index
    self.basis = basis
    self.sources = sources
    self.threads = threads
    self.states = states
    self.checks = checks
    self.notifications = notifications
    self.summaryTime = summaryTime
  }
}

extension AlertDecisions {
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.init(index: LogIndex(record.number()), basis: record.hash())
    summaryTime = Rendering.time(record.time())
    sources = (0..<record.items()).map { _ in
      let id = record.id()
      var part = RecordReader(record.blob())
      defer { if part.isDamaged { record.fail() } }
      if part.byte() != 1 { part.fail() }
      return (id, AlertSource(from: &part))
    }
    threads = (0..<record.items()).map { _ in (record.number(), AlertThread(from: &record)) }
    states = (0..<record.items()).map { _ in IncidentState(from: &record) }
    checks = (0..<record.items()).map { _ in (record.id(), record.time()) }
    let count = record.items()
    notifications = (0..<count).compactMap { _ in try? JobNotice(decoding: record.blob()) }
    if record.isDamaged || notifications.count < count { return nil }
  }
}

extension AlertSource {
  /// The part of the source that belongs to the leader.
  package var decided: AlertSource {
    AlertSource(deliveries: deliveries, recovery: recovery, notes: notes)
  }
}
