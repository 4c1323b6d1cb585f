import Messages
import Units

/// The undelivered notices of one recipient. One message at a time keeps them in order.
struct Outbox: Sendable {
  /// Waiting notices with the same key are folded into one.
  struct FoldKey: Hashable, Sendable {
    var job: String
    var kind: Int32

    init(_ notice: JobNotice) { (job, kind) = (notice.jobId, notice.kind.rawValue) }
  }

  /// A storm has ended when no notice has come for this long.
  static let quietTime = Timeout.seconds(3)
  /// The messages that may follow each other within one window.
  static let burst: Int64 = 3

  /// Of the waiting notices.
  var firstArrival = Instant.epoch
  var lastArrival = Instant.epoch
  /// When it has its whole burst again. Each message adds a window.
  var rested = Instant.epoch

  /// Of the message under way; empty without one.
  var messageID = ""
  /// When its first notice arrived.
  var messageSince = Instant.epoch
  var tries: UInt32 = 0
  var lastError = ""
  var nextTry = Instant.epoch

  // These come from other records.
  var seal: SealNoticesCommand?
  var waiting: [FoldKey: UInt64] = [:]
  /// Ascending.
  var sending: [UInt64] = []

  init() {}

  var count: Int { waiting.count + sending.count }
  var oldestArrival: Instant { sending.isEmpty ? firstArrival : messageSince }

  /// When the leader has to seal or to send; nil if it is empty.
  func due(window: Timeout) -> Instant? {
    guard sending.isEmpty else { return nextTry }
    guard !waiting.isEmpty else { return nil }
    let gathered = min(lastArrival + Outbox.quietTime, firstArrival + window)
    return max(gathered, rested - .microseconds(window.microseconds * (Outbox.burst - 1)))
  }

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    for time in [firstArrival, lastArrival, rested, messageSince, nextTry] { record.time(time) }
    record.text(messageID)
    record.number(UInt64(tries))
    record.text(lastError)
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
    if record.isDamaged { return nil }
  }
}
