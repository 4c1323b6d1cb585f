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

/// The messages that one recipient has been sent about one incident.
struct AlertThread: Hashable, Sendable {
  /// The interval of reminders, and how long a problem must be gone before its return is a new incident.
  static let day = TimeSpan.hours(24)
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
