package import Definitions
package import Messages
package import Units

/// Which work may start on a host, from the most to the least.
package enum HostAvailability: UInt8, Sendable {
  case open
  /// Only the parts of runs with `RunShare.outlastsDrain` may start.
  case finishingRuns
  case closed
}

/// The maintenance of one host.
package struct HostMaintenance: StoredResource {
  package static let keyKind = Keys.Kind.maintenance
  package static let kind = Refusal.ResourceKind.host

  package var id: RecordID
  package var host: String
  package var start: Instant
  package var end = Instant.distantFuture
  package var isPermanent = false
  var note = ""
  var author = ""
  /// The runs that may still finish on the host. Once this list is empty, it stays empty.
  var runs: [RecordID] = []
  /// When `runs` is next brought up to date.
  var check = Instant.distantFuture

  package var name: String { String(HostTable.key(host)) }
  package var version: UInt64 { 1 }
  package var until: Instant? { end == .distantFuture ? nil : end }
  var wake: Instant { min(end, check) }

  package var message: Pause {
    Pause(note: note, author: author, startTime: start, untilTime: until, permanent: isPermanent)
  }
}

extension HostMaintenance {
  package init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.init(
      id: id, host: record.text(), start: record.time(), end: record.time(),
      isPermanent: record.flag(), note: record.text(), author: record.text(),
      runs: record.numbers().map { RecordID($0) }, check: record.time())
    if record.isDamaged { return nil }
  }

  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(host)
    for time in [start, end] { record.time(time) }
    record.flag(isPermanent)
    for text in [note, author] { record.text(text) }
    record.numbers(runs.map(\.rawValue))
    record.time(check)
    return record.bytes
  }
}

/// The hosts in maintenance and their timer. A change takes O(n).
package struct MaintenanceTable: Sendable {
  private(set) var records = ResourceTable<HostMaintenance>()
  private(set) var soonest = Instant.distantFuture

  package var all: [HostMaintenance] { records.all }

  package subscript(host: String) -> HostMaintenance? {
    all.isEmpty ? nil : records.index(named: String(HostTable.key(host))).map { records[$0] }
  }

  package func availability(of host: String) -> HostAvailability {
    self[host].map { $0.runs.isEmpty ? .closed : .finishingRuns } ?? .open
  }

  /// Stores the host's maintenance, or removes it if `new` is nil.
  mutating func set(_ new: HostMaintenance?, of host: String, _ output: inout ApplyOutput) {
    switch (new, self[host].flatMap { records.index(of: $0.id) }) {
    case (let new?, let index?):
      records[index] = new
      records.write(index, &output)
    case (let new?, nil): records.insert(new, &output)
    case (nil, let index?): records.remove(at: index, &output)
    case (nil, nil): break
    }
    soonest = all.reduce(.distantFuture) { min($0, $1.wake) }
  }

  mutating func load(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    defer { soonest = min(soonest, all.last?.wake ?? .distantFuture) }
    return records.load(key, value)
  }

  /// A maintenance that began while the clocks were ahead keeps its remaining duration.
  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for var one in all {
      if one.start > rewind.to { rewind.shift(&one.end) }
      rewind.clamp(&one.start)
      rewind.shift(&one.check)
      set(one, of: one.host, &output)
    }
  }
}
