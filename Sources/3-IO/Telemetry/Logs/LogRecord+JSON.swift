import Logging
import Units

extension LogRecord {
  /// One JSON object (RFC 8259) and a newline. It begins with `time`, `level` and `message`.
  /// Underscores are appended to a field with one of these names until its name is unique.
  var jsonLine: Bytes {
    let fixed = [("time", "\(time)"), ("level", level.rawValue), ("message", message)]
    var line: Bytes = []
    func add(_ key: String, _ value: String) {
      line.append(UInt8(ascii: line.isEmpty ? "{" : ","))
      JSONString.append(key, style: .logLine, to: &line)
      line.append(UInt8(ascii: ":"))
      JSONString.append(value, style: .logLine, to: &line)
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
}
