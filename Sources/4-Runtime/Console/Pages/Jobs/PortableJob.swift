import APISchema
import HummingbirdCore
import Masking
import Messages
import Units

/// A job and its schedules without the fields that the cluster sets. Copies and exports are built
/// from it.
struct PortableJob: Sendable {
  private static let maxSchedules: UInt32 = 500

  private(set) var job: Job
  let schedules: [Schedule]

  init(_ stored: Job, _ schedules: [Schedule]) {
    job = stored
    (job.id, job.version, job.creator, job.owner, job.bundle, job.runtime) = ("", 0, "", "", "", "")
    (job.createTime, job.updateTime, job.nextRunTime, job.lastRunTime) = (nil, nil, nil, nil)
    (job.lastState, job.lastExecution, job.lastSuccess, job.lastFailure) = (
      .unspecified, "", nil, nil
    )
    (job.counts, job.codedWarnings, job.usualDuration, job.disabled) = ([], [], nil, nil)
    (job.nextRunSkipped, job.health, job.usedBy) = (false, nil, [])
    self.schedules = schedules.sorted { $0.name < $1.name }.map { stored in
      var one = stored
      (one.id, one.version, one.job, one.creator, one.words, one.warnings) = ("", 0, "", "", "", [])
      (one.createTime, one.updateTime, one.nextRunTime, one.lastRunTime) = (nil, nil, nil, nil)
      (one.lastExecution, one.lastState, one.lastSuccessTime) = ("", .unspecified, nil)
      (one.runs, one.skips, one.missed, one.buffered, one.liveExecutions) = (0, 0, 0, 0, 0)
      one.authors = []
      (one.skippedTimes, one.skipNext, one.toBeComputed, one.nextRunSkipped) = ([], 0, false, false)
      one.pause = nil
      if one.zone.isEmpty { one.zone = "UTC" }
      return one
    }
  }

  init(_ context: RequestContext) async throws {
    let job = try await context.job()
    let list: ListSchedulesResponse = try await context.read(
      Methods.ScheduleService.listSchedules,
      ListSchedulesRequest(pageSize: Self.maxSchedules, job: job.name))
    guard list.nextPageToken.isEmpty else {
      throw Failure(
        .failedPrecondition, .fieldInvalid,
        """
        the job has more than \(list.schedules.count) schedules: use 'clusterctl job export' \
        instead
        """)
    }
    self.init(job, list.schedules)
  }

  static func export(_ context: RequestContext) async throws -> Response {
    let source = try await PortableJob(context)
    return .download(source.job.name + ".json", Bytes(try source.file().utf8))
  }

  /// Returns the file in the format that `clusterctl job apply` reads.
  func file() throws -> String {
    let shown = withoutPasswords
    var members = [JSON.Member("jobs", .array([try shown.json()]))]
    if shown.job != job || shown.schedules != schedules {
      // `job apply` rejects this key, so that the markers cannot overwrite the passwords by
      // accident.
      let note =
        "Replace each \(Masker.marker) and delete this line, or use: clusterctl job export \(job.name)"
      members.insert(JSON.Member("passwordsAreHidden", .string(note)), at: 0)
    }
    return (Payload(Bytes(JSON.object(members).encoded.utf8)).text ?? "") + "\n"
  }

  private var withoutPasswords: PortableJob {
    var schedules = schedules
    let passwords = Passwords(schemas: [job.payloadSchema])
    for index in schedules.indices {
      schedules[index].payload = passwords.hiding(in: schedules[index].payload)
    }
    return PortableJob(job.withoutPasswords, schedules)
  }

  private func json() throws -> JSON {
    var json = try JSON(parsing: job.json).withTypedDurations(as: Schema.api[Job.typeName])
      .setting("schedule", nil)
    if !job.schedule.isEmpty { json = json.setting("zone", nil) }
    // In a file, an absent jitter means the default rather than zero.
    if job.setsWaits, job.retry?.jitterPercent == 0 {
      json = json.setting("retry", json["retry"]?.setting("jitterPercent", .number("0")))
    }
    let list = try schedules.map {
      try JSON(parsing: $0.json).withTypedDurations(as: Schema.api[Schedule.typeName])
    }
    return json.setting("schedules", list.isEmpty ? nil : .array(list))
  }
}

extension JSON {
  /// Converts durations from the API's format (`90.500s`) to the file format (`1m30s500ms`).
  fileprivate func withTypedDurations(as type: MessageType?, isDuration: Bool = false) -> JSON {
    switch self {
    case .object(let members):
      guard let type else { return self }
      return .object(
        members.map { member in
          guard let field = type.fields.first(where: { $0.jsonName == member.key }) else {
            return member
          }
          let value = member.value.withTypedDurations(
            as: Schema.api.type(of: field), isDuration: field.kind == .duration)
          return Member(member.key, value)
        })
    case .array(let items): return .array(items.map { $0.withTypedDurations(as: type) })
    case .string(let text) where isDuration:
      let parts: [String] = text.dropLast().split(separator: ".").map(String.init) + ["0", "0"]
      let duration = TimeSpan(text: "\(parts[0])s\((parts[1] + "00000").prefix(6))us")
      return .string(duration?.exact ?? text)
    default: return self
    }
  }

  fileprivate func setting(_ key: String, _ value: JSON?) -> JSON {
    guard case .object(let members) = self else { return self }
    return .object(members.filter { $0.key != key } + (value.map { [Member(key, $0)] } ?? []))
  }
}
