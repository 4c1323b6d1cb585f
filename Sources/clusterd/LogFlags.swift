import ArgumentParser
import Configuration

/// The flags of the log.
struct LogFlags: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "The lowest level that is logged: trace, debug, info, notice, warning, error, critical.",
      valueName: "level"))
  var logLevel: String?

  var values: [(AbsoluteConfigKey, String?)] { [("log.level", logLevel)] }
}
