package import Messages
package import Units
internal import YAML

/// A job and its schedules in the form of a job file. Defaults are removed, so that two specs with
/// the same behaviour are equal.
package struct JobSpec: Hashable, Sendable {
  package static let scheduleType = MessageType(Schedule.self)

  /// The job's fields. They never include `schedule`, and include `zone` only if no schedule is
  /// named `default`.
  package var job: FieldValues
  /// The fields of each schedule except `job`, sorted by schedule name.
  package var schedules: [FieldValues]

  package var name: String { job.text("name") }

  /// - Parameter settings: The cluster's settings, which supply two of a new schedule's defaults.
  package init(_ message: Job, _ schedules: [Schedule], _ settings: Settings) {
    job = JobSpec.plain(StatedJob.values(of: message))
    (job["schedule"], job["edition"]) = (nil, nil)
    // Unlike the API, a file reads a missing mode as many hosts.
    if job.keys.contains(where: { $0.isOrIsIn("target") }) {
      job["target.mode"] = job["target.mode"] ?? .number(UInt64(Target.Mode.one.rawValue))
    }
    if schedules.contains(where: { $0.name == "default" }) { job["zone"] = nil }
    var blank = Schedule(zone: "UTC", enabled: true, overlap: .skip, catchUp: .latest)
    (blank.bufferLimit, blank.catchUpLimit, blank.contentType) = (1_000, 100, "application/json")
    (blank.lateness, blank.catchUpWindow) = (settings.lateness, settings.catchUpWindow)
    let defaults = FieldValues(of: blank)
    self.schedules = schedules.sorted { $0.name < $1.name }.map { schedule in
      var schedule = schedule
      // This overlap policy implies `each`.
      if schedule.overlap == .bufferAll, schedule.catchUp == .each { schedule.catchUp = .latest }
      return JobSpec.plain(FieldValues(of: schedule)).filter {
        $0.key != "job" && defaults[$0.key] != $0.value
      }
    }
  }

  package subscript(schedule name: String) -> FieldValues? {
    schedules.first { $0.text("name") == name }
  }

  /// Removes differences that have no effect: spacing in JSON, and zero durations that mean "none".
  private static func plain(_ values: FieldValues) -> FieldValues {
    let zeroIsNone = [
      "jitter", "spread", "timeouts.attempt", "timeouts.start_within", "resources.cpu_time",
    ]
    var plain = values.filter { !(zeroIsNone.contains($0.key) && $0.value == .duration(.zero)) }
    for case (let path, .bytes(let bytes)) in values where values.hasJSONPayload {
      guard let tree = try? JSON(parsing: bytes) else { continue }
      plain[path] = tree == .null ? nil : .bytes(Bytes(tree.encoded.utf8))
    }
    if case .list(let steps)? = values["steps"] { plain["steps"] = .list(steps.map(Self.plain)) }
    return plain
  }

  /// Returns the job as a member of a file's list `jobs`.
  package func json() throws(Problem) -> JSON {
    do {
      return try JSON(parsing: JobSpec.file(of: [self]))["jobs"]?.elements?.first ?? .null
    } catch {
      throw Problem(
        "job \(name) cannot be exported as YAML: \(error.what)",
        hint: "correct the job's config or payloads, or export it as JSON", status: .data)
    }
  }

  package static func yaml(of specs: [JobSpec]) throws(Problem) -> Bytes {
    let jobs = try specs.map { spec throws(Problem) in try spec.json() }
    return Bytes(YAMLText.file(.object([JSON.Member("jobs", .array(jobs))])).utf8)
  }

  /// Adds a key that `job apply` rejects to a file whose passwords are hidden, so that the markers cannot
  /// overwrite the passwords by accident.
  package static func marking(_ file: String, asYAML: Bool, note: String) -> String {
    let value = JSON.string(note).encoded
    return asYAML
      ? "passwordsAreHidden: \(value)\n\(file)"
      : "{\n  \"passwordsAreHidden\": \(value),\(file.dropFirst())"
  }

  /// Returns the contents of a file that `job apply` can read.
  package static func file(of specs: [JobSpec]) -> Bytes {
    var writer = JSONWriter()
    writer.beginObject()
    writer.key("jobs")
    writer.beginArray()
    for spec in specs {
      writer.beginObject()
      write(spec.job, StatedJob.type, to: &writer)
      if !spec.schedules.isEmpty {
        writer.key("schedules")
        writer.beginArray()
        for var schedule in spec.schedules {
          // Write UTC explicitly, because a schedule without a zone would inherit the job's.
          if spec.job["zone"] != nil, schedule["zone"] == nil { schedule["zone"] = .text("UTC") }
          writer.beginObject()
          write(schedule, JobSpec.scheduleType, to: &writer)
          writer.endObject()
        }
        writer.endArray()
      }
      writer.endObject()
    }
    writer.endArray()
    writer.endObject()
    return JSONLayout.indented(writer.bytes)
  }

  private static func write(
    _ values: FieldValues, _ type: MessageType, under prefix: String = "",
    to writer: inout JSONWriter
  ) {
    for field in type.fields where values.keys.contains(where: { $0.isOrIsIn(prefix + field.name) })
    {
      if field.name == "undoes_all" {
        writer.key("undoes")
        writer.value("all")
        continue
      }
      if field.name == "needs_nothing" {
        writer.key("needs")
        JSON.array([]).write(to: &writer)
        continue
      }
      writer.key(field.jsonName)
      switch (values[prefix + field.name], field.kind) {
      case (_, .message(let name)):
        writer.beginObject()
        write(values, MessageType(named: name), under: "\(prefix)\(field.name).", to: &writer)
        writer.endObject()
      case (.list(let items)?, .list(let name)):
        writer.beginArray()
        for item in items {
          writer.beginObject()
          write(item, MessageType(named: name), to: &writer)
          writer.endObject()
        }
        writer.endArray()
      case (.texts(let texts)?, .numbers): JSON.array(texts.map { .number($0) }).write(to: &writer)
      case (.texts(let texts)?, _): JSON.array(texts.map { .string($0) }).write(to: &writer)
      case (.labels(let labels)?, _):
        JSON.object(labels.map { JSON.Member($0.key, .string($0.value)) }).write(to: &writer)
      case (.bytes(let bytes)?, _):
        if values.hasJSONPayload, (try? JSON.validate(bytes)) != nil {
          writer.json(bytes)
        } else {
          writer.value(bytes)
        }
      case (let value?, .bool), (let value?, .number): writer.number(value.text(as: field.kind))
      case (let value, _): writer.value(value?.text(as: field.kind) ?? "")
      }
    }
  }
}
