import ArgumentParser
import Configuration
import Logging
import Telemetry

/// The flags of the log.
struct LogFlags: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "The lowest level that is logged: trace, debug, info, notice, warning, error, critical.",
      valueName: "level"))
  var logLevel: String?

  @Option(
    help: ArgumentHelp(
      "text, json, journal, or auto (the default): the journal under systemd, else text.",
      valueName: "format"))
  var logFormat: String?

  var values: [(AbsoluteConfigKey, String?)] {
    [("log.level", logLevel), ("log.format", logFormat)]
  }
}

/// What is logged, and how.
struct LogSettings {
  static let keys = ["log.level", "log.format"]

  var level: Logger.Level
  var format: LogFormat

  init(_ reader: SettingReader) throws(UsageFailure) {
    level = try LogSettings.choice(try reader.string("log.level") ?? "info") {
      reader.invalid("log.level", $0)
    }
    format = try LogSettings.choice(try reader.string("log.format") ?? "auto") {
      reader.invalid("log.format", $0)
    }
  }

  /// For a worker, which has no configuration file.
  init(_ flags: LogFlags) throws(UsageFailure) {
    level = try LogSettings.choice(flags.logLevel ?? "info") {
      UsageFailure(.usage, "--log-level \($0)")
    }
    format = try LogSettings.choice(flags.logFormat ?? "auto") {
      UsageFailure(.usage, "--log-format \($0)")
    }
  }

  private static func choice<Value: CaseIterable & RawRepresentable<String>>(
    _ text: String, else failure: (String) -> UsageFailure
  ) throws(UsageFailure) -> Value {
    if let value = Value(rawValue: text.lowercased()) { return value }
    let names = Value.allCases.map(\.rawValue).joined(separator: ", ")
    throw failure("'\(text)' is not one of \(names)")
  }
}
