import Definitions
import Messages
import Units

/// The last sessions of workers that have left. A target uses them to include hosts that are
/// currently away.
package struct DepartedHosts: Sendable {
  struct Worker: Sendable {
    var left: Instant
    var session: SessionState
  }

  /// Beyond this limit, the host that has been away longest is forgotten.
  private static let maxHosts = 10_000
  private static let maxWorkersPerHost = 4

  /// Maps the hash of a host's name to its workers, in the order in which they left.
  private var hosts: [UInt64: [Worker]] = [:]

  /// Returns the sessions that ended after `time`, in no particular order.
  func sessions(leftAfter time: Instant) -> [SessionState] {
    hosts.values.joined().filter { $0.left > time }.map(\.session)
  }

  /// All sessions in no particular order, or none if there are too many to examine for each job.
  package var sessionsIfFew: [SessionState] {
    hosts.count <= 100 ? sessions(leftAfter: .epoch) : []
  }

  /// The host's last sessions, in the order in which they ended.
  package subscript(host: String) -> [SessionState] {
    hosts[HostTable.key(host)]?.map(\.session) ?? []
  }

  mutating func remove(host: String, _ output: inout ApplyOutput) {
    if hosts[HostTable.key(host)] != nil { set([], HostTable.key(host), &output) }
  }

  mutating func set(hostLabels: [Label], of host: String, _ output: inout ApplyOutput) {
    guard var workers = hosts[HostTable.key(host)] else { return }
    for index in workers.indices { workers[index].session.hostLabels = hostLabels }
    set(workers, HostTable.key(host), &output)
  }

  mutating func add(_ session: SessionState, at time: Instant, _ output: inout ApplyOutput) {
    let key = Self.key(session)
    if hosts[key] == nil, hosts.count >= Self.maxHosts,
      let oldest = hosts.lazy.map({ ($0.value.last?.left ?? .epoch, $0.key) }).min(by: { $0 < $1 })
    {
      set([], oldest.1, &output)
    }
    var session = session
    (session.id, session.leases, session.builds) = (.none, [], HandlerBuilds())
    session.silentSince = nil
    let others = (hosts[key] ?? []).filter { !session.replaces($0.session) }
    set(
      others.suffix(Self.maxWorkersPerHost - 1) + [Worker(left: time, session: session)], key,
      &output)
  }

  /// Forgets the earlier sessions of a worker that has returned, so that only its current labels
  /// count.
  mutating func remove(replacedBy session: SessionState, _ output: inout ApplyOutput) {
    let key = Self.key(session)
    guard let workers = hosts[key] else { return }
    set(workers.filter { !session.replaces($0.session) }, key, &output)
  }

  private static func key(_ session: SessionState) -> UInt64 { HostTable.key(session.hostLabel) }

  private mutating func set(_ workers: [Worker], _ key: UInt64, _ output: inout ApplyOutput) {
    hosts[key] = workers.isEmpty ? nil : workers
    guard !workers.isEmpty else { return output.delete(Keys.key(.departedHost, key)) }
    output.put(Keys.key(.departedHost, key), Self.encode(workers))
  }

  private static func encode(_ workers: [Worker]) -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(workers.count)
    for worker in workers {
      record.time(worker.left)
      record.blob(worker.session.encoded())
    }
    return record.bytes
  }

  mutating func load(_ key: UInt64, _ record: inout RecordReader) {
    for _ in 0..<record.items() {
      let left = record.time()
      guard let session = SessionState(.none, record.blob()) else { return record.fail() }
      hosts[key, default: []].append(Worker(left: left, session: session))
    }
  }

  var memoryLines: [String] {
    hosts.map { "departed \($0) \(Hash128(of: Self.encode($1)))" }.sorted()
  }

  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for (key, workers) in hosts.sorted(by: { $0.key < $1.key }) {
      set(workers.map { Worker(left: min($0.left, rewind.to), session: $0.session) }, key, &output)
    }
  }
}

extension SessionState {
  /// Returns whether two sessions on one host belong to the same worker. Names are not enough to
  /// tell, because some workers take a new name at every start.
  func replaces(_ other: SessionState) -> Bool {
    name.utf8.elementsEqual(other.name.utf8)
      || (queues + [""] + handlers).elementsEqual(other.queues + [""] + other.handlers) {
        $0.utf8.elementsEqual($1.utf8)
      }
  }
}
