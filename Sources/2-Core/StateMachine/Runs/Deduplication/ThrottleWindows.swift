import Definitions
import Units

/// The throttle windows: keys for which no execution is created until a given time. A window can
/// outlast the execution that opened it.
struct ThrottleWindows: Sendable {
  /// The maximum number of windows. At this limit, the window that would end first is ended early.
  static let maxCount = 1_000_000
  private static let removedPerEntry = 1_000

  private var newest = PartitionedDictionary<Hash128, TimerHeap.Item>()
  private var keys = PartitionedDictionary<RecordID, Hash128>()
  private var ends = TimerHeap()

  /// Returns the execution that opened the key's window, or nil if no window is open.
  func opener(of key: Hash128, at time: Instant) -> RecordID? {
    newest[key].flatMap { $0.when > time ? $0.id : nil }
  }

  mutating func open(
    _ key: Hash128, by id: RecordID, until end: Instant, _ output: inout ApplyOutput
  ) {
    if keys.count >= Self.maxCount { removeFirst(&output) }
    add(key, id, end)
    output.insert(Keys.key(.throttleWindow, id), Self.encode(key, end))
  }

  private static func encode(_ key: Hash128, _ end: Instant) -> Bytes {
    var record = RecordWriter(capacity: 32)
    record.hash(key)
    record.time(end)
    return record.bytes
  }

  mutating func removeEnded(at time: Instant, _ output: inout ApplyOutput) {
    for _ in 0..<Self.removedPerEntry {
      guard let end = ends.soonest, end <= time else { return }
      removeFirst(&output)
    }
  }

  mutating func load(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    guard let id = key.number() else { return false }
    var record = RecordReader(value)
    add(record.hash(), RecordID(id), record.time())
    return !record.isDamaged
  }

  var memoryLines: [String] {
    newest.all().map { "throttle \($0.key) \($0.value.id) \($0.value.when) of \(keys.count)" }
      .sorted()
  }

  private mutating func add(_ key: Hash128, _ id: RecordID, _ end: Instant) {
    newest[key] = TimerHeap.Item(when: end, id: id, slot: 0)
    keys[id] = key
    ends.insert(end, id, 0)
  }

  private mutating func removeFirst(_ output: inout ApplyOutput) {
    guard let id = ends.first?.id else { return }
    ends.removeFirst()
    if let key = keys[id], newest[key]?.id == id { newest[key] = nil }
    keys[id] = nil
    output.delete(Keys.key(.throttleWindow, id))
  }

  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    let old = self
    self = ThrottleWindows()
    for var item in old.ends.items.sorted(by: { $0.id < $1.id }) {
      guard let key = old.keys[item.id] else { continue }
      rewind.shift(&item.when)
      add(key, item.id, item.when)
      output.put(Keys.key(.throttleWindow, item.id), Self.encode(key, item.when))
    }
  }
}
