import Definitions
package import Units

/// A fingerprint of why a job has a problem.
package struct AlertCause: Hashable, Sendable {
  package var code: UInt64
  package var error: UInt64

  package init(code: UInt64, error: UInt64) {
    self.code = code
    self.error = error
  }
}

/// The messages that one recipient has been sent about one incident.
package struct AlertThread: Hashable, Sendable {
  /// The interval of reminders, and how long a problem must be gone before its return is a new incident.
  package static let day = TimeSpan.hours(24)
  /// These limits keep an error that is never the same from crowding out other causes.
  private static let maxErrorsPerCode = 8
  private static let maxCauses = 16

  /// Whether the thread can cover several jobs.
  package var isShared = false
  /// The number of messages since the last new cause, and when the last one was sealed.
  package var messages = 0
  package var lastMessage = Instant.epoch
  /// When the last of the thread's unresolved problems ended.
  package var resolved = Instant.epoch
  /// Whether a notification is waiting in the outbox, so that more of them cost no further message.
  package var isCollecting = false
  package var hasSentRecovery = false
  package var isFlapping = false
  package var causes: [AlertCause] = []

  /// Remembers a cause, and returns whether it is new.
  package mutating func learn(_ cause: AlertCause) -> Bool {
    guard !causes.contains(cause), causes.count < AlertThread.maxCauses,
      errorCount(of: cause) < AlertThread.maxErrorsPerCode
    else { return false }
    causes.append(cause)
    return true
  }

  /// Returns the number of known errors that have the same code as the cause.
  package func errorCount(of cause: AlertCause) -> Int { causes.count { $0.code == cause.code } }

  package init(
    isShared: Bool = false, messages: Int = 0, lastMessage: Instant = Instant.epoch,
    resolved: Instant = Instant.epoch, isCollecting: Bool = false, hasSentRecovery: Bool = false,
    isFlapping: Bool = false, causes: [AlertCause] = []
  ) {
    self.isShared = isShared
    self.messages = messages
    self.lastMessage = lastMessage
    self.resolved = resolved
    self.isCollecting = isCollecting
    self.hasSentRecovery = hasSentRecovery
    self.isFlapping = isFlapping
    self.causes = causes
  }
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
