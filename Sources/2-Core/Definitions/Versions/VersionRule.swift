/// A difference between the newest machine version and the previous one. Code asks for it by name, as in
/// `version.follows(.payloadKeys)`, so that a search finds all branches that belong together.
///
/// Each sentence says what holds from the rule's version on. The first commit after a release deletes
/// these rules. The versions of single fields are declared in `proto/` and in the field tables instead.
public struct VersionRule: Sendable {
  public let since: MachineVersion

  /// Every job has the defaults of edition 2027, and the raise converts the stored ones. See
  /// `JobMigration`.
  public static let oneSetOfDefaults = VersionRule(since: .v13)
  /// Steps run in the listed order if none of them says what it needs.
  static let listedOrder = VersionRule(since: .v13)
  /// A command without retries starts at most once, and running out of memory is an ordinary failure.
  public static let commandsStartOnce = VersionRule(since: .v13)
  /// A team's boundary also holds for the form of a batch that only versions without teams propose.
  public static let boundedEarlyBatches = VersionRule(since: .v13)
  /// The leader rejects new recipients whom it cannot reach, and an admin can declare that there are no
  /// operators.
  public static let reachableRecipients = VersionRule(since: .v13)
  /// A run on several hosts starts no further wave after a failure, unless `stop_after` allows more.
  public static let wavesStopByDefault = VersionRule(since: .v13)
  /// The default deduplication key is the whole payload.
  public static let payloadKeys = VersionRule(since: .v13)
  /// A schedule's overlap policy also sees the job's other runs with the same values.
  public static let overlapSeesOtherRuns = VersionRule(since: .v13)
  /// A job runs only on the workers that enforce the resource limits that it sets.
  public static let limitsAreRequired = VersionRule(since: .v13)
  /// A request that replaces a disabled job or schedule, and omits `enabled`, leaves it disabled.
  public static let omissionKeepsDisabled = VersionRule(since: .v13)
  /// A credential can belong to a machine, and a ticket enrols a machine's key.
  public static let enrolment = VersionRule(since: .v13)
  /// The settings name a destination and a recovery key for backups, and a released cluster does not
  /// repeat the runs that its predecessor may have started.
  public static let backups = VersionRule(since: .v13)
  /// A worker with the label `only-selected=true` takes only the jobs that select it.
  package static let onlySelectedWorkers = VersionRule(since: .v13)
  /// Apply only records the facts about a job's health, and the leader judges them. See `HealthReview`.
  package static let leaderJudgesHealth = VersionRule(since: .v13)
  /// Each scheduled time has a state, and carries the zone of its schedule. See `TimeHistory`.
  package static let scheduledTimes = VersionRule(since: .v13)
  /// A boot job that still waits runs once for two boots, and a restore does not repeat a boot's jobs.
  package static let bootsRunOnce = VersionRule(since: .v13)
  /// The digest does not cover the stored responses that the `Responder` has rendered.
  package static let localResponses = VersionRule(since: .v13)
}

extension UInt32 {
  /// Returns whether a rule holds under this machine version.
  @inlinable
  public func follows(_ rule: VersionRule) -> Bool { self >= rule.since }
}
