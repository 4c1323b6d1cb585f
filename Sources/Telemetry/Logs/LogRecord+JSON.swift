import Logging
import Units

extension LogRecord {
  /// One JSON object (RFC 8259) and a line end. It begins with `time`, `level` and `message`; a field
  /// with one of these names gets underscores after it until its name is unique.
  var jsonLine: Bytes {
    let fixed = [("time", "\(time)"), ("level", level.rawValue), ("message", message)]
    var line: Bytes = []
    func add(_ key: String, _ value: String) {
      line.append(UInt8(ascii: line.isEmpty ? "{" : ","))
      LogRecord.quote(key, into: &line)
      line.append(UInt8(ascii: ":"))
      LogRecord.quote(value, into: &line)
    }
    for (key, value) in fixed { add(key, value) }
    for (key, value) in fields {
      var name = key
      if fixed.contains(where: { $0.0 == key }) {
        repeat { name += "_" } while fields.contains { $0.key == name }
      }
      add(name, value)
    }
    return line + "}\n".utf8
  }

  private static func quote(_ text: String, into line: inout Bytes) {
    line.append(UInt8(ascii: "\""))
    for scalar in text.unicodeScalars {
      switch scalar.value {
      case 0x22, 0x5C: line += [0x5C, UInt8(scalar.value)]
      case 0x0A: line += "\\n".utf8
      // Some readers also end a line at U+0085, U+2028 and U+2029.
      case 0..<0x20, 0x7F...0x9F, 0x2028, 0x2029:
        line += "\\u".utf8
        line += String(0x10000 + scalar.value, radix: 16).utf8.dropFirst()
      default: UTF8.encode(scalar) { line.append($0) }
      }
    }
    line.append(UInt8(ascii: "\""))
  }
}
