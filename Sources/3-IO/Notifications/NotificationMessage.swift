public import Messages
public import Units

/// One notification, with everything that its readers need. The texts are untrusted.
public struct NotificationContent: Hashable, Sendable {
  /// The raw values are part of the webhook's format.
  public enum Kind: String, CaseIterable, Sendable {
    case failed
    case ranTooLong = "ran_too_long"
    case didNotStart = "did_not_start"
    case workerLost = "worker_lost"
    case noSuccess = "no_success"
    case approvalWanted = "approval_wanted"
    /// A finding about the cluster. Its end has the kind `recovered`.
    case cluster
    case recovered
    case output
    case summary
    case test
  }

  /// The part of the log that a notification includes, which determines its heading.
  public enum LogPart: Hashable, Sendable {
    case end
    /// The attempt is still running.
    case soFar
    /// The end of the log was dropped at its size limit.
    case beforeLimit
    /// The whole output, which an email shows without shortening it further.
    case output
  }

  /// A time zone at the moment of the notification.
  public struct LocalZone: Hashable, Sendable {
    public var name: String
    /// The offset from UTC, in seconds.
    public var offset: Int64
    /// The offset at the job's last success, if it may differ.
    public var earlierOffset: Int64?

    public init(name: String, offset: Int64) { (self.name, self.offset) = (name, offset) }
  }

  public var kind: Kind
  /// The name of the job, or empty for a finding about the cluster.
  public var job: String
  public var time: Instant
  /// The job's time zone, or nil for UTC.
  public var zone: LocalZone?
  /// The subject of a weekly summary, whose sections are the `notes`.
  public var title = ""
  public var isReminder = false
  /// Whether the cluster itself has missed the runs, whatever else is wrong.
  public var isAfterClusterOutage = false
  /// The job's problem, which may say more than the kind does.
  public var reason = JobHealth.Reason.unspecified
  /// Whether the failure has paused one of the job's schedules.
  public var hasPausedSchedule = false
  /// The reason, such as `deleted`, if a recovery is sent only to resolve a pager's alert.
  public var resolution: String?
  public var incident: NoticeIncident?
  public var execution = ""
  /// The execution's error, or the reason for the notification in words.
  public var error = ""
  /// The job's health as a sentence, if `error` does not already say it.
  public var status = ""
  public var nextStep = ""
  /// Sentences about the message itself, such as what was omitted from it.
  public var notes: [String] = []
  public var host = ""
  /// The step in which a flow failed.
  public var step = ""
  public var link = ""
  /// The console's URL without a final slash, or empty if there is no console.
  public var console = ""

  // Secrets are already masked in these four fields.
  public var command = ""
  public var handler = ""
  public var user = ""
  public var description = ""
  /// What changed since the job's last success, with secrets masked. Only a failure has it.
  public var changes: ExecutionChanges?
  /// The log excerpt. Only its last 4 KiB are sent, except in an email with the whole output.
  public var log = Bytes()
  public var logPart = LogPart.end

  public init(kind: Kind, job: String, time: Instant) {
    self.kind = kind
    self.job = job
    self.time = time
  }
}

/// The contents of one email or request: a single notification, or a digest of several.
public struct NotificationMessage: Hashable, Sendable {
  /// The message's ID, which is the same on every retry so that receivers can drop duplicates.
  public var id: String
  /// The notifications. The caller limits their number.
  public var notifications: [NotificationContent]

  public init(id: String, notifications: [NotificationContent]) {
    self.id = id
    self.notifications = notifications
  }
}
