import Messages
import Units

extension StateMachine {
  /// Whether a request is a repeat that the stored answer can answer. At least half of the key's life
  /// must be left, so that it does not expire before the command is applied.
  public func isAnswered(_ key: CommandHeader.Idempotency) -> Bool {
    guard let known = idempotency.find(key.scope), known.body == key.body else { return false }
    let life = known.lane.life(within: keyWindow)
    return Instant(seconds: Int64(known.seconds)) > time - .microseconds(life.microseconds / 2)
  }

  /// Whether the key is stored for this very request.
  public func knows(_ key: CommandHeader.Idempotency) -> Bool {
    idempotency.find(key.scope)?.body == key.body
  }

  private var keyWindow: TimeSpan { .milliseconds(Int64(settings.idempotencyWindow)) }

  /// The expired keys that one entry removes from a lane, rounded up to whole records. That is more
  /// than an entry usually adds, so that they do not pile up.
  static let expiredKeysPerEntry = 600

  /// The most keys of one life that a full table admits. Each life has its own reserve, so that a
  /// program with long-lived keys cannot use up that of `clusterctl`.
  static let maxReservedKeys = 20_000

  /// The lane for a new key; nil if it has no room. Keys are never removed early to make room.
  func lane(for key: CommandHeader.Idempotency, of kind: CommandKind) -> KeyLane? {
    guard version >= .v9 else { return keyUsage.isFull ? nil : KeyLane() }
    let lane = KeyLane(ttl: key.ttl)
    guard keyUsage.isFull else { return lane }
    guard !kind.has(.floods), idempotency.count(in: lane.reserve) < StateMachine.maxReservedKeys
    else { return nil }
    return lane.reserve
  }

  /// When a leader writes an entry only to remove expired keys, which a quiet cluster would go on
  /// counting. It waits some seconds, so that one entry removes many.
  var keyCleanupTime: Instant? {
    guard version >= .v9, let end = idempotency.soonestEnd(within: keyWindow) else {
      return nil
    }
    return max(end + .seconds(10), time + StateMachine.pauseBetweenSteps)
  }

  mutating func storeAnswer(
    _ key: CommandHeader.Idempotency, in lane: KeyLane, _ kind: CommandKind,
    _ outcome: CommandOutcome, _ output: inout ApplyOutput
  ) {
    let answer: Result<Bytes, Refusal>
    switch outcome {
    case .success(var bytes):
      // This count includes stale items of the ready index, which a restarted node does not have.
      if version >= .v9, kind.answerRules == Execution.rules,
        var execution = try? Execution(decoding: bytes), execution.waiting?.reason == .behind
      {
        execution.waiting?.behind = 0
        bytes = execution.encoded()
      }
      // All builds store the same, even if they answer with newer fields or other wording.
      answer = .success(kind.answerRules?.kept(bytes, at: version) ?? bytes)
    case .refused(let refusal):
      // Clients repeat such a call under the same key, and the next attempt may succeed.
      if splitsLongWork && refusal.retryAfter != nil { return }
      // The right may be granted a moment later.
      if refusal.reason == .permissionDenied { return }
      answer = .failure(refusal)
    case .failure, .deferred: return
    }
    guard entry.room > 0 else { return }
    if !keyRecords.hasRoom(for: answer, in: lane) { keyRecords.write(at: time, &output) }
    let stored = keyRecords.add(key, answer, in: lane, id: entry.nextID())
    idempotency.insert(key.scope, stored, at: time)
    // A refusal's encoding does not tell where it ends, so nothing may follow it.
    if case .success = answer, version >= .v9 { return }
    keyRecords.write(at: time, &output)
  }

  /// The stored answer to an idempotency key, for a repeat whose target no longer exists.
  func keyedAnswer(_ body: Bytes) -> QueryStep {
    var record = RecordReader(body)
    let scope = record.hash()
    let request = record.hash()
    guard !record.isDamaged, let known = idempotency.find(scope) else { return .answer([0]) }
    guard known.body == request else { return .refused(.idempotencyKeyReused) }
    let outcome = DeferredOutcome.repeated(known.record, index: known.index)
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
    for lane in idempotency.lanes {
      var oldest = time - lane.life(within: keyWindow)
      if mutations.contains(.forgetsKeysEarly) { oldest = time - .milliseconds(50) }
      let floor = idempotency.count(in: lane) - StateMachine.expiredKeysPerEntry
      while idempotency.count(in: lane) > floor,
        let record = idempotency.popFirst(before: oldest, in: lane)
      {
        output.delete(.idempotency, record)
        output.delete(.answer, record)
      }
    }
  }
}

/// The stored answer to a command with an idempotency key.
enum StoredAnswer {
  static func write(_ answer: Result<Bytes, Refusal>, to record: inout RecordWriter) {
    switch answer {
    case .success(let bytes):
      record.byte(0)
      record.blob(bytes)
    case .failure(let refusal):
      record.byte(2)
      refusal.write(to: &record)
    }
  }

  static func encode(_ success: Bytes) -> Bytes {
    var record = RecordWriter(capacity: success.count + 16)
    write(.success(success), to: &record)
    return record.bytes
  }

  /// - Parameter index: how many answers come before it in the record.
  static func decode(_ bytes: Bytes, index: UInt8 = 0) -> CommandOutcome? {
    var record = RecordReader(bytes)
    for _ in 0..<index {
      guard record.byte() == 0 else { return nil }
      _ = record.slice(record.count())
    }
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
    let retry = record.duration()
    failure.retryAfter = hasRetry ? retry : nil
    return record.isDamaged ? nil : .failure(failure)
  }
}
