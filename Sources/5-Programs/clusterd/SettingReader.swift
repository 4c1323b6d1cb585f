import Configuration
import GRPC
import Glibc
import Units

/// Reads typed settings. Its errors name the invalid setting and where it was set.
struct SettingReader {
  let config: ConfigReader
  /// The keys that were given as flags.
  let flags: Set<AbsoluteConfigKey>
  let path: String?
  let file: ConfigurationFile?

  func string(_ key: String) throws(UsageFailure) -> String? {
    if let value = config.string(forKey: ConfigKey(key)) {
      if value.containsNUL { throw invalid(key, "the value must not contain a NUL character") }
      return value
    }
    if isSet(key) { throw invalid(key, "expected a string") }
    return nil
  }

  func int(_ key: String, _ range: ClosedRange<Int>) throws(UsageFailure) -> Int? {
    guard let value = number(key) else {
      if isSet(key) { throw invalid(key, "expected an integer") }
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
    } else if let text = config.string(forKey: ConfigKey(key)), let read = TimeSpan(text: text) {
      duration = read
    } else if isSet(key) {
      let value = config.string(forKey: ConfigKey(key)).map { "invalid duration '\($0)': " } ?? ""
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
    if let value = config.bool(forKey: ConfigKey(key)) { return value }
    if let number = number(key), number == 0 || number == 1 { return number == 1 }
    if let value = config.string(forKey: ConfigKey(key)).flatMap({ Bool($0.lowercased()) }) {
      return value
    }
    if isSet(key) { throw invalid(key, "expected true or false") }
    return nil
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
    if let texts = config.stringArray(forKey: ConfigKey(key)) { return texts }
    return try string(key)?.split(separator: ",").map(String.init) ?? []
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
    if flags.contains(AbsoluteConfigKey(key.split(separator: ".").map(String.init))) {
      return .flag
    }
    return unsafe getenv(SettingReader.variable(key)) == nil ? .file : .variable
  }

  /// Returns an error that names the key and the source of its value.
  func invalid(_ key: String, _ what: String) -> UsageFailure {
    var place = ""
    switch source(of: key) {
    case .flag: place = " (set by --\(SettingReader.words(key).joined(separator: "-")))"
    case .variable: place = " (set by \(SettingReader.variable(key)))"
    case .file:
      if let path, let line = file?.line(of: key) { place = " (set in \(path), line \(line))" }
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
    config.int(forKey: ConfigKey(key)) ?? config.string(forKey: ConfigKey(key)).flatMap { Int($0) }
  }

  private func isSet(_ key: String) -> Bool {
    let key = ConfigKey(key)
    return config.string(forKey: key) != nil || config.double(forKey: key) != nil
      || config.int(forKey: key) != nil || config.bool(forKey: key) != nil
      || config.stringArray(forKey: key) != nil
  }
}

extension SettingReader {
  /// Creates a reader for a standalone worker, which has flags and variables but no configuration
  /// file.
  init(flags: [(AbsoluteConfigKey, String?)]) {
    var given: [AbsoluteConfigKey: ConfigValue] = [:]
    for case (let key, let value?) in flags {
      given[key] = ConfigValue(.string(value), isSecret: false)
    }
    let providers: [any ConfigProvider] = [
      InMemoryProvider(name: "flags", values: given),
      EnvironmentVariablesProvider().prefixKeys(with: "carillon"),
    ]
    self.init(
      config: ConfigReader(providers: providers), flags: Set(given.keys), path: nil, file: nil)
  }
}
