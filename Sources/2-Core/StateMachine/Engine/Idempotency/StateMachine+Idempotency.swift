import Definitions
package import Messages
package import Units

extension StateMachine {
  /// Returns the outcome of a command whose key is or may be stored, or nil if the key is new.
  func outcomeOfRepeat(
    _ key: CommandHeader.Idempotency, _ command: Invocation, _ output: inout ApplyOutput
  ) -> CommandOutcome? {
    guard !mutations.contains(.forgetsKeys) else { return nil }
    let candidates = idempotency.candidates(for: key.scope).drop { $0 <= key.checkedThrough }
    guard let record = candidates.last else { return nil }
    if command.kind.has(.namesNewExecutions),
      let last = batches.last(where: { $0.first.index <= record.index })
    {
      delayAnswer(until: last.first, &output)
    }
    let lookup = KeyLookup(
      key: key, candidates: Array(candidates.prefix(PossibleRepeat.maxCandidates)))
    return .deferred(
      .possibleRepeat(PossibleRepeat(command: Command(command.kind, command.item), lookup: lookup)))
  }

  /// Frees the table of keys before a snapshot is loaded, so that a node never holds two tables. No
  /// entry may be applied to this value afterwards.
  public mutating func discardKeys() { idempotency = IdempotencyWindow() }

  /// The number of keys whose memory has been freed since this state was loaded.
  public var freedKeys: Int { idempotency.freedCount }

  package var keyWindow: TimeSpan { .milliseconds(Int64(settings.idempotencyWindow)) }

  /// The maximum number of expired keys that one entry removes from a lane, rounded up to whole
  /// records. This is more than an entry usually adds, so expired keys do not pile up.
  static let expiredKeysPerEntry = 600

  /// The maximum number of keys per lifetime that a full table still admits. Each lifetime has its
  /// own reserve, so that a program with long-lived keys cannot use up the reserve of `clusterctl`.
  static let maxReservedKeys = 20_000

  /// Returns the lane for a new key, or nil if the table is full. Keys are never evicted early to
  /// make space.
  func lane(for key: CommandHeader.Idempotency, of kind: CommandKind) -> KeyLane? {
    let lane = KeyLane(ttl: key.ttl)
    guard keyUsage.isFull else { return lane }
    guard !kind.has(.floods), idempotency.count(in: lane.reserve) < StateMachine.maxReservedKeys
    else { return nil }
    return lane.reserve
  }

  /// When the leader should write an entry just to remove expired keys, which an idle cluster would
  /// otherwise keep counting. It waits a few seconds, so that one entry removes many keys.
  var keyCleanupTime: Instant? {
    guard let end = idempotency.soonestEnd(within: keyWindow) else { return nil }
    return max(end + .seconds(10), time + StateMachine.pauseBetweenSteps)
  }

  mutating func storeAnswer(
    _ key: CommandHeader.Idempotency, in lane: KeyLane, _ kind: CommandKind,
    _ outcome: CommandOutcome, _ output: inout ApplyOutput
  ) {
    guard case .success(var bytes) = outcome else { return }
    // This count includes stale items of the ready index, which a restarted node does not have.
    if kind.answerRules == Execution.rules, var execution = try? Execution(decoding: bytes),
      let reason = execution.waiting?.reason, reason == .behind || reason == .pool
    {
      // The pool may come from `GateTable.awaited`, which a restarted node derives anew.
      if reason == .pool { execution.waiting?.on = [] }
      execution.waiting?.behind = 0
      bytes = execution.encoded()
    }
    // Newer fields and wording are left out, so that all builds store the same bytes unless they render.
    bytes = kind.answerRules?.kept(bytes, at: version) ?? bytes
    guard output.hasRendered, version.follows(.localResponses) else {
      return store(.success(bytes), under: key, in: lane, &output)
    }
    // The response gets its own record, because its size must not decide which keys share one.
    guard entry.room > 0 else { return }
    keyRecords.write(at: time, &output)
    let record = keyRecords.add(key, .success(bytes), isLocal: true, in: lane, id: entry.nextID())
    keyRecords.write(at: time, &output)
    idempotency.insert(key.scope, in: record, lane, at: time)
  }

  mutating func store(
    _ answer: Result<Bytes, Refusal>, under key: CommandHeader.Idempotency, in lane: KeyLane,
    _ output: inout ApplyOutput
  ) {
    guard entry.room > 0 else { return }
    if !keyRecords.hasRoom(for: answer, in: lane) { keyRecords.write(at: time, &output) }
    let record = keyRecords.add(key, answer, in: lane, id: entry.nextID())
    idempotency.insert(key.scope, in: record, lane, at: time)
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

/// The stored response to a command with an idempotency key.
public enum StoredAnswer {
  /// The first byte of a record whose only response was rendered by this node's build.
  private static let localTag: UInt8 = 3

  /// Returns whether the value of a record may differ between nodes, given the first bytes of its key and
  /// its value.
  @inline(__always)
  public static func isLocal(kind: UInt8, _ tag: @autoclosure () -> UInt8?) -> Bool {
    kind == Keys.Kind.answer.rawValue && tag() == localTag
  }

  package static func missing(_ record: RecordID) -> Failure {
    Failure(
      .dataLoss, .internalError,
      "the stored response for this idempotency key (record \(record)) is missing or corrupt")
  }

  static func write(
    _ answer: Result<Bytes, Refusal>, isLocal: Bool = false, to record: inout RecordWriter
  ) {
    switch answer {
    case .success(let bytes):
      record.byte(isLocal ? localTag : 0)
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

  /// - Parameter index: The number of responses that precede this one in the record.
  package static func decode(_ bytes: Bytes, index: UInt8 = 0) -> CommandOutcome? {
    var record = RecordReader(bytes)
    for _ in 0..<index {
      guard record.byte() == 0 else { return nil }
      _ = record.slice(record.count())
    }
    switch record.byte() {
    case 0, localTag:
      let body = record.blob()
      return record.isDamaged ? nil : .success(body)
    case 2:
      let refusal = Refusal(from: &record)
      return record.isDamaged ? nil : refusal.map { .refused($0) }
    default: return decodeFailure(&record)
    }
  }

  /// Decodes a failure with its message, as stored up to machine version 2.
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
