import GRPC
import Glibc
import Units

/// Reads typed settings from flags, variables and the file, in that order of precedence. Its errors
/// name the invalid setting and where it was set.
struct SettingReader {
  enum Value {
    case text(String)
    case integer(Int)
    case decimal(Double)
    case bool(Bool)
    case list([String])
  }

  private var flags: [String: String] = [:]
  private let file: ConfigurationFile?

  /// - Parameter flags: the key of each flag, with its value if the flag was given.
  init(flags: [(String, String?)], file: ConfigurationFile? = nil) {
    self.file = file
    for (key, text) in flags { self.flags[key] = text }
  }

  /// Returns the value from the source with the highest precedence.
  subscript(key: String) -> Value? {
    (flags[key] ?? SettingReader.environment(key)).map { .text($0) } ?? file?.value(of: key)
  }

  func string(_ key: String) throws(UsageFailure) -> String? {
    guard let value = self[key] else { return nil }
    guard case .text(let text) = value else { throw invalid(key, "expected a string") }
    if text.containsNUL { throw invalid(key, "the value must not contain a NUL character") }
    return text
  }

  func int(_ key: String, _ range: ClosedRange<Int>) throws(UsageFailure) -> Int? {
    guard let value = number(key) else {
      if self[key] != nil { throw invalid(key, "expected an integer") }
      return nil
    }
    guard range.contains(value) else {
      throw invalid(key, "\(value) is out of range: use \(range.lowerBound) to \(range.upperBound)")
    }
    return value
  }

  /// Reads a duration: either a number in the unit that the key names, or a string with its own
  /// unit, such as `10s`.
  func duration(
    _ key: String, in unit: TimeSpan, _ range: ClosedRange<Int64>
  ) throws(UsageFailure) -> TimeSpan? {
    let duration: TimeSpan
    if let count = number(key) {
      duration = unit * Int64(count)
    } else if let text = text(key), let read = TimeSpan(text: text) {
      duration = read
    } else if self[key] != nil {
      let value = text(key).map { "invalid duration '\($0)': " } ?? ""
      throw invalid(key, value + "expected an integer, or a duration such as 1s")
    } else {
      return nil
    }
    guard (unit * range.lowerBound...unit * range.upperBound).contains(duration) else {
      throw invalid(
        key,
        """
        \(duration) is out of range: use \(unit * range.lowerBound) to \
        \(unit * range.upperBound)
        """)
    }
    return duration
  }

  func bool(_ key: String) throws(UsageFailure) -> Bool? {
    guard let value = self[key] else { return nil }
    if case .bool(let isOn) = value { return isOn }
    if let number = number(key), number == 0 || number == 1 { return number == 1 }
    let word = text(key)?.lowercased() ?? ""
    if source(of: key) == .variable, word == "yes" || word == "no" { return word == "yes" }
    guard let isOn = Bool(word) else { throw invalid(key, "expected true or false") }
    return isOn
  }

  func address(_ key: String) throws(UsageFailure) -> Address? {
    guard let text = try string(key) else { return nil }
    guard let address = Address(text) else {
      throw invalid(key, "invalid address '\(text)': use HOST:PORT, such as 127.0.0.1:7600")
    }
    return address
  }

  /// Reads a list, or a single comma-separated string.
  func strings(_ key: String) throws(UsageFailure) -> [String] {
    if case .list(let texts)? = self[key] { return texts }
    guard let text = try string(key) else { return [] }
    guard source(of: key) == .variable else { return text.split(separator: ",").map(String.init) }
    return text.split(separator: ",", omittingEmptySubsequences: false).map { item in
      String(item.drop(while: \.isWhitespace).reversed().drop(while: \.isWhitespace).reversed())
    }
  }

  func addresses(_ key: String) throws(UsageFailure) -> [Address] {
    var addresses: [Address] = []
    for text in try strings(key) {
      guard let address = Address(text) else {
        throw invalid(key, "invalid address '\(text)': use HOST:PORT, such as 127.0.0.1:7600")
      }
      addresses.append(address)
    }
    return addresses
  }

  /// The source of a value. A later case overrides an earlier one.
  enum Source: Comparable {
    case file
    case variable
    case flag
  }

  /// Returns the source whose value is used for a key that is set.
  func source(of key: String) -> Source {
    flags[key] != nil ? .flag : SettingReader.environment(key) != nil ? .variable : .file
  }

  /// Returns an error that names the key and the source of its value.
  func invalid(_ key: String, _ what: String) -> UsageFailure {
    var place = ""
    switch source(of: key) {
    case .flag: place = " (set by --\(SettingReader.words(key).joined(separator: "-")))"
    case .variable: place = " (set by \(SettingReader.variable(key)))"
    case .file:
      if let file, let line = file.line(of: key) { place = " (set in \(file.path), line \(line))" }
    }
    return UsageFailure(.configuration, "\(key): \(what)\(place)")
  }

  /// Returns the name of a key's environment variable.
  static func variable(_ key: String) -> String {
    "CARILLON_" + words(key).joined(separator: "_").uppercased()
  }

  /// Splits a key into words: `disk.flushMilliseconds` gives `disk`, `flush` and `milliseconds`.
  private static func words(_ key: String) -> [String] {
    key.split(separator: ".").flatMap { part in
      part.reduce(into: [""]) { words, letter in
        if letter.isUppercase { words.append("") }
        words[words.count - 1] += letter.lowercased()
      }
    }
  }

  /// Reads an integer. Also accepts a quoted number, which templating tools often write.
  private func number(_ key: String) -> Int? {
    if case .integer(let number)? = self[key] { number } else { text(key).flatMap { Int($0) } }
  }

  private func text(_ key: String) -> String? {
    if case .text(let text)? = self[key] { text } else { nil }
  }

  private static func environment(_ key: String) -> String? {
    unsafe getenv(variable(key)).map { unsafe String(cString: $0) }
  }
}
