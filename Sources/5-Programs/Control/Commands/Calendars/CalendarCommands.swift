internal import ArgumentParser
internal import Client
internal import Messages

struct CalendarCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "calendar",
    abstract: "Manage calendars of holidays and other times when schedules do not run.",
    subcommands: [
      ResourceList<Calendar>.self, ResourceGet<Calendar>.self, CalendarCreate.self,
      CalendarAdd.self, ResourceUpdate<Calendar>.self, ResourceDelete<Calendar>.self,
    ], defaultSubcommand: ResourceList<Calendar>.self, aliases: ["calendars"])
}

enum CalendarOptions: FlagTable {
  static let type = MessageType(Calendar.self)

  static let dayHelp = """
    A day to exclude: a date (2027-12-24), a day of every year (12-24) or a range \
    (12-24..01-02), optionally followed by a space and a name. Use @FILE to read such lines, \
    CSV or iCalendar from a file.
    """

  static let rows: [FlagRow] = [
    FlagRow("days", "day", dayHelp + " Can be repeated.", valueName: "day", clearFlag: "no-days") {
      ["days": .texts(try days($0))]
    },
    .windows("windows", "window", "A recurring period to exclude"),
    FlagRow(
      "zone", "zone",
      "The IANA time zone of the days and windows (default: the zone of each schedule).",
      valueName: "zone"),
    FlagRow("description", "description", "A description of the calendar."),
    FlagRow(
      "labels", "label", "A label for the calendar. Can be repeated.", clearFlag: "no-labels"),
  ]

  static func days(_ texts: [String]) throws -> [String] {
    try texts.flatMap { text -> [String] in
      guard text.hasPrefix("@") else { return [text] }
      let path = String(text.dropFirst())
      guard let bytes = try JSONFile.text(path, limit: 4 << 20) else {
        throw Problem("file not found: \(path)", status: .missing)
      }
      let days: [String]
      do { days = try HolidayList.days(in: String(decoding: bytes, as: UTF8.self)) } catch {
        throw Problem("\(path), \(error)", status: .data)
      }
      // An empty file may be a failed download, which must not empty the calendar.
      guard !days.isEmpty else { throw Problem("\(path) contains no days", status: .data) }
      return days
    }
  }
}

extension FlagRow {
  static func windows(_ path: String, _ flag: String, _ help: String) -> FlagRow {
    FlagRow(
      path, flag, "\(help), written as 'CRON for DURATION [in ZONE] [# NOTE]'. Can be repeated.",
      valueName: "window", clearFlag: "no-\(path)"
    ) { texts in
      let windows = try texts.map { text in
        guard let window = ExclusionWindow(text: text) else {
          throw Problem(
            "invalid window '\(Table.cut(text, to: 80))' for --\(flag)",
            hint: "use a cron expression and a duration, such as '\(ExclusionWindow.example)'",
            status: .usage)
        }
        return FieldValues(of: window)
      }
      return [path: .list(windows)]
    }
  }
}

extension FieldLine {
  static func windows(_ key: String, _ windows: [ExclusionWindow]) -> [String] {
    windows.map { text(key, $0.text) }
  }
}

struct CalendarCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create", abstract: "Create a calendar.",
    discussion: """
      A calendar lists days and recurring periods. A schedule that names the calendar with \
      --calendar does not run at those times.

      Examples:
        clusterctl calendar create holidays --day @holidays.ics \\
          --day '12-24 Christmas Eve'
        clusterctl calendar create closing --window '0 18 L * * for 14h' \\
          --zone Europe/Berlin
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the calendar.") var name: String
  @OptionGroup var settings: FieldFlags<CalendarOptions>
  @Flag(help: "Validate the calendar without creating it.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let calendar: Calendar = try await settings.given.message(["name": .text(name)])
    let made: Calendar = try await cluster.write(
      Methods.ScheduleService.createCalendar,
      CreateCalendarRequest(calendar: calendar, validateOnly: dryRun))
    made.report(dryRun ? "would be created" : "created (\(made.id))", on: cluster)
  }
}

struct CalendarAdd: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "add", abstract: "Add days to a calendar.",
    discussion: """
      The calendar keeps its existing days. To replace them, use 'clusterctl calendar update'.

      Examples:
        clusterctl calendar add holidays @holidays-2028.csv
        clusterctl calendar add holidays '2027-05-07 Bridge day' 2027-05-28
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the calendar.", completion: Calendar.completion) var name: String
  @Argument(help: ArgumentHelp(CalendarOptions.dayHelp)) var days: [String]

  func run(on cluster: Cluster) async throws {
    let given = try CalendarOptions.days(days)
    var calendar = try await Calendar.get(name, on: cluster)
    var known = Set(calendar.days)
    let new = given.filter { known.insert($0).inserted }
    calendar.days += new
    try await calendar.update(["days"], version: calendar.version, isDryRun: false, on: cluster)
      .report(new.isEmpty ? "unchanged" : "updated: \(new.count) added", on: cluster)
  }
}
