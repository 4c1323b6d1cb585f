import ArgumentParser
import Units

/// The options for pausing a queue, a schedule or a consumer.
struct PauseOptions: ParsableArguments {
  @Option(
    name: .note,
    help: ArgumentHelp("The reason for the pause, which other users will see.", valueName: "text"))
  var note = ""
  @Option(
    help: ArgumentHelp(
      "Resume automatically at this time, such as 06:00 (local time) or 2027-03-27T06:00:00Z.",
      valueName: "time"))
  var until: String?
  @Option(
    name: .customLong("for"),
    help: ArgumentHelp(
      "Resume automatically after this duration, such as 90m or 2h.", valueName: "duration"))
  var span: String?

  func end() throws -> Instant? {
    try MomentText.local(.future).end(until: until, for: span?.filter { $0 != " " })
  }
}
