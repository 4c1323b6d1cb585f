import Cron
import Messages
import Units

extension Import {
  /// Reads a timer and its service, and adds their job.
  ///
  /// - Parameter owner: the user who owns the units, or nil for system units.
  /// - Throws: any error that `folders` throws.
  public mutating func read(timer name: String, in folders: UnitFolders, owner: String?) throws {
    let set = options.setName("timer", TimerReader.title(UnitName(name), owner))
    sets.insert(set)
    do {
      var reader = try TimerReader(name, in: folders, owner: owner, options: options)
      try reader.read()
      reader.job.environment.removeAll { !admit($0, at: name) }
      try add(
        ImportedJob(
          reader.job, schedules: reader.schedules, set: set, place: name, options: options))
      for note in reader.notes { warn("\(name): \(note)") }
    } catch let error as Unimportable {
      skip(name, error.reason)
    }
  }
}

/// Creates one job from a timer (systemd.timer(5)) and its service.
private struct TimerReader {
  private static let (maxTriggers, maxExclusions) = (32, 16)

  var job: Job
  private(set) var schedules: [Schedule] = []
  private(set) var notes: [String] = []
  private var timer: UnitFile
  private var service: UnitFile
  private var events: [CalendarEvent] = []
  private var bootDelay: Int64?
  private let owner: String?
  private let options: ImportOptions

  static func title(_ name: UnitName, _ owner: String?) -> String {
    (owner.map { $0 + "." } ?? "") + name.stem
  }

  init(_ name: String, in folders: UnitFolders, owner: String?, options: ImportOptions) throws {
    (self.owner, self.options, job) = (owner, options, options.template)
    var timer = try UnitFile(name, in: folders)
    guard timer.name.instance != "" else {
      throw Unimportable(
        "the timer is a template; specify an instance, such as \(timer.name.stem)NAME.timer")
    }
    let unit = try Specifiers(timer.name, owner: owner).literal(timer.value("Unit") ?? "%N.service")
    guard unit.hasSuffix(".service"), !unit.contains("/") else {
      throw Unimportable("the timer starts \(unit.cited), which is not a service")
    }
    (self.timer, service) = (timer, try UnitFile(unit, in: folders))
  }

  mutating func read() throws {
    job.name = options.namePrefix + JobName.distinct(Self.title(timer.name, owner))
    // systemd never runs a service concurrently with itself, whichever trigger started it.
    if options.overlap != .allow { job.concurrency = Concurrency(limit: 1) }
    try readTriggers()
    try readProcess()
    try readLimits()
    notes += try [timer, service].compactMap(UnitSettings.warning)
  }

  private mutating func readTriggers() throws {
    let triggers = timer.list(
      of: "OnCalendar OnBootSec OnStartupSec OnActiveSec OnUnitActiveSec OnUnitInactiveSec".words)
    guard triggers.count <= Self.maxTriggers else {
      throw Unimportable("the timer has more than \(Self.maxTriggers) triggers")
    }
    let isPersistent = timer.flag("Persistent")
    for (key, value) in triggers {
      do throws(Unimportable) {
        try add(
          key, Specifiers(timer.name, owner: owner).literal(value), isPersistent: isPersistent)
      } catch {
        throw Unimportable("\(key)=\(value.cited): \(error.reason)")
      }
    }
    job.atBoot = bootDelay != nil
    guard job.atBoot || !schedules.isEmpty else {
      throw Unimportable("the timer has no OnCalendar= or On…Sec= setting")
    }
    if schedules.count > max(1, min(events.count, Self.maxExclusions + 1)) {
      notes.append(
        "if several of the timer's triggers match the same time, the job may run for each")
    }
    guard !schedules.isEmpty else { return }
    let isFixed = timer.flag("FixedRandomDelay")
    guard let delay = try Self.duration(timer.value("RandomizedDelaySec")) else { return }
    if delay > .hours(24) {
      notes.append("RandomizedDelaySec= is reduced to the maximum of 24 hours")
    }
    for index in schedules.indices {
      let duration = min(delay, .hours(24))
      if isFixed { schedules[index].spread = duration } else { schedules[index].jitter = duration }
    }
  }

  private mutating func add(_ key: String, _ value: String, isPersistent: Bool) throws(Unimportable)
  {
    if key == "OnCalendar" {
      let event = try CalendarEvent(value, isZone: options.isZone)
      var schedule = Schedule(event.expression, in: event.zone ?? options.zone)
      schedule.catchUp = isPersistent ? .latest : .nothing
      if isPersistent { schedule.catchUpWindow = ImportedJob.catchUpWindow }
      let earlier = events.map { (event: $0, zone: $0.zone ?? options.zone) }
      if earlier.contains(where: {
        $0.event.expression == event.expression && $0.zone == schedule.zone
      }) {
        return
      }
      // systemd starts the service once if entries coincide, so such a time belongs to the first of them.
      schedule.exclusions = earlier.filter {
        $0.zone != schedule.zone
          || !zip($0.event.clock, event.clock).contains { $0.isDisjoint(with: $1) }
      }.prefix(Self.maxExclusions).map {
        ExclusionWindow(cron: $0.event.expression, span: .seconds(1), zone: $0.zone)
      }
      events.append(event)
      schedules.append(schedule)
      return
    }
    guard let seconds = try UnitValue.seconds(value) else { return }
    guard key.hasPrefix("OnUnit") else {
      if key != "OnBootSec" { notes.append("\(key)= is measured from the host's boot") }
      if bootDelay != nil {
        notes.append("only the earliest of the triggers that run after a boot is imported")
      }
      bootDelay = min(seconds, bootDelay ?? .max)
      return
    }
    let duration =
      seconds % 3_600 == 0
      ? "\(seconds / 3_600)h" : seconds % 60 == 0 ? "\(seconds / 60)m" : "\(seconds)s"
    var schedule = Schedule("@every \(duration)", in: options.zone)
    do {
      _ = try Recurrence(checking: schedule.expression, anchor: .epoch)
    } catch {
      throw Unimportable(error.message)
    }
    schedule.catchUp = .latest
    if seconds > 86_400 { schedule.catchUpWindow = ImportedJob.catchUpWindow }
    schedules.append(schedule)
    notes.append(
      """
      \(key)= becomes a fixed interval of \(duration) that starts at the import; unlike in \
      systemd, a run does not shift the next one
      """)
  }

  private mutating func readProcess() throws {
    let descriptions = [service.value("Description"), timer.value("Description")].compactMap { $0 }
    let specifiers = Specifiers(service.name, owner: owner)
    // Without a description, the subject of an email would show the generated script.
    job.description =
      descriptions.first.map { (try? specifiers.literal($0)) ?? $0 } ?? service.name.full
    let restart = try RestartPolicy(of: &service)
    restart?.apply(to: &job)
    var script = try ServiceScript(service, owner: owner, restarts: restart != nil)
    try script.read(timer: &timer, bootDelay: bootDelay ?? 0)
    script.apply(to: &job)
    service = script.unit
    notes += script.notes + (restart?.notes ?? [])
  }

  private mutating func readLimits() throws {
    let timeout =
      service.value("Type") == "oneshot"
      ? service.value("TimeoutStartSec", "TimeoutSec") : service.value("RuntimeMaxSec")
    let attempt = try Self.duration(timeout).map { $0 + .seconds(bootDelay ?? 0) }
    job.timeouts?.attempt = attempt
    var limits = ResourceLimits()
    limits.memoryBytes = try limit("MemoryLimit", "MemoryMax")
    limits.fileBytes = try limit("LimitFSIZE")
    limits.processes = UInt32(min(try limit("TasksMax"), 1_000_000))
    limits.openFiles = UInt32(min(try limit("LimitNOFILE"), 1_000_000))
    limits.cpuTime = try Self.duration(service.value("LimitCPU")?.parts(":")[0])
    if let quota = service.value("CPUQuota") {
      guard quota.hasSuffix("%"), let percent = Double(quota.dropLast()),
        (0.1...1e5).contains(percent)
      else {
        throw Unimportable(
          "invalid CPUQuota= value \(quota.cited): expected a percentage, such as 50%")
      }
      limits.cpuPermille = UInt32(percent * 10)
    }
    if limits != ResourceLimits() { job.resources = limits }
  }

  /// Returns the soft limit of `soft:hard`, or 0 if there is no limit.
  private mutating func limit(_ keys: String...) throws -> UInt64 {
    guard let (key, value) = service.list(of: keys).last, value.parts(":")[0] != "infinity" else {
      return 0
    }
    if let size = UnitValue.size(value.parts(":")[0]), size > 0 { return UInt64(size) }
    throw service.refusal(
      key, "a job cannot enforce \(value.cited); use an absolute number above 0")
  }

  /// Returns nil for a missing value, 0 and `infinity`.
  private static func duration(_ text: String?) throws -> TimeSpan? {
    try text.flatMap(UnitValue.seconds).flatMap { $0 > 0 ? .seconds($0) : nil }
  }
}
