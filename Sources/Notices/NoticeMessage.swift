public import Units

/// One change of a job, with everything that its readers are told. Texts may hold anything.
public struct NoticeContent: Hashable, Sendable {
  /// The raw values are part of the webhook's format.
  public enum Kind: String, CaseIterable, Sendable {
    case failed
    case ranTooLong = "ran_too_long"
    case didNotStart = "did_not_start"
    case noSuccess = "no_success"
    case approvalWanted = "approval_wanted"
    case recovered
    case test
  }

  public var kind: Kind
  public var job: String
  public var time: Instant
  public var execution = ""
  /// The execution's error, or the reason for the notice in words.
  public var error = ""
  public var host = ""
  public var link = ""
  /// Already masked. Only its last 4 KiB are sent.
  public var logEnd = Bytes()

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
