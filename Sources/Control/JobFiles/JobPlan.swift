internal import Messages
internal import Units

/// What `job apply` does to one job or schedule.
struct DefinitionChange {
  enum Action: String { case created, updated, unchanged, deleted }

  struct Difference: Hashable {
    var path: String
    /// Nil is the default.
    var before: String?
    var after: String?
  }

  /// `job` or `schedule`.
  let kind: String
  /// `report`, or `report/nightly`.
  let name: String
  private(set) var action: Action
  private(set) var differences: [Difference]

  init(_ kind: String, _ name: String, from old: FieldValues?, to new: FieldValues?) {
    (self.kind, self.name) = (kind, name)
    action = old == nil ? .created : new == nil ? .deleted : old == new ? .unchanged : .updated
    guard old != new, let new else {
      differences = []
      return
    }
    let type = kind == "job" ? StatedJob.type : ScheduleOptions.type
    differences = type.leaves.filter { $0.path != "name" && old?[$0.path] != new[$0.path] }.map {
      Difference(
        path: $0.path, before: old?[$0.path]?.text(as: $0.field.kind),
        after: new[$0.path]?.text(as: $0.field.kind))
    }
  }

  /// The same change, of a job that also passes to `owner`.
  func passing(to owner: String) -> DefinitionChange {
    var change = self
    change.action = .updated
    change.differences.append(Difference(path: "owner", before: nil, after: owner))
    return change
  }

  var paths: [String] { differences.map(\.path) }

  /// A dry run shows the values as a diff.
  func lines(isDryRun: Bool) -> [String] {
    guard isDryRun, action != .unchanged else {
      let fields = action == .updated ? ": " + paths.joined(separator: ", ") : ""
      return ["\(kind) \(name) \(action.rawValue)\(fields)"]
    }
    return ["\(kind) \(name) would be \(action.rawValue)"]
      + differences.flatMap { one in
        [("-", one.before), ("+", one.after)].compactMap { sign, value in
          value.map { "  \(sign) \(one.path): \(LogText.printable($0))" }
        }
      }
  }

  var json: JSON {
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

/// The steps that make one job of the cluster what its file says.
struct JobPlan {
  struct ScheduleStep {
    var change: DefinitionChange
    /// What is sent; with the id and version of the stored one, if there is one.
    var schedule: Schedule
    var source: FileObject
    /// Whether the job's own request creates it.
    var comesWithJob = false
  }

  let source: FileObject
  var change: DefinitionChange
  let stored: Job?
  /// Whether a module's manifest defines it. Such a job is changed field by field, and gets no owner.
  let isDeclared: Bool
  /// What is sent.
  private(set) var job: Job
  private(set) var steps: [ScheduleStep] = []

  init(_ wanted: WantedJob, in cluster: StoredJobs) throws(Problem) {
    var (job, schedules) = (wanted.job, wanted.schedules)
    let storedSchedules = cluster.schedules[job.name] ?? []
    (source, stored) = (wanted.source, cluster.jobs[job.name])
    isDeclared = cluster.declared.contains(job.name)
    if let stored, !stored.isInService {
      throw source.problem(
        "the job \(job.name) is out of service: \(stored.warnings.joined(separator: "; "))",
        hint: "apply the file later, or take the job out of it")
    }
    // What was disabled by hand stays so, unless the file says otherwise.
    job.enabled = job.enabled ?? stored?.enabled
    for index in schedules.indices {
      let old = storedSchedules.first { $0.name == schedules[index].schedule.name }
      schedules[index].schedule.enabled = schedules[index].schedule.enabled ?? old?.enabled
      schedules[index].schedule.id = old?.id ?? ""
      schedules[index].schedule.version = old?.version ?? 0
    }
    let old = stored.map(cluster.spec)
    let new = JobSpec(job, schedules.map(\.schedule), cluster.settings)
    change = DefinitionChange("job", job.name, from: old?.job, to: new.job)

    // JSON that differs only in its spacing keeps its bytes, or the job would get a new version.
    var values = new.job
    for (path, value) in FieldValues(of: stored ?? Job()) where old?.job[path] == new.job[path] {
      if case .bytes = value { values[path] = value }
    }
    self.job = try StatedJob.job(values)
    self.job.enabled = wanted.job.enabled

    func step(_ schedule: Schedule, _ source: FileObject) -> ScheduleStep {
      let change = DefinitionChange(
        "schedule", "\(job.name)/\(schedule.name)", from: old?[schedule: schedule.name],
        to: new[schedule: schedule.name])
      return ScheduleStep(change: change, schedule: schedule, source: source)
    }
    steps =
      storedSchedules.filter { new[schedule: $0.name] == nil }.map { step($0, wanted.source) }
      + schedules.map { step($0.schedule, $0.source) }
    if let own = new[schedule: "default"] { include(default: own) }
  }

  /// ApplyJobs deletes the schedule named `default` unless the job repeats it, and can create one
  /// that has only an expression and a zone.
  private mutating func include(default values: FieldValues) {
    guard let index = steps.firstIndex(where: { $0.schedule.name == "default" }) else { return }
    if let stored, steps[index].change.action != .created {
      (job.schedule, job.zone) = (stored.schedule, stored.zone)
    } else if !isDeclared, Set(values.keys).isSubset(of: ["name", "cron", "zone"]) {
      (job.schedule, job.zone) = (values.text("cron"), values.text("zone"))
      steps[index].comesWithJob = true
    }
  }

  var changes: [DefinitionChange] { [change] + steps.map(\.change) }
}
