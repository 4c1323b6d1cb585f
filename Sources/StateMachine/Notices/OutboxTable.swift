import Messages
import Units

/// The notices by serial number, and the outboxes of those that are undelivered. At a bound, notices
/// are folded: they lose details, and the sum of their counts stays.
struct OutboxTable: Sendable {
  static let maxPerMessage = 1_000
  static let maxWaitingPerRecipient = 2_000
  static let maxUndelivered = 20_000
  /// What a recipient may have even when others have used up `maxUndelivered`.
  static let minWaitingPerRecipient = 10
  static let maxRecipients = 2_000
  static let maxEnded = 2_000
  /// Has the notices for recipients beyond `maxRecipients`. They are listed, and not sent.
  static let otherRecipients = "(others)"

  private(set) var notices: [UInt64: JobNotice] = [:]
  /// Recipients are ASCII, so their order is that of their bytes.
  private(set) var byRecipient: [String: Outbox] = [:]
  /// The delivered and discarded notices, by their end.
  private var ended = TimerHeap()
  private var lastSerial: UInt64 = 0
  private(set) var deliveredCount: UInt64 = 0
  private(set) var failedTries: UInt64 = 0

  var undeliveredCount: Int { notices.count - ended.items.count }

  private subscript(recipient: String) -> Outbox {
    _read { yield byRecipient[recipient, default: Outbox()] }
    _modify { yield &byRecipient[recipient, default: Outbox()] }
  }

  // MARK: Changes

  mutating func add(
    _ notice: JobNotice, for recipient: String, at time: Instant, _ output: inout ApplyOutput
  ) {
    let hasOutbox = byRecipient[recipient] != nil || byRecipient.count < OutboxTable.maxRecipients
    let recipient = hasOutbox ? recipient : OutboxTable.otherRecipients
    let capacity =
      undeliveredCount < OutboxTable.maxUndelivered
      ? OutboxTable.maxWaitingPerRecipient : OutboxTable.minWaitingPerRecipient
    var notice = notice
    if self[recipient].waiting.count >= capacity,
      self[recipient].waiting[Outbox.FoldKey(notice)] == nil
    {
      notice = JobNotice(
        kind: notice.kind, time: notice.time, count: notice.count, firstTime: notice.firstTime)
    }
    if self[recipient].waiting.isEmpty { self[recipient].firstArrival = time }
    self[recipient].lastArrival = time
    // The folded notice gets a new number, so that a job's last notice tells how it stands.
    lastSerial += 1
    let serial = lastSerial
    if let older = self[recipient].waiting.updateValue(serial, forKey: Outbox.FoldKey(notice)),
      let folded = remove(older, &output)
    {
      notice.count += folded.count
      notice.firstTime = folded.firstTime
    }
    notices[serial] = notice
    update(serial, &output) {
      ($0.id, $0.recipient) = (RecordID(serial).text, recipient)
      ($0.state, $0.messageId) = (.waiting, "")
    }
    write(recipient, &output)
  }

  /// Does nothing while a message is under way.
  mutating func seal(
    _ command: SealNoticesCommand, id: String, at time: Instant, window: Timeout,
    _ output: inout ApplyOutput
  ) {
    var outbox = self[command.recipient]
    guard outbox.sending.isEmpty, !outbox.waiting.isEmpty else { return }
    for (key, serial) in outbox.waiting.sorted(by: { $0.value < $1.value })
      .prefix(OutboxTable.maxPerMessage)
    {
      outbox.waiting[key] = nil
      outbox.sending.append(serial)
      update(serial, &output) { ($0.state, $0.messageId) = (.sending, id) }
    }
    (outbox.seal, outbox.messageID) = (command, id)
    (outbox.messageSince, outbox.nextTry) = (outbox.firstArrival, time)
    outbox.rested = max(outbox.rested, time) + window
    self[command.recipient] = outbox
    output.put(OutboxTable.key(.noticeMessage, command.recipient), command.encoded())
    write(command.recipient, &output)
  }

  /// - Parameter delay: until the next try, if this one failed.
  mutating func settle(
    _ command: SettleNoticesCommand, at time: Instant, delay: Timeout, _ output: inout ApplyOutput
  ) {
    let recipient = command.recipient
    guard byRecipient[recipient]?.messageID == command.messageID else { return }
    if let error = command.error {
      guard self[recipient].tries == command.tries else { return }
      failedTries += 1
      self[recipient].tries &+= 1
      self[recipient].lastError = error
      self[recipient].nextTry = time + delay
      return write(recipient, &output)
    }
    let outbox = self[recipient]
    for serial in outbox.sending {
      deliveredCount += notices[serial]?.count ?? 0
      end(serial, as: .delivered, tries: outbox.tries &+ 1, at: time, &output)
    }
    var next = Outbox()
    (next.firstArrival, next.lastArrival) = (outbox.firstArrival, outbox.lastArrival)
    (next.rested, next.waiting) = (outbox.rested, outbox.waiting)
    self[recipient] = next
    output.delete(OutboxTable.key(.noticeMessage, recipient))
    write(recipient, &output)
    removeIdle(at: time, &output)
  }

  /// An empty outbox only remembers its pace, which counts for less than room for other recipients.
  private mutating func removeIdle(at time: Instant, _ output: inout ApplyOutput) {
    let isCrowded = byRecipient.count > OutboxTable.maxRecipients / 2
    let idle = byRecipient.filter { $0.value.count == 0 && (isCrowded || $0.value.rested <= time) }
    for recipient in idle.keys.sorted() { _ = close(recipient, &output) }
  }

  /// Returns how many notices it had.
  mutating func discard(_ recipient: String, at time: Instant, _ output: inout ApplyOutput) -> Int {
    let serials = close(recipient, &output)
    for serial in serials { end(serial, as: .discarded, tries: 0, at: time, &output) }
    return serials.count
  }

  /// Gives what has waited under the name of a channel to its addresses.
  mutating func forward(
    _ channel: String, to addresses: [String], at time: Instant, _ output: inout ApplyOutput
  ) {
    let addresses = Set(addresses).sorted()
    for serial in close(channel, &output) {
      guard let notice = remove(serial, &output) else { continue }
      for address in addresses { add(notice, for: address, at: time, &output) }
    }
  }

  /// Ends a recipient's backoff and its pace, since what caused them may have changed.
  mutating func wake(_ recipient: String, at time: Instant, _ output: inout ApplyOutput) {
    guard max(self[recipient].nextTry, self[recipient].rested) > time else { return }
    self[recipient].nextTry = time
    self[recipient].rested = time
    write(recipient, &output)
  }

  /// Removes an outbox, and returns its notices in order.
  private mutating func close(_ recipient: String, _ output: inout ApplyOutput) -> [UInt64] {
    guard let outbox = byRecipient.removeValue(forKey: recipient) else { return [] }
    output.delete(OutboxTable.key(.outbox, recipient))
    if outbox.seal != nil { output.delete(OutboxTable.key(.noticeMessage, recipient)) }
    return outbox.sending + outbox.waiting.values.sorted()
  }

  private mutating func end(
    _ serial: UInt64, as state: JobNotice.State, tries: UInt32, at time: Instant,
    _ output: inout ApplyOutput
  ) {
    update(serial, &output) { ($0.state, $0.tries, $0.endTime) = (state, tries, time) }
    ended.insert(time, RecordID(serial), 0)
    guard ended.items.count > OutboxTable.maxEnded, let oldest = ended.first else { return }
    ended.removeFirst()
    _ = remove(oldest.id.rawValue, &output)
  }

  // MARK: Records

  private static func key(_ kind: Keys.Kind, _ recipient: String) -> Bytes {
    [kind.rawValue] + recipient.utf8
  }

  private mutating func update(
    _ serial: UInt64, _ output: inout ApplyOutput, _ change: (inout JobNotice) -> Void
  ) {
    guard var notice = notices[serial] else { return }
    change(&notice)
    notices[serial] = notice
    output.put(Keys.key(.notice, serial), notice.encoded())
  }

  private mutating func remove(_ serial: UInt64, _ output: inout ApplyOutput) -> JobNotice? {
    output.delete(Keys.key(.notice, serial))
    return notices.removeValue(forKey: serial)
  }

  /// Writes an outbox, and the counters.
  private func write(_ recipient: String, _ output: inout ApplyOutput) {
    output.put(OutboxTable.key(.outbox, recipient), self[recipient].encoded())
    var record = RecordWriter()
    record.byte(1)
    for count in [lastSerial, deliveredCount, failedTries] { record.number(count) }
    output.put(Keys.key(.noticeCounts), record.bytes)
  }

  mutating func load(_ kind: Keys.Kind, _ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    switch kind {
    case .noticeCounts:
      var record = RecordReader(value)
      guard record.byte() == 1 else { return false }
      (lastSerial, deliveredCount, failedTries) = (
        record.number(), record.number(), record.number()
      )
      return !record.isDamaged
    case .outbox:
      guard let recipient = key.text(), let outbox = Outbox(value) else { return false }
      byRecipient[recipient] = outbox
    case .noticeMessage:
      guard let seal = SealNoticesCommand(value[...]) else { return false }
      self[seal.recipient].seal = seal
    default:
      guard let serial = key.number(), let notice = try? JobNotice(decoding: value) else {
        return false
      }
      notices[serial] = notice
      switch notice.state {
      case .waiting: self[notice.recipient].waiting[Outbox.FoldKey(notice)] = serial
      case .sending: self[notice.recipient].sending.append(serial)
      default: ended.insert(notice.endTime ?? .epoch, RecordID(serial), 0)
      }
    }
    return true
  }

  var memoryLines: [String] {
    var lines = ["outboxes \(lastSerial) \(deliveredCount) \(failedTries) \(undeliveredCount)"]
    for (recipient, outbox) in byRecipient.sorted(by: { $0.key < $1.key }) {
      let hash = Hash128(of: outbox.encoded() + (outbox.seal?.encoded() ?? []))
      lines.append(
        "outbox \(recipient) \(hash) \(outbox.sending) \(outbox.waiting.values.sorted())")
    }
    return lines
      + notices.keys.sorted().map { "notice \(Hash128(of: notices[$0]?.encoded() ?? []))" }
  }
}
