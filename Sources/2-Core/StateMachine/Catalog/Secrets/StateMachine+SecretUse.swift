public import Definitions
import Messages
import Units

/// Decides which jobs and hooks may use a secret.
extension StateMachine {
  /// Returns the reason for which a job or a hook of this module may not use the secret, or nil if
  /// it may.
  public func refusal(ofSecret name: String, module: String, isJob: Bool) -> Refusal? {
    guard let secret = secrets[name]?.definition else { return .notFound(.secret, name: name) }
    if isJob, secret.noJobs { return .secret(SecretRefusal(.noJobs, name)) }
    guard admits(secret, module) else {
      return .secret(SecretRefusal(.foreignModule, name, module: module))
    }
    guard secret.modules.isEmpty else { return nil }
    do { try check([JobEffect(.secret, name)], in: module) } catch { return error }
    return nil
  }

  /// A secret that is limited to a team's own module is also for the team's further modules.
  func admits(_ secret: Secret, _ module: String) -> Bool {
    secret.modules.isEmpty || secret.modules.contains(module)
      || !secret.adminOnly && access.teams.owner(of: module).map(secret.modules.contains) == true
  }

  /// Returns a fixed run that may yet need the secret, for example to clean up.
  func oldestRun(pinningSecret name: String) -> RecordID? {
    func isUser(_ pin: VersionPin) -> Bool {
      guard let job = jobs.slot(of: pin.job), let slot = jobs.version(pin.version, of: job) else {
        return false
      }
      return jobs[version: slot].definition.policy.secrets.contains { $0.name == name }
        && refusal(ofSecret: name, module: jobs[version: slot].definition.module, isJob: true)
          == nil
    }
    return flows.all.values.filter {
      $0.source.options.protectsCleanup && $0.source.pins.contains(where: isUser)
    }.map(\.source.top).min()
  }

  /// Responds with the sealed values, which `Services` decrypts. This is a command rather than a
  /// query so that the audit events are committed first, and so that a deposed leader cannot hand
  /// out secrets.
  mutating func resolveSecrets(
    _ request: ResolveSecretsRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let execution = try Bounds.id(request.execution, "execution")
    let id = try sessionID(command, request.session)
    let position: Int = try session(id)
    let held = LeaseID(execution: execution, token: RecordID(request.token))
    guard let slot = lease(execution, held.token, id) ?? orphan(held, for: id) else {
      throw .secret(SecretRefusal(.leaseNotHeld))
    }
    let job = jobs[version: executions[slot].version].definition
    let step = job.commandStep(of: executions[slot].options)
    let key = hosts.added[executions[slot].addedHost]?.connection.secret ?? ""
    let indexes = try secretIndexes(request.names, for: job, step, hostKey: key)
    for index in indexes {
      try checkAdminOnly(
        secrets.resources[index].definition, for: slot, worker: sessions[position].principal)
    }
    guard entry.audit.hasRoom(for: indexes.count) else { throw .entryFull }
    var response = ResolveSecretsResponse()
    for index in indexes {
      let secret = secrets.resources[index]
      var audit = AuditRecord(
        principal: command.principal, origin: command.origin, method: "ResolveSecrets",
        subject: secret.name)
      audit.note =
        "version=\(secret.version) job=\(job.name) execution=\(execution.text) "
        + "worker=\(sessions[position].name)"
      entry.audit.add(audit)
      // Update the time at most once a minute. The record contains the value, which is too large to
      // write on every use.
      if time - (secret.definition.resolveTime ?? .epoch) >= .seconds(60) {
        secrets.resources[index].definition.resolveTime = time
        secrets.resources.write(index, &output)
      }
      response.values.append(
        .init(name: secret.name, value: secret.value.encoded(), version: secret.version))
    }
    return answer(output) { response.encoded() }
  }

  private func secretIndexes(
    _ names: [String], for job: JobDefinition, _ step: FlowStep?, hostKey: String
  )
    throws(Refusal) -> [Int]
  {
    let keys = hostKey.isEmpty ? [] : [hostKey]
    guard names.count <= LaunchCheck.maxSecrets + keys.count else {
      throw .tooMany("names", count: names.count, maximum: LaunchCheck.maxSecrets)
    }
    let declared = (step?.secrets(over: job.message.secrets) ?? job.policy.secrets).map(\.name)
    var indexes: [Int] = []
    for name in names.isEmpty ? declared + keys : names {
      guard declared.contains(name) || keys.contains(name) else {
        throw .secret(SecretRefusal(.notOfJob, name.prefix(bytes: Names.maximum)))
      }
      if declared.contains(name),
        let refusal = refusal(ofSecret: name, module: job.module, isJob: true)
      {
        throw refusal
      }
      if let index = secrets.resources.index(named: name), !indexes.contains(index) {
        indexes.append(index)
      }
    }
    return indexes
  }

  /// Describes the parts of the cluster itself that refer to a secret.
  package func ownUsers(ofSecret name: String) -> [String] {
    var users: [String] = []
    if [noticeSettings.smtpPasswordSecret, noticeSettings.heartbeatUrlSecret].contains(name) {
      users.append("notification settings")
    }
    for channel in notificationState.channels.all where channel.message.uses(secret: name) {
      users.append("channel \(channel.name)")
    }
    let buckets = logArchive.buckets.map(\.location).filter { $0.secret == name }
    users += Set(buckets.map(\.url)).sorted().map { "log bucket \($0)" }
    for issuer in access.trustedIssuers where issuer.clientSecretName == name {
      users.append("issuer \(issuer.name)")
    }
    return users
  }

  /// Earlier versions, and those of a deleted job, count for as long as runs use them.
  package func jobVersion(of slot: Int32, usingSecret name: String) -> Int32? {
    let current = jobs[job: slot].isHidden ? nil : jobs[job: slot].current
    let using = jobs[job: slot].versions.filter { version in
      (version == current || jobs[version: version].live > 0)
        && jobs[version: version].definition.policy.secrets.contains { $0.name == name }
    }
    return using.first { $0 == current } ?? using.first
  }
}
