import Messages
import Units

extension StateMachine {
  mutating func updateSettings(
    _ request: UpdateSettingsRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let message = request.settings else {
      throw .required("settings")
    }
    guard request.expectedVersion == 0 || request.expectedVersion == settings.number else {
      throw .versionMismatch(
        .settings, name: "cluster", has: settings.number, expected: request.expectedVersion)
    }
    var new = try SettingsValidation.read(
      message, over: settings, request.updateMask, version: version)
    try checkNew(new.logBucket)
    if request.validateOnly { return answer(output) { Rendering.settings(new).encoded() } }
    // A job that had a bucket's credentials could read the logs or the payloads of all other jobs.
    for (name, old) in [
      (new.logBucket.secret, settings.logBucket.secret),
      (new.backups.secret, settings.backups.secret),
    ] {
      guard let key = secretToReserve(name), key != old else { continue }
      _ = try updateSecret(UpdateSecretRequest(secret: Secret(name: key, noJobs: true)), &output)
    }
    // Compare the encoded bytes, because Swift's string equality depends on its Unicode version.
    if new.encoded() != settings.encoded() {
      new.number += 1
      new.updated = time
      new.author = command.principal
      keepEarlierSettings(&output)
      let old = exchange(&settings, with: new).logBucket
      if old != new.logBucket { logBucketChanged(wasSet: !old.url.isEmpty, &output) }
      output.put(Keys.key(.setting), settings.encoded())
      output.leaderEffects.append(.settingsChanged)
      var text = JSONText()
      text.member("version", new.number)
      text.member("principal", new.author)
      announce("settings.updated", key: "settings", text, principal: new.author, &output)
    }
    return answer(output) { Rendering.settings(settings).encoded() }
  }
}

extension Rendering {
  static func settings(_ own: MachineSettings) -> Settings {
    func duration(_ value: UInt64) -> TimeSpan { .milliseconds(Int64(clamping: value)) }
    var settings = Settings(version: own.number)
    settings.updateTime = time(own.updated)
    settings.author = own.author
    settings.payloadBytes = own.payloadLimit
    settings.resultBytes = own.resultLimit
    settings.eventBytes = own.eventLimit
    settings.logBytesPerAttempt = own.logLimit
    settings.queueDepth = own.queueDepth
    settings.sessions = UInt32(clamping: own.sessions)
    settings.schedules = UInt32(clamping: own.schedules)
    settings.jobs = UInt32(clamping: own.jobs)
    settings.idempotencyKeys = own.idempotencyKeys
    settings.idempotencyAge = duration(own.idempotencyWindow)
    settings.sessionTtl = duration(own.sessionTTL)
    settings.killGrace = duration(own.killGrace)
    settings.lateness = duration(own.lateness)
    settings.catchUpWindow = duration(own.catchUpWindow)
    settings.chainDepth = UInt32(clamping: own.chainDepth)
    settings.chainBudget = UInt32(clamping: own.chainBudget)
    // A value that is inherited from another setting is omitted. Otherwise a client that sent it
    // back would pin the value.
    func rule(_ age: UInt64, _ bound: Volume) -> Retention.Rule? {
      guard age > 0 || !bound.isZero else { return nil }
      return Retention.Rule(
        age: age > 0 ? duration(age) : nil, count: bound.count, bytes: bound.bytes)
    }
    settings.retention = Retention(
      completed: rule(own.keepCompleted, own.completedBound),
      failed: rule(own.keepFailed, own.failedBound),
      cancelled: rule(own.keepCancelled, own.cancelledBound), keepLast: own.keepLast)
    settings.eventRetention = rule(own.keepEvents, own.eventBound)
    settings.auditAge = duration(own.keepAudit)
    settings.consumers = UInt32(clamping: own.consumers)
    settings.flowDepth = UInt32(clamping: own.flowDepth)
    settings.flowWidth = UInt32(clamping: own.flowWidth)
    settings.scheduledDeadLetters = UInt32(clamping: own.scheduledDeadLetters)
    settings.eventsMustBeDeclared = own.eventsMustBeDeclared != 0
    if own.logBucket != LogBucket() { settings.logBucket = own.logBucket }
    if own.backups != BackupSettings() { settings.backups = own.backups }
    settings.redactionRules = own.redactionRules
    settings.noDefaultMasking = own.noDefaultMasking != 0
    settings.confineRoles = own.confineRoles != 0
    return settings
  }
}
