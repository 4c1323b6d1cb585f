public import Units

/// An execution that failed or timed out, and is kept until it is requeued or discarded.
public struct DeadLetterRecord: Hashable, Sendable {
  public var id: RecordID
  public var job: RecordID

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 12)
    record.byte(1)
    record.id(job)
    return record.bytes
  }

  init(id: RecordID, job: RecordID) {
    self.id = id
    self.job = job
  }

  init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.init(id: id, job: record.id())
    if record.isDamaged { return nil }
  }
}

/// Dead letters by id.
struct DeadLetterTable: Sendable, Equatable {
  private var jobs: [RecordID: RecordID] = [:]
  private var counts: [RecordID: Int] = [:]

  init() {}

  var count: Int { jobs.count }

  func job(of id: RecordID) -> RecordID? { jobs[id] }

  func count(ofJob job: RecordID) -> Int { counts[job] ?? 0 }

  mutating func insert(_ letter: DeadLetterRecord) {
    if jobs.updateValue(letter.job, forKey: letter.id) == nil {
      counts[letter.job, default: 0] += 1
    }
  }

  mutating func remove(_ id: RecordID) {
    guard let job = jobs.removeValue(forKey: id), let count = counts[job] else { return }
    counts[job] = count == 1 ? nil : count - 1
  }

  /// Returns the dead letters sorted by id, for comparisons. Takes O(n log n).
  func sorted() -> [DeadLetterRecord] {
    jobs.map { DeadLetterRecord(id: $0.key, job: $0.value) }.sorted { $0.id < $1.id }
  }
}
