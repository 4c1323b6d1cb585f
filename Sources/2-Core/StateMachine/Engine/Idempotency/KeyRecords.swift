import Definitions
package import Units

/// Writes the two records that store idempotency keys: one with their hashes, and one with their
/// responses.
///
/// Consecutive keys in the same entry and lane expire together, so they share these records. The
/// cost of the store depends far more on the number of records than on their size.
package struct KeyRecords: Sendable {
  /// These limits keep records small, because a retry reads all responses in its record.
  static let maxKeys = 64
  static let maxAnswerBytes = 4 << 10

  private enum Format: UInt8 { case oneKey = 1, severalKeys }

  private var id = RecordID.none
  private var lane = KeyLane()
  private var keys: [(scope: Hash128, body: Hash128)] = []
  private var answers = RecordWriter()

  /// Whether a key with this response can be added to the keys that have not been written yet.
  func hasRoom(for answer: Result<Bytes, Refusal>, in lane: KeyLane) -> Bool {
    guard case .success(let bytes) = answer else { return false }
    return lane == self.lane && keys.count < KeyRecords.maxKeys
      && answers.count + bytes.count <= KeyRecords.maxAnswerBytes
  }

  /// - Parameter id: The id of the records. It is used only if this is their first key.
  /// - Returns: The id of the records that contain the key.
  mutating func add(
    _ key: CommandHeader.Idempotency, _ answer: Result<Bytes, Refusal>, isLocal: Bool = false,
    in lane: KeyLane, id: RecordID
  ) -> RecordID {
    if keys.isEmpty { (self.id, self.lane) = (id, lane) }
    keys.append((key.scope, key.body))
    StoredAnswer.write(answer, isLocal: isLocal, to: &answers)
    return self.id
  }

  /// Writes the pending keys and their responses.
  mutating func write(at time: Instant, _ output: inout ApplyOutput) {
    guard !keys.isEmpty else { return }
    output.insert(.idempotency, id) { KeyRecords.encode(keys, in: lane, at: time, to: &$0) }
    output.insert(.answer, id) { $0.append(answers) }
    keys.removeAll(keepingCapacity: true)
    if answers.count > 2 * KeyRecords.maxAnswerBytes {
      answers = RecordWriter()
    } else {
      answers.removeAll()
    }
  }

  fileprivate static func encode(
    _ keys: [(scope: Hash128, body: Hash128)], in lane: KeyLane, at time: Instant,
    to record: inout RecordWriter
  ) {
    let format: Format = keys.count == 1 ? .oneKey : .severalKeys
    record.byte(format.rawValue)
    record.hash(keys[0].scope)
    record.hash(keys[0].body)
    record.time(time)
    if lane.number != 0 || format == .severalKeys { record.byte(lane.number) }
    for key in keys.dropFirst() {
      record.hash(key.scope)
      record.hash(key.body)
    }
  }

  /// Returns false if the record is damaged.
  static func load(
    _ id: RecordID, _ bytes: Bytes, into window: inout IdempotencyWindow,
    _ rewinds: Rewinds = Rewinds()
  ) -> Bool {
    read(bytes) { key in
      window.insert(
        key.scope, in: id, key.lane, at: rewinds.ordered(key.time, of: id), isLoading: true)
    }
  }

  package typealias Key = (
    scope: Hash128, body: Hash128, lane: KeyLane, index: UInt8, time: Instant
  )

  /// Visits the keys of a record in order. Returns false if the record is damaged.
  package static func read(_ bytes: Bytes, _ visit: (Key) -> Void) -> Bool {
    var record = RecordReader(bytes)
    guard let format = Format(rawValue: record.byte()) else { return false }
    var (scope, body) = (record.hash(), record.hash())
    let time = record.time()
    let lane = KeyLane(number: record.isAtEnd ? 0 : record.byte())
    for index in 0..<UInt8(maxKeys) {
      guard !record.isDamaged, lane.number < KeyLane.all.count else { return false }
      visit((scope, body, lane, index, time))
      if format == .oneKey || record.isAtEnd { return true }
      (scope, body) = (record.hash(), record.hash())
    }
    return false
  }
}

extension CommandHeader.Idempotency {
  /// Returns the record that stores this key alone, for benchmarks of the loader.
  package func record(_ id: RecordID, at time: Instant) -> StoreRecord {
    var record = RecordWriter()
    KeyRecords.encode([(scope, body)], in: KeyLane(ttl: ttl), at: time, to: &record)
    return StoreRecord(key: Keys.key(.idempotency, id), value: record.bytes)
  }
}
