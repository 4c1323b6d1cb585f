import Definitions
import Units

/// The recent calls to routes that deduplicate their calls.
struct HookCalls: Sendable {
  struct Call: Sendable {
    var event: RecordID
    var offset: UInt64
    var fingerprint: Hash128
    /// The end of the call's deduplication window.
    var end: Instant
  }

  static let maxCount = 100_000
  private static let maxRemovedPerEntry = 1_000

  private var calls = PartitionedDictionary<RecordID, Call>()
  private var newest = PartitionedDictionary<Hash128, RecordID>()
  private var ends = TimerHeap()

  var count: Int { calls.count }

  func find(_ fingerprint: Hash128, at time: Instant) -> Call? {
    newest[fingerprint].flatMap { calls[$0] }.flatMap { time < $0.end ? $0 : nil }
  }

  mutating func add(_ call: Call, _ output: inout ApplyOutput) {
    insert(call)
    output.insert(Keys.key(.hookCall, call.event), HookCalls.encode(call))
  }

  private static func encode(_ call: Call) -> Bytes {
    var record = RecordWriter(capacity: 40)
    record.byte(1)
    record.number(call.offset)
    record.hash(call.fingerprint)
    record.time(call.end)
    return record.bytes
  }

  mutating func load(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    var record = RecordReader(value)
    guard let id = key.number(), record.byte() == 1 else { return false }
    insert(
      Call(
        event: RecordID(id), offset: record.number(), fingerprint: record.hash(), end: record.time()
      ))
    return !record.isDamaged
  }

  private mutating func insert(_ call: Call) {
    calls[call.event] = call
    newest[call.fingerprint] = call.event
    ends.insert(call.end, call.event, 0)
  }

  mutating func removeEnded(at time: Instant, _ output: inout ApplyOutput) {
    for _ in 0..<HookCalls.maxRemovedPerEntry {
      guard let first = ends.first, first.when <= time, let call = calls[first.id] else { return }
      ends.removeFirst()
      calls[call.event] = nil
      if newest[call.fingerprint] == call.event { newest[call.fingerprint] = nil }
      output.delete(Keys.key(.hookCall, call.event))
    }
  }

  var memoryLines: [String] {
    calls.all().map { "hook \($0.value) \(newest[$0.value.fingerprint] ?? .none)" }.sorted()
  }

  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    let old = calls.all().sorted { $0.key < $1.key }
    self = HookCalls()
    for (id, var call) in old {
      rewind.shift(&call.end)
      insert(call)
      output.put(Keys.key(.hookCall, id), HookCalls.encode(call))
    }
  }
}
