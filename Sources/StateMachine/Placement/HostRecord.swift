import Units

/// The last boots of a host, by which `Job.at_boot` runs once for each however often its workers start.
struct HostRecord: Hashable, Sendable {
  struct Boot: Hashable, Sendable {
    var id: Hash128
    /// Jobs that were created or changed later do not run for this boot.
    var time: Instant
    var startedJobs: [RecordID] = []
  }

  /// When a worker last told of it.
  var seen = Instant.epoch
  /// Oldest first. More than one is kept, because two machines may use one name.
  var boots: [Boot] = []

  static let maxBoots = 8
  /// Beyond this the host that was not seen for longest is forgotten.
  static let maxHosts = 20_000

  init() {}

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.time(seen)
    record.number(boots.count)
    for boot in boots {
      record.hash(boot.id)
      record.time(boot.time)
      record.numbers(boot.startedJobs.map(\.rawValue))
    }
    return record.bytes
  }

  init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    seen = record.time()
    for _ in 0..<record.items() {
      boots.append(
        Boot(
          id: record.hash(), time: record.time(), startedJobs: record.numbers().map { RecordID($0) }
        ))
    }
    if record.isDamaged { return nil }
  }
}
