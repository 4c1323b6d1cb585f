package import Messages
internal import Units

/// A job as defined in a file, with the source positions for error messages.
package struct WantedJob {
  package let source: FileObject
  package var job: Job
  /// The job's schedules, including the one that its `schedule` field defines.
  package var schedules: [(schedule: Schedule, source: FileObject)] = []
  private var omitsTargetMode = false

  /// - Parameter edition: The file's edition. It is passed on, because it still has an effect while the
  ///   cluster has nodes of release 0.6.0.
  package init(_ source: FileObject, edition: UInt32? = nil) throws(Problem) {
    self.source = source
    try source.checkJob()
    var values = try source.values(of: StatedJob.type, besides: ["schedules", "edition"])
    values["edition"] = try (source.edition() ?? edition).map { .number(UInt64($0)) }
    if values.text("name").isEmpty { throw source.problem("a job needs a name") }
    if values.text("handler").isEmpty, values.text("command").isEmpty, values["steps"] == nil {
      throw source.problem("a job needs a handler, a command or steps")
    }
    if values.text("schedule") == Job.bootSchedule {
      (values["schedule"], values["at_boot"]) = (nil, .number(1))
    }
    var listed: [(values: FieldValues, source: FileObject)] = []
    if let cron = source["schedule"], !values.text("schedule").isEmpty {
      listed.append((["cron": .text(values.text("schedule"))], cron))
    }
    for one in try source["schedules"]?.elements() ?? [] {
      listed.append((try one.values(of: JobSpec.scheduleType), one))
    }
    values["schedule"] = nil
    do { try StatedJob.checkNetwork(values) } catch { throw source.problem(error.message) }
    do { job = try StatedJob.job(values) } catch { throw source.locating(error, under: "") }
    // As in a manifest, the key asks for approval. To the API, an empty message means the opposite.
    if source["approval"]?.json.objectMembers != nil, job.approval ?? Approval() == Approval() {
      job.approval = Approval(by: .operator)
    }
    // These two keys also mean what they mean in a manifest.
    if source["target"]?.json.objectMembers != nil, job.target?.mode ?? .unspecified == .unspecified
    {
      omitsTargetMode = true
      var target = job.target ?? Target()
      target.mode = target.count > 0 ? .count : .all
      job.target = target
    }
    if source["deduplication"]?.json.objectMembers != nil, job.deduplication == nil {
      job.deduplication = Deduplication(conflict: .keep)
    }
    for (values, source) in listed { try add(values, source) }
  }

  /// Rejects a target without a mode if the stored job has such a target and runs on one host. Before
  /// release 0.7.0, that was the meaning of a file without an edition.
  func checkTarget(replacing stored: Job) throws(Problem) {
    guard omitsTargetMode, job.edition == nil, let member = source["target"],
      ![.all, .count].contains(stored.target?.mode),
      stored.target != nil || job.target == Target(mode: .all)
    else { return }
    throw member.problem(
      "job \(job.name) runs on one host, but a target without a mode selects many",
      hint: "add 'mode: one' to keep it there, or 'mode: all' or 'mode: count' to run it on many")
  }

  private mutating func add(_ values: FieldValues, _ source: FileObject) throws(Problem) {
    guard Set(values.keys.map(\.topLevelField)).intersection(Timing.fields).count == 1
    else { throw source.problem("a schedule needs exactly one of cron, interval and atTime") }
    var schedule: Schedule
    do { schedule = try values.message() } catch { throw source.locating(error, under: "") }
    guard ["", job.name].contains(schedule.job) else {
      throw source.problem(
        "the schedule names job \(schedule.job), but is defined inside job \(job.name)")
    }
    schedule.job = job.name
    if schedule.name.isEmpty { schedule.name = "default" }
    if schedule.zone.isEmpty { schedule.zone = job.zone }
    if case .cron(let text) = schedule.timing { schedule.timing = .cron(Timing.trimmed(text)) }
    if let first = schedules.first(where: { $0.schedule.name == schedule.name }) {
      throw source.problem(
        "the job already has a schedule named \(schedule.name), at \(first.source.place)",
        hint: """
          give each schedule a unique name; the \"schedule\" field and unnamed schedules are \
          called default
          """)
    }
    schedules.append((schedule, source))
  }
}

/// Reads the files of `job apply`.
package enum JobFile {
  package static let maxBytes = 64 << 20

  /// Accepts `{"jobs": […]}`, a list of jobs, or a single job.
  package static func jobs(in root: FileObject) throws -> [WantedJob] {
    if root.json.elements != nil { return try root.elements().map { try WantedJob($0) } }
    if root["capabilities"] != nil {
      throw root.problem(
        "this is a module manifest, not a job file",
        hint: "deploy it with 'clusterctl module apply'")
    }
    guard let list = try root.members().first(where: { $0.key == "jobs" }) else {
      return [try WantedJob(root)]
    }
    if let other = try root.members().first(where: {
      !["jobs", "edition", "$schema"].contains($0.key)
    }) {
      throw other.problem(
        "unknown field",
        hint: "the top-level field is jobs; put YAML anchors under a key such as x-defaults")
    }
    let edition = try root.edition()
    return try list.elements().map { try WantedJob($0, edition: edition) }
  }
}

extension FileObject {
  fileprivate func edition() throws(Problem) -> UInt32? {
    guard let member = self["edition"] else { return nil }
    let text = try member.scalar()
    guard let advice = Edition.problem(with: text) else { return Edition.only }
    throw member.problem("invalid edition '\(PrintableText.cut(text, to: 40))'", hint: advice)
  }
}
