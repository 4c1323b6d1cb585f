public import Messages
import Units

/// A line of a crontab, or a timer with its service.
public struct ImportedJob: Sendable {
  /// The label that names a job's set: the jobs that are switched on and pruned together.
  public static let setLabel = "import"
  /// Begins the names of the schedules after the first.
  public static let schedulePrefix = "import-"
  /// After this a run that waits for its host is dropped, if missed runs are not made up.
  static let maxStartDelay = Timeout.minutes(15)

  public internal(set) var job: Job
  /// Empty if `job.schedule` says it all; else the first is that schedule.
  public private(set) var schedules: [Schedule] = []
  /// `crontab, line 3`
  public let place: String
  /// The name without the number that tells lines with the same command apart.
  let stem: String
  /// Whether the file asks for no mail, rather than not mentioning it.
  var isSilent = false

  init(_ job: Job, schedules: [Schedule], set: String, place: String, options: ImportOptions) {
    (self.job, self.place, stem) = (job, place, job.name)
    self.job.labels = [Label(Self.setLabel, set)]
    for (index, var schedule) in schedules.enumerated() {
      schedule.overlap = options.overlap ?? schedule.overlap
      schedule.catchUp = options.catchUp ?? schedule.catchUp
      if index == 0 { (self.job.schedule, self.job.zone) = (schedule.expression, schedule.zone) }
      if schedules.count == 1, schedule == Schedule(schedule.expression, in: schedule.zone) {
        break
      }
      schedule.name = index == 0 ? "default" : "\(Self.schedulePrefix)\(index + 1)"
      schedule.job = job.name
      self.schedules.append(schedule)
    }
    // Catch-up covers a cluster that was down. While only the host is down, the execution waits.
    if let first = self.schedules.first, self.schedules.allSatisfy({ $0.catchUp == .nothing }) {
      self.job.timeouts?.startWithin = Self.maxStartDelay + (first.jitter ?? .zero)
    }
  }

  mutating func rename(to name: String) {
    job.name = name
    for index in schedules.indices { schedules[index].job = name }
  }

  /// `stored` with what the file states. The rest may be an operator's, and stays.
  public func merged(into stored: Job) -> Job {
    var new = stored
    (new.command, new.shell, new.input) = (job.command, job.shell, job.input)
    (new.user, new.directory, new.placement) = (job.user, job.directory, job.placement)
    (new.schedule, new.atBoot) = (job.schedule, job.atBoot)
    if stored.zoneInForce != job.zoneInForce { new.zone = job.zone }
    let environment = job.environment.filter { variable in
      !stored.secrets.contains {
        [.environment(variable.key), .file(variable.key)].contains($0.delivery)
      }
    }
    if Set(environment) != Set(stored.environment) { new.environment = environment }
    if stored.importSet != job.importSet {
      new.labels = stored.labels.filter { $0.key != Self.setLabel } + job.labels
    }
    if !job.description.isEmpty { new.description = job.description }
    if !job.queue.isEmpty { new.queue = job.queue }
    new.resources = job.resources ?? stored.resources
    if let span = job.timeouts?.attempt { new.timeouts?.attempt = span }
    if schedules.contains(where: { $0.catchUp != .unspecified }) {
      new.timeouts?.startWithin = job.timeouts?.startWithin
    }
    if let notify = job.notify {
      new.notify = stored.notify ?? notify
      new.notify?.to = notify.to
    } else if isSilent, !stored.environment.contains(Label("MAILTO", "")) {
      new.notify = nil
    }
    return new
  }
}

extension Job {
  /// The cluster leaves out the default.
  var zoneInForce: String { zone.isEmpty ? "UTC" : zone }

  /// Nil if it was not imported.
  public var importSet: String? { labels.first { $0.key == ImportedJob.setLabel }?.value }
}

extension Schedule {
  init(_ expression: String, in zone: String) {
    self.init(zone: zone)
    timing = .cron(expression)
  }

  var expression: String { if case .cron(let text) = timing { text } else { "" } }
}
