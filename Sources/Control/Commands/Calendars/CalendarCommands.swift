internal import ArgumentParser
internal import Client
internal import Messages
internal import Units

struct CalendarCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "calendar",
    abstract: "Manage holidays and other times when schedules do not fire.",
    subcommands: [
      ResourceList<Calendar>.self, ResourceGet<Calendar>.self, CalendarCreate.self,
      CalendarAdd.self, ResourceUpdate<Calendar>.self, ResourceDelete<Calendar>.self,
    ], defaultSubcommand: ResourceList<Calendar>.self, aliases: ["calendars"])
}

enum CalendarOptions: FlagTable {
  static let type = MessageType(Calendar.self)

  static let dayHelp = """
    2027-12-24, 12-24 for every year, or 12-24..01-02, with a name after a space if you like; or \
    @file with such lines, CSV or iCalendar.
    """

  static let rows: [FlagRow] = [
    FlagRow("days", "day", dayHelp + " May be repeated.", valueName: "day", clearFlag: "no-days") {
      ["days": .texts(try days($0))]
    },
    .windows("windows", "window", "A time that it excludes"),
    FlagRow("zone", "zone", "An IANA zone (default: that of each schedule).", valueName: "zone"),
    FlagRow("description", "description", "What it is for."),
    FlagRow("labels", "label", "A label of the calendar; may be repeated.", clearFlag: "no-labels"),
  ]

  static func days(_ texts: [String]) throws -> [String] {
    try texts.flatMap { text -> [String] in
      guard text.hasPrefix("@") else { return [text] }
      let path = String(text.dropFirst())
      guard let bytes = try JSONFile.text(path, limit: 4 << 20) else {
        throw Problem("there is no file \(path)", status: .missing)
      }
      let days: [String]
      do { days = try HolidayList.days(in: String(decoding: bytes, as: UTF8.self)) } catch {
        throw Problem("\(path), \(error)", status: .data)
      }
      // A failed download must not empty the calendar.
      guard !days.isEmpty else { throw Problem("\(path) has no days", status: .data) }
      return days
    }
  }
}

extension FlagRow {
  static func windows(_ path: String, _ flag: String, _ help: String) -> FlagRow {
    FlagRow(
      path, flag, "\(help), as 'CRON for SPAN [in ZONE] [# NOTE]'; may be repeated.",
      valueName: "window", clearFlag: "no-\(path)"
    ) { texts in
      let windows = try texts.map { text in
        guard let window = ExclusionWindow(text: text) else {
          throw Problem(
            "--\(flag): '\(Table.cut(text, to: 80))' is no window",
            hint: "as in '\(ExclusionWindow.example)'", status: .usage)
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
    commandName: "create", abstract: "Create a calendar, which schedules name with --calendar.",
    discussion: """
      Examples:
        clusterctl calendar create holidays --day @holidays.ics --day '12-24 Christmas Eve'
        clusterctl calendar create closing --window '0 18 L * * for 14h' --zone Europe/Berlin
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Its name.") var name: String
  @OptionGroup var settings: FieldFlags<CalendarOptions>
  @Flag(help: "Check the definition, and create nothing.") var dryRun = false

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
    commandName: "add", abstract: "Add days to a calendar, and keep those that it has.",
    discussion: """
      Examples:
        clusterctl calendar add holidays @holidays-2028.csv
        clusterctl calendar add holidays '2027-05-07 Bridge day' 2027-05-28
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Its name.", completion: Calendar.completion) var name: String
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
