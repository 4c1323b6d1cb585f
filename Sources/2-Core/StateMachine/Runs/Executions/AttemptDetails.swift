import Definitions
package import Messages
import Units

/// The details that a worker reports about an attempt, apart from its outcome.
package struct AttemptDetails: Hashable, Sendable {
  var signal: UInt32 = 0
  var reason = ""
  var handlerVersion = ""
  var duration = TimeSpan.zero
  var cpuTime = TimeSpan.zero
  var peakMemory: UInt64 = 0
  var unenforced: [String] = []
  var logBytes: UInt64 = 0
  var logDroppedBytes: UInt64 = 0
  /// Whether the log contains only the worker's own messages.
  var hasNoOutput = false
  package var host = ""
  var retryDelay = TimeSpan.zero

  /// A bit in the attempt's outcome byte. If it is set, the details follow at the end of the
  /// attempt.
  static let mark: UInt8 = 0x80
  /// Longer texts and lists are truncated, because refusing the report would lose the attempt's
  /// outcome.
  static let maxTextBytes = 256
  static let maxUnenforced = 16
  /// Flag bits above the signal number. `hostMark` means that the host follows the other fields.
  private static let hostMark: UInt64 = 1 << 32
  private static let delayMark: UInt64 = 1 << 33
  private static let noOutputMark: UInt64 = 1 << 40

  init() {}

  init(_ report: AttemptReport?, signal: UInt32 = 0, reason: String = "") {
    self.signal = signal
    self.reason = reason.prefix(bytes: AttemptDetails.maxTextBytes)
    guard let report else { return }
    duration = max(report.duration ?? .zero, .zero)
    cpuTime = max(report.cpuTime ?? .zero, .zero)
    peakMemory = report.peakMemoryBytes
    unenforced = report.unenforced.prefix(AttemptDetails.maxUnenforced).map {
      $0.prefix(bytes: AttemptDetails.maxTextBytes)
    }
    logBytes = report.logBytes
    logDroppedBytes = report.logDroppedBytes
    hasNoOutput = report.noOutput
  }

  var isEmpty: Bool { self == AttemptDetails() }

  func write(to record: inout RecordWriter) {
    let delayMark = retryDelay == .zero ? 0 : AttemptDetails.delayMark
    let marks = delayMark | (hasNoOutput ? AttemptDetails.noOutputMark : 0)
    record.number(UInt64(signal) | marks | (host.isEmpty ? 0 : AttemptDetails.hostMark))
    record.text(reason)
    record.text(handlerVersion)
    record.duration(duration)
    record.duration(cpuTime)
    record.number(peakMemory)
    record.texts(unenforced)
    record.number(logBytes)
    record.number(logDroppedBytes)
    if !host.isEmpty { record.text(host) }
    if delayMark != 0 { record.duration(retryDelay) }
  }

  init(from record: inout RecordReader) {
    let first = record.number()
    signal = UInt32(truncatingIfNeeded: first)
    hasNoOutput = first & AttemptDetails.noOutputMark != 0
    reason = record.text()
    handlerVersion = record.text()
    duration = record.duration()
    cpuTime = record.duration()
    peakMemory = record.number()
    unenforced = record.texts()
    logBytes = record.number()
    logDroppedBytes = record.number()
    if first & AttemptDetails.hostMark != 0 { host = record.text() }
    if first & AttemptDetails.delayMark != 0 { retryDelay = record.duration() }
  }

  package func fill(_ attempt: inout Attempt) {
    attempt.signal = signal
    attempt.host = host
    attempt.retryDelay = retryDelay == .zero ? nil : retryDelay
    attempt.reason = reason
    attempt.handlerVersion = handlerVersion
    attempt.handlerDuration = duration == .zero ? nil : duration
    attempt.cpuTime = cpuTime == .zero ? nil : cpuTime
    attempt.peakMemoryBytes = peakMemory
    attempt.unenforced = unenforced
    attempt.logBytes = logBytes
    attempt.logDroppedBytes = logDroppedBytes
  }
}
