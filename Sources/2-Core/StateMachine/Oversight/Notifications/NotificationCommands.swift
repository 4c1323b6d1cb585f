import Definitions
public import Messages
public import Units

/// Turns a recipient's waiting notifications into a message. The command carries the data that
/// apply cannot read, so that every delivery attempt by any leader sends the same content.
public struct SealNotificationsCommand: Hashable, Sendable {
  /// The part of an attempt's log that a message includes.
  public enum LogPart: UInt8, CaseIterable, Sendable {
    case end = 0
    /// The last lines of an attempt that is still running.
    case soFar = 1
    /// The last stored lines of a log that was truncated at its size limit.
    case beforeLimit = 2
    /// The whole output, or its beginning and its end.
    case output = 3
  }

  public struct Detail: Hashable, Sendable {
    public var execution: String
    public var attempt: UInt32
    public var waitReason = ""
    public var log: Bytes = []
    public var logPart = LogPart.end
    /// What changed before a failure, with secrets masked.
    public var changes: ExecutionChanges?
    /// The next step, if the usual one would be refused.
    public var nextStep = ""

    package init(
      execution: String, attempt: UInt32, waitReason: String = "", log: Bytes = [],
      logPart: SealNotificationsCommand.LogPart = LogPart.end, changes: ExecutionChanges? = nil,
      nextStep: String = ""
    ) {
      self.execution = execution
      self.attempt = attempt
      self.waitReason = waitReason
      self.log = log
      self.logPart = logPart
      self.changes = changes
      self.nextStep = nextStep
    }
  }

  /// The parts of a job's definition that a message shows. Secrets in these texts are masked.
  public struct JobDetail: Hashable, Sendable {
    /// The job's id.
    public var job: String
    public var command = ""
    public var handler = ""
    public var user = ""
    public var description = ""
    public var zone = ""
    /// Whether the definition is newer than the one that ran.
    public var isEdited = false
    /// What remains to be done after a recovery.
    public var nextStep = ""

    package init(
      job: String, command: String = "", handler: String = "", user: String = "",
      description: String = "", zone: String = "", isEdited: Bool = false, nextStep: String = ""
    ) {
      self.job = job
      self.command = command
      self.handler = handler
      self.user = user
      self.description = description
      self.zone = zone
      self.isEdited = isEdited
      self.nextStep = nextStep
    }
  }

  public static let maxDetails = 10
  package static let maxJobs = 20

  public var recipient: String
  public var consoleURL = ""
  public var details: [Detail] = []

  /// The serial number of the only notification to seal, or 0 for a digest.
  package var single: UInt64 = 0
  public var jobs: [JobDetail] = []
  /// The newest notification for which the leader has gathered details, or 0 for any.
  package var lastPlanned: UInt64 = 0

  package init(recipient: String) { self.recipient = recipient }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(recipient)
    record.text(consoleURL)
    record.number(details.count)
    for detail in details {
      record.text(detail.execution)
      record.number(UInt64(detail.attempt))
      record.text(detail.waitReason)
      record.blob(detail.log)
    }
    let hasJobSteps = lastPlanned != 0 || jobs.contains { !$0.nextStep.isEmpty }
    let hasNextSteps = hasJobSteps || details.contains { !$0.nextStep.isEmpty }
    let hasChanges = hasNextSteps || details.contains { $0.changes != nil }
    guard
      single != 0 || !jobs.isEmpty || hasChanges || details.contains(where: { $0.logPart != .end })
    else {
      return record.bytes
    }
    record.number(single)
    for detail in details { record.byte(detail.logPart.rawValue) }
    record.number(jobs.count)
    for job in jobs {
      for text in [job.job, job.command, job.handler, job.user, job.description, job.zone] {
        record.text(text)
      }
      record.flag(job.isEdited)
    }
    if hasChanges { for detail in details { record.blob(detail.changes?.encoded() ?? []) } }
    if hasNextSteps { for detail in details { record.text(detail.nextStep) } }
    if hasJobSteps { for job in jobs { record.text(job.nextStep) } }
    if lastPlanned != 0 { record.number(lastPlanned) }
    return record.bytes
  }

  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(Bytes(bytes))
    guard record.byte() == 1 else { return nil }
    recipient = record.text()
    consoleURL = record.text()
    details = (0..<record.items()).map { _ in
      Detail(
        execution: record.text(), attempt: UInt32(clamping: record.number()),
        waitReason: record.text(), log: record.blob())
    }
    if !record.isAtEnd {
      single = record.number()
      for index in details.indices { details[index].logPart = record.value() }
      jobs = (0..<record.items()).map { _ in
        JobDetail(
          job: record.text(), command: record.text(), handler: record.text(), user: record.text(),
          description: record.text(), zone: record.text(), isEdited: record.flag())
      }
    }
    for index in record.isAtEnd ? 0..<0 : details.indices {
      let bytes = record.blob()
      details[index].changes = bytes.isEmpty ? nil : try? ExecutionChanges(decoding: bytes)
    }
    for index in record.isAtEnd ? 0..<0 : details.indices {
      details[index].nextStep = record.text()
    }
    for index in record.isAtEnd ? 0..<0 : jobs.indices { jobs[index].nextStep = record.text() }
    if !record.isAtEnd { lastPlanned = record.number() }
    if record.isDamaged { return nil }
  }
}

/// Records the result of one attempt to deliver a message.
public struct SettleNotificationsCommand: Hashable, Sendable {
  var recipient: String
  var messageID: String
  /// The number of earlier attempts. It ensures that a repeated command is counted only once.
  var tries: UInt32
  /// The error, or nil if the receiver accepted the message.
  public var error: String?
  /// The delay that the receiver requested before the next attempt.
  public var retryAfter = TimeSpan.zero
  /// Whether the receiver rejected this particular message, and might still accept others.
  public var isRejected = false

  var retryDelay: TimeSpan { max(.zero, min(retryAfter, .hours(1))) }

  public init(_ message: OutgoingNotifications) {
    recipient = message.seal.recipient
    messageID = message.id
    tries = message.tries
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(recipient)
    record.text(messageID)
    record.number(UInt64(tries))
    record.duration(retryAfter)
    record.flag(error != nil)
    if let error { record.text(error.prefix(bytes: 512)) }
    if isRejected { record.flag(true) }
    return record.bytes
  }

  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(Bytes(bytes))
    guard record.byte() == 1 else { return nil }
    recipient = record.text()
    messageID = record.text()
    tries = UInt32(clamping: record.number())
    retryAfter = record.duration()
    if record.flag() { error = record.text() }
    if !record.isAtEnd { isRejected = record.flag() }
    if record.isDamaged { return nil }
  }
}

/// Records the result of a request to the heartbeat URL.
public struct RecordHeartbeatCommand: Hashable, Sendable {
  /// The version of the settings that the URL came from. Apply ignores the command if the settings
  /// have changed since.
  var settingsVersion: UInt64
  /// The error, or empty if the request succeeded.
  var error: String
  /// The reason why no request was made, or empty if one was.
  public var withheldReason = ""

  public init(settingsVersion: UInt64, error: String) {
    (self.settingsVersion, self.error) = (settingsVersion, error.prefix(bytes: 512))
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(settingsVersion)
    record.text(error)
    if !withheldReason.isEmpty { record.text(withheldReason) }
    return record.bytes
  }

  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(Bytes(bytes))
    guard record.byte() == 1 else { return nil }
    settingsVersion = record.number()
    error = record.text()
    if !record.isAtEnd { withheldReason = record.text() }
    if record.isDamaged { return nil }
  }
}
