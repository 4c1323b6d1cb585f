import Configuration
import GRPC
import Glibc
import Units

/// Reads settings; an error names the wrong one and where it was set.
struct SettingReader {
  let config: ConfigReader
  /// The keys that were given as flags.
  let flags: Set<AbsoluteConfigKey>
  let path: String?
  let file: ConfigurationFile?

  func string(_ key: String) throws(UsageFailure) -> String? {
    if let value = config.string(forKey: ConfigKey(key)) {
      if value.containsNUL { throw invalid(key, "it holds a NUL character; text must not") }
      return value
    }
    if isSet(key) { throw invalid(key, "a text is expected") }
    return nil
  }

  func int(_ key: String, _ range: ClosedRange<Int>) throws(UsageFailure) -> Int? {
    guard let value = number(key) else {
      if isSet(key) { throw invalid(key, "a whole number is expected") }
      return nil
    }
    guard range.contains(value) else {
      throw invalid(key, "\(value) is not in \(range.lowerBound) to \(range.upperBound)")
    }
    return value
  }

  /// A number in the unit that the key names, or a text with a unit of its own: `10s`.
  func duration(
    _ key: String, in unit: TimeSpan, _ range: ClosedRange<Int64>
  ) throws(UsageFailure) -> TimeSpan? {
    let duration: TimeSpan
    if let count = number(key) {
      duration = unit * Int64(count)
    } else if let text = config.string(forKey: ConfigKey(key)), let read = TimeSpan(text: text) {
      duration = read
    } else if isSet(key) {
      throw invalid(key, "a whole number, or a span such as 10s, is expected")
    } else {
      return nil
    }
    guard (unit * range.lowerBound...unit * range.upperBound).contains(duration) else {
      throw invalid(
        key, "\(duration) is not in \(unit * range.lowerBound) to \(unit * range.upperBound)")
    }
    return duration
  }

  func bool(_ key: String) throws(UsageFailure) -> Bool? {
    if let value = config.bool(forKey: ConfigKey(key)) { return value }
    if let number = number(key), number == 0 || number == 1 { return number == 1 }
    if let value = config.string(forKey: ConfigKey(key)).flatMap({ Bool($0.lowercased()) }) {
      return value
    }
    if isSet(key) { throw invalid(key, "true or false is expected") }
    return nil
  }

  func address(_ key: String) throws(UsageFailure) -> Address? {
    guard let text = try string(key) else { return nil }
    guard let address = Address(text) else {
      throw invalid(key, "'\(text)' is no address: write host:port, as in 127.0.0.1:7600")
    }
    return address
  }

  /// A list, or one text with commas.
  func strings(_ key: String) throws(UsageFailure) -> [String] {
    if let texts = config.stringArray(forKey: ConfigKey(key)) { return texts }
    return try string(key)?.split(separator: ",").map(String.init) ?? []
  }

  func addresses(_ key: String) throws(UsageFailure) -> [Address] {
    var addresses: [Address] = []
    for text in try strings(key) {
      guard let address = Address(text) else {
        throw invalid(key, "'\(text)' is no address: write host:port, as in 127.0.0.1:7600")
      }
      addresses.append(address)
    }
    return addresses
  }

  /// Where a value was set. A later case overrides an earlier one.
  enum Source: Comparable {
    case file
    case variable
    case flag
  }

  /// The source whose value is used, for a key that is set.
  func source(of key: String) -> Source {
    if flags.contains(AbsoluteConfigKey(key.split(separator: ".").map(String.init))) {
      return .flag
    }
    return unsafe getenv(SettingReader.variable(key)) == nil ? .file : .variable
  }

  /// An error that names the place whose value is used.
  func invalid(_ key: String, _ what: String) -> UsageFailure {
    var place = ""
    switch source(of: key) {
    case .flag: place = " (given as --\(SettingReader.words(key).joined(separator: "-")))"
    case .variable: place = " (set as \(SettingReader.variable(key)))"
    case .file:
      if let path, let line = file?.line(of: key) { place = " (set in \(path), line \(line))" }
    }
    return UsageFailure(.configuration, "\(key): \(what)\(place)")
  }

  /// The environment variable of a key.
  static func variable(_ key: String) -> String {
    "CARILLON_" + words(key).joined(separator: "_").uppercased()
  }

  /// The words of a key: `disk`, `flush`, `milliseconds` for `disk.flushMilliseconds`.
  private static func words(_ key: String) -> [String] {
    key.split(separator: ".").flatMap { part in
      part.reduce(into: [""]) { words, letter in
        if letter.isUppercase { words.append("") }
        words[words.count - 1] += letter.lowercased()
      }
    }
  }

  /// Also a number in quotes, as templates write it into a file.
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
  /// For a worker, which has flags and variables but no configuration file.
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
