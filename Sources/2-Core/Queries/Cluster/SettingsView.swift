import Definitions
public import Messages
import StateMachine
import Units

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

/// The history of earlier versions of the settings.
extension StateMachine {
  func listSettingsHistory(_ request: ListSettingsHistoryRequest) throws(Failure) -> QueryStep {
    let page = try Page(of: "settings", request.pageSize, request.pageToken, "", "", fields: [])
    let current = settings
    let oldest = current.number - min(current.number, StateMachine.maxEarlierSettings)
    // Read one more than the page holds, to find out whether another page follows.
    let numbers = (oldest..<current.number).reversed().filter(page.followsPreviousPage).prefix(
      page.size + 1)
    let run = QueryRun { found throws(Failure) in
      let earlier = found.joined().compactMap { MachineSettings($0.value) }
      var response = ListSettingsHistoryResponse()
      var bytes = 0
      for one in [current] + earlier where page.followsPreviousPage(one.number) {
        if let last = response.settings.last,
          response.settings.count == page.size || bytes > Page.maxBytes
        {
          response.nextPageToken = page.token(last.version)
          break
        }
        response.settings.append(Rendering.settings(one))
        bytes += one.encoded().count
      }
      return .answer(response.encoded())
    }
    guard !numbers.isEmpty else { return run.resume([]) }
    return .read(numbers.map { .get(Keys.key(.earlierSettings, $0)) }, run)
  }
}

extension Settings {
  /// The settings of a new cluster.
  public static var defaults: Settings {
    Rendering.settings(.defaults(at: StateMachine.newestVersion))
  }

  /// Returns the valid range of the setting at `path`. Durations are in milliseconds.
  public static func range(of path: String) -> (values: ClosedRange<UInt64>, isSpan: Bool)? {
    SettingsValidation.range(of: path)
  }
}
