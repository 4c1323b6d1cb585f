internal import Control
internal import MessageSchema
internal import Messages
internal import StateMachine

/// One consequence of the upgrade for a job.
struct JobFinding: Hashable {
  enum Kind: String {
    /// The next apply or deploy of the unchanged definition fails.
    case rejected = "REJECTED"
    /// The definition needs a key, or another value, to keep the job's behaviour.
    case set = "SET"
    case remove = "REMOVE"
    /// The behaviour changes, and no key prevents that.
    case changes = "CHANGES"
  }

  var kind: Kind
  /// The key as a job file spells it.
  var key: String
  /// The name of the step that has the key, or empty for a key of the job.
  var step = ""
  /// The value to set or to remove.
  var value: JSON?
  var text: String

  /// To report something else about jobs, add a function to this list.
  static func all(of job: MigratedJob) -> [JobFinding] {
    let rules: [(MigratedJob) -> [JobFinding]] = [
      changedKeys, deletedKeys, targetMode, earlierListener, omittedKeys, unavoidableChanges,
      djangoZone, djangoDeduplication,
    ]
    return rules.flatMap { $0(job) }
  }
}

// MARK: Keys

extension JobFinding {
  /// The consequence of omitting each key that the migration adds.
  private static let effects = [
    "stopOnError": "a command stops at its first failure, also in a pipeline",
    "mayMove": "a run waits for its host, instead of moving to another",
    "includeParts": "only the event of a whole multi-host run starts the job",
    "sshHosts": "a run on many hosts, or a selector that only excludes, includes SSH hosts",
    "awaitWork": "an attempt waits for unawaited work, and fails with it",
    "spread": "the step stays on the run's host, unless its job chooses its own workers",
    "shareWorkspace": "the step's job may get its own workspace",
    "repeatOnChange": "a requeue repeats the step if its inputs have changed",
    "undoes": "the cleanup step is rejected",
    "retries": "the step lacks the retries that it had from the step which runs this job",
    "retryDelay": "the step lacks the delay that it had from the step which runs this job",
    "when": "the step also runs when the cleanup steps before it are skipped",
    "condition": "the step, which was skipped with the cleanup steps that it needs, runs",
    "inputs": "an earlier step's output overrides the parameter",
    "needs": "the step does not follow the failure that it handles",
  ]

  private static func set(_ key: String, _ value: JSON, step: String = "") -> JobFinding {
    let order =
      "the steps run in the listed order (0.6.0 does not store it, so it stays listed here)"
    let effect = key == "needs" && value == .array([]) ? order : effects[key]
    let text = "without this, " + (effect ?? "the job behaves differently")
    return JobFinding(kind: .set, key: key, step: step, value: value, text: text)
  }

  /// Compares every field, so that a key which the migration starts to write cannot be missed.
  private static func changedKeys(_ job: MigratedJob) -> [JobFinding] {
    func changes<Message: WireMessage>(_ old: Message, _ new: Message, step: String) -> [JobFinding]
    {
      let (old, new) = (FieldValues(of: old), FieldValues(of: new))
      return JobFiles.MessageType(Message.self).leaves.compactMap { leaf in
        guard !["edition", "defaults_version", "steps", "target.mode"].contains(leaf.path),
          old[leaf.path] != new[leaf.path]
        else { return nil }
        if let value = new[leaf.path] {
          let (key, value) = written(value, leaf)
          return set(key, value, step: step)
        }
        return old[leaf.path].map {
          let (key, value) = written($0, leaf)
          let text = "it would now apply to the sub-flow as a whole, in addition to its own steps"
          return JobFinding(kind: .remove, key: key, step: step, value: value, text: text)
        }
      }
    }
    let pairs = zip(job.old.steps, job.new.steps).filter { $0 != $1 }
    let unstated = pairs.filter { $0.0.lacksUndoes }.map { old, _ in
      JobFinding(
        kind: .rejected, key: "undoes", step: old.name,
        text: "the cleanup step \(old.name) does not say what it undoes")
    }
    return changes(job.old, job.new, step: "")
      + pairs.flatMap { changes($0, $1, step: $0.name) } + unstated
  }

  /// Returns a field's key and value as a definition has them.
  private static func written(_ value: FieldValue, _ leaf: JobFiles.MessageType.Leaf) -> (
    String, JSON
  ) {
    if leaf.path == "needs_nothing" { return ("needs", .array([])) }
    if leaf.path == "undoes_all" { return ("undoes", .string("all")) }
    if leaf.path == "undoes_nothing" { return ("undoes", .string("none")) }
    let (parent, key) = (leaf.path.dropLast(leaf.field.name.count), leaf.field.jsonName)
    let json: JSON =
      switch (value, leaf.field.kind) {
      case (.number(let number), .bool): .bool(number != 0)
      case (.number(let number), .number): .number("\(number)")
      case (.texts(let texts), _): .array(texts.map { .string($0) })
      case (.labels(let labels), _): .object(labels.map { JSON.Member($0.key, .string($0.value)) })
      default: .string(value.text(as: leaf.field.kind))
      }
    return (parent + key, json)
  }

  private static func deletedKeys(_ job: MigratedJob) -> [JobFinding] {
    func keys<Message: WireMessage>(of message: Message, step: String) -> [JobFinding] {
      let members = (try? JSON(parsing: message.json))?.objectMembers ?? []
      return members.compactMap { member in
        guard let advice = Schema.api[Message.typeName]?.replacement(forDeleted: member.key) else {
          return nil
        }
        let value = member.value.text.map { JSON.string($0.lowercased()) } ?? member.value
        return JobFinding(kind: .remove, key: member.key, step: step, value: value, text: advice)
      }
    }
    let found = keys(of: job.old, step: "") + job.old.steps.flatMap { keys(of: $0, step: $0.name) }
    guard job.source != .imported else { return found }
    return found
      + Set(found.map(\.key)).sorted().map {
        JobFinding(kind: .rejected, key: $0, text: "the key \($0) has been removed")
      }
  }

  /// Only a job file gives a target without a mode a new meaning.
  private static func targetMode(_ job: MigratedJob) -> [JobFinding] {
    guard job.source.replacesJobs, job.old.target?.mode != job.new.target?.mode else { return [] }
    return [
      JobFinding(
        kind: .set, key: "target.mode", value: .string("one"),
        text: "without this, the target selects many hosts"),
      JobFinding(kind: .rejected, key: "target.mode", text: "the job's target has no mode"),
    ]
  }

  /// The job of a listener that was deployed before release 0.6.0 has no `event`, so the migration
  /// gives it no key. The next deploy adds the event, and with it the new default.
  private static func earlierListener(_ job: MigratedJob) -> [JobFinding] {
    guard let event = job.listener?.event, job.old.event.isEmpty, job.old.includeParts == nil,
      event.hasPrefix("execution.") || event.hasPrefix("*")
    else { return [] }
    return [set("includeParts", .bool(true))]
  }

  /// The libraries and `import` keep a job's own keys by themselves, but replace its steps.
  private static func omittedKeys(_ job: MigratedJob) -> [JobFinding] {
    let keys = KeptKey.added(to: job.old, in: job.new)
      .filter { job.source.replacesJobs || !$0.step.isEmpty }.map(\.name)
    let names = Set(keys).sorted()
    let text = "the definition does not state \(names.joined(separator: ", "))"
    return names.map { JobFinding(kind: .rejected, key: $0, text: text) }
  }

  private static func unavoidableChanges(_ job: MigratedJob) -> [JobFinding] {
    job.marks.sentences(about: job.new).map {
      JobFinding(kind: .changes, key: $0.key, text: $0.text)
    }
  }
}

// MARK: Django

extension JobFinding {
  /// A schedule whose zone the code has never named gets the project's `TIME_ZONE`.
  private static func djangoZone(_ job: MigratedJob) -> [JobFinding] {
    guard job.source == .django, job.hadEarlierDefaults else { return [] }
    let zones = job.schedules.filter {
      $0.followsClock && $0.optionsSetByCode?.contains("zone") == false
    }.map { $0.zone.isEmpty ? "UTC" : $0.zone }
    return Set(zones).sorted().flatMap { zone in
      [
        JobFinding(
          kind: .set, key: "timezone", value: .string(zone),
          text: "without this, the schedule uses the project's TIME_ZONE"),
        JobFinding(
          kind: .rejected, key: "timezone",
          text: "unless TIME_ZONE is \(zone), the schedule would move, and does not name its zone"),
      ]
    }
  }

  private static func djangoDeduplication(_ job: MigratedJob) -> [JobFinding] {
    guard job.source == .django, job.hadEarlierDefaults, let rule = job.old.deduplication else {
      return []
    }
    var found: [JobFinding] = []
    if rule.keyPointer.isEmpty {
      let text = "without this, only calls with equal arguments are duplicates"
      found.append(JobFinding(kind: .set, key: "deduplicationKey", value: .array([]), text: text))
    } else if !rule.keyPointer.hasPrefix("/keys/") {
      var text =
        "a call that omits the argument at key_pointer has that parameter's default as its key"
      if rule.conflict == .keep || rule.conflict == .throttle {
        text +=
          ", and calls with different run_after are not duplicates: use debounce to merge those"
      }
      found.append(JobFinding(kind: .changes, key: "deduplication", text: text))
    }
    return found
  }
}

extension Schedule {
  fileprivate var followsClock: Bool {
    switch timing {
    case .cron?: true
    case .interval(let interval)?: [.day, .week, .month, .year].contains(interval.unit)
    default: false
    }
  }

  /// The options that a library has recorded as the code's, or nil if no program defines the schedule.
  /// A long record continues in numbered labels.
  fileprivate var optionsSetByCode: [Substring]? {
    var parts: [String] = []
    while let label = labels.first(where: {
      $0.key == "set-by-code" + (parts.isEmpty ? "" : "-\(parts.count + 1)")
    }) {
      parts.append(label.value)
    }
    return parts.isEmpty ? nil : parts.joined().split(separator: ",")
  }
}
