import Definitions
package import Messages
import Units

/// The notifications, keyed by serial number, and the outboxes that hold the undelivered ones. When
/// a limit is reached, notifications are folded together: details are lost, but the total count is
/// preserved.
package struct OutboxTable: Sendable {
  package static let maxPerMessage = 1_000
  static let maxWaitingPerRecipient = 2_000
  /// Beyond this limit, a job's newest waiting OUTPUT notification is folded into the next one.
  static let maxOutputsPerJob = 100
  static let maxRejectedPerRecipient = 1_000
  static let maxUndelivered = 20_000
  /// The number of waiting notifications that a recipient may have even when others have used up
  /// `maxUndelivered`.
  static let minWaitingPerRecipient = 10
  static let maxRecipients = 2_000
  static let maxEnded = 2_000
  /// The placeholder recipient for notifications to recipients beyond `maxRecipients`. They are
  /// listed, but never sent.
  static let otherRecipients = "(others)"

  package private(set) var notifications: [UInt64: JobNotice] = [:]
  /// The outbox of each recipient. Recipients are ASCII, so they sort in byte order.
  package private(set) var byRecipient: [String: Outbox] = [:]
  /// The delivered, discarded and superseded notifications, ordered by end time.
  private var ended = TimerHeap()
  private(set) var lastSerial: UInt64 = 0
  private(set) var deliveredCount: UInt64 = 0
  private(set) var failedTries: UInt64 = 0

  var undeliveredCount: Int { notifications.count - ended.items.count }

  private subscript(recipient: String) -> Outbox {
    _read { yield byRecipient[recipient, default: Outbox()] }
    _modify { yield &byRecipient[recipient, default: Outbox()] }
  }

  // MARK: Changes

  mutating func add(
    _ notification: JobNotice, for recipient: String, at time: Instant, _ output: inout ApplyOutput
  ) {
    let hasOutbox = byRecipient[recipient] != nil || byRecipient.count < OutboxTable.maxRecipients
    let recipient = hasOutbox ? recipient : OutboxTable.otherRecipients
    let capacity =
      undeliveredCount < OutboxTable.maxUndelivered
      ? OutboxTable.maxWaitingPerRecipient : OutboxTable.minWaitingPerRecipient
    var notification = notification
    var older = self[recipient].waiting[Outbox.FoldKey(notification)]
    if older == nil, notification.kind == .output {
      older = takeOutput(toFoldInto: notification, of: recipient, capacity: capacity)
    }
    // OUTPUT notifications leave part of the capacity free for alerts.
    let limit = notification.kind == .output ? capacity * 3 / 4 : capacity
    if older == nil, self[recipient].waiting.count >= limit {
      notification = notification.withoutJob
    }
    if self[recipient].waiting.isEmpty { self[recipient].firstArrival = time }
    if notification.kind != .output { self[recipient].lastArrival = time }
    // The folded notification gets a new number, so that a job's last notification always reflects
    // its current state.
    lastSerial += 1
    let serial = lastSerial
    older =
      self[recipient].waiting.updateValue(serial, forKey: Outbox.FoldKey(notification)) ?? older
    if let older, let folded = remove(older, &output) { notification.absorb(folded) }
    notifications[serial] = notification
    update(serial, &output) {
      ($0.id, $0.recipient) = (RecordID(serial).text, recipient)
      $0.markWaiting()
    }
    write(recipient, &output)
  }

  /// If the backlog is too long for another OUTPUT notification of this job, removes the job's
  /// newest one from the waiting notifications and returns its number.
  private mutating func takeOutput(
    toFoldInto notification: JobNotice, of recipient: String, capacity: Int
  ) -> UInt64? {
    let own = self[recipient].waiting.filter { $0.key.isOutput && $0.key.job == notification.jobId }
    guard
      own.count >= OutboxTable.maxOutputsPerJob || self[recipient].waiting.count >= capacity / 2,
      let newest = own.max(by: { $0.value < $1.value })
    else { return nil }
    return self[recipient].waiting.removeValue(forKey: newest.key)
  }

  /// Moves waiting notifications into a message. Does nothing while another message is being sent.
  ///
  /// - Parameter isSeparate: whether the recipient gets separate messages instead of digests.
  mutating func seal(
    _ command: SealNotificationsCommand, id: String, at time: Instant, window: TimeSpan,
    isSeparate: Bool,
    _ output: inout ApplyOutput
  ) {
    var outbox = self[command.recipient]
    let isDigest = command.single == 0 && !isSeparate
    // A single notification may have been folded into a newer one since the leader chose it.
    var serials =
      outbox.waiting.values.contains(command.single)
      ? [command.single] : Array(outbox.waitingAlerts.prefix(isDigest ? Self.maxPerMessage : 1))
    // A later alert waits for the next message, which has its log. One that keeps being folded cannot.
    serials.removeAll {
      command.lastPlanned != 0 && $0 > command.lastPlanned && notifications[$0]?.count ?? 0 <= 1
    }
    guard outbox.sending.isEmpty, !serials.isEmpty else { return }
    for serial in serials {
      guard let notification = notifications[serial] else { continue }
      outbox.waiting[Outbox.FoldKey(notification)] = nil
      outbox.sending.append(serial)
      let changes = command.details.first { $0.execution == notification.execution }?.changes
      update(serial, &output) {
        ($0.state, $0.messageId) = (.sending, id)
        if $0.kind == .failed { $0.changes = changes }
      }
    }
    (outbox.seal, outbox.messageID) = (command, id)
    (outbox.messageSince, outbox.nextTry) = (outbox.firstArrival, time)
    if isDigest { outbox.rested = max(outbox.rested, time) + window }
    self[command.recipient] = outbox
    output.put(OutboxTable.key(.notificationMessage, command.recipient), command.encoded())
    write(command.recipient, &output)
  }

  /// Records the result of a delivery attempt.
  ///
  /// - Parameter delay: the time until the next attempt, if this one failed.
  mutating func settle(
    _ command: SettleNotificationsCommand, at time: Instant, delay: TimeSpan,
    _ output: inout ApplyOutput
  ) {
    let recipient = command.recipient
    guard let outbox = byRecipient[recipient], outbox.messageID == command.messageID else { return }
    if let error = command.error {
      guard outbox.tries == command.tries else { return }
      failedTries += 1
      guard command.isRejected, outbox.isShortened else {
        self[recipient].tries &+= 1
        self[recipient].lastError = error
        self[recipient].nextTry = time + (command.isRejected ? command.retryDelay : delay)
        if command.isRejected { self[recipient].isShortened = true }
        return write(recipient, &output)
      }
      for serial in outbox.sending { setAside(serial, tries: outbox.tries &+ 1, error, &output) }
    } else {
      for (key, serial) in superseded(in: outbox) {
        self[recipient].rejected[key] = nil
        end(serial, as: .superseded, tries: notifications[serial]?.tries ?? 0, at: time, &output)
      }
      for serial in outbox.sending {
        deliveredCount += notifications[serial]?.count ?? 0
        notifications[serial]?.shortened = outbox.isShortened
        if outbox.isShortened { notifications[serial]?.lastError = outbox.lastError }
        end(serial, as: .delivered, tries: outbox.tries &+ 1, at: time, &output)
      }
    }
    self[recipient].clearMessage()
    output.delete(OutboxTable.key(.notificationMessage, recipient))
    write(recipient, &output)
    removeIdle(at: time, &output)
  }

  /// Keeps a rejected notification as undelivered, but outside the queue of waiting ones.
  private mutating func setAside(
    _ serial: UInt64, tries: UInt32, _ error: String, _ output: inout ApplyOutput
  ) {
    guard var notification = notifications[serial] else { return }
    let recipient = notification.recipient
    let capacity =
      undeliveredCount < OutboxTable.maxUndelivered / 2
      ? OutboxTable.maxRejectedPerRecipient : OutboxTable.minWaitingPerRecipient
    if self[recipient].rejected.count >= capacity,
      self[recipient].rejected[Outbox.FoldKey(notification)] == nil
    {
      notification = notification.withoutJob
    }
    (notification.state, notification.tries, notification.lastError) = (.rejected, tries, error)
    notification.shortened = true
    update(serial, &output) { $0 = notification }
    let key = Outbox.FoldKey(notification)
    self[recipient].rejected[key] = fold(serial, with: self[recipient].rejected[key], &output)
  }

  /// Returns the rejected notifications that the message being sent makes obsolete, oldest first.
  private func superseded(in outbox: Outbox) -> [(key: Outbox.FoldKey, value: UInt64)] {
    guard !outbox.rejected.isEmpty else { return [] }
    let sending = Dictionary(grouping: outbox.sending) { notifications[$0]?.source ?? "" }
    return outbox.rejected.filter { _, serial in
      guard let old = notifications[serial], !old.source.isEmpty else { return false }
      return sending[old.source, default: []].contains {
        $0 > serial && notifications[$0]?.kind.supersedes(old.kind) == true
      }
    }.sorted { $0.value < $1.value }
  }

  /// Removes empty outboxes. They only remember the rate limit, which matters less than capacity
  /// for other recipients.
  private mutating func removeIdle(at time: Instant, _ output: inout ApplyOutput) {
    let isCrowded = byRecipient.count > OutboxTable.maxRecipients / 2
    let idle = byRecipient.filter { $0.value.count == 0 && (isCrowded || $0.value.rested <= time) }
    for recipient in idle.keys.sorted() { _ = close(recipient, &output) }
  }

  /// Discards all undelivered notifications of a recipient, and returns how many there were.
  mutating func discard(_ recipient: String, at time: Instant, _ output: inout ApplyOutput) -> Int {
    let serials = close(recipient, &output)
    for serial in serials { end(serial, as: .discarded, tries: 0, at: time, &output) }
    return serials.count
  }

  /// Removes a waiting notification as if it had never been queued.
  mutating func withdraw(_ serial: UInt64, _ output: inout ApplyOutput) {
    guard let notification = remove(serial, &output) else { return }
    self[notification.recipient].waiting[Outbox.FoldKey(notification)] = nil
  }

  /// Discards only the rejected notifications, and returns how many there were.
  mutating func discardRejected(_ recipient: String, at time: Instant, _ output: inout ApplyOutput)
    -> Int
  {
    let serials = self[recipient].rejected.values.sorted()
    guard !serials.isEmpty else { return 0 }
    self[recipient].rejected = [:]
    for serial in serials { end(serial, as: .discarded, tries: 0, at: time, &output) }
    removeIdle(at: time, &output)
    return serials.count
  }

  /// Retries rejected output, which no later notification supersedes, or discards it after three days.
  mutating func retryOutput(of recipient: String, at time: Instant, _ output: inout ApplyOutput) {
    for (key, serial) in self[recipient].rejected.sorted(by: { $0.value < $1.value }) {
      let age = time - (notifications[serial]?.time ?? time)
      guard key.isOutput, age >= .hours(12) else { continue }
      self[recipient].rejected[key] = nil
      if age < .hours(72) {
        requeue(serial, at: time, &output)
      } else {
        end(serial, as: .discarded, tries: notifications[serial]?.tries ?? 0, at: time, &output)
      }
    }
  }

  /// Forwards the notifications that were waiting under a channel's name to its email addresses.
  mutating func forward(
    _ channel: String, to addresses: [String], at time: Instant, _ output: inout ApplyOutput
  ) {
    let addresses = Set(addresses).sorted()
    for serial in close(channel, &output) {
      guard let notification = remove(serial, &output) else { continue }
      for address in addresses { add(notification, for: address, at: time, &output) }
    }
  }

  /// Resets a recipient's backoff and rate limit, and queues its rejected notifications again,
  /// because the cause of the failures may have been fixed.
  mutating func wake(_ recipient: String, at time: Instant, _ output: inout ApplyOutput) {
    // A rejected alert must not arrive after a newer one that is already being sent.
    let outdated = Set(superseded(in: self[recipient]).map(\.value))
    for (key, serial) in self[recipient].rejected.sorted(by: { $0.value < $1.value })
    where !outdated.contains(serial) {
      self[recipient].rejected[key] = nil
      requeue(serial, at: time, &output)
    }
    guard max(self[recipient].nextTry, self[recipient].rested) > time else { return }
    self[recipient].nextTry = time
    self[recipient].rested = time
    write(recipient, &output)
  }

  /// Breaks up the digest being sent, for a channel that no longer accepts digests.
  mutating func unsealDigest(_ recipient: String, at time: Instant, _ output: inout ApplyOutput) {
    let serials = self[recipient].sending
    guard serials.count > 1 else { return }
    self[recipient].clearMessage()
    output.delete(OutboxTable.key(.notificationMessage, recipient))
    for serial in serials { requeue(serial, at: time, &output) }
  }

  /// Queues a notification again under its old number, so that it stays ahead of newer ones.
  private mutating func requeue(_ serial: UInt64, at time: Instant, _ output: inout ApplyOutput) {
    guard let notification = notifications[serial] else { return }
    let (recipient, key) = (notification.recipient, Outbox.FoldKey(notification))
    if self[recipient].waiting.isEmpty { self[recipient].firstArrival = time }
    update(serial, &output) { $0.markWaiting() }
    self[recipient].waiting[key] = fold(serial, with: self[recipient].waiting[key], &output)
    write(recipient, &output)
  }

  /// Folds the older of two notifications into the newer, and returns the number of the newer.
  private mutating func fold(_ serial: UInt64, with other: UInt64?, _ output: inout ApplyOutput)
    -> UInt64
  {
    guard let other, let older = remove(min(serial, other), &output) else { return serial }
    update(max(serial, other), &output) { $0.absorb(older) }
    return max(serial, other)
  }

  /// Removes an outbox, and returns the numbers of its notifications in order.
  private mutating func close(_ recipient: String, _ output: inout ApplyOutput) -> [UInt64] {
    guard let outbox = byRecipient.removeValue(forKey: recipient) else { return [] }
    output.delete(OutboxTable.key(.outbox, recipient))
    if outbox.seal != nil { output.delete(OutboxTable.key(.notificationMessage, recipient)) }
    return (outbox.sending + outbox.waiting.values + outbox.rejected.values).sorted()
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
    guard var notification = notifications[serial] else { return }
    change(&notification)
    notifications[serial] = notification
    output.put(Keys.key(.notification, serial), notification.encoded())
  }

  private mutating func remove(_ serial: UInt64, _ output: inout ApplyOutput) -> JobNotice? {
    output.delete(Keys.key(.notification, serial))
    return notifications.removeValue(forKey: serial)
  }

  /// Writes an outbox and the counters.
  private func write(_ recipient: String, _ output: inout ApplyOutput) {
    output.put(OutboxTable.key(.outbox, recipient), self[recipient].encoded())
    var record = RecordWriter()
    record.byte(1)
    for count in [lastSerial, deliveredCount, failedTries] { record.number(count) }
    output.put(Keys.key(.notificationCounts), record.bytes)
  }

  mutating func load(_ kind: Keys.Kind, _ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    switch kind {
    case .notificationCounts:
      var record = RecordReader(value)
      guard record.byte() == 1 else { return false }
      (lastSerial, deliveredCount, failedTries) = (
        record.number(), record.number(), record.number()
      )
      return !record.isDamaged
    case .outbox:
      guard let recipient = key.text(), let outbox = Outbox(value) else { return false }
      byRecipient[recipient] = outbox
    case .notificationMessage:
      guard let seal = SealNotificationsCommand(value[...]) else { return false }
      self[seal.recipient].seal = seal
    default:
      guard let serial = key.number(), let notification = try? JobNotice(decoding: value) else {
        return false
      }
      notifications[serial] = notification
      switch notification.state {
      case .waiting: self[notification.recipient].waiting[Outbox.FoldKey(notification)] = serial
      case .sending: self[notification.recipient].sending.append(serial)
      case .rejected: self[notification.recipient].rejected[Outbox.FoldKey(notification)] = serial
      default: ended.insert(notification.endTime ?? .epoch, RecordID(serial), 0)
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
      if !outbox.rejected.isEmpty { lines.append("rejected \(outbox.rejected.values.sorted())") }
    }
    return lines
      + notifications.keys.sorted().map {
        "notice \(Hash128(of: notifications[$0]?.encoded() ?? []))"
      }
  }

  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for recipient in byRecipient.keys.sorted() {
      rewind.clamp(&self[recipient].firstArrival)
      rewind.clamp(&self[recipient].lastArrival)
      rewind.clamp(&self[recipient].messageSince)
      rewind.shift(&self[recipient].rested)
      rewind.shift(&self[recipient].nextTry)
      write(recipient, &output)
    }
    let old = ended.items.sorted { $0.id < $1.id }
    ended = TimerHeap()
    for item in old {
      if item.when > rewind.to { update(item.id.rawValue, &output) { $0.endTime = rewind.to } }
      ended.insert(min(item.when, rewind.to), item.id, 0)
    }
  }
}

extension JobNotice {
  /// The ID of the job or the finding that the notification is about.
  fileprivate var source: String { jobId.isEmpty ? incident?.id ?? "" : jobId }

  /// The reduced form of a notification, which is used when the backlog is full.
  fileprivate var withoutJob: JobNotice {
    JobNotice(
      id: id, kind: kind, time: time, count: count, firstTime: firstTime, recipient: recipient)
  }

  fileprivate mutating func markWaiting() {
    (state, messageId, tries, lastError, shortened) = (.waiting, "", 0, "", false)
  }

  /// Makes this notification stand for an older one too.
  fileprivate mutating func absorb(_ older: JobNotice) {
    count += older.count
    firstTime = older.firstTime
    // The result is not a reminder if the recipient has not yet received the original notification.
    reminder = reminder && older.reminder
  }
}

extension NotifyPolicy.Kind {
  /// Whether a notification of this kind makes an earlier one about the same job obsolete. Output and
  /// requests for approval concern a single run, so nothing replaces them.
  fileprivate func supersedes(_ earlier: NotifyPolicy.Kind) -> Bool {
    let pair = [self, earlier]
    return !pair.contains(.output) && !pair.contains(.approvalWanted)
      && (self == earlier || pair.contains(.recovered))
  }
}
