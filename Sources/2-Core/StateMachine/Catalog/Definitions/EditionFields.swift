public import Messages
public import Units

/// A job's edition, and the keys whose defaults it selects.
extension FieldTable<Job> {
  static let editions: [JobField] = [
    edition,
    row("stop_on_error", \.stopOnError, "stopOnError", .optional(.flag), since: .v12),
    row("may_move", \.mayMove, "mayMove", .optional(.flag), since: .v12),
    row("inherit_values", \.inheritValues, "inheritValues", .optional(.flag), since: .v12),
    row("strict_outputs", \.strictOutputs, "strictOutputs", .optional(.flag), since: .v12),
    row("repeat_on_change", \.repeatOnChange, "repeatOnChange", .optional(.flag), since: .v12),
    row("ssh_hosts", \.sshHosts, "sshHosts", .optional(.flag), since: .v12),
    row("await_work", \.awaitWork, "awaitWork", .optional(.flag), since: .v12),
    row("exact_integers", \.exactIntegers, "exactIntegers", .optional(.flag), since: .v12),
    row(
      "interruption_uses_retry", \.interruptionUsesRetry, "interruptionUsesRetry", .optional(.flag),
      since: .v12),
    row("cleanup_scope", \.cleanupScope, "cleanupScope", .choice, since: .v12) {
      scope, field throws(Refusal) in
      if case .unrecognized(let number) = scope { throw .unknownValue(field, value: number) }
    },
  ]

  private static var edition: JobField {
    var field = row("edition", \.edition, "edition", .optional(.edition), since: .v12)
    field.check = { job, path throws(Refusal) in
      if let number = job.edition, Edition(rawValue: number) == nil {
        throw .badLaunch(path, rule: .unknownEdition, text: String(number))
      }
      guard job.knownEdition != .none, let index = job.steps.firstIndex(where: \.lacksUndoes)
      else { return }
      let key = FlowCheck.field(path.dropLast("edition".count) + "steps", index, "undoes")
      throw .badLaunch(key, rule: .cleanupWithoutUndoes, text: job.steps[index].name)
    }
    return field
  }
}

extension ManifestValue<UInt32> {
  static var edition: Self {
    Self(kind: .choice(Edition.allCases.reversed().map(\.text))) { object, key throws(Refusal) in
      guard let text = try object.word(key) else { return nil }
      guard let edition = Edition(text: text) else {
        throw .badLaunch(object.field(key), rule: .unknownEdition, text: text.prefix(bytes: 40))
      }
      return edition.rawValue
    }
  }
}

extension Job {
  /// Completes a definition that replaces `stored`. One that omits the edition may come from a client
  /// that predates editions, so it keeps the fields that such a client cannot see.
  func keepingNewerFields(of stored: @autoclosure () -> Job, at version: UInt32) -> Job {
    guard version.follows(.editions), edition == nil else { return self }
    var (job, stored, unset) = (self, stored(), Job())
    for field in FieldTable.job.leaves
    where field.since.rawValue.follows(.editions) && field.isSame(self, unset) {
      field.copy(stored, &job)
    }
    if approval == nil { job.approval = nil }
    if job.timeouts?.maxOverrun == nil { job.timeouts = timeouts }
    // A client that sends an event also knows the options that belong to it.
    for field in FieldTable.listening where !event.isEmpty { field.copy(self, &job) }
    if !isCommand { job.expectReboot = expectReboot }
    // A longer list is rejected later.
    job.steps =
      steps.count > FlowCheck.maxSteps
      ? steps
      : steps.map { step in
        guard let old = stored.steps.first(where: { $0.name == step.name }) else { return step }
        var step = step
        step.spread = step.spread ?? old.spread
        step.shareWorkspace = step.shareWorkspace ?? old.shareWorkspace
        step.repeatOnChange = step.repeatOnChange ?? old.repeatOnChange
        if step.retryScope == .unspecified { step.retryScope = old.retryScope }
        if step.lacksUndoes { step.undoesAll = old.undoesAll }
        if step.inputs.isEmpty { step.inputs = old.inputs }
        if !step.runsJob, old.expectReboot { step.expectReboot = true }
        if !step.runsJob, old.keepBackground { step.keepBackground = true }
        return step
      }
    return job
  }
}

extension StateMachine {
  /// Returns a job of an `ApplyJobs` request as it will be stored.
  func completed(_ job: Job) -> Job {
    let slot = jobs.slot(named: job.name).flatMap { jobs[job: $0].isHidden ? nil : $0 }
    let whole = job.keepingNewerFields(of: slot.map(currentMessage) ?? Job(), at: version)
    return JobValidation.normalized(namingModule(whole), at: version)
  }

  /// Converts the version that a rollback restores to the job's current edition.
  func keepingEdition(inRollback request: UpdateJobRequest) -> UpdateJobRequest {
    guard version.follows(.editions), let old = request.job, let slot = jobs.slot(named: old.name)
    else { return request }
    var request = request
    request.job = old.upgraded(to: currentMessage(of: slot).knownEdition) {
      jobs.slot(nameOrID: $0).map(currentMessage)
    }
    return request
  }

  func currentMessage(of slot: Int32) -> Job {
    jobs[version: jobs[job: slot].current].definition.message
  }

  /// Returns the visible jobs that the steps run, at any depth. They are encoded, so that the caller can
  /// decode them on another thread.
  public func encodedJobs(runBy steps: [FlowStep], _ visibility: Visibility) -> [String: Bytes] {
    jobsOfSteps(steps).filter { shows(job: $0, to: visibility) }.reduce(into: [:]) { found, name in
      found[name] = jobs.slot(nameOrID: name).map {
        jobs[version: jobs[job: $0].current].definition.resource
      }
    }
  }
}
