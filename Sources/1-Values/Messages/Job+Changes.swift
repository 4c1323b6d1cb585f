import Units

extension Job {
  /// Returns the settings in which this job differs from `old`. The values may contain passwords.
  public func changes(since old: Job, schedules: (old: [Schedule], new: [Schedule]) = ([], []))
    -> [FieldChange]
  {
    let before = old.settings + schedules.old.flatMap(Job.settings(of:))
    let after = settings + schedules.new.flatMap(Job.settings(of:))
    let earlier = Dictionary(before.map { ($0.key, $0.value) }) { first, _ in first }
    let later = Set(after.map(\.key))
    let all =
      after.map { FieldChange(field: $0.key, before: earlier[$0.key] ?? "", after: $0.value) }
      + before.filter { !later.contains($0.key) }.map {
        FieldChange(field: $0.key, before: $0.value)
      }
    return all.filter { !$0.before.utf8.elementsEqual($0.after.utf8) }
  }

  /// The path and the text of each value that is set.
  private var settings: [Label] {
    // Documents and maps are listed separately, because their keys are not the names of fields.
    var plain = self
    (plain.config, plain.payloadSchema, plain.steps, plain.command) = ([], [], [], "")
    (plain.edition, plain.defaultsVersion) = (nil, 0)
    let maps = Job.passwordMaps + [(path: "labels", member: \Job.labels)]
    for (_, map) in maps { plain[keyPath: map] = [] }
    var found = [Label("command", command)]
    found.append(Label("steps", steps.map(\.name).joined(separator: ", ")))
    for var step in steps {
      let (path, payload) = ("steps.\(step.name)", step.payload)
      found += Job.values(in: step.environment, under: path + ".environment")
      found += Job.values(in: step.launcherOptions, under: path + ".launcher_options")
      (step.name, step.payload, step.environment, step.launcherOptions) = ("", [], [], [])
      found += Job.values(of: step, under: path + ".") + [Job.document(path + ".payload", payload)]
    }
    found += Job.values(of: plain, under: "")
    for (path, map) in maps { found += Job.values(in: self[keyPath: map], under: path) }
    found += [Job.document("config", config), Job.document("payload_schema", payloadSchema)]
    return found.filter { !$0.value.isEmpty }
  }

  private static func settings(of schedule: Schedule) -> [Label] {
    var plain = schedule
    (plain.name, plain.payload, plain.labels) = ("", [], [])
    let path = "schedules.\(schedule.name)."
    return values(of: plain, under: path) + values(in: schedule.labels, under: path + "labels")
      + [document(path + "payload", schedule.payload)]
  }

  private static func values(in map: [Label], under path: String) -> [Label] {
    map.map { Label("\(path).\($0.key)", $0.value.isEmpty ? "\"\"" : $0.value) }
  }

  private static func document(_ path: String, _ bytes: Bytes) -> Label {
    Label(path, (try? JSON(parsing: bytes))?.encoded ?? String(decoding: bytes, as: UTF8.self))
  }

  private static func values(of message: some WireMessage, under prefix: String) -> [Label] {
    values(in: (try? JSON(parsing: message.json)) ?? .null, under: prefix)
  }

  private static func values(in json: JSON, under prefix: String) -> [Label] {
    guard case .object(let members) = json else { return [] }
    return members.flatMap { member -> [Label] in
      let name = member.key.map { $0.isUppercase ? "_" + $0.lowercased() : String($0) }.joined()
      if case .object = member.value { return values(in: member.value, under: prefix + name + ".") }
      return [Label(prefix + name, member.value.text ?? member.value.encoded)]
    }
  }
}

extension FieldChange {
  /// Returns the change with values of at most `maxBytes`. Long values lose their common beginning
  /// first, so that the difference stays visible.
  public func shortened(to maxBytes: Int) -> FieldChange {
    guard max(before.utf8.count, after.utf8.count) > maxBytes else { return self }
    let common = zip(before.utf8, after.utf8).prefix { $0 == $1 }.count
    func cut(_ text: String) -> String {
      let rest = text.utf8.dropFirst(max(0, common - maxBytes / 4)).drop { $0 & 0xC0 == 0x80 }
      let shown = (rest.count < text.utf8.count ? "…" : "") + String(decoding: rest, as: UTF8.self)
      return shown.utf8.count <= maxBytes ? shown : shown.prefix(bytes: maxBytes - 3) + "…"
    }
    return FieldChange(field: field, before: cut(before), after: cut(after))
  }

  /// The two values on one line, such as `--full → --fast`.
  public func summary(maxBytes: Int = 80) -> String {
    guard before != after else { return "a hidden value changed" }
    let short = shortened(to: field == "bundle" ? .max : maxBytes)
    let values = [short.before, short.after].map { value in
      guard !value.isEmpty else { return "(not set)" }
      if field == "bundle" { return String(value.suffix(64).prefix(12)) }
      return value.split(whereSeparator: \.isNewline).joined(separator: " ⏎ ")
    }
    return values.joined(separator: " → ")
  }
}

extension JobRevision {
  public static let partialRollbackWarning = """
    this rollback restores only the expression and the time zone of the default schedule, and not its \
    payload, its options or any other schedule, because the version predates release 0.5.0 or the job \
    has too many schedules: check the job's schedules afterwards
    """

  /// Returns what a rollback from `current` to this version changes, and what it cannot restore.
  public func rollback(from current: JobRevision) -> (changes: [FieldChange], warnings: [String]) {
    let (old, now) = (job ?? Job(), current.job ?? Job())
    let warnings = [now.warning(restoring: old)].compactMap { $0 }
    return (rollbackChanges, warnings + (schedulesRecorded ? [] : [Self.partialRollbackWarning]))
  }

  /// The operation that created the version, such as `rolled back to 3`.
  public var action: String {
    commit.isEmpty
      ? operation
      : "\(operation) from commit \(commit.allSatisfy(\.isHexDigit) ? commit.prefix(12) : commit[...])"
  }

  private var operation: String {
    switch cause {
    case .created: "created"
    case .deployed: "deployed"
    case .enabled: "enabled"
    case .disabled: "disabled"
    case .scheduleChanged: "schedule changed"
    case .rolledBack: "rolled back to \(restoredVersion)"
    case .upgraded: "migrated by an upgrade"
    case .updated, .unspecified, .unrecognized: "updated"
    }
  }
}

extension ExecutionChanges.Change {
  /// The change as a sentence, such as `ana changed command: --full → --fast`.
  ///
  /// - Parameter own: the job of the execution. A change to any other job names that job.
  public func sentence(inJob own: String) -> String {
    let other = job.isEmpty || job == own ? "" : " of job \(job)"
    switch kind {
    case .bundle:
      let what = "the files of module \(subject)"
      return (author.isEmpty ? "\(what) changed" : "\(author) deployed \(what)")
        + ": \(FieldChange(field: "bundle", before: before, after: after).summary())"
    case .secret:
      if after.isEmpty { return "secret \(subject) was deleted" }
      return before.isEmpty || (UInt64(after) ?? 0) <= (UInt64(before) ?? 0)
        ? "secret \(subject) was created again"
        : "secret \(subject) changed: version \(before) → \(after)"
    case .parameter:
      return "parameter \(subject) changed"
        + (before == after ? "" : ": " + FieldChange(before: before, after: after).summary())
    case .host: return "the host\(other) changed: \(before) → \(after)"
    case .definition, .unspecified, .unrecognized:
      let what = subject + other
      return (author.isEmpty ? "\(what) changed" : "\(author) changed \(what)")
        + ": \(FieldChange(field: subject, before: before, after: after).summary())"
    }
  }
}

extension ExecutionChanges {
  /// One sentence for each change, and one more if there are none or some are unknown.
  public func sentences(inJob job: String) -> [String] {
    let known = changes.map { $0.sentence(inJob: job) }
    if incomplete { return known + ["some changes may be missing from this list"] }
    return known.isEmpty
      ? ["no change to the definition, parameters, files, secrets or host"] : known
  }
}

extension Job {
  /// Returns a warning if a rollback to `old` does not restore the files that it ran.
  public func warning(restoring old: Job) -> String? {
    guard !old.bundle.isEmpty, old.bundle != bundle else { return nil }
    return """
      the job keeps running the current files of module '\(old.module)': to restore the files too, \
      roll back the module
      """
  }
}
