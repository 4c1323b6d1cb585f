package import Units

/// The host records, keyed by the hash of the host's name.
package struct HostTable: Sendable {
  /// Beyond this limit, the least important record is evicted.
  static let maxHosts = 20_000
  private static let maxExpiriesPerEntry = 1_000

  package private(set) var records: [UInt64: HostRecord] = [:]
  /// When the next host expires from the list.
  package private(set) var soonestExpiry: Instant?
  package var maintenance = MaintenanceTable()

  package var added = AddedHostTable()

  package static func key(_ name: String) -> UInt64 { Hash128(of: Bytes(name.utf8)).low }

  package subscript(name: String) -> HostRecord? { records[HostTable.key(name)] }

  mutating func put(_ record: HostRecord, named name: String, _ output: inout ApplyOutput) {
    let key = HostTable.key(name)
    if records[key] == nil, records.count >= HostTable.maxHosts { evict(&output) }
    set(record, key, &output)
  }

  /// Removes a host from the list. Its boots are kept, so that no `at_boot` job runs twice for the
  /// same boot.
  mutating func unlist(_ name: String, _ output: inout ApplyOutput) {
    guard var record = self[name], record.listing != nil else { return }
    record.listing = nil
    set(record, HostTable.key(name), &output)
  }

  mutating func unlistExpired(at time: Instant, _ output: inout ApplyOutput) {
    guard let soonest = soonestExpiry, soonest <= time else { return }
    let due = records.filter { $0.value.listing?.expires ?? .distantFuture <= time }
    for (key, var record) in due.sorted(by: { $0.key < $1.key }).prefix(Self.maxExpiriesPerEntry) {
      record.listing = nil
      records[key] = record
      output.put(Keys.key(.host, key), record.encoded())
    }
    findSoonestExpiry()
  }

  mutating func load(_ key: UInt64, _ value: Bytes) -> Bool {
    guard let record = HostRecord(value) else { return false }
    store(record, key)
    return true
  }

  var memoryLines: [String] {
    records.sorted { $0.key < $1.key }.map { "host \(Hash128(of: $1.encoded())) \($0)" }
  }

  /// Evicts one record. Short-lived hosts go first, so that a stream of containers cannot push a
  /// dead server off the list.
  private mutating func evict(_ output: inout ApplyOutput) {
    func rank(_ key: UInt64, _ record: HostRecord) -> (Int, Instant, UInt64) {
      (record.listing.map { $0.isPermanent ? 2 : 1 } ?? 0, record.seen, key)
    }
    guard let victim = records.min(by: { rank($0.key, $0.value) < rank($1.key, $1.value) }) else {
      return
    }
    store(nil, victim.key)
    output.delete(Keys.key(.host, victim.key))
  }

  private mutating func set(_ record: HostRecord, _ key: UInt64, _ output: inout ApplyOutput) {
    store(record, key)
    output.put(Keys.key(.host, key), record.encoded())
  }

  private mutating func store(_ record: HostRecord?, _ key: UInt64) {
    let before = records[key]?.listing?.expires
    records[key] = record
    if before != nil, before == soonestExpiry {
      findSoonestExpiry()
    } else if let expiry = record?.listing?.expires {
      soonestExpiry = min(expiry, soonestExpiry ?? expiry)
    }
  }

  private mutating func findSoonestExpiry() {
    soonestExpiry = records.values.lazy.compactMap(\.listing?.expires).min()
  }

  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    maintenance.correct(rewind, &output)
    for (key, var record) in records.sorted(by: { $0.key < $1.key }) where record.seen > rewind.to {
      record.seen = rewind.to
      for index in record.boots.indices { rewind.clamp(&record.boots[index].time) }
      if var listing = record.listing {
        rewind.clamp(&listing.joined)
        rewind.clamp(&listing.left)
        rewind.shift(&listing.expires)
        record.listing = listing
      }
      set(record, key, &output)
    }
  }
}

extension StateMachine {
  package static let maxNamesPerHost = 100
}
