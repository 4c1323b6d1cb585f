public import Units

/// One notification, with everything that its readers need. The texts may contain anything.
public struct NoticeContent: Hashable, Sendable {
  /// The raw values are part of the webhook's format.
  public enum Kind: String, CaseIterable, Sendable {
    case failed
    case ranTooLong = "ran_too_long"
    case didNotStart = "did_not_start"
    case workerLost = "worker_lost"
    case noSuccess = "no_success"
    case approvalWanted = "approval_wanted"
    case recovered
    case output
    case test
  }

  /// Which part of the log a notification has, so that its title is true.
  public enum LogPart: Hashable, Sendable {
    case end
    /// The attempt is still running.
    case soFar
    /// The end of the log was dropped at its size limit.
    case beforeLimit
    /// The whole output, which a mail shows without shortening it further.
    case output
  }

  /// A time zone at the moment of the notification.
  public struct LocalZone: Hashable, Sendable {
    public var name: String
    /// The seconds to add to UTC.
    public var offset: Int64

    public init(name: String, offset: Int64) { (self.name, self.offset) = (name, offset) }
  }

  public var kind: Kind
  public var job: String
  public var time: Instant
  /// Nil for UTC.
  public var zone: LocalZone?
  public var isReminder = false
  /// For `didNotStart`: it is about scheduled runs, and an earlier run may well be in progress.
  public var hasMissedRuns = false
  public var execution = ""
  /// The execution's error, or the reason for the notification in words.
  public var error = ""
  /// The job's health as a sentence, if `error` does not already say it.
  public var status = ""
  public var nextStep = ""
  /// Sentences about the message itself, such as what was left out of it.
  public var notes: [String] = []
  public var host = ""
  public var link = ""

  // These are already masked.
  public var command = ""
  public var handler = ""
  public var user = ""
  public var description = ""
  /// Only its last 4 KiB are sent, except in a mail with the whole output.
  public var log = Bytes()
  public var logPart = LogPart.end

  public init(kind: Kind, job: String, time: Instant) {
    self.kind = kind
    self.job = job
    self.time = time
  }
}

/// What one mail or one request says: a notice, or a digest of several.
public struct NoticeMessage: Hashable, Sendable {
  /// The same on every try, so that receivers can drop a repetition.
  public var id: String
  /// The caller bounds their number.
  public var notices: [NoticeContent]

  public init(id: String, notices: [NoticeContent]) {
    self.id = id
    self.notices = notices
  }
}
