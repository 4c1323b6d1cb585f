import Logging
import Units

/// The journal's native protocol: https://systemd.io/JOURNAL_NATIVE_PROTOCOL/
extension LogRecord {
  /// The maximum size of a value and of an entry. An entry fits into a datagram at the kernel's
  /// default buffer size.
  static let journalValueLimit = 8 << 10
  static let journalEntryLimit = 64 << 10

  /// The priority as defined in syslog(3).
  var priority: Int {
    switch level {
    case .trace, .debug: 7
    case .info: 6
    case .notice: 5
    case .warning: 4
    case .error: 3
    case .critical: 2
    }
  }

  /// Encodes the record as one datagram. MESSAGE also contains the fields, because plain
  /// `journalctl` shows nothing else. If anything was truncated or omitted, the entry has
  /// TRUNCATED=1.
  func journalEntry(identifier: String) -> Bytes {
    let mark = Bytes("TRUNCATED=1\n".utf8)
    var entry: Bytes = []
    var isCut = false
    func add(_ name: String, _ whole: String) {
      let value = Bytes(whole.prefix(bytes: LogRecord.journalValueLimit).utf8)
      var field = Bytes(name.utf8)
      if value.contains(where: { $0 < 0x20 }) {
        field.append(10)
        field.append(littleEndian: UInt64(value.count))
      } else {
        field.append(UInt8(ascii: "="))
      }
      field += value + [10]
      let fits = entry.count + field.count + mark.count <= LogRecord.journalEntryLimit
      if fits { entry += field }
      if !fits || value.count < whole.utf8.count { isCut = true }
    }
    add("MESSAGE", LogRecord.printable(summary))
    add("PRIORITY", String(priority))
    add("SYSLOG_IDENTIFIER", identifier)
    add("CARILLON_EVENT", message)
    for (key, value) in fields { add(LogRecord.journalName(key), value) }
    return isCut ? entry + mark : entry
  }

  /// journald accepts names of up to 64 capital letters, digits and underscores. The prefix avoids
  /// conflicts with the journal's own fields.
  static func journalName(_ key: String) -> String {
    let letters = key.utf8.prefix(54).map { byte -> UInt8 in
      switch byte {
      case 0x61...0x7A: byte - 0x20
      case 0x41...0x5A, 0x30...0x39: byte
      default: UInt8(ascii: "_")
      }
    }
    let name = String(decoding: letters, as: UTF8.self)
    return "CARILLON_" + (name == "EVENT" ? "EVENT_" : name)
  }

  /// `journalctl` shows a message with control characters as "blob data".
  private static func printable(_ text: String) -> String {
    let scalars = text.unicodeScalars.map { scalar -> Unicode.Scalar in
      scalar.value < 0x20 || (0x7F...0x9F).contains(scalar.value) ? "\u{FFFD}" : scalar
    }
    return String(String.UnicodeScalarView(scalars))
  }
}
