import Messages
import Units

extension Version2 {
  /// The most expired keys that one entry removes. That is more than an entry usually adds, so that
  /// they do not pile up.
  static let expiredKeysPerEntry = 600

  /// Why no other key can be stored; nil if one can. Keys are never removed early to make room.
  func checkKeyCapacity() -> Failure? {
    guard UInt64(idempotency.count) >= settings.idempotencyKeys else { return nil }
    return Failure(
      .resourceExhausted, .idempotencyWindowFull,
      "\(idempotency.count) idempotency keys are kept, as many as the setting allows: "
        + "try again later or write without a key",
      retryAfter: .seconds(60))
  }

  mutating func storeAnswer(
    _ key: CommandHeader.Idempotency, _ outcome: CommandOutcome, _ output: inout ApplyOutput
  ) {
    let answer: Bytes
    switch outcome {
    case .success(let bytes): answer = StoredAnswer.encode(bytes)
    case .failure(let failure): answer = StoredAnswer.encode(failure)
    case .refused, .deferred: return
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

  mutating func removeExpiredKeys(_ output: inout ApplyOutput) {
    var oldest = time - .milliseconds(Int64(settings.idempotencyWindow))
    if mutations.contains(.forgetsKeysEarly) { oldest = time - .milliseconds(50) }
    for _ in 0..<Version2.expiredKeysPerEntry {
      guard let record = idempotency.popFirst(before: oldest) else { return }
      output.delete(Keys.key(.idempotency, record))
      output.delete(Keys.key(.answer, record))
    }
  }

}

extension Version2 {
  /// The stored answer to a command with an idempotency key.
  enum StoredAnswer {
    static func encode(_ success: Bytes) -> Bytes {
      var record = RecordWriter(capacity: success.count + 8)
      record.byte(0)
      record.blob(success)
      return record.bytes
    }

    static func encode(_ failure: Failure) -> Bytes {
      var record = RecordWriter()
      record.byte(1)
      record.byte(failure.code.rawValue)
      record.text(failure.reason.rawValue)
      record.text(failure.message)
      record.number(failure.violations.count)
      for violation in failure.violations {
        record.text(violation.field)
        record.text(violation.description)
      }
      record.number(failure.metadata.count)
      for item in failure.metadata {
        record.text(item.key)
        record.text(item.value)
      }
      record.flag(failure.retryAfter != nil)
      record.span(failure.retryAfter ?? .zero)
      return record.bytes
    }

  }
}
