import Definitions
import Units

/// The reason why the cluster ended an attempt or did not accept its result. It is stored as a
/// value, from which `Rendering.error(of:)` builds the message.
public enum AttemptFault: Hashable, Sendable {
  case timeout
  /// The attempt exceeded its timeout, and its worker did not report the end within the time
  /// allowed for stopping it.
  case endNotReported
  case leaseDropped
  case resultTooLarge(bytes: UInt64, maximum: UInt64)
  case logTooLarge(max: UInt64)
  /// An operator ended the attempt without its worker.
  case abandoned(by: String, reason: String)
  /// The command was expected to reboot its host, but the host has not come back with a new boot ID.
  case noReboot

  /// A bit in the attempt's outcome byte. If it is set, a fault is stored instead of the worker's
  /// error.
  static let mark: UInt8 = 0x40

  func write(to record: inout RecordWriter) {
    switch self {
    case .timeout: record.byte(1)
    case .endNotReported: record.byte(2)
    case .leaseDropped: record.byte(20)
    case .noReboot: record.byte(21)
    case .resultTooLarge(let bytes, let maximum):
      record.byte(3)
      record.number(bytes)
      record.number(maximum)
    case .logTooLarge(let max):
      record.byte(4)
      record.number(max)
    case .abandoned(let principal, let reason):
      record.byte(10)
      record.text(principal)
      record.text(reason)
    }
  }

  /// Returns nil for an unknown fault number, in which case the reader reports the record as
  /// damaged.
  init?(from record: inout RecordReader) {
    switch record.byte() {
    case 1: self = .timeout
    case 2: self = .endNotReported
    case 20: self = .leaseDropped
    case 21: self = .noReboot
    case 3: self = .resultTooLarge(bytes: record.number(), maximum: record.number())
    case 4: self = .logTooLarge(max: record.number())
    case 10: self = .abandoned(by: record.text(), reason: record.text())
    default:
      record.fail()
      return nil
    }
  }
}
