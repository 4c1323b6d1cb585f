import ArgumentParser
import Logging
import Telemetry

/// The logging flags.
struct LogFlags: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      """
      The minimum level to log: trace, debug, info, notice, warning, error or critical \
      (default: info).
      """,
      valueName: "level"))
  var logLevel: String?

  @Option(
    help: ArgumentHelp(
      """
      The log format: text, json, journal or auto (default: auto, which is journal under \
      systemd and text elsewhere).
      """,
      valueName: "format"))
  var logFormat: String?

  var values: [(String, String?)] {
    [("log.level", logLevel), ("log.format", logFormat)]
  }
}

/// The log level and format.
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

  /// Reads the settings of a standalone worker, which has no configuration file.
  init(_ flags: LogFlags) throws(UsageFailure) {
    level = try LogSettings.choice(flags.logLevel ?? "info") {
      UsageFailure(.usage, "--log-level: \($0)")
    }
    format = try LogSettings.choice(flags.logFormat ?? "auto") {
      UsageFailure(.usage, "--log-format: \($0)")
    }
  }

  private static func choice<Value: CaseIterable & RawRepresentable<String>>(
    _ text: String, else failure: (String) -> UsageFailure
  ) throws(UsageFailure) -> Value {
    if let value = Value(rawValue: text.lowercased()) { return value }
    let names = Value.allCases.map(\.rawValue).joined(separator: ", ")
    throw failure("invalid value '\(text)': use one of \(names)")
  }
}
