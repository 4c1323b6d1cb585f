import Definitions
import Messages
package import Units

/// The undelivered notifications of one recipient. Sending one message at a time keeps them in order.
package struct Outbox: Sendable {
  /// Waiting notifications with the same key are folded into one.
  package struct FoldKey: Hashable, Sendable {
    package var job: String
    var kind: Int32
    /// Set only for OUTPUT, because the output of one run does not replace that of another, and for
    /// SUMMARY, which also gets a message of its own.
    var run: String
    /// Keeps the notifications about different causes, and about different findings, apart.
    var incident: UInt64

    init(_ notification: JobNotice) {
      (job, kind) = (notification.jobId, notification.kind.rawValue)
      incident = notification.incident.map { IncidentID($0.id).key } ?? 0
      run = notification.kind == .output ? "\(notification.execution) \(notification.host)" : ""
      if notification.kind == .summary { run = "summary" }
      if notification.incident?.jobCount ?? 0 > Outbox.maxJobsPerIncident, !job.isEmpty {
        job = "sample \(Hash128(of: Bytes(job.utf8)).low % Outbox.sampleSize)"
      }
    }

    package var isOutput: Bool { !run.isEmpty }
  }

  /// The notifications of a larger incident are folded into a sample of its jobs, so that they fit in one
  /// message and leave capacity for other causes.
  static let maxJobsPerIncident: UInt32 = 500
  static let sampleSize: UInt64 = 20
  /// A burst of notifications is considered over when none has arrived for this long.
  static let quietTime = TimeSpan.seconds(3)
  /// The number of messages that may be sent in succession within one digest window.
  static let burst: Int64 = 3

  /// When the first and the last of the waiting notifications arrived.
  var firstArrival = Instant.epoch
  var lastArrival = Instant.epoch
  /// When the recipient's full burst is available again. Each digest adds one window.
  var rested = Instant.epoch

  /// The id of the message being sent, or empty if there is none.
  package var messageID = ""
  /// When the first notification of that message arrived.
  var messageSince = Instant.epoch
  package var tries: UInt32 = 0
  package var lastError = ""
  var nextTry = Instant.epoch
  /// Whether the receiver has rejected the full message, so that it is now sent in short form.
  package var isShortened = false

  // The following fields are loaded from other records.
  package var seal: SealNotificationsCommand?
  package var waiting: [FoldKey: UInt64] = [:]
  /// The serial numbers of the notifications being sent, in ascending order.
  package var sending: [UInt64] = []
  /// The notifications that were set aside after the receiver rejected them. They do not delay
  /// other notifications.
  package var rejected: [FoldKey: UInt64] = [:]

  init() {}

  var count: Int { waiting.count + sending.count + rejected.count }
  var oldestArrival: Instant { sending.isEmpty ? firstArrival : messageSince }

  /// The waiting notifications that a digest may contain, oldest first. Each OUTPUT gets its own message.
  package var waitingAlerts: [UInt64] { waiting.filter { !$0.key.isOutput }.values.sorted() }

  /// Returns when the leader must next seal or send a message, or nil if there is nothing to send.
  ///
  /// - Parameter isSeparate: whether the recipient gets separate messages instead of digests.
  func due(window: TimeSpan, isSeparate: Bool) -> Instant? {
    guard sending.isEmpty else { return nextTry }
    guard !waiting.isEmpty else { return nil }
    if isSeparate || waiting.keys.contains(where: \.isOutput) { return firstArrival }
    return digestTime(window: window)
  }

  /// Returns when the waiting alerts have been collected for long enough, and the rate limit allows
  /// another digest.
  package func digestTime(window: TimeSpan) -> Instant {
    let gathered = min(lastArrival + Outbox.quietTime, firstArrival + window)
    return max(gathered, rested - .microseconds(window.microseconds * (Outbox.burst - 1)))
  }

  /// Forgets the message being sent.
  mutating func clearMessage() {
    (messageID, messageSince, tries, lastError, nextTry) = ("", .epoch, 0, "", .epoch)
    (isShortened, seal, sending) = (false, nil, [])
  }

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    for time in [firstArrival, lastArrival, rested, messageSince, nextTry] { record.time(time) }
    record.text(messageID)
    record.number(UInt64(tries))
    record.text(lastError)
    if isShortened { record.flag(true) }
    return record.bytes
  }

  init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    (firstArrival, lastArrival, rested) = (record.time(), record.time(), record.time())
    (messageSince, nextTry) = (record.time(), record.time())
    messageID = record.text()
    tries = UInt32(clamping: record.number())
    lastError = record.text()
    if !record.isAtEnd { isShortened = record.flag() }
    if record.isDamaged { return nil }
  }
}
