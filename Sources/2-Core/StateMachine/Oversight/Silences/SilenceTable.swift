package import Definitions
package import Units

/// A silence of a job or a host.
package struct SilenceState: StoredResource {
  package static let keyKind = Keys.Kind.silence
  package static let kind = Refusal.ResourceKind.silence

  package var id = RecordID.none
  /// The silenced job, or `none` for the silence of a host.
  package var job = RecordID.none
  package var host = ""
  var start = Instant.epoch
  package var end = Instant.epoch
  package var note = ""
  package var creator = ""

  /// Identifies the job or host, each of which has at most one silence.
  package var name: String { job == .none ? "host \(HostTable.key(host))" : job.text }
  package var version: UInt64 { 1 }
}

extension SilenceState {
  package init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.init(
      id: id, job: record.id(), host: record.text(), start: record.time(), end: record.time(),
      note: record.text(), creator: record.text())
    if record.isDamaged { return nil }
  }

  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.id(job)
    record.text(host)
    record.time(start)
    record.time(end)
    record.text(note)
    record.text(creator)
    return record.bytes
  }
}

/// The silences and their timer. A lookup takes O(log n), and a removal O(n).
package struct SilenceTable: Sendable {
  static let maxCount = 2_000

  private var records = ResourceTable<SilenceState>()
  private(set) var soonestEnd = Instant.distantFuture

  /// The silences, sorted by id.
  package var all: [SilenceState] { records.all }

  subscript(id text: String) -> SilenceState? {
    RecordID(text: text).flatMap(records.index(of:)).map { records[$0] }
  }

  /// Returns the silence of the job or, if no job is given, that of the host.
  package func find(job: RecordID = .none, host: String = "") -> SilenceState? {
    guard !all.isEmpty else { return nil }
    return records.index(named: SilenceState(job: job, host: host).name).map { records[$0] }
  }

  /// Adds a silence, which replaces the earlier one of its job or host.
  mutating func put(_ silence: SilenceState, _ output: inout ApplyOutput) {
    remove(job: silence.job, host: silence.host, &output)
    records.insert(silence, &output)
    soonestEnd = min(soonestEnd, silence.end)
  }

  mutating func remove(job: RecordID = .none, host: String = "", _ output: inout ApplyOutput) {
    guard let id = find(job: job, host: host)?.id, let index = records.index(of: id) else { return }
    records.remove(at: index, &output)
    soonestEnd = all.reduce(.distantFuture) { min($0, $1.end) }
  }

  mutating func load(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    defer { soonestEnd = min(soonestEnd, all.last?.end ?? .distantFuture) }
    return records.load(key, value)
  }

  var memoryLines: [String] { records.memoryLines + ["silences \(soonestEnd)"] }

  /// A silence that was created while the clocks were ahead keeps its remaining duration. If it kept
  /// its date, the error of the clocks would be added to the time without alerts.
  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for index in all.indices where records[index].start > rewind.to {
      rewind.clamp(&records[index].start)
      rewind.shift(&records[index].end)
      records.write(index, &output)
      soonestEnd = min(soonestEnd, records[index].end)
    }
  }
}
