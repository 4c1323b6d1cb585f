import Definitions
import Messages
import StateMachine
public import Units

public enum CrontabFormat: Sendable {
  case user(owner: String)
  /// Each line has a user after the time fields, as in /etc/crontab and /etc/cron.d.
  case system
}

extension Import {
  public mutating func read(crontab bytes: Bytes, path: String, format: CrontabFormat) {
    var reader = CrontabReader(path: path, format: format, options: options)
    sets.insert(reader.set)
    let (file, before) = (TextLines(bytes), jobs.count + skippedCount)
    if file.hasCarriageReturns {
      warn(
        """
        \(path): the import removes the carriage returns at the ends of lines, whereas cron \
        passes them to the shell
        """)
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
        guard isValid else {
          throw Unimportable("the line is not valid UTF-8; save the file as UTF-8")
        }
        reader.lineIndex = index
        let notes = try reader.read(text, below: comments, at: position, into: &self)
        for note in notes { warn("\(position): \(note)") }
        if index == file.lines.count - 1 {
          warn(
            """
            \(position): the last line does not end with a newline, so cron may never have run \
            this file
            """)
        }
      } catch {
        skip(position, error.reason)
      }
    }
    if jobs.count + skippedCount == before { warn("\(path) contains no jobs") }
  }

  /// Recognizes other files that are often stored next to crontabs, so that each gets one message
  /// instead of one per line.
  private static func whyNoCrontab(_ file: TextLines, path: String) -> String? {
    if path.fileName == "anacrontab" {
      return
        """
        anacron's format is not supported; import the directories that it runs instead, such as \
        /etc/cron.daily
        """
    }
    guard let first = file.lines.first?.text, first.hasPrefix("#!") || first.hasPrefix("\u{7F}ELF")
    else { return nil }
    let hasTimes = file.lines.contains { line in
      var text = line.text
      return (try? CrontabTimes(CrontabTimes.popFields(&text))) != nil
    }
    return hasTimes
      ? nil : "this file is a program, not a crontab; schedule it with 'clusterctl job create'"
  }
}

/// Reads the lines of one crontab, and tracks the variables that apply to later lines.
struct CrontabReader {
  /// This exceeds a job's limit on variables, so that later jobs are rejected instead of being
  /// imported with variables missing.
  private static let maxVariables = 256
  private static let commonUsers = Set("root www-data nobody apache ubuntu".words)
  private static let commonPrograms = Set(
    "cd sh bash env php python python3 perl curl wget echo test find rm sudo nice flock sleep"
      .words)

  let set: String
  /// Set for the scripts in a directory such as /etc/cron.daily. It is the first word of their job
  /// names.
  var period: String?
  var lineIndex = 0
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

  /// Reads one line, and returns any warnings about it.
  mutating func read(
    _ line: String, below comments: [String], at location: String, into result: inout Import
  ) throws(Unimportable) -> [String] {
    var (rest, zone, notes) = (line, variables["CRON_TZ"] ?? "", [String]())
    if let variable = try CrontabVariable(line) {
      rest = variable.value
      zone = rest.popWord()
      guard ["CRON_TZ", "TZ"].contains(variable.name), rest.words.count > 1, !rest.hasPrefix("#")
      else {
        guard result.admit(Label(variable.name, variable.value), at: location) else { return [] }
        return variable.notes + (try assign(variable.value, to: variable.name))
      }
      if options.watches {
        throw Unimportable("cron reads this line as a variable, and never runs it")
      }
      notes.append(
        """
        cron reads this whole line as a variable assignment, but it is imported as a job in the \
        time zone \(zone)
        """)
    }
    let fields = CrontabTimes.popFields(&rest)
    let times: CrontabTimes
    if let known = knownTimes[fields] { times = known } else { times = try CrontabTimes(fields) }
    knownTimes[fields] = times
    if times.neverMatches {
      return ["the line is switched off, because its date does not exist, so it gets no job"]
    }
    var (job, source) = try self.job(rest, atBoot: times.expression == nil, notes: &notes)
    job.description = Self.description(comments)
    if period == nil,
      let better = CommandTitle.substitute(for: source.command, description: job.description)
    {
      source.nameWords = better
    }
    var schedules: [Schedule] = []
    if let expression = times.expression {
      guard zone.isEmpty || options.isZone(zone) else {
        throw Unimportable(
          "unknown time zone \(zone.cited) in CRON_TZ; use a name such as Europe/Berlin")
      }
      schedules = [Schedule(expression, in: zone.isEmpty ? options.zone : zone)]
      // A spread would move the scheduled time, possibly past the time at which cron starts the run.
      if options.watches {
        schedules[0].jitter = randomDelay
      } else {
        schedules[0].spread = randomDelay
      }
      job.orderGroup = set
    }
    var one = ImportedJob(
      job, schedules: schedules, set: set, place: location, options: options, line: source)
    notes += addRecipients(to: &one)
    try result.add(one)
    if variables["PATH"] == nil, let reason = options.flavorReason {
      result.warnOnce(
        """
        jobs whose crontab sets no PATH get \(options.flavor.path), the default of \
        \(options.flavor.title) (\(reason)); if the host runs a different cron, use --cron \
        \(options.flavor.others)
        """)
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
          return [
            """
            the user \(one.job.user.cited) is not a valid notification recipient; use --notify \
            ADDRESS
            """
          ]
        }
        validUsers.insert(one.job.user)
        (one.job.notify, one.recipients) = (NotifyPolicy(to: [one.job.user]), .user)
      }
    }
    guard one.job.notify != nil else { return [] }
    // By default, output goes only to email addresses, because a channel might page someone.
    one.job.mailsOutput =
      options.mailsOutput ?? (mailTo != "" && options.recipients.allSatisfy(JobCheck.isMailAddress))
    return []
  }

  /// - Parameter text: the part of the line after the time fields.
  private func job(_ text: String, atBoot: Bool, notes: inout [String]) throws(Unimportable) -> (
    Job, ImportedJob.Line
  ) {
    var (job, rest) = (options.template, text)
    let first = rest.popWord()
    guard !CrontabTimes.isField(first) else {
      throw Unimportable(
        """
        extra time field \(first.cited): a crontab line has five time fields, without seconds \
        or years
        """)
    }
    switch format {
    case .user(let owner):
      if Self.commonUsers.contains(first), !rest.isEmpty {
        notes.append(
          "the command begins with '\(first)'; if that is a user name, use --format system")
      }
      (job.user, rest) = (owner, text)
    case .system:
      guard first.isAlphanumeric(or: "._-@$"), first != ".", !first.hasPrefix("$"), !rest.isEmpty
      else {
        throw Unimportable(
          """
          expected a user and a command after the time fields; if the file has no user column, \
          use --format user
          """)
      }
      if Self.commonPrograms.contains(first) {
        notes.append("the user is '\(first)'; if that is really the command, use --format user")
      }
      job.user = first
    }
    for _ in 0..<3 where ["-n ", "-q ", "-s "].contains(where: rest.hasPrefix) {
      notes.append(
        "\(rest.popWord()) is treated as an option of cronie or BSD cron, and is ignored")
    }
    let written = WrappedLine(rest, shell: variables["SHELL"] ?? "")
    rest = written.plain
    let (field, shell) = (CrontabCommand(rest, flavor: options.flavor), variables["SHELL"] ?? "")
    guard !field.command.isEmpty, field.command.unicodeScalars.first != "#" else {
      throw Unimportable("the line has no command")
    }
    notes += field.notes(shell: shell)
    (job.command, job.input, job.shell) = (
      field.command, field.input, shell == "/bin/sh" ? "" : shell
    )
    let debian = CrontabCommand(rest, flavor: .debian).command
    if options.flavorReason != nil, debian != CrontabCommand(rest, flavor: .cronie).command {
      notes.append(
        options.flavor == .cronie
          ? """
          a double backslash is kept, as in cronie; with --cron debian or ubuntu it becomes a \
          single backslash
          """
          : """
          a double backslash becomes a single backslash, as in Debian's cron; with --cron \
          cronie it is kept
          """)
    }
    job.environment = variables.merging(["PATH": options.flavor.path]) { own, _ in own }
      .sorted { $0.key < $1.key }.map { Label($0.key, $0.value) }
    job.directory = period == nil ? variables["HOME"] ?? "" : "/"
    let (waits, note) = field.background(atBoot: atBoot)
    (job.atBoot, job.keepBackground, job.waitForBackground) = (atBoot, !waits, waits)
    if let note { notes.append(note) }
    job.name =
      options.namePrefix
      + JobName.hashed(
        command: debian.trimmedAtEnd, identity: [options.scope, job.user, job.input])
    let words = (period.map { [$0] } ?? []) + CommandTitle.words(of: debian)
    return (
      job,
      ImportedJob.Line(
        file: file, titleWords: words, nameWords: words, command: debian,
        position: (lineIndex, written))
    )
  }

  /// The value of cronie's `RANDOM_DELAY`. The resulting delay is the same for every run.
  private var randomDelay: TimeSpan? {
    variables["RANDOM_DELAY"]?.number.flatMap {
      (1...1_440).contains($0) ? .minutes(Int64($0)) : nil
    }
  }

  private mutating func assign(_ value: String, to name: String) throws(Unimportable) -> [String] {
    if name == "LOGNAME" {
      return ["as in cron, LOGNAME cannot be changed, so this line is ignored"]
    }
    guard variables.count < Self.maxVariables else {
      throw Unimportable("the crontab sets too many variables")
    }
    variables[name] = value
    switch name {
    case "MAILTO" where options.recipients.isEmpty:
      let all = value.parts(",").flatMap(\.words)
      recipients = all.filter(JobCheck.isRecipient)
      return all.filter { !JobCheck.isRecipient($0) }.map {
        """
        ignoring \($0.cited) in MAILTO because it is not a valid email address or user name; \
        use --notify ADDRESS
        """
      }
    case "MAILFROM": return ["MAILFROM does not change the sender of notifications"]
    case "CRON_TZ" where !value.isEmpty:
      return [
        "CRON_TZ sets the time zone of the following lines, as in cronie; Debian's cron ignores it"
      ]
    case "TZ":
      return [
        """
        as in cron, TZ is passed to the command but does not affect the schedule; use --zone to \
        set the schedule's time zone
        """
      ]
    case "RANDOM_DELAY" where randomDelay != nil:
      return ["RANDOM_DELAY delays the following lines, as in cronie; Debian's cron ignores it"]
    default: return []
    }
  }

  /// Returns the single comment above a line as its description, unless the comment is a column
  /// heading or a disabled line.
  private static func description(_ comments: [String]) -> String {
    guard comments.count == 1, let text = comments.first, text.utf8.count <= 200,
      text.first?.isLetter == true, !text.contains("="), !text.words.contains("dow")
    else { return "" }
    return text
  }
}
