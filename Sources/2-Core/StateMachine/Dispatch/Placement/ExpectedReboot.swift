import Definitions
import Messages
import Units

/// The state of an attempt whose command reboots its host.
package struct ExpectedReboot: Hashable, Sendable {
  var host: String
  /// The host's last known boot ID when the attempt started.
  var bootID: Hash128
  /// How the command ended. Once this is set, the attempt has no session.
  package var attempt: AttemptRecord?
  var result = FailureResult(bytes: [], contentType: "")
  var hasBooted = false

  func write(to record: inout RecordWriter) {
    record.text(host)
    record.hash(bootID)
    record.flag(attempt != nil)
    attempt?.write(to: &record)
    record.blob(result.bytes)
    record.text(result.contentType)
    record.flag(hasBooted)
  }
}

extension ExpectedReboot {
  init(from record: inout RecordReader) {
    self.init(
      host: record.text(), bootID: record.hash(),
      attempt: record.flag() ? AttemptRecord(from: &record) : nil,
      result: FailureResult(bytes: record.blob(), contentType: record.text()),
      hasBooted: record.flag())
  }
}

extension LiveExecution {
  package var awaitsReboot: Bool { reboot?.attempt != nil }

  /// Whether the launcher cannot reach the host, as is to be expected while the host reboots.
  package var isCutOffByReboot: Bool { reboot != nil && stopFailure != nil && cancelling == nil }
}

extension AttemptRecord {
  /// Whether the attempt ended as a command does while its host shuts down: it lost its worker or its
  /// connection, or it or its child got SIGHUP, SIGKILL or SIGTERM.
  var mayBeEndedByShutdown: Bool {
    guard details.reason != "NOT_STARTED" else { return false }
    let signal = details.signal == 0 ? Int(exitCode) - 128 : Int(details.signal)
    return outcome == .lost || outcome == .interrupted
      || outcome == .failed && [1, 9, 15].contains(signal)
  }
}
