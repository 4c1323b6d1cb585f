package import Messages

/// The change that `job apply` makes to one job or schedule.
package struct DefinitionChange {
  package enum Action: String { case created, updated, unchanged, deleted }

  package struct Difference: Hashable {
    package var path: String
    /// The old and the new value. Nil stands for the default.
    package var before: String?
    package var after: String?
  }

  /// Either `job` or `schedule`.
  package let kind: String
  /// The name of the job or schedule, such as `report` or `report/nightly`.
  package let name: String
  package private(set) var action: Action
  package private(set) var differences: [Difference]

  package init(_ kind: String, _ name: String, from old: FieldValues?, to new: FieldValues?) {
    (self.kind, self.name) = (kind, name)
    action = old == nil ? .created : new == nil ? .deleted : old == new ? .unchanged : .updated
    guard old != new, let new else {
      differences = []
      return
    }
    let type = kind == "job" ? StatedJob.type : JobSpec.scheduleType
    differences = type.leaves.filter { $0.path != "name" && old?[$0.path] != new[$0.path] }.map {
      Difference(
        path: $0.path, before: old?[$0.path]?.text(as: $0.field.kind),
        after: new[$0.path]?.text(as: $0.field.kind))
    }
  }

  /// Returns this change, extended by a transfer of the job to `owner`.
  package func passing(to owner: String) -> DefinitionChange {
    var change = self
    change.action = .updated
    change.differences.append(Difference(path: "owner", before: nil, after: owner))
    return change
  }

  /// Adds that the job or schedule is enabled again.
  package mutating func enable() {
    guard action != .created, !paths.contains("enabled") else { return }
    action = .updated
    differences.append(Difference(path: "enabled", before: "false", after: nil))
  }

  /// Replaces the difference in one field.
  package mutating func set(_ path: String, from before: String?, to after: String) {
    let index = paths.firstIndex(of: path) ?? differences.endIndex
    differences.removeAll { $0.path == path }
    if before != after {
      let old = before == "" ? nil : before
      differences.insert(Difference(path: path, before: old, after: after), at: index)
    }
    if action != .created { action = differences.isEmpty ? .unchanged : .updated }
  }

  package var paths: [String] { differences.map(\.path) }

  /// Describes the change. A dry run also shows the old and new values as a diff.
  package func lines(isDryRun: Bool) -> [String] {
    guard isDryRun, action != .unchanged else {
      let fields = action == .updated ? ": " + paths.joined(separator: ", ") : ""
      return ["\(kind) \(name) \(action.rawValue)\(fields)"]
    }
    return ["\(kind) \(name) would be \(action.rawValue)"]
      + differences.flatMap { one in
        [("-", one.before), ("+", one.after)].compactMap { sign, value in
          value.map { "  \(sign) \(one.path): \(PrintableText.line($0))" }
        }
      }
  }

  package var json: JSON {
    let fields = differences.map { one in
      JSON.object(
        [("path", one.path), ("before", one.before), ("after", one.after)].compactMap { key, text in
          text.map { JSON.Member(key, .string($0)) }
        })
    }
    return .object([
      .init("kind", .string(kind)), .init("name", .string(name)),
      .init("change", .string(action.rawValue.uppercased())), .init("fields", .array(fields)),
    ])
  }
}

/// The steps that make one job in the cluster match its definition in a file.
package struct JobPlan {
  package struct ScheduleStep {
    package var change: DefinitionChange
    /// The schedule to send, with the ID and version of the stored schedule if there is one.
    package var schedule: Schedule
    package var source: FileObject
  }

  package let source: FileObject
  package var change: DefinitionChange
  package let stored: Job?
  /// Whether a module's manifest defines the job. Such a job is updated field by field, and gets no
  /// owner.
  package let isDeclared: Bool
  /// The job to send. `enabled` is as the file has it.
  package private(set) var job: Job
  package private(set) var steps: [ScheduleStep] = []
  /// The schedules to send with the job.
  package private(set) var statedSchedules: [Schedule] = []

  package init(_ wanted: WantedJob, in cluster: StoredJobs) throws(Problem) {
    var (job, schedules) = (wanted.job, wanted.schedules)
    let storedSchedules = cluster.schedules[job.name] ?? []
    (source, stored) = (wanted.source, cluster.jobs[job.name])
    isDeclared = cluster.declared.contains(job.name)
    if let stored, !stored.isInService {
      throw source.problem(
        "job \(job.name) is out of service: \(stored.warnings.joined(separator: "; "))",
        hint: "apply the file later, or remove the job from it")
    }
    if let stored { try wanted.checkTarget(replacing: stored) }
    // A manually disabled job or schedule stays disabled, unless the file says otherwise.
    job.enabled = job.enabled ?? stored?.enabled
    for index in schedules.indices {
      let old = storedSchedules.first { $0.name == schedules[index].schedule.name }
      schedules[index].schedule.enabled = schedules[index].schedule.enabled ?? old?.enabled
      if old?.catchUpByUpgrade == true, schedules[index].schedule.catchUp == .unspecified {
        schedules[index].schedule.catchUp = .each
      }
      schedules[index].schedule.id = old?.id ?? ""
      schedules[index].schedule.version = old?.version ?? 0
    }
    let old = stored.map(cluster.spec)
    let new = JobSpec(job, schedules.map(\.schedule), cluster.settings)
    change = DefinitionChange("job", job.name, from: old?.job, to: new.job)

    // Keep the stored bytes of JSON that differs only in spacing, so that the job does not get a
    // new version.
    var values = new.job
    for (path, value) in FieldValues(of: stored ?? Job()) where old?.job[path] == new.job[path] {
      if case .bytes = value { values[path] = value }
      if path == "steps" { values[path] = value }
    }
    self.job = try StatedJob.job(values)
    self.job.enabled = wanted.job.enabled
    self.job.edition = wanted.job.edition

    func step(_ schedule: Schedule, _ source: FileObject) -> ScheduleStep {
      let change = DefinitionChange(
        "schedule", "\(job.name)/\(schedule.name)", from: old?[schedule: schedule.name],
        to: new[schedule: schedule.name])
      return ScheduleStep(change: change, schedule: schedule, source: source)
    }
    steps =
      storedSchedules.filter { new[schedule: $0.name] == nil }.map { step($0, wanted.source) }
      + schedules.map { step($0.schedule, $0.source) }
    statedSchedules = zip(wanted.schedules, steps.suffix(schedules.count)).map { stated, step in
      var schedule = stated.schedule
      if !step.discardsPayload, let old = storedSchedules.first(where: { $0.name == schedule.name })
      {
        (schedule.payload, schedule.contentType) = (old.payload, old.contentType)
      }
      return schedule
    }
  }

  /// Adds the file and line to the cluster's rejection of a request with these jobs and their schedules.
  /// Returns nil if the error names none of them.
  package static func locating(_ problem: Problem, in batch: [JobPlan]) -> Problem? {
    let schedules = batch.flatMap(\.steps).filter { $0.change.action != .deleted }.map(\.source)
    for (list, sources) in [("jobs", batch.map(\.source)), ("schedules", schedules)] {
      for (index, source) in sources.enumerated()
      where problem.field.hasPrefix("\(list)[\(index)]") {
        return source.locating(problem, under: "\(list)[\(index)]")
      }
    }
    return nil
  }

  package var changes: [DefinitionChange] { [change] + steps.map(\.change) }
  package var hasChanges: Bool { changes.contains { $0.action != .unchanged } }

  /// The job and the schedules that stay disabled, although the file does not disable them.
  package var disabledAgainstFile: [String] {
    let own = job.enabled == nil && stored?.enabled == false ? [change] : []
    let schedules = zip(statedSchedules, steps.suffix(statedSchedules.count))
      .filter { $0.enabled == nil && $1.schedule.enabled == false }.map(\.1.change)
    return (own + schedules).filter { !$0.paths.contains("enabled") }.map {
      "\($0.kind) \($0.name)"
    }
  }

  /// Takes the module and the queue from the result of the cluster's dry run, because the cluster fills
  /// them in for a team.
  package mutating func useDefaults(of placed: Job) {
    if !placed.module.isEmpty, placed.module != job.module {
      change.set("module", from: stored?.module, to: placed.module)
    }
    if !["", "default", job.queue].contains(placed.queue) {
      change.set("queue", from: stored?.queue, to: placed.queue)
    }
  }

  /// Adds the changes that the cluster's dry run has reported, and that the files alone do not show.
  package mutating func add(_ fields: Set<String>, owner: String) {
    if fields.contains("owner") { change = change.passing(to: owner) }
    if fields.contains("enabled") { change.enable() }
    for index in steps.indices
    where fields.contains("schedules.\(steps[index].schedule.name).enabled") {
      steps[index].change.enable()
    }
  }
}
