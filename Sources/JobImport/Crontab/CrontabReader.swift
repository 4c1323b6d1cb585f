import Messages
import StateMachine
public import Units

public enum CrontabFormat: Sendable {
  case user(owner: String)
  /// With a user after the times, as in /etc/crontab and /etc/cron.d.
  case system
}

extension Import {
  public mutating func read(crontab bytes: Bytes, path: String, format: CrontabFormat) {
    var reader = CrontabReader(path: path, format: format, options: options)
    sets.insert(reader.set)
    let (file, before) = (TextLines(bytes), jobs.count + skippedCount)
    if file.hasCarriageReturns {
      warn(
        "\(path): carriage returns at the ends of lines are dropped; cron passes them to the shell")
    }
    if let reason = Self.whyNoCrontab(file, path: path) { return skip(path, reason) }
    var comments: [String] = []
    for (index, (text, isValid)) in file.lines.enumerated() {
      let (line, position) = (text.trimmed, "\(path), line \(index + 1)")
      if line.unicodeScalars.first == "#" {
        comments.append(isValid ? String(line.unicodeScalars.drop { $0 == "#" }).trimmed : "")
        continue
      }
      defer { comments = [] }
      if line.isEmpty { continue }
      do throws(Unimportable) {
        guard isValid else { throw Unimportable("it is not UTF-8 text; save the file as UTF-8") }
        let notes = try reader.read(text, below: comments, at: position, into: &self)
        for note in notes { warn("\(position): \(note)") }
        if index == file.lines.count - 1 {
          warn("\(position): it has no line end, so cron may never have run this file")
        }
      } catch {
        skip(position, error.reason)
      }
    }
    if jobs.count + skippedCount == before { warn("\(path) has no jobs") }
  }

  /// Recognizes files that lie beside crontabs, so that each gets one message, not one for each line.
  private static func whyNoCrontab(_ file: TextLines, path: String) -> String? {
    if path.fileName == "anacrontab" {
      return
        "anacron's format is not supported; import the folders that it runs, such as /etc/cron.daily"
    }
    guard let first = file.lines.first?.text, first.hasPrefix("#!") || first.hasPrefix("\u{7F}ELF")
    else { return nil }
    let hasTimes = file.lines.contains { line in
      var text = line.text
      return (try? CrontabTimes(CrontabTimes.popFields(&text))) != nil
    }
    return hasTimes
      ? nil : "it is a program, not a crontab; schedule it with 'clusterctl job create'"
  }
}

/// Reads the lines of one crontab, and remembers what its variables say about the lines below them.
struct CrontabReader {
  /// More than a job can have, so that the jobs below are refused rather than changed.
  private static let maxVariables = 256
  private static let commonUsers = Set("root www-data nobody apache ubuntu".words)
  private static let commonPrograms = Set(
    "cd sh bash env php python python3 perl curl wget echo test find rm sudo nice flock sleep"
      .words)

  let set: String
  /// Set for the scripts of a folder such as /etc/cron.daily. It begins their jobs' names.
  var period: String?
  private let file: String
  private let format: CrontabFormat
  private let options: ImportOptions
  private var variables = ["SHELL": "/bin/sh"]
  private var recipients: [String] = []
  private var validUsers: Set<String> = []
  private var knownTimes: [[String]: CrontabTimes] = [:]

  init(path: String, format: CrontabFormat, options: ImportOptions) {
    (self.format, self.options, file) = (format, options, path.fileName)
    switch format {
    case .user(let owner): set = options.setName("user", owner)
    case .system: set = options.setName("cron", path.parts("/").last ?? "")
    }
  }

  /// Returns notes about the line.
  mutating func read(
    _ line: String, below comments: [String], at place: String, into result: inout Import
  ) throws(Unimportable) -> [String] {
    var (rest, zone, notes) = (line, variables["CRON_TZ"] ?? "", [String]())
    if let variable = try CrontabVariable(line) {
      rest = variable.value
      zone = rest.popWord()
      guard ["CRON_TZ", "TZ"].contains(variable.name), rest.words.count > 1, !rest.hasPrefix("#")
      else {
        guard result.admit(Label(variable.name, variable.value), at: place) else { return [] }
        return variable.notes + (try assign(variable.value, to: variable.name))
      }
      notes.append("cron takes this whole line for a variable; it is imported as a job in \(zone)")
    }
    let fields = CrontabTimes.popFields(&rest)
    let times: CrontabTimes
    if let known = knownTimes[fields] { times = known } else { times = try CrontabTimes(fields) }
    knownTimes[fields] = times
    let (parsed, source) = try job(rest, notes: &notes)
    var job = parsed
    job.atBoot = times.expression == nil
    job.description = Self.description(comments)
    var schedules: [Schedule] = []
    if let expression = times.expression {
      guard zone.isEmpty || options.isZone(zone) else {
        throw Unimportable("CRON_TZ \(zone.cited) is no time zone, such as Europe/Berlin")
      }
      schedules = [Schedule(expression, in: zone.isEmpty ? options.zone : zone)]
      schedules[0].spread = randomDelay
    }
    var one = ImportedJob(
      job, schedules: schedules, set: set, place: place, options: options, line: source)
    notes += addRecipients(to: &one)
    try result.add(one)
    if variables["PATH"] == nil, let reason = options.flavorReason {
      result.warnOnce(
        "lines without PATH get \(options.flavor.path), the default of \(options.flavor.title) "
          + "(\(reason)); if the host runs another cron, use --cron \(options.flavor.others)")
    }
    return times.notes + notes
  }

  private mutating func addRecipients(to one: inout ImportedJob) -> [String] {
    let mailTo = variables["MAILTO"]
    if one.recipients != .flag {
      if mailTo == "" {
        one.recipients = .silenced
      } else if !recipients.isEmpty {
        (one.job.notify, one.recipients) = (NotifyPolicy(to: recipients), .mailTo)
      } else if mailTo == nil {
        guard validUsers.contains(one.job.user) || JobCheck.isRecipient(one.job.user) else {
          return ["the user \(one.job.user.cited) is not a valid recipient; use --notify ADDRESS"]
        }
        validUsers.insert(one.job.user)
        (one.job.notify, one.recipients) = (NotifyPolicy(to: [one.job.user]), .user)
      }
    }
    guard one.job.notify != nil else { return [] }
    // A channel may page somebody, which is not what cron's mail did.
    one.job.mailsOutput =
      options.mailsOutput ?? (mailTo != "" && options.recipients.allSatisfy(JobCheck.isMailAddress))
    return []
  }

  /// - Parameter text: what follows the times.
  private func job(_ text: String, notes: inout [String]) throws(Unimportable) -> (
    Job, ImportedJob.Line
  ) {
    var (job, rest) = (options.template, text)
    let first = rest.popWord()
    guard !CrontabTimes.isField(first) else {
      throw Unimportable(
        "\(first.cited) is one time field too many; cron has no seconds and no years")
    }
    switch format {
    case .user(let owner):
      if Self.commonUsers.contains(first), !rest.isEmpty {
        notes.append("the command begins with '\(first)'; if that is a user, use --format system")
      }
      (job.user, rest) = (owner, text)
    case .system:
      guard first.isAlphanumeric(or: "._-@$"), first != ".", !first.hasPrefix("$"), !rest.isEmpty
      else {
        throw Unimportable(
          "a user and a command have to follow the times; a file without users has --format user")
      }
      if Self.commonPrograms.contains(first) {
        notes.append("the user is '\(first)'; if that is a program, use --format user")
      }
      job.user = first
    }
    for _ in 0..<3 where ["-n ", "-q ", "-s "].contains(where: rest.hasPrefix) {
      notes.append("\(rest.popWord()) is taken for an option of cronie or BSD, and left out")
    }
    let (field, shell) = (CrontabCommand(rest, flavor: options.flavor), variables["SHELL"] ?? "")
    guard !field.command.isEmpty, field.command.unicodeScalars.first != "#" else {
      throw Unimportable("it has no command")
    }
    notes += field.notes(shell: shell)
    (job.command, job.input, job.shell) = (
      field.command, field.input, shell == "/bin/sh" ? "" : shell
    )
    let debian = CrontabCommand(rest, flavor: .debian).command
    if options.flavorReason != nil, debian != CrontabCommand(rest, flavor: .cronie).command {
      notes.append(
        options.flavor == .cronie
          ? "two backslashes stay two, as in cronie; with --cron debian or ubuntu they become one"
          : "two backslashes become one, as in Debian's cron; with --cron cronie they stay two")
    }
    job.environment = variables.merging(["PATH": options.flavor.path]) { own, _ in own }
      .sorted { $0.key < $1.key }.map { Label($0.key, $0.value) }
    job.directory = period == nil ? variables["HOME"] ?? "" : "/"
    job.keepBackground = true
    job.name =
      options.namePrefix
      + JobName.hashed(
        command: debian.trimmedAtEnd, identity: [options.scope, job.user, job.input])
    let words = (period.map { [$0] } ?? []) + CommandTitle.words(of: debian)
    return (job, ImportedJob.Line(file: file, titleWords: words, command: debian))
  }

  /// Cronie's, which is the same for every run.
  private var randomDelay: TimeSpan? {
    variables["RANDOM_DELAY"]?.number.flatMap {
      (1...1_440).contains($0) ? .minutes(Int64($0)) : nil
    }
  }

  private mutating func assign(_ value: String, to name: String) throws(Unimportable) -> [String] {
    if name == "LOGNAME" { return ["as in cron, LOGNAME cannot be changed"] }
    guard variables.count < Self.maxVariables else {
      throw Unimportable("there are too many variables")
    }
    variables[name] = value
    switch name {
    case "MAILTO" where options.recipients.isEmpty:
      let all = value.parts(",").flatMap(\.words)
      recipients = all.filter(JobCheck.isRecipient)
      return all.filter { !JobCheck.isRecipient($0) }.map {
        "MAILTO \($0.cited) is not a valid address or user name, and is left out; use --notify ADDRESS"
      }
    case "MAILFROM": return ["MAILFROM does not change the sender of notifications"]
    case "CRON_TZ" where !value.isEmpty:
      return ["CRON_TZ is the zone of the lines below, as in cronie; Debian's cron ignores it"]
    case "TZ":
      return ["as in cron, TZ reaches the command and does not move its times; --zone does"]
    case "RANDOM_DELAY" where randomDelay != nil:
      return ["RANDOM_DELAY delays the lines below, as in cronie; Debian's cron ignores it"]
    default: return []
    }
  }

  /// A single comment above the line, unless it is a heading of columns or a line that was switched off.
  private static func description(_ comments: [String]) -> String {
    guard comments.count == 1, let text = comments.first, text.utf8.count <= 200,
      text.first?.isLetter == true, !text.contains("="), !text.words.contains("dow")
    else { return "" }
    return text
  }
}
