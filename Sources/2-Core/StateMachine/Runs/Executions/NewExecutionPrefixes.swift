import Definitions
import Units

/// The encoded prefixes of the records of an entry's newest execution. The next execution's records
/// usually begin with the same bytes, and reuse them.
struct NewExecutionPrefixes: Sendable {
  /// All values that the prefixes depend on.
  struct Key: Sendable, Equatable {
    var job: RecordID
    var version: UInt64
    /// The queue's slot. It stays valid, because queues are never removed.
    var queue: Int32
    var hasOwnQueue: Bool
    var priority: UInt8
    var origin: ExecutionOrigin
    var created: Instant
    var due: Instant
    /// Differs from `due` for a backfilled run.
    var waitsSince: Instant
    var notBefore: Instant
    var role: ScheduleRole
    var principal: String
    var contentType: String
  }

  private var key: Key?
  private(set) var creation = RecordWriter()
  private(set) var live = RecordWriter()

  @inline(__always)
  func matches(_ other: Key) -> Bool { if let key { key == other } else { false } }

  /// Called between entries, because a restarted node has no cached prefixes and must write the
  /// same bytes.
  mutating func invalidate() { key = nil }

  mutating func encode(_ key: Key, _ execution: LiveExecution, _ jobName: String, _ queue: String) {
    self.key = key
    var creation = NewExecutionRecord()
    creation.jobName = jobName
    creation.version = key.version
    (creation.queue, creation.hasOwnQueue) = (queue, key.hasOwnQueue)
    creation.priority = key.priority
    creation.origin = key.origin
    creation.created = key.created
    creation.due = key.due
    creation.notBefore = key.notBefore
    creation.principal = key.principal
    creation.contentType = key.contentType
    self.creation.removeAll()
    creation.writeHead(to: &self.creation)
    live.removeAll()
    execution.writeHead(job: key.job, version: key.version, queue: queue, to: &live)
  }
}
