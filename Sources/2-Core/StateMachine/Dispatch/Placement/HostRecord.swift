import Definitions
package import Units

/// The stored state of a host. It holds the host's recent boots, so that `Job.at_boot` runs once
/// per boot however often the workers restart, and whether the host stays listed while it has no
/// worker.
package struct HostRecord: Hashable, Sendable {
  struct Boot: Hashable, Sendable {
    var id: Hash128
    /// Jobs that were created or changed later do not run for this boot.
    var time: Instant
    var startedJobs: [RecordID] = []
    /// The jobs that were due for this boot but could not start yet. An edit does not exclude them.
    var heldJobs: [RecordID] = []
  }

  /// A host's entry in the list of hosts.
  package struct Listing: Hashable, Sendable {
    package var name: String
    package var joined: Instant
    /// Whether the host stays listed until a user forgets it.
    var isPermanent = false
    /// When a worker last closed its session, or was declared lost.
    package var left = Instant.epoch
    /// Whether that session was lost, rather than closed.
    package var isLost = false
    package var expires: Instant?
  }

  /// When a worker last reported its boot, or left.
  var seen = Instant.epoch
  /// The recent boots, oldest first. More than one is kept, because two machines may use the same
  /// name.
  var boots: [Boot] = []
  package var listing: Listing?
  /// The boot jobs of an added host at its last test. They are due for the next boot that a test finds.
  var nextJobs: [RecordID] = []

  /// From machine version 13 on, the runs for the last boot, and when the host says that it booted.
  var bootRuns: [RecordID] = []
  var booted = Instant.epoch

  static let maxBoots = 8

  init() {}

  func encoded() -> Bytes {
    var record = RecordWriter()
    // Format 3 puts the runs in front of a record of another format.
    if !bootRuns.isEmpty {
      record.byte(3)
      record.numbers(bootRuns.map(\.rawValue))
      record.time(booted)
    }
    // Only format 2 has these lists.
    let hasLists = !nextJobs.isEmpty || boots.contains { !$0.heldJobs.isEmpty }
    record.byte(hasLists ? 2 : 1)
    record.time(seen)
    record.number(boots.count)
    for boot in boots {
      record.hash(boot.id)
      record.time(boot.time)
      record.numbers(boot.startedJobs.map(\.rawValue))
    }
    for list in boots.map(\.heldJobs) + [nextJobs] where hasLists {
      record.numbers(list.map(\.rawValue))
    }
    if let listing {
      record.text(listing.name)
      record.time(listing.joined)
      record.flag(listing.isPermanent)
      record.time(listing.left)
      record.flag(listing.isLost)
      record.time(listing.expires ?? .epoch)
    }
    return record.bytes
  }

  init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    var format = record.byte()
    if format == 3 {
      (bootRuns, booted) = (record.numbers().map { RecordID($0) }, record.time())
      format = record.byte()
    }
    guard format == 1 || format == 2 else { return nil }
    seen = record.time()
    for _ in 0..<record.items() {
      boots.append(
        Boot(
          id: record.hash(), time: record.time(), startedJobs: record.numbers().map { RecordID($0) }
        ))
    }
    if format == 2 {
      for index in boots.indices { boots[index].heldJobs = record.numbers().map { RecordID($0) } }
      nextJobs = record.numbers().map { RecordID($0) }
    }
    if !record.isAtEnd {
      listing = Listing(
        name: record.text(), joined: record.time(), isPermanent: record.flag(), left: record.time(),
        isLost: record.flag())
      let expires = record.time()
      if expires != .epoch { listing?.expires = expires }
    }
    if record.isDamaged { return nil }
  }
}
