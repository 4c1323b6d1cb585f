internal import ArgumentParser
internal import Messages
internal import Units

struct JobUpgrade: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "upgrade", abstract: "Move jobs to edition 2027 without changing what they do.",
    discussion: """
      Sets the edition, and adds the keys that keep each job's behaviour. Remove those keys one by one \
      to adopt the edition's defaults. A job that a manifest, an owner's files or a program defines is \
      not changed: the command prints the lines to add there.

      Examples:
        clusterctl job upgrade --all --dry-run
        clusterctl job upgrade report cleanup
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The names or IDs of the jobs.", completion: Completion.jobs)
  var jobs: [String] = []
  @Flag(help: "Upgrade all jobs that have no edition.") var all = false
  @Flag(help: "Show what the edition would change, without changing anything.") var dryRun = false

  /// What edition 2027 does without each key.
  private static let effects = [
    "stopOnError": "a command stops at its first failed line",
    "mayMove": "a run waits for its host, instead of moving to another",
    "inheritValues": "steps get all parameters and outputs, and outputs win",
    "strictOutputs": "an ambiguous or missing output fails a step",
    "repeatOnChange": "a requeue also repeats the steps whose inputs change",
    "cleanupScope": "failure steps wait for the run's outcome, and skipped cleanup skips nothing",
    "includeParts": "only the event of a whole multi-host run starts the job",
    "sshHosts": "all hosts, or a selector that only excludes, includes the SSH hosts",
    "interruptionUsesRetry": "an interrupted launcher is repeated without using a retry",
    "exactIntegers": "the function receives integers beyond 2^53 as bigints",
    "awaitWork": "an attempt waits for unawaited work, and fails with it",
    "spread": "it stays on the run's host, unless its job chooses its own workers",
    "shareWorkspace": "a sub-flow has its own workspace",
    "retryScope": "retries apply to a sub-flow as a whole",
    "undoes": "the job is rejected; name the undone steps, or none",
  ]

  func validate() throws {
    if all != jobs.isEmpty { throw ValidationError("name the jobs to upgrade, or use --all") }
  }

  func run(on cluster: Cluster) async throws {
    let stored = try await StoredJobs.read(all ? nil : jobs, on: cluster)
    let chosen =
      all
      ? stored.jobs.values.filter { $0.isInService && $0.edition == nil }.sorted {
        $0.name < $1.name
      }
      : try JobExport.choose(jobs, from: stored).0
    var (trees, lines) = ([(tree: JSON, name: String)](), [String]())
    // A failure must not hide the jobs that have already been upgraded.
    defer { Printer(format: cluster.output).trees(trees) { _ in lines } }
    if chosen.isEmpty { lines = ["all jobs already have an edition"] }
    for job in chosen {
      let (source, added) = (Self.source(of: job, in: stored), Self.lines(for: job, in: stored))
      let (change, title) =
        switch (source, dryRun) {
        case _ where added.isEmpty: ("UNCHANGED", "already has edition \(job.knownEdition.text)")
        case (let source?, _): ("MANUAL", "is defined in \(source); add these lines there:")
        case (nil, true): ("UPDATED", "would get these keys, which keep its behaviour:")
        case (nil, false): ("UPDATED", "upgraded with these keys, which keep its behaviour:")
        }
      if change == "UPDATED", !dryRun { _ = try await cluster.update(Self.request(for: job)) }
      lines += ["job \(job.name) \(title)"] + added.map { "  " + $0 }
      let members: [JSON.Member] = [
        .init("name", .string(job.name)), .init("change", .string(change)),
        .init("lines", .array(added.map { .string($0) })),
      ]
      trees.append((.object(members), job.name))
    }
  }

  /// Names the definition whose next deployment would undo a change in the cluster.
  static func source(of job: Job, in stored: StoredJobs) -> String? {
    if stored.declared.contains(job.name) { return "the manifest of module \(job.module)" }
    if job.isSetByCode { return "a program's code" }
    return job.owner.isEmpty ? nil : "the files of owner \(job.owner)"
  }

  static func request(for job: Job) throws(Problem) -> UpdateJobRequest {
    let (old, new) = (FieldValues(of: job), FieldValues(of: job.upgraded(to: .newest)))
    let changed = new.filter { old[$0.key] != $0.value }
    return UpdateJobRequest(
      job: try changed.merging(["name": .text(job.name)]) { $1 }.message(Job.self),
      updateMask: changed.keys.sorted(), expectedVersion: job.version)
  }

  /// Returns the keys that an upgrade adds, as YAML. A comment says what changes without each.
  static func lines(for job: Job, in stored: StoredJobs) -> [String] {
    func keys<Message: WireMessage>(_ old: Message, _ new: Message) -> [String] {
      let (old, new) = (FieldValues(of: old), FieldValues(of: new))
      return MessageType(Message.self).fields.compactMap { field in
        guard field.name != "steps", let value = new[field.name], value != old[field.name] else {
          return nil
        }
        let (key, text) =
          field.name == "undoes_all"
          ? ("undoes", "all") : (field.jsonName, value.text(as: field.kind))
        return "\(key): \(text)" + (effects[key].map { "  # without this, \($0)" } ?? "")
      }
    }
    var job = job
    // Before machine version 12, a listener's job does not record its event.
    if job.event.isEmpty { job.event = stored.events[job.name] ?? "" }
    let new = job.upgraded(to: .newest)
    let steps = zip(job.steps, new.steps).filter { $0 != $1 }.flatMap { old, new in
      ["  - name: \(old.name)"] + keys(old, new).map { "    " + $0 }
    }
    return keys(job, new) + (steps.isEmpty ? [] : ["steps:"] + steps)
  }
}

extension Edition {
  /// Parses the value of a flag, a variable or a key. `name` says which.
  init(parsing text: String, of name: String) throws(Problem) {
    guard let edition = Edition(text: text) else {
      throw Problem(
        "\(name): unknown edition '\(Table.cut(text, to: 40))'", hint: Edition.advice,
        status: .usage)
    }
    self = edition
  }

  /// The edition of a new job or a one-off command that does not name one.
  static func fromEnvironment() throws(Problem) -> Edition {
    guard let text = Terminal.variable("CARILLON_EDITION"), !text.isEmpty else { return .none }
    return try Edition(parsing: text, of: "CARILLON_EDITION")
  }
}
