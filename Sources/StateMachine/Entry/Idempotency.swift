import Messages
import Units

/// The idempotency keys of recent requests. A repeat gets the first answer and changes nothing.
struct IdempotencyWindow: Sendable {
  struct StoredKey: Sendable, Hashable {
    /// Hash of the request's body.
    var body: Hash128
    /// The id under which the answer is stored.
    var record: RecordID
    /// When the first request came.
    var time = Instant.epoch
  }

  private struct Aged: Sendable {
    var scope: Hash128
    var record: RecordID
    var time: Instant
  }

  private var known = PartitionedDictionary<Hash128, StoredKey>()
  /// Oldest first.
  private var ages = ChunkedDeque<Aged>()

  init() {}

  var count: Int { known.count }

  func find(_ scope: Hash128) -> StoredKey? { known[scope] }

  mutating func insert(_ scope: Hash128, _ entry: StoredKey, at time: Instant) {
    known[scope] = StoredKey(body: entry.body, record: entry.record, time: time)
    ages.append(Aged(scope: scope, record: entry.record, time: time))
  }

  /// Removes the oldest key if it came before `time`, and returns the id of its answer.
  mutating func popFirst(before time: Instant) -> RecordID? {
    guard let oldest = ages.first, oldest.time < time else { return nil }
    ages.removeFirst()
    known[oldest.scope] = nil
    return oldest.record
  }

  /// In the order of their age, for tests.
  var records: [RecordID] { ages.map(\.record) }
}

extension StateMachine {
  /// Whether a request is a repeat that the stored answer can answer. At least half of the window
  /// must be left, so that the key does not expire before the command is applied.
  public func isAnswered(_ key: CommandHeader.Idempotency) -> Bool {
    guard let known = idempotency.find(key.scope), known.body == key.body else { return false }
    return known.time > time - .milliseconds(Int64(settings.idempotencyWindow / 2))
  }

  /// The most expired keys that one entry removes. That is more than an entry usually adds, so that
  /// they do not pile up.
  static let expiredKeysPerEntry = 600

  /// Why no other key can be stored; nil if one can. Keys are never removed early to make room.
  func checkKeyCapacity() -> Refusal? {
    guard UInt64(idempotency.count) >= settings.idempotencyKeys else { return nil }
    return .idempotencyKeysFull(count: idempotency.count)
  }

  mutating func storeAnswer(
    _ key: CommandHeader.Idempotency, _ kind: CommandKind, _ outcome: CommandOutcome,
    _ output: inout ApplyOutput
  ) {
    let answer: Bytes
    switch outcome {
    case .success(let bytes):
      // All builds store the same, even if they answer with newer fields or other wording.
      answer = StoredAnswer.encode(kind.answerRules?.kept(bytes, at: version) ?? bytes)
    case .refused(let refusal):
      // Clients repeat such a call under the same key, and the next attempt may succeed.
      if splitsLongWork && refusal.retryAfter != nil { return }
      // The right may be granted a moment later.
      if refusal.reason == .permissionDenied { return }
      answer = StoredAnswer.encode(refusal)
    case .failure, .deferred: return
    }
    guard entry.room > 0 else { return }
    let record = entry.nextID()
    idempotency.insert(
      key.scope, IdempotencyWindow.StoredKey(body: key.body, record: record), at: time)
    var stored = RecordWriter()
    stored.byte(1)
    stored.hash(key.scope)
    stored.hash(key.body)
    stored.time(time)
    output.insert(Keys.key(.idempotency, record), stored.bytes)
    output.insert(Keys.key(.answer, record), answer)
  }

  /// The stored answer to an idempotency key, for a repeat whose target no longer exists.
  func keyedAnswer(_ body: Bytes) -> QueryStep {
    var record = RecordReader(body)
    let scope = record.hash()
    let request = record.hash()
    guard !record.isDamaged, let known = idempotency.find(scope) else { return .answer([0]) }
    guard known.body == request else { return .refused(.idempotencyKeyReused) }
    let outcome = DeferredOutcome.repeated(known.record)
    return .read(
      outcome.reads,
      QueryRun { found in
        switch outcome.resolve(found) {
        case .success(let answer): .answer([1] + answer)
        case .failure(let failure): .failure(failure)
        case .refused(let refusal): .refused(refusal)
        case .deferred: .answer([0])
        }
      })
  }

  mutating func removeExpiredKeys(_ output: inout ApplyOutput) {
    var oldest = time - .milliseconds(Int64(settings.idempotencyWindow))
    if mutations.contains(.forgetsKeysEarly) { oldest = time - .milliseconds(50) }
    for _ in 0..<StateMachine.expiredKeysPerEntry {
      guard let record = idempotency.popFirst(before: oldest) else { return }
      output.delete(Keys.key(.idempotency, record))
      output.delete(Keys.key(.answer, record))
    }
  }

  mutating func loadKey(_ record: RecordID, _ bytes: Bytes) -> Bool {
    var reader = RecordReader(bytes)
    guard reader.byte() == 1 else { return false }
    let scope = reader.hash()
    let body = reader.hash()
    let time = reader.time()
    if reader.isDamaged { return false }
    idempotency.insert(scope, IdempotencyWindow.StoredKey(body: body, record: record), at: time)
    return true
  }
}

/// The stored answer to a command with an idempotency key.
enum StoredAnswer {
  static func encode(_ success: Bytes) -> Bytes {
    var record = RecordWriter(capacity: success.count + 8)
    record.byte(0)
    record.blob(success)
    return record.bytes
  }

  static func encode(_ refusal: Refusal) -> Bytes {
    var record = RecordWriter()
    record.byte(2)
    refusal.write(to: &record)
    return record.bytes
  }

  static func decode(_ bytes: Bytes) -> CommandOutcome? {
    var record = RecordReader(bytes)
    switch record.byte() {
    case 0:
      let body = record.blob()
      return record.isDamaged ? nil : .success(body)
    case 2:
      let refusal = Refusal(from: &record)
      return record.isDamaged ? nil : refusal.map { .refused($0) }
    default: return decodeFailure(&record)
    }
  }

  /// Decodes a failure with its sentence, as stored up to machine version 2.
  private static func decodeFailure(_ record: inout RecordReader) -> CommandOutcome? {
    guard let code = StatusCode(rawValue: record.byte()),
      let reason = Reason(rawValue: record.text())
    else { return nil }
    var failure = Failure(code, reason, record.text())
    for _ in 0..<record.items() {
      failure.violations.append(
        FieldViolation(field: record.text(), description: record.text()))
    }
    for _ in 0..<record.items() {
      failure.metadata.append(Failure.Entry(record.text(), record.text()))
    }
    let hasRetry = record.flag()
    let retry = record.span()
    failure.retryAfter = hasRetry ? retry : nil
    return record.isDamaged ? nil : .failure(failure)
  }
}
