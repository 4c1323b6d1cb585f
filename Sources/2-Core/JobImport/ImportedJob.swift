public import Messages
import StateMachine
import Units

/// A job created from a crontab line, or from a timer and its service.
public struct ImportedJob: Sendable {
  /// The label that names a job's set. The jobs in a set are enabled and pruned together.
  public static let setLabel = "import"
  /// The name prefix of every schedule after the first.
  public static let schedulePrefix = "import-"
  /// A run that has waited this long for its host is dropped, unless missed runs are caught up.
  static let maxStartDelay = TimeSpan.minutes(15)
  /// The longest catch-up window that a schedule can have.
  static let catchUpWindow = TimeSpan.hours(24 * 366)

  public internal(set) var job: Job
  /// The job's schedules, or empty if `job.schedule` is sufficient. The first one corresponds to
  /// `job.schedule`.
  public private(set) var schedules: [Schedule] = []
  /// The job's source location for messages, such as `crontab, line 3`.
  public let place: String
  /// The job in the cluster that an earlier import created from this line or timer.
  public internal(set) var match: Job?
  /// The name that release 0.3.0 gave the job, without the number that distinguishes identical
  /// commands.
  let hashedName: String
  /// The name for a new job, unless another job already has it.
  let title: String
  /// A hash that identifies the line or timer on any host.
  let identity: String
  /// Nil for a timer.
  let line: Line?
  var recipients: RecipientSource

  /// The details of a job that comes from a crontab line.
  struct Line: Sendable {
    /// The file's name, without its directory.
    var file: String
    /// The words by which an edited line is matched, which must not change between releases, and those
    /// after which a new job is named.
    var titleWords: [String]
    var nameWords: [String]
    /// The command as Debian's cron parses it, so that a line has the same identity in every
    /// flavor.
    var command: String
    /// The index of the line in its file, and the command as it is written there.
    var position: (index: Int, text: WrappedLine)?
  }

  enum RecipientSource: Sendable {
    case flag, mailTo
    /// No recipient is named, so this is the user whom cron would email.
    case user
    /// The crontab sets `MAILTO=""`.
    case silenced
    case unstated
  }

  /// - Parameter job: the job, with the name that release 0.3.0 would have given it.
  init(
    _ job: Job, schedules: [Schedule], set: String, place: String, options: ImportOptions,
    line: Line? = nil
  ) {
    (self.job, self.place, self.line, hashedName) = (job, place, line, job.name)
    recipients = options.recipients.isEmpty ? .unstated : .flag
    let words: String
    if let line {
      identity = Self.identity(user: job.user, input: job.input, command: line.command)
      words = JobName.slug(line.nameWords.joined(separator: " "))
    } else {
      let (timer, unit) = (job.name.dropFirst(options.namePrefix.count), place.dropLast(6))
      identity = ImportRecord.longHash(String(timer))
      // The name contains a hash if the unit's name had to be changed.
      words = timer.hasSuffix(unit) ? String(timer) : JobName.slug(String(unit), keeping: ".")
    }
    let wrapped = line?.position?.text.job.map(String.init)
    title = wrapped ?? options.readablePrefix + (words.isEmpty ? "job" : words)
    self.job.name = title
    // Cron goes on after a failure, and a service's script checks its own commands.
    if job.runsInShell { self.job.stopOnError = false }
    self.job.labels = [Label(Self.setLabel, set)]
    for (index, var schedule) in schedules.enumerated() {
      schedule.overlap = options.overlap ?? schedule.overlap
      schedule.catchUp = options.catchUp ?? schedule.catchUp
      // The default window of one day is enough to reach the latest run of a daily schedule.
      if line != nil || options.catchUp != nil, schedule.catchUp != .nothing, !schedule.runsEveryDay
      {
        schedule.catchUpWindow = Self.catchUpWindow
      }
      if index == 0 { (self.job.schedule, self.job.zone) = (schedule.expression, schedule.zone) }
      if schedules.count == 1, schedule == Schedule(schedule.expression, in: schedule.zone) {
        break
      }
      schedule.name = index == 0 ? "default" : "\(Self.schedulePrefix)\(index + 1)"
      schedule.job = title
      self.schedules.append(schedule)
    }
    // Catch-up applies when the cluster was down. If only the host is down, the execution waits
    // instead.
    if let first = self.schedules.first, self.schedules.allSatisfy({ $0.catchUp == .nothing }) {
      self.job.timeouts?.startWithin = Self.maxStartDelay + (first.jitter ?? .zero)
    }
  }

  mutating func rename(to name: String) {
    job.name = name
    for index in schedules.indices { schedules[index].job = name }
  }

  static func identity(user: String, input: String, command: String) -> String {
    ImportRecord.longHash([user, input, command.trimmedAtEnd].joined(separator: "\0"))
  }

  /// The owner who is the recipient by default, unless the stored job has that recipient already.
  var newOwner: String? {
    guard recipients == .user, let name = job.notify?.to.first else { return nil }
    return match?.notify?.to.contains(name) == true ? nil : name
  }

  /// False if `match` is an unrelated job that merely has the timer's name.
  public var isMatchImported: Bool {
    line != nil || match.map { $0.importSet != nil || !$0.importRecord.isEmpty } == true
  }

  /// A hash of the parts that usually stay the same when someone edits the line's command.
  var origin: String? {
    line.map { JobName.hash(([$0.file, job.user] + $0.titleWords).joined(separator: "\0")) }
  }
}

extension Job {
  /// The job's effective time zone. The cluster omits the default.
  var zoneInForce: String { zone.isEmpty ? "UTC" : zone }

  var mailsOutput: Bool {
    get { notify?.on.contains(.output) == true }
    set {
      var policy = notify ?? NotifyPolicy()
      policy.on = policy.on.filter { $0 != .output } + (newValue ? [.output] : [])
      notify = policy == NotifyPolicy() ? nil : policy
    }
  }

  /// Whether the job still has the pause with which the import created it.
  public var isNewlyImported: Bool { enabled == false && disabled == nil }

  public var awaitsImportEnable: Bool {
    enabled == false && disabled?.note.hasPrefix(JobStop.importNote) != false
  }

  /// The job's import set, or nil if the job was not imported.
  public var importSet: String? { labels.first { $0.key == ImportedJob.setLabel }?.value }
}

extension Schedule {
  init(_ expression: String, in zone: String) {
    self.init(zone: zone)
    timing = .cron(expression)
  }

  fileprivate var runsEveryDay: Bool {
    ["@hourly", "@daily", "@midnight"].contains(expression) || expression.hasSuffix(" * * *")
  }

  var expression: String { if case .cron(let text) = timing { text } else { "" } }
}
