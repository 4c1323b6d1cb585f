import Definitions
public import Units

/// An execution that failed or timed out, and is kept until it is requeued or discarded.
public struct DeadLetterRecord: Hashable, Sendable {
  public var id: RecordID
  public var job: RecordID
  /// Whether the execution counts towards `scheduled_dead_letters`. Only versions 11 and 12 set it.
  var isScheduled = false
  /// The schedule for which it counts from machine version 12 on. Before, it counted for the whole job.
  var schedule = RecordID.none

  var group: RecordID { schedule == .none ? job : schedule }

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 12)
    record.byte(1)
    record.id(job)
    if isScheduled { record.flag(true) }
    if schedule != .none { record.id(schedule) }
    return record.bytes
  }

  init(id: RecordID, job: RecordID) {
    self.id = id
    self.job = job
  }

  package init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.init(id: id, job: record.id())
    if !record.isAtEnd { isScheduled = record.flag() }
    if !record.isAtEnd { schedule = record.id() }
    if record.isDamaged { return nil }
  }
}

/// Dead letters by id.
package struct DeadLetterTable: Sendable {
  private var jobs: [RecordID: RecordID] = [:]
  private var byJob: [RecordID: SortedDeque<RecordID>] = [:]
  private var scheduled: [RecordID: SortedDeque<RecordID>] = [:]
  private var groups: [RecordID: RecordID] = [:]

  init() {}

  package var count: Int { jobs.count }

  package func job(of id: RecordID) -> RecordID? { jobs[id] }

  package func count(ofJob job: RecordID) -> Int { byJob[job]?.count ?? 0 }

  /// Returns the newest dead letters of a job, newest first.
  package func newest(_ count: Int, ofJob job: RecordID) -> [RecordID] {
    byJob[job]?.suffix(count).reversed() ?? []
  }

  /// Returns the dead letters of a group that precede the newest `kept`, oldest first.
  func oldestScheduled(of group: RecordID, keeping kept: Int, maxCount: Int) -> [RecordID] {
    scheduled[group].map { Array($0.dropLast(kept).prefix(maxCount)) } ?? []
  }

  mutating func insert(_ letter: DeadLetterRecord) {
    if jobs.updateValue(letter.job, forKey: letter.id) == nil {
      byJob[letter.job, default: SortedDeque()].insert(letter.id)
    }
    guard letter.isScheduled else { return }
    scheduled[letter.group, default: SortedDeque()].insert(letter.id)
    groups[letter.id] = letter.group
  }

  mutating func remove(_ id: RecordID) {
    guard let job = jobs.removeValue(forKey: id) else { return }
    byJob[job]?.remove(id)
    if byJob[job]?.isEmpty == true { byJob[job] = nil }
    guard let group = groups.removeValue(forKey: id) else { return }
    scheduled[group]?.remove(id)
    if scheduled[group]?.isEmpty == true { scheduled[group] = nil }
  }

  /// Returns the dead letters sorted by id, for comparisons. Takes O(n log n).
  func sorted() -> [DeadLetterRecord] {
    jobs.map { DeadLetterRecord(id: $0.key, job: $0.value) }.sorted { $0.id < $1.id }
  }

  var memoryLines: [String] {
    ["dead \(sorted().map(\.id))"] + scheduled.map { "dead scheduled \($0) \(Array($1))" }.sorted()
  }
}
