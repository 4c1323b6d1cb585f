package import Definitions
package import Messages
import Units

/// Migrates the stored state when the machine version rises to 13.
extension StateMachine {
  /// The jobs that the raise converts. A deleted job only finishes its runs.
  private var migratedSlots: [Int32] {
    jobs.order.filter { !jobs[job: $0].isDeleting || jobs[job: $0].isSuspended }
  }

  /// The input of `JobMigration` for this cluster.
  public var jobMigration: JobMigration {
    let slots = migratedSlots
    // The job of a listener from before machine version 12 does not name its event.
    let listeners = Set(modules.modules.flatMap(\.listeners).map(\.job))
    let scheduled = slots.map { jobs[job: $0] }.filter {
      !$0.schedules.isEmpty || listeners.contains($0.id)
    }
    return JobMigration(
      of: slots.map(identifiedMessage), scheduled: Set(scheduled.map(\.name)))
  }

  private func identifiedMessage(of slot: Int32) -> Job {
    var job = jobs[version: jobs[job: slot].current].definition.namedMessage
    job.id = jobs[job: slot].id.text
    return job
  }

  /// All jobs change in one entry, because a flow and its sub-flows must change together. Runs under way
  /// keep the versions that they have pinned, and so finish by the rules under which they began.
  mutating func migrateToVersion13(_ command: Invocation, _ output: inout ApplyOutput) {
    if settings.idempotencyKeys == MachineSettings().idempotencyKeys {
      settings.idempotencyKeys = MachineSettings.defaults(at: version).idempotencyKeys
      output.put(Keys.key(.setting), settings.encoded())
    }
    if settings.scheduledDeadLetters != 0 {
      settings.scheduledDeadLetters = 0
      output.put(Keys.key(.setting), settings.encoded())
    }
    migrateSchedules(&output)
    let migration = jobMigration
    func convert(_ definition: inout JobDefinition) {
      definition = definition.converted { migration.outcome(of: $0).job }
    }
    for slot in migratedSlots {
      output.onProgress?()
      let old = jobs[version: jobs[job: slot].current].definition
      let outcome = migration.outcome(of: old.namedMessage)
      let (new, previous) = (old.converted { _ in outcome.job }, fullSnapshot(ofJob: slot))
      if var declaration = jobs[job: slot].lastDeclaration {
        convert(&declaration.definition)
        jobs[job: slot].lastDeclaration = declaration
      }
      var unchanged = old.namedMessage
      unchanged.defaultsVersion = Job.currentDefaults
      guard outcome.job != unchanged else {
        jobs[version: jobs[job: slot].current].definition = new
        put(job: slot, &output)
        continue
      }
      jobs[job: slot].migration = outcome.marks
      jobs[job: slot].definedAt = nil
      addVersion(slot, new, after: previous, isMigration: true, &output)
      writeRevisions(of: command, &output)
    }
    // A deploy would otherwise take the new keys for an operator's edits, and never remove them.
    for (index, old) in modules.modules.enumerated() {
      output.onProgress?()
      var module = old
      for item in module.handlers.indices { convert(&module.handlers[item].definition) }
      for item in module.subscriptions.indices { convert(&module.subscriptions[item].definition) }
      module.migrated = time
      modules.modules[index] = module
      output.put(Keys.key(.module, module.id), module.encoded())
    }
    rebuildListeners()
  }

  /// Returns a function that gives an earlier version of a job the keys that keep its behaviour today.
  /// - Parameter steps: the steps whose jobs the function may need.
  package func conversion(
    ofVersionsOf slot: Int32, running steps: [FlowStep], _ visibility: Visibility? = nil
  )
    -> @Sendable (Job) -> Job
  {
    let names = jobsOfSteps(steps).filter { name in
      visibility.map { shows(job: name, to: $0) } ?? true
    }
    let others = names.reduce(into: [String: Job]()) { found, name in
      found[name] = jobs.slot(nameOrID: name).map(identifiedMessage)
    }
    guard version.follows(.oneSetOfDefaults) else {
      let hasEdition = currentMessage(of: slot).hasEdition
      return { $0.converted(toEdition: hasEdition) { others[$0] } }
    }
    let migration = JobMigration(
      beside: Array(others.values))
    let (marks, current) = (jobs[job: slot].migration, currentMessage(of: slot))
    return { old in
      var job = migration.outcome(of: old).job
      guard !old.hasEdition else { return job }
      // The raise has derived these keys from the flows that run the job.
      if current.isKeptOffByFlows, job.isCommand || !job.steps.isEmpty {
        job.sshHosts = job.sshHosts ?? false
      }
      for (index, step) in job.steps.enumerated()
      where marks.contains(.hasCallersRetries) && !step.runsJob {
        let now = current.steps.first { $0.name == step.name }
        job.steps[index].retries = step.retries ?? now?.retries
        job.steps[index].retryDelay = step.retryDelay ?? now?.retryDelay
      }
      return job
    }
  }

  package func manifestMigration(for module: ModuleState) -> ManifestMigration {
    let others = jobsOfSteps(module.definitions.flatMap(\.steps)).compactMap(jobs.slot(nameOrID:))
    return ManifestMigration(
      others: others.map(identifiedMessage))
  }

  // MARK: Later edits

  /// Rejects a definition that omits a `KeptKey` which would still matter.
  /// - Parameter mask: an update that names a job's key may also remove it.
  func checkKeptKeys(
    in definition: JobDefinition, replacing slot: Int32, naming mask: [String] = [], _ path: String
  ) throws(Refusal) {
    guard jobs[job: slot].migration.contains(.hasKeptKeys) else { return }
    let new = definition.namedMessage
    let convert = conversion(ofVersionsOf: slot, running: new.steps)
    // The job does not remember which of the two sets of defaults it had.
    let needed = [nil, Edition.only].flatMap { edition in
      var old = new
      (old.edition, old.defaultsVersion) = (edition, 0)
      return KeptKey.added(to: new, in: convert(old))
    }
    let omitted = KeptKey.added(to: new, in: currentMessage(of: slot)).filter {
      needed.contains($0) && !mask.contains($0.path)
    }
    guard omitted.isEmpty else {
      throw .badLaunch(path, rule: .omitsKeptKeys, text: KeptKey.encoded(omitted, of: new.name))
    }
  }

  /// From now on, the job's definition decides its keys like any others.
  mutating func noteKeysStated(of slot: Int32, _ output: inout ApplyOutput) {
    guard jobs[job: slot].migration.remove(.hasKeptKeys) != nil else { return }
    put(job: slot, &output)
  }
}

extension Job {
  fileprivate var isKeptOffByFlows: Bool { sshHosts == false && !maySelectSSHHosts }
}

extension JobDefinition {
  /// The message with the values that the earliest machine versions store only in the definition.
  fileprivate var namedMessage: Job {
    var job = message
    (job.name, job.module, job.handler) = (name, module, handler)
    return job
  }

  /// Returns the definition with other keys. `convert` must not change the values that the definition
  /// also has outside its message.
  package func converted(by convert: (Job) -> Job) -> JobDefinition {
    let old = namedMessage
    guard case let new = convert(old), new != old else { return self }
    var definition = self
    definition.resource = new.encoded()
    return definition
  }
}
