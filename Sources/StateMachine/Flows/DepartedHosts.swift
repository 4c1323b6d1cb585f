import Messages
import Units

/// The last sessions of workers that have left, by which a target names the hosts that are away.
struct DepartedHosts: Sendable {
  struct Worker: Sendable {
    var left: Instant
    var session: SessionState
  }

  /// Beyond this the host that has been away for longest is forgotten.
  private static let maxHosts = 10_000
  private static let maxWorkersPerHost = 4

  /// By the hash of the host's name; the last to leave comes last.
  private var hosts: [UInt64: [Worker]] = [:]

  /// In no order.
  func sessions(leftAfter time: Instant) -> [SessionState] {
    hosts.values.joined().filter { $0.left > time }.map(\.session)
  }

  /// The last to leave comes last.
  subscript(host: String) -> [SessionState] { hosts[HostTable.key(host)]?.map(\.session) ?? [] }

  mutating func remove(host: String, _ output: inout ApplyOutput) {
    if hosts[HostTable.key(host)] != nil { set([], HostTable.key(host), &output) }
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

  /// A worker that is back counts with the labels that it has today.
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
}

extension SessionState {
  /// Whether two sessions of one host are of the same worker. Some take a new name at each start.
  func replaces(_ other: SessionState) -> Bool {
    name.utf8.elementsEqual(other.name.utf8)
      || (queues + [""] + handlers).elementsEqual(other.queues + [""] + other.handlers) {
        $0.utf8.elementsEqual($1.utf8)
      }
  }
}
