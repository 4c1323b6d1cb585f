import Units

/// A fingerprint of why a job has a problem.
struct AlertCause: Hashable, Sendable {
  var code: UInt64
  var error: UInt64
}

extension AlertCause {
  private static let separators = Bytes(#""',;=()[]{}"#.utf8)
  private static let statusLabels = ["http", "status", "code", "err", "signal"]

  /// Ignores the words of the error that contain a digit, because times, process IDs and temporary
  /// names differ from run to run. A status code, as in `HTTP 404`, is kept.
  init(_ code: String, error: String = "", exitCode: Int32 = 0) {
    func isDigit(_ byte: UInt8) -> Bool { byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9") }
    var (kept, followsLabel) = (Bytes("\(exitCode) ".utf8), false)
    let words = Bytes(error.utf8).split { $0 <= UInt8(ascii: " ") || Self.separators.contains($0) }
    for word in words {
      let digits = word.count(where: isDigit)
      let isStatus = followsLabel && digits <= 3 && word.count <= digits + 1
      if digits == 0 || isStatus { kept += word }
      let lowercased = word.map { $0 | 0x20 }
      followsLabel = Self.statusLabels.contains { lowercased.starts(with: $0.utf8) }
    }
    self.init(code: Hash128(of: Bytes(code.utf8)).low, error: Hash128(of: kept).low)
  }
}

/// The messages that one recipient has been sent about one incident. It decides when the next one may
/// follow.
struct AlertThread: Hashable, Sendable {
  /// The interval of reminders, and how long a problem must be gone before its return is a new incident.
  static let day = TimeSpan.hours(24)
  /// How long the further jobs of a shared incident are collected for its second message.
  private static let updateDelay = TimeSpan.hours(1)
  /// How long a recovery waits at least for those of the incident's other jobs.
  private static let recoveryDelay = TimeSpan.minutes(15)
  /// A problem that was announced more recently than this is not repeated beside the news of other jobs.
  private static let repeatDelay = TimeSpan.hours(2)
  /// These limits keep an error that is never the same from crowding out other causes.
  private static let maxErrorsPerCode = 8
  private static let maxCauses = 16

  /// Whether the thread can cover several jobs.
  var isShared = false
  /// The number of messages since the last new cause, and when the last one was sealed.
  var messages = 0
  var lastMessage = Instant.epoch
  /// When the last of the thread's unresolved problems ended.
  var resolved = Instant.epoch
  /// Whether a notification is waiting in the outbox, so that more of them cost no further message.
  var isCollecting = false
  var hasSentRecovery = false
  var isFlapping = false
  var causes: [AlertCause] = []

  /// When more news about a known cause may be sent. Of the first day's three messages, the last is
  /// reserved for the recovery.
  var nextUpdate: Instant {
    if messages == 0 || isCollecting { return .epoch }
    if messages > 1 { return lastMessage + AlertThread.day }
    return isShared ? lastMessage + AlertThread.updateDelay : .epoch
  }

  /// Returns whether the message that is being collected must repeat a problem last announced at `sent`.
  /// Every message postpones the reminders by a day, so it has to take their place.
  func mustRepeat(sent: Instant, at time: Instant) -> Bool {
    isShared && isCollecting && sent <= lastMessage && sent + AlertThread.repeatDelay <= time
  }

  /// Returns when the recovery from a problem that ended at `end` may be sent.
  ///
  /// - Parameter isLast: whether the thread has no unresolved problem left.
  func recoveryTime(after end: Instant, isLast: Bool) -> Instant {
    if messages == 0 { return end }
    // Counting from `resolved` makes the recoveries of all jobs due together.
    if isLast { return isFlapping ? max(end, resolved) + AlertThread.day : end }
    return max(end + (isFlapping ? AlertThread.day : AlertThread.recoveryDelay), nextUpdate)
  }

  /// Remembers a cause, and returns whether it is new.
  mutating func learn(_ cause: AlertCause) -> Bool {
    guard !causes.contains(cause), causes.count < AlertThread.maxCauses,
      errorCount(of: cause) < AlertThread.maxErrorsPerCode
    else { return false }
    causes.append(cause)
    return true
  }

  /// Returns the number of known errors that have the same code as the cause.
  func errorCount(of cause: AlertCause) -> Int { causes.count { $0.code == cause.code } }
}

extension AlertThread {
  init(from record: inout RecordReader) {
    self.init(
      isShared: record.flag(), messages: record.count(), lastMessage: record.time(),
      resolved: record.time(),
      isCollecting: record.flag(), hasSentRecovery: record.flag(), isFlapping: record.flag())
    causes = zip(record.numbers(), record.numbers()).map { AlertCause(code: $0, error: $1) }
  }

  func write(to record: inout RecordWriter) {
    record.flag(isShared)
    record.number(messages)
    record.time(lastMessage)
    record.time(resolved)
    for flag in [isCollecting, hasSentRecovery, isFlapping] { record.flag(flag) }
    record.numbers(causes.map(\.code))
    record.numbers(causes.map(\.error))
  }
}
