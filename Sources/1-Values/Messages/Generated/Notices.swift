// Made by tools/generate from proto/carillon/v1/notices.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// The cluster's settings for email, webhooks and the heartbeat.
public struct NoticeSettings: WireMessage {
  /// Output only. The version of the settings, which increases with each change.
  public var version: UInt64 = 0
  /// The mail server, as `smtp://host:port` or `smtps://host:port`. Without it, new email recipients are
  /// rejected, and emails to the existing ones wait.
  public var smtpUrl: String = ""
  /// The sender's email address. It is required if `smtp_url` is set.
  public var sender: String = ""
  /// The user name for the mail server.
  public var smtpUser: String = ""
  /// The name of the secret that holds the password for the mail server.
  public var smtpPasswordSecret: String = ""
  /// The hosts that webhooks may call, each as `host`, `host:port`, `*.domain` or `*`. An empty list
  /// allows none. The mail server needs no entry.
  public var allowedHosts: [String] = []
  /// The URL of the console, for links in notifications. The default is the address of the leader's own
  /// console.
  public var consoleUrl: String = ""
  /// The period in which notifications are combined into one message, from 1 second to 1 day. The
  /// default is 1 minute. A notification is sent when its recipient has had no new one for 3 seconds,
  /// and at the latest after this period. After three messages in a row, a recipient gets one message
  /// per period.
  public var digestWindow: TimeSpan?
  /// If true, email is sent without TLS. It cannot be combined with `smtp_user`. By default, `smtp://`
  /// requires STARTTLS, except on a loopback address.
  public var allowPlaintext: Bool = false
  /// Certificates in PEM format that are trusted in addition to the system's certificate authorities.
  public var trustedCertificates: String = ""
  /// The URL of a proxy for webhooks.
  public var proxy: String = ""
  /// The timeout of one delivery attempt, from 1 second to 5 minutes. The default is 30 seconds.
  public var timeout: TimeSpan?
  /// The email domain for a recipient that has no `@` and is not a channel, such as `root`. Without it,
  /// a new recipient of that form is rejected.
  public var mailDomain: String = ""
  /// A URL to which the leader sends a GET request in every interval in which it can commit, fire
  /// schedules and send alerts, so that an external monitor detects when the cluster stops. The host
  /// needs no entry in `allowed_hosts`.
  public var heartbeatUrl: String = ""
  /// The name of a secret that holds the heartbeat URL, instead of `heartbeat_url`.
  public var heartbeatUrlSecret: String = ""
  /// The interval between heartbeats, from 1 second to 1 day. The default is 1 minute.
  public var heartbeatInterval: TimeSpan?
  /// Output only. The channels that were deleted while they were in use. `mail_domain` is not appended to
  /// these names.
  public var deletedChannels: [String] = []
  /// Output only. When the heartbeat URL last accepted a request.
  public var heartbeatSuccessTime: Instant?
  /// Output only. The reason why the last heartbeat failed. It is empty if the last heartbeat succeeded.
  public var heartbeatError: String = ""
  /// Output only. The reason why the leader sends no heartbeat, for example because schedules cannot
  /// fire. It is empty while heartbeats are sent.
  public var heartbeatWithheldReason: String = ""
  /// At most 16 email addresses and channels that are notified of the cluster's own problems, and of the
  /// alerts of jobs that have no recipients. The default is the channels that have `all_jobs`.
  public var operators: [String] = []
  /// If true, the operators get a summary of the runs, incidents, silences, stops and expiry dates, at once
  /// and then every seven days. Channels that get separate messages, such as pagers, are left out.
  public var weeklySummary: Bool = false
  /// Output only. When the last weekly summary was due.
  public var summaryTime: Instant?
  /// If true, an admin has declared that the cluster has no operators, because its log or its metrics are
  /// monitored instead. `clusterctl doctor` fails until there are operators or this field is set. It cannot
  /// be combined with `operators`, and an update that names operators clears it.
  public var noOperators: Bool = false

  public init(version: UInt64 = 0, smtpUrl: String = "", sender: String = "", smtpUser: String = "", smtpPasswordSecret: String = "", allowedHosts: [String] = [], consoleUrl: String = "", digestWindow: TimeSpan? = nil, allowPlaintext: Bool = false, trustedCertificates: String = "", proxy: String = "", timeout: TimeSpan? = nil, mailDomain: String = "", heartbeatUrl: String = "", heartbeatUrlSecret: String = "", heartbeatInterval: TimeSpan? = nil, deletedChannels: [String] = [], heartbeatSuccessTime: Instant? = nil, heartbeatError: String = "", heartbeatWithheldReason: String = "", operators: [String] = [], weeklySummary: Bool = false, summaryTime: Instant? = nil, noOperators: Bool = false) {
    self.version = version
    self.smtpUrl = smtpUrl
    self.sender = sender
    self.smtpUser = smtpUser
    self.smtpPasswordSecret = smtpPasswordSecret
    self.allowedHosts = allowedHosts
    self.consoleUrl = consoleUrl
    self.digestWindow = digestWindow
    self.allowPlaintext = allowPlaintext
    self.trustedCertificates = trustedCertificates
    self.proxy = proxy
    self.timeout = timeout
    self.mailDomain = mailDomain
    self.heartbeatUrl = heartbeatUrl
    self.heartbeatUrlSecret = heartbeatUrlSecret
    self.heartbeatInterval = heartbeatInterval
    self.deletedChannels = deletedChannels
    self.heartbeatSuccessTime = heartbeatSuccessTime
    self.heartbeatError = heartbeatError
    self.heartbeatWithheldReason = heartbeatWithheldReason
    self.operators = operators
    self.weeklySummary = weeklySummary
    self.summaryTime = summaryTime
    self.noOperators = noOperators
  }

  public init() {}
}

/// A named list of email addresses, or a webhook. Exactly one of `addresses`, `url` and `url_secret`
/// must be set.
public struct NoticeChannel: WireMessage {
  /// The format of a webhook's body.
  public enum Format: WireEnum {
    case unspecified
    /// Carillon's own JSON format. This is the default.
    case json
    /// The format of Slack's incoming webhooks.
    case slack
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .json
      case 2: self = .slack
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .json: 1
      case .slack: 2
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "FORMAT_UNSPECIFIED"
      case .json: "JSON"
      case .slack: "SLACK"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .json, .slack]
  }

  /// The name of the channel. Required.
  public var name: String = ""
  /// Output only. The unique ID of the channel.
  public var id: String = ""
  /// Output only. The version of the channel, which increases with each change.
  public var version: UInt64 = 0
  /// A description of the channel.
  public var description: String = ""
  /// At most 16 email addresses. Each is a separate recipient, so a rejected address does not delay the
  /// others.
  public var addresses: [String] = []
  /// The URL of the webhook. Only admins see the part after the host.
  public var url: String = ""
  /// The name of a secret that holds the URL of the webhook.
  public var urlSecret: String = ""
  /// The format of the webhook's body. The default is JSON.
  public var format: NoticeChannel.Format = .unspecified
  /// The name of the secret with which the webhook's requests are signed.
  public var signingSecret: String = ""
  /// If true, the channel is subscribed to all jobs, and not only to those that name it.
  public var allJobs: Bool = false
  /// The modules to whose jobs the channel is subscribed, in addition to the jobs that name it.
  public var modules: [String] = []
  /// The kinds of notification that the channel receives through `all_jobs` and `modules`. The default
  /// is all kinds except OUTPUT.
  public var on: [NotifyPolicy.Kind] = []
  /// HTTP headers for the webhook. There may be at most 16, including `header_secrets`. Only admins see
  /// the values.
  public var headers: [Label] = []
  /// HTTP headers whose values are secrets. It maps the name of each header to the name of its secret.
  public var headerSecrets: [Label] = []
  /// A template for the webhook's body, which is used instead of `format`. It is JSON of at most 16 KiB,
  /// whose strings may contain placeholders such as `{{summary}}`, `{{log:900}}` and `{{secret:NAME}}`.
  /// Only admins see it.
  public var bodyTemplate: String = ""
  /// If true, the webhook gets one request for each notification, instead of digests. A `body_template`
  /// that contains `{{action}}` implies this setting.
  public var separate: Bool = false
  /// Output only. The first 20 jobs that name the channel as a recipient. Only GetNoticeChannel sets it,
  /// and only for admins.
  public var usedBy: [String] = []
  /// Output only. When the channel was created.
  public var createTime: Instant?
  /// Output only. When the channel was last changed.
  public var updateTime: Instant?
  /// Output only. The principal that created the channel.
  public var creator: String = ""
  /// Output only. Human-readable warnings about the request.
  public var warnings: [String] = []

  public init(name: String = "", id: String = "", version: UInt64 = 0, description: String = "", addresses: [String] = [], url: String = "", urlSecret: String = "", format: NoticeChannel.Format = .unspecified, signingSecret: String = "", allJobs: Bool = false, modules: [String] = [], on: [NotifyPolicy.Kind] = [], headers: [Label] = [], headerSecrets: [Label] = [], bodyTemplate: String = "", separate: Bool = false, usedBy: [String] = [], createTime: Instant? = nil, updateTime: Instant? = nil, creator: String = "", warnings: [String] = []) {
    self.name = name
    self.id = id
    self.version = version
    self.description = description
    self.addresses = addresses
    self.url = url
    self.urlSecret = urlSecret
    self.format = format
    self.signingSecret = signingSecret
    self.allJobs = allJobs
    self.modules = modules
    self.on = on
    self.headers = headers
    self.headerSecrets = headerSecrets
    self.bodyTemplate = bodyTemplate
    self.separate = separate
    self.usedBy = usedBy
    self.createTime = createTime
    self.updateTime = updateTime
    self.creator = creator
    self.warnings = warnings
  }

  public init() {}
}

/// A notification about one job, for one recipient.
public struct JobNotice: WireMessage {
  /// The state of a notification's delivery.
  public enum State: WireEnum {
    case unspecified
    /// The notification has not been added to a message yet.
    case waiting
    /// The notification's message is retried until the receiver accepts it.
    case sending
    /// The receiver accepted the message.
    case delivered
    /// The notification was discarded without being delivered.
    case discarded
    /// The receiver rejected the message, even in its short form. The notification counts as
    /// undelivered, but does not delay later messages. It is retried when the settings or its channel
    /// are updated.
    case rejected
    /// The notification was rejected, and the recipient has since received a newer one about the job's
    /// health.
    case superseded
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .waiting
      case 2: self = .sending
      case 3: self = .delivered
      case 4: self = .discarded
      case 5: self = .rejected
      case 6: self = .superseded
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .waiting: 1
      case .sending: 2
      case .delivered: 3
      case .discarded: 4
      case .rejected: 5
      case .superseded: 6
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "STATE_UNSPECIFIED"
      case .waiting: "WAITING"
      case .sending: "SENDING"
      case .delivered: "DELIVERED"
      case .discarded: "DISCARDED"
      case .rejected: "REJECTED"
      case .superseded: "SUPERSEDED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .waiting, .sending, .delivered, .discarded, .rejected, .superseded]
  }

  /// The unique ID of the notification.
  public var id: String = ""
  /// The kind of notification.
  public var kind: NotifyPolicy.Kind = .unspecified
  /// The name of the job. It is empty if the backlog was full, in which case this record replaces
  /// `count` notifications about various jobs. It is also empty for a finding about the cluster.
  public var job: String = ""
  /// The name of the job's module, if it has one.
  public var module: String = ""
  /// When the reported change happened.
  public var time: Instant?
  /// The number of changes that the notification covers. A waiting notification is merged into the next
  /// one of the same job and kind.
  public var count: UInt64 = 0
  /// When the first of those changes happened.
  public var firstTime: Instant?
  /// The ID of the execution that the notification is about.
  public var execution: String = ""
  /// The number of the attempt.
  public var attempt: UInt32 = 0
  /// The host on which the attempt ran.
  public var host: String = ""
  /// A code for the cause. For FAILED, it is FAILED, TIMEOUT, ATTEMPT_LOST, POISONED, MAY_HAVE_RUN or
  /// CLEANUP_FAILED. For
  /// DID_NOT_START, it is WAITING, EXPIRED, MISSED, QUEUE_FULL, OVERLAP or REPLACED. For OUTPUT, it is
  /// the same as for FAILED if the run failed, and otherwise empty.
  public var reason: String = ""
  /// The attempt's error, or the reason why the execution is waiting.
  public var error: String = ""
  /// The exit code of the attempt's process.
  public var exitCode: Int32 = 0
  /// The `longer_than`, `start_within` or `success_within` limit that was exceeded.
  public var limit: TimeSpan?
  /// When the job last succeeded.
  public var lastSuccessTime: Instant?
  /// The problem that the notification is about. It is absent for RECOVERED, APPROVAL_WANTED and OUTPUT.
  public var health: JobHealth? {
    get { healthBox?.value }
    set { healthBox = newValue.map { Box($0) } }
  }
  private var healthBox: Box<JobHealth>?
  /// Whether the recipient has been notified of this problem before. See `NotifyPolicy.remind_every`.
  public var reminder: Bool = false
  /// An email address, or the name of a channel.
  public var recipient: String = ""
  /// The state of the delivery.
  public var state: JobNotice.State = .unspecified
  /// The ID of the message that contains the notification.
  public var messageId: String = ""
  /// The number of delivery attempts.
  public var tries: UInt32 = 0
  /// The reason why the recipient's last message was not delivered, or the setting that is missing to
  /// send one.
  public var lastError: String = ""
  /// When the next delivery attempt is made.
  public var nextTryTime: Instant?
  /// When the notification was delivered, discarded or superseded.
  public var endTime: Instant?
  /// The ID of the job.
  public var jobId: String = ""
  /// Whether the log, the error and the command were omitted because the receiver rejected the full
  /// message.
  public var shortened: Bool = false
  /// What changed since the job's last success. It is set only in the messages about a failure.
  public var changes: ExecutionChanges? {
    get { changesBox?.value }
    set { changesBox = newValue.map { Box($0) } }
  }
  private var changesBox: Box<ExecutionChanges>?
  /// The incident that the notification belongs to. It is absent for APPROVAL_WANTED, OUTPUT and SUMMARY.
  public var incident: NoticeIncident? {
    get { incidentBox?.value }
    set { incidentBox = newValue.map { Box($0) } }
  }
  private var incidentBox: Box<NoticeIncident>?
  /// The text of a SUMMARY. Its first line is the subject.
  public var summary: String = ""

  public init(id: String = "", kind: NotifyPolicy.Kind = .unspecified, job: String = "", module: String = "", time: Instant? = nil, count: UInt64 = 0, firstTime: Instant? = nil, execution: String = "", attempt: UInt32 = 0, host: String = "", reason: String = "", error: String = "", exitCode: Int32 = 0, limit: TimeSpan? = nil, lastSuccessTime: Instant? = nil, health: JobHealth? = nil, reminder: Bool = false, recipient: String = "", state: JobNotice.State = .unspecified, messageId: String = "", tries: UInt32 = 0, lastError: String = "", nextTryTime: Instant? = nil, endTime: Instant? = nil, jobId: String = "", shortened: Bool = false, changes: ExecutionChanges? = nil, incident: NoticeIncident? = nil, summary: String = "") {
    self.id = id
    self.kind = kind
    self.job = job
    self.module = module
    self.time = time
    self.count = count
    self.firstTime = firstTime
    self.execution = execution
    self.attempt = attempt
    self.host = host
    self.reason = reason
    self.error = error
    self.exitCode = exitCode
    self.limit = limit
    self.lastSuccessTime = lastSuccessTime
    self.reminder = reminder
    self.recipient = recipient
    self.state = state
    self.messageId = messageId
    self.tries = tries
    self.lastError = lastError
    self.nextTryTime = nextTryTime
    self.endTime = endTime
    self.jobId = jobId
    self.shortened = shortened
    self.summary = summary
    self.healthBox = health.map { Box($0) }
    self.changesBox = changes.map { Box($0) }
    self.incidentBox = incident.map { Box($0) }
  }

  public init() {}
}

/// The state of an incident at the time of a notification.
public struct NoticeIncident: WireMessage {
  /// The ID of the incident, which names its cause: `job/NAME`, `hosts/NAME`, `queue/NAME`, `freeze/ID`,
  /// `workers/QUEUE`, `placement/SELECTOR`, `outage/cluster`, or `CHECK/SUBJECT` for a finding about the
  /// cluster.
  public var id: String = ""
  /// When the incident began.
  public var startTime: Instant?
  /// The number of jobs that the incident affects and that notify this recipient.
  public var jobCount: UInt32 = 0
  /// Whether the problem returned within a day of a recovery. The next recovery is then announced only
  /// after a day without the problem.
  public var flapping: Bool = false
  /// The description of a finding about the cluster. The notification then has no job.
  public var finding: String = ""
  /// A suggestion for fixing the finding.
  public var nextStep: String = ""
  /// Whether the finding is an error rather than a warning.
  public var severe: Bool = false
  /// Whether the notification is sent because a silence has ended.
  public var afterSilence: Bool = false
  /// For FAILED, the name of a schedule of the job that is paused because of a failure.
  public var pausedSchedule: String = ""
  /// For FAILED, some lines of output that the incident's earlier failures did not have.
  public var newOutput: String = ""
  /// Whether the notification reports something worse than what was acknowledged, and so has ended the
  /// acknowledgement.
  public var endedAcknowledgement: Bool = false
  /// In the first notification about an absent host, up to 20 of the recipient's other scheduled jobs that
  /// cannot run without that host.
  public var threatenedJobs: [String] = []
  /// The ID of the cluster, which is part of a pager's key. It is empty for a problem that began before
  /// release 0.6.0.
  public var cluster: String = ""

  public init(id: String = "", startTime: Instant? = nil, jobCount: UInt32 = 0, flapping: Bool = false, finding: String = "", nextStep: String = "", severe: Bool = false, afterSilence: Bool = false, pausedSchedule: String = "", newOutput: String = "", endedAcknowledgement: Bool = false, threatenedJobs: [String] = [], cluster: String = "") {
    self.id = id
    self.startTime = startTime
    self.jobCount = jobCount
    self.flapping = flapping
    self.finding = finding
    self.nextStep = nextStep
    self.severe = severe
    self.afterSilence = afterSilence
    self.pausedSchedule = pausedSchedule
    self.newOutput = newOutput
    self.endedAcknowledgement = endedAcknowledgement
    self.threatenedJobs = threatenedJobs
    self.cluster = cluster
  }

  public init() {}
}

public struct GetNoticeSettingsRequest: WireMessage {

  public init() {}
}

public struct UpdateNoticeSettingsRequest: WireMessage {
  /// The new settings.
  public var settings: NoticeSettings?
  /// The fields to update. An empty mask replaces all settings.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(settings: NoticeSettings? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.settings = settings
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct CreateNoticeChannelRequest: WireMessage {
  /// The channel to create.
  public var channel: NoticeChannel?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(channel: NoticeChannel? = nil, validateOnly: Bool = false) {
    self.channel = channel
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct GetNoticeChannelRequest: WireMessage {
  /// The name of the channel.
  public var channel: String = ""

  public init(channel: String = "") {
    self.channel = channel
  }

  public init() {}
}

public struct ListNoticeChannelsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
  }

  public init() {}
}

public struct ListNoticeChannelsResponse: WireMessage {
  /// The channels in this page.
  public var channels: [NoticeChannel] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(channels: [NoticeChannel] = [], nextPageToken: String = "") {
    self.channels = channels
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct UpdateNoticeChannelRequest: WireMessage {
  /// The new definition. Its `name` identifies the channel.
  public var channel: NoticeChannel?
  /// The fields to update. An empty mask replaces the whole resource.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(channel: NoticeChannel? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.channel = channel
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DeleteNoticeChannelRequest: WireMessage {
  /// The name of the channel.
  public var channel: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(channel: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.channel = channel
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct ListNoticesRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// Lists only the notifications about the job with this name.
  public var job: String = ""
  /// Lists only the notifications for this recipient.
  public var recipient: String = ""
  /// If true, only WAITING, SENDING and REJECTED notifications are listed.
  public var undelivered: Bool = false

  public init(pageSize: UInt32 = 0, pageToken: String = "", job: String = "", recipient: String = "", undelivered: Bool = false) {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.job = job
    self.recipient = recipient
    self.undelivered = undelivered
  }

  public init() {}
}

public struct ListNoticesResponse: WireMessage {
  /// The notifications in this page.
  public var notices: [JobNotice] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(notices: [JobNotice] = [], nextPageToken: String = "") {
    self.notices = notices
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct DiscardNoticesRequest: WireMessage {
  /// An email address, or the name of a channel. Required.
  public var recipient: String = ""
  /// If true, only REJECTED notifications are discarded, and those that are still being retried are
  /// kept.
  public var rejectedOnly: Bool = false

  public init(recipient: String = "", rejectedOnly: Bool = false) {
    self.recipient = recipient
    self.rejectedOnly = rejectedOnly
  }

  public init() {}
}

public struct DiscardNoticesResponse: WireMessage {
  /// The number of notifications that were discarded.
  public var discarded: UInt64 = 0

  public init(discarded: UInt64 = 0) {
    self.discarded = discarded
  }

  public init() {}
}

public struct TestNoticeRequest: WireMessage {
  /// An email address, or the name of a channel. Required.
  public var recipient: String = ""

  public init(recipient: String = "") {
    self.recipient = recipient
  }

  public init() {}
}

public struct TestNoticeResponse: WireMessage {
  /// The ID of the message that was sent.
  public var messageId: String = ""

  public init(messageId: String = "") {
    self.messageId = messageId
  }

  public init() {}
}

/// The problems that have one cause and are reported together. An incident is about a job if `job` is
/// set, otherwise about a host if `host` is set, and otherwise about the cluster.
public struct Incident: WireMessage {
  /// The ID of the incident.
  public var id: String = ""
  /// The name of the job that the incident is about.
  public var job: String = ""
  /// The host that the incident is about, or on which the job's problem occurred.
  public var host: String = ""
  /// The name of the check that found the problem, such as `disk` or `certificate`. It is empty for the
  /// incident of a job.
  public var check: String = ""
  /// A human-readable description of the problem.
  public var summary: String = ""
  /// A human-readable suggestion for fixing the problem.
  public var nextStep: String = ""
  /// The names of the affected jobs, at most 100.
  public var jobs: [String] = []
  /// The number of affected jobs.
  public var jobCount: UInt32 = 0
  /// When the incident began.
  public var startTime: Instant?
  /// When the incident was acknowledged. It is absent if the incident is not acknowledged.
  public var acknowledgeTime: Instant?
  /// The principal that acknowledged the incident.
  public var acknowledgedBy: String = ""
  /// The note of the acknowledgement.
  public var note: String = ""
  /// When the silence that covers the incident ends. It is absent if the incident is not silenced.
  public var silenceEndTime: Instant?

  public init(id: String = "", job: String = "", host: String = "", check: String = "", summary: String = "", nextStep: String = "", jobs: [String] = [], jobCount: UInt32 = 0, startTime: Instant? = nil, acknowledgeTime: Instant? = nil, acknowledgedBy: String = "", note: String = "", silenceEndTime: Instant? = nil) {
    self.id = id
    self.job = job
    self.host = host
    self.check = check
    self.summary = summary
    self.nextStep = nextStep
    self.jobs = jobs
    self.jobCount = jobCount
    self.startTime = startTime
    self.acknowledgeTime = acknowledgeTime
    self.acknowledgedBy = acknowledgedBy
    self.note = note
    self.silenceEndTime = silenceEndTime
  }

  public init() {}
}

/// A period in which no alerts are sent about a job or a host. Exactly one of `job` and `host` must be
/// set. A silence does not affect which jobs run.
public struct Silence: WireMessage {
  /// Output only. The unique ID of the silence.
  public var id: String = ""
  /// The name of the job to silence. Deleting the job ends the silence.
  public var job: String = ""
  /// The name of the host to silence, including the problems that jobs have on that host. Forgetting the
  /// host ends the silence.
  public var host: String = ""
  /// When the silence ends, at most 366 days from now. Required.
  public var untilTime: Instant?
  /// The reason for the silence, at most 1,024 bytes.
  public var note: String = ""
  /// Output only. When the silence was created.
  public var createTime: Instant?
  /// Output only. The principal that created the silence.
  public var creator: String = ""

  public init(id: String = "", job: String = "", host: String = "", untilTime: Instant? = nil, note: String = "", createTime: Instant? = nil, creator: String = "") {
    self.id = id
    self.job = job
    self.host = host
    self.untilTime = untilTime
    self.note = note
    self.createTime = createTime
    self.creator = creator
  }

  public init() {}
}

public struct ListIncidentsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// Lists only the incidents that affect the job with this name.
  public var job: String = ""
  /// Lists only the incidents that name this host.
  public var host: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", job: String = "", host: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.job = job
    self.host = host
  }

  public init() {}
}

public struct ListIncidentsResponse: WireMessage {
  /// The incidents in this page.
  public var incidents: [Incident] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(incidents: [Incident] = [], nextPageToken: String = "") {
    self.incidents = incidents
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct AcknowledgeIncidentRequest: WireMessage {
  /// The ID of the incident. Required.
  public var incident: String = ""
  /// A note for others who see the incident, at most 1,024 bytes.
  public var note: String = ""
  /// If true, the acknowledgement is withdrawn, so that the reminders resume.
  public var undo: Bool = false

  public init(incident: String = "", note: String = "", undo: Bool = false) {
    self.incident = incident
    self.note = note
    self.undo = undo
  }

  public init() {}
}

public struct CreateSilenceRequest: WireMessage {
  /// The silence to create.
  public var silence: Silence?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(silence: Silence? = nil, validateOnly: Bool = false) {
    self.silence = silence
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct ListSilencesRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// Lists only the silence of the job with this name.
  public var job: String = ""
  /// Lists only the silence of this host.
  public var host: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", job: String = "", host: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.job = job
    self.host = host
  }

  public init() {}
}

public struct ListSilencesResponse: WireMessage {
  /// The silences in this page.
  public var silences: [Silence] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(silences: [Silence] = [], nextPageToken: String = "") {
    self.silences = silences
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct DeleteSilenceRequest: WireMessage {
  /// The ID of the silence. Required.
  public var silence: String = ""

  public init(silence: String = "") {
    self.silence = silence
  }

  public init() {}
}


extension NoticeSettings: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__NoticeSettings
  public static var typeName: String { "carillon.v1.NoticeSettings" }
  public static var rules: MessageRules { MessageRules(455) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__notice_settings()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.version = unsafe c.pointee.version
    if unsafe c.pointee.smtp_url.len > 0 { self.smtpUrl = try unsafe Reading.text(c.pointee.smtp_url, "smtp_url") }
    if unsafe c.pointee.sender.len > 0 { self.sender = try unsafe Reading.text(c.pointee.sender, "sender") }
    if unsafe c.pointee.smtp_user.len > 0 { self.smtpUser = try unsafe Reading.text(c.pointee.smtp_user, "smtp_user") }
    if unsafe c.pointee.smtp_password_secret.len > 0 { self.smtpPasswordSecret = try unsafe Reading.text(c.pointee.smtp_password_secret, "smtp_password_secret") }
    if unsafe c.pointee.n_allowed_hosts > 0 {
      self.allowedHosts = try unsafe Reading.texts(c.pointee.n_allowed_hosts, c.pointee.allowed_hosts, "allowed_hosts")
    }
    if unsafe c.pointee.console_url.len > 0 { self.consoleUrl = try unsafe Reading.text(c.pointee.console_url, "console_url") }
    if unsafe c.pointee.digest_window != nil { self.digestWindow = try unsafe Reading.timeout(c.pointee.digest_window, "digest_window") }
    self.allowPlaintext = unsafe c.pointee.allow_plaintext != 0
    if unsafe c.pointee.trusted_certificates.len > 0 { self.trustedCertificates = try unsafe Reading.text(c.pointee.trusted_certificates, "trusted_certificates") }
    if unsafe c.pointee.proxy.len > 0 { self.proxy = try unsafe Reading.text(c.pointee.proxy, "proxy") }
    if unsafe c.pointee.timeout != nil { self.timeout = try unsafe Reading.timeout(c.pointee.timeout, "timeout") }
    if unsafe c.pointee.mail_domain.len > 0 { self.mailDomain = try unsafe Reading.text(c.pointee.mail_domain, "mail_domain") }
    if unsafe c.pointee.heartbeat_url.len > 0 { self.heartbeatUrl = try unsafe Reading.text(c.pointee.heartbeat_url, "heartbeat_url") }
    if unsafe c.pointee.heartbeat_url_secret.len > 0 { self.heartbeatUrlSecret = try unsafe Reading.text(c.pointee.heartbeat_url_secret, "heartbeat_url_secret") }
    if unsafe c.pointee.heartbeat_interval != nil { self.heartbeatInterval = try unsafe Reading.timeout(c.pointee.heartbeat_interval, "heartbeat_interval") }
    if unsafe c.pointee.n_deleted_channels > 0 {
      self.deletedChannels = try unsafe Reading.texts(c.pointee.n_deleted_channels, c.pointee.deleted_channels, "deleted_channels")
    }
    if unsafe c.pointee.heartbeat_success_time != nil { self.heartbeatSuccessTime = try unsafe Reading.instant(c.pointee.heartbeat_success_time, "heartbeat_success_time") }
    if unsafe c.pointee.heartbeat_error.len > 0 { self.heartbeatError = try unsafe Reading.text(c.pointee.heartbeat_error, "heartbeat_error") }
    if unsafe c.pointee.heartbeat_withheld_reason.len > 0 { self.heartbeatWithheldReason = try unsafe Reading.text(c.pointee.heartbeat_withheld_reason, "heartbeat_withheld_reason") }
    if unsafe c.pointee.n_operators > 0 {
      self.operators = try unsafe Reading.texts(c.pointee.n_operators, c.pointee.operators, "operators")
    }
    self.weeklySummary = unsafe c.pointee.weekly_summary != 0
    if unsafe c.pointee.summary_time != nil { self.summaryTime = try unsafe Reading.instant(c.pointee.summary_time, "summary_time") }
    self.noOperators = unsafe c.pointee.no_operators != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__notice_settings__init(c)
    unsafe c.pointee.version = version
    if !smtpUrl.isEmpty {
      unsafe c.pointee.smtp_url = Writing.bytes(smtpUrl)
    }
    if !sender.isEmpty {
      unsafe c.pointee.sender = Writing.bytes(sender)
    }
    if !smtpUser.isEmpty {
      unsafe c.pointee.smtp_user = Writing.bytes(smtpUser)
    }
    if !smtpPasswordSecret.isEmpty {
      unsafe c.pointee.smtp_password_secret = Writing.bytes(smtpPasswordSecret)
    }
    if !allowedHosts.isEmpty {
      unsafe c.pointee.n_allowed_hosts = allowedHosts.count
      unsafe c.pointee.allowed_hosts = Writing.all(allowedHosts)
    }
    if !consoleUrl.isEmpty {
      unsafe c.pointee.console_url = Writing.bytes(consoleUrl)
    }
    if let digestWindow {
      unsafe c.pointee.digest_window = Writing.timeout(digestWindow)
    }
    unsafe c.pointee.allow_plaintext = allowPlaintext ? 1 : 0
    if !trustedCertificates.isEmpty {
      unsafe c.pointee.trusted_certificates = Writing.bytes(trustedCertificates)
    }
    if !proxy.isEmpty {
      unsafe c.pointee.proxy = Writing.bytes(proxy)
    }
    if let timeout {
      unsafe c.pointee.timeout = Writing.timeout(timeout)
    }
    if !mailDomain.isEmpty {
      unsafe c.pointee.mail_domain = Writing.bytes(mailDomain)
    }
    if !heartbeatUrl.isEmpty {
      unsafe c.pointee.heartbeat_url = Writing.bytes(heartbeatUrl)
    }
    if !heartbeatUrlSecret.isEmpty {
      unsafe c.pointee.heartbeat_url_secret = Writing.bytes(heartbeatUrlSecret)
    }
    if let heartbeatInterval {
      unsafe c.pointee.heartbeat_interval = Writing.timeout(heartbeatInterval)
    }
    if !deletedChannels.isEmpty {
      unsafe c.pointee.n_deleted_channels = deletedChannels.count
      unsafe c.pointee.deleted_channels = Writing.all(deletedChannels)
    }
    if let heartbeatSuccessTime {
      unsafe c.pointee.heartbeat_success_time = Writing.instant(heartbeatSuccessTime)
    }
    if !heartbeatError.isEmpty {
      unsafe c.pointee.heartbeat_error = Writing.bytes(heartbeatError)
    }
    if !heartbeatWithheldReason.isEmpty {
      unsafe c.pointee.heartbeat_withheld_reason = Writing.bytes(heartbeatWithheldReason)
    }
    if !operators.isEmpty {
      unsafe c.pointee.n_operators = operators.count
      unsafe c.pointee.operators = Writing.all(operators)
    }
    unsafe c.pointee.weekly_summary = weeklySummary ? 1 : 0
    if let summaryTime {
      unsafe c.pointee.summary_time = Writing.instant(summaryTime)
    }
    unsafe c.pointee.no_operators = noOperators ? 1 : 0
  }
}

extension NoticeChannel: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__NoticeChannel
  public static var typeName: String { "carillon.v1.NoticeChannel" }
  public static var rules: MessageRules { MessageRules(456) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__notice_channel()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    self.version = unsafe c.pointee.version
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    if unsafe c.pointee.n_addresses > 0 {
      self.addresses = try unsafe Reading.texts(c.pointee.n_addresses, c.pointee.addresses, "addresses")
    }
    if unsafe c.pointee.url.len > 0 { self.url = try unsafe Reading.text(c.pointee.url, "url") }
    if unsafe c.pointee.url_secret.len > 0 { self.urlSecret = try unsafe Reading.text(c.pointee.url_secret, "url_secret") }
    self.format = NoticeChannel.Format(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.format.rawValue))
    if unsafe c.pointee.signing_secret.len > 0 { self.signingSecret = try unsafe Reading.text(c.pointee.signing_secret, "signing_secret") }
    self.allJobs = unsafe c.pointee.all_jobs != 0
    if unsafe c.pointee.n_modules > 0 {
      self.modules = try unsafe Reading.texts(c.pointee.n_modules, c.pointee.modules, "modules")
    }
    if unsafe c.pointee.n_on > 0 {
      self.on = unsafe Reading.enums(c.pointee.n_on) { place in unsafe Int32(truncatingIfNeeded: c.pointee.on[place].rawValue) }
    }
    if unsafe c.pointee.n_headers > 0 {
      self.headers = try unsafe Reading.labels(c.pointee.n_headers, "headers") { place in unsafe (c.pointee.headers[place]?.pointee.key, c.pointee.headers[place]?.pointee.value) }
    }
    if unsafe c.pointee.n_header_secrets > 0 {
      self.headerSecrets = try unsafe Reading.labels(c.pointee.n_header_secrets, "header_secrets") { place in unsafe (c.pointee.header_secrets[place]?.pointee.key, c.pointee.header_secrets[place]?.pointee.value) }
    }
    if unsafe c.pointee.body_template.len > 0 { self.bodyTemplate = try unsafe Reading.text(c.pointee.body_template, "body_template") }
    self.separate = unsafe c.pointee.separate != 0
    if unsafe c.pointee.n_used_by > 0 {
      self.usedBy = try unsafe Reading.texts(c.pointee.n_used_by, c.pointee.used_by, "used_by")
    }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__notice_channel__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.version = version
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    if !addresses.isEmpty {
      unsafe c.pointee.n_addresses = addresses.count
      unsafe c.pointee.addresses = Writing.all(addresses)
    }
    if !url.isEmpty {
      unsafe c.pointee.url = Writing.bytes(url)
    }
    if !urlSecret.isEmpty {
      unsafe c.pointee.url_secret = Writing.bytes(urlSecret)
    }
    unsafe c.pointee.format = .init(rawValue: .init(truncatingIfNeeded: format.rawValue))
    if !signingSecret.isEmpty {
      unsafe c.pointee.signing_secret = Writing.bytes(signingSecret)
    }
    unsafe c.pointee.all_jobs = allJobs ? 1 : 0
    if !modules.isEmpty {
      unsafe c.pointee.n_modules = modules.count
      unsafe c.pointee.modules = Writing.all(modules)
    }
    if !on.isEmpty {
      unsafe c.pointee.n_on = on.count
      unsafe c.pointee.on = Writing.enums(on) { .init(rawValue: .init(truncatingIfNeeded: $0)) }
    }
    if !headers.isEmpty {
      unsafe c.pointee.n_headers = headers.count
      unsafe c.pointee.headers = Writing.labels(headers, Carillon__V1__NoticeChannel__HeadersEntry.self) { entry, key, value in
        unsafe carillon__v1__notice_channel__headers_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !headerSecrets.isEmpty {
      unsafe c.pointee.n_header_secrets = headerSecrets.count
      unsafe c.pointee.header_secrets = Writing.labels(headerSecrets, Carillon__V1__NoticeChannel__HeaderSecretsEntry.self) { entry, key, value in
        unsafe carillon__v1__notice_channel__header_secrets_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !bodyTemplate.isEmpty {
      unsafe c.pointee.body_template = Writing.bytes(bodyTemplate)
    }
    unsafe c.pointee.separate = separate ? 1 : 0
    if !usedBy.isEmpty {
      unsafe c.pointee.n_used_by = usedBy.count
      unsafe c.pointee.used_by = Writing.all(usedBy)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension JobNotice: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__JobNotice
  public static var typeName: String { "carillon.v1.JobNotice" }
  public static var rules: MessageRules { MessageRules(457) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__job_notice()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    self.kind = NotifyPolicy.Kind(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.kind.rawValue))
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
    self.count = unsafe c.pointee.count
    if unsafe c.pointee.first_time != nil { self.firstTime = try unsafe Reading.instant(c.pointee.first_time, "first_time") }
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    self.attempt = unsafe c.pointee.attempt
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.error.len > 0 { self.error = try unsafe Reading.text(c.pointee.error, "error") }
    self.exitCode = unsafe c.pointee.exit_code
    if unsafe c.pointee.limit != nil { self.limit = try unsafe Reading.timeout(c.pointee.limit, "limit") }
    if unsafe c.pointee.last_success_time != nil { self.lastSuccessTime = try unsafe Reading.instant(c.pointee.last_success_time, "last_success_time") }
    if unsafe c.pointee.health != nil {
      self.health = try unsafe Reading.message(c.pointee.health, "health")
    }
    self.reminder = unsafe c.pointee.reminder != 0
    if unsafe c.pointee.recipient.len > 0 { self.recipient = try unsafe Reading.text(c.pointee.recipient, "recipient") }
    self.state = JobNotice.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    if unsafe c.pointee.message_id.len > 0 { self.messageId = try unsafe Reading.text(c.pointee.message_id, "message_id") }
    self.tries = unsafe c.pointee.tries
    if unsafe c.pointee.last_error.len > 0 { self.lastError = try unsafe Reading.text(c.pointee.last_error, "last_error") }
    if unsafe c.pointee.next_try_time != nil { self.nextTryTime = try unsafe Reading.instant(c.pointee.next_try_time, "next_try_time") }
    if unsafe c.pointee.end_time != nil { self.endTime = try unsafe Reading.instant(c.pointee.end_time, "end_time") }
    if unsafe c.pointee.job_id.len > 0 { self.jobId = try unsafe Reading.text(c.pointee.job_id, "job_id") }
    self.shortened = unsafe c.pointee.shortened != 0
    if unsafe c.pointee.changes != nil {
      self.changes = try unsafe Reading.message(c.pointee.changes, "changes")
    }
    if unsafe c.pointee.incident != nil {
      self.incident = try unsafe Reading.message(c.pointee.incident, "incident")
    }
    if unsafe c.pointee.summary.len > 0 { self.summary = try unsafe Reading.text(c.pointee.summary, "summary") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__job_notice__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.kind = .init(rawValue: .init(truncatingIfNeeded: kind.rawValue))
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
    unsafe c.pointee.count = count
    if let firstTime {
      unsafe c.pointee.first_time = Writing.instant(firstTime)
    }
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.attempt = attempt
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if !error.isEmpty {
      unsafe c.pointee.error = Writing.bytes(error)
    }
    unsafe c.pointee.exit_code = exitCode
    if let limit {
      unsafe c.pointee.limit = Writing.timeout(limit)
    }
    if let lastSuccessTime {
      unsafe c.pointee.last_success_time = Writing.instant(lastSuccessTime)
    }
    if let health {
      unsafe c.pointee.health = Writing.message(health)
    }
    unsafe c.pointee.reminder = reminder ? 1 : 0
    if !recipient.isEmpty {
      unsafe c.pointee.recipient = Writing.bytes(recipient)
    }
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    if !messageId.isEmpty {
      unsafe c.pointee.message_id = Writing.bytes(messageId)
    }
    unsafe c.pointee.tries = tries
    if !lastError.isEmpty {
      unsafe c.pointee.last_error = Writing.bytes(lastError)
    }
    if let nextTryTime {
      unsafe c.pointee.next_try_time = Writing.instant(nextTryTime)
    }
    if let endTime {
      unsafe c.pointee.end_time = Writing.instant(endTime)
    }
    if !jobId.isEmpty {
      unsafe c.pointee.job_id = Writing.bytes(jobId)
    }
    unsafe c.pointee.shortened = shortened ? 1 : 0
    if let changes {
      unsafe c.pointee.changes = Writing.message(changes)
    }
    if let incident {
      unsafe c.pointee.incident = Writing.message(incident)
    }
    if !summary.isEmpty {
      unsafe c.pointee.summary = Writing.bytes(summary)
    }
  }
}

extension NoticeIncident: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__NoticeIncident
  public static var typeName: String { "carillon.v1.NoticeIncident" }
  public static var rules: MessageRules { MessageRules(458) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__notice_incident()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    if unsafe c.pointee.start_time != nil { self.startTime = try unsafe Reading.instant(c.pointee.start_time, "start_time") }
    self.jobCount = unsafe c.pointee.job_count
    self.flapping = unsafe c.pointee.flapping != 0
    if unsafe c.pointee.finding.len > 0 { self.finding = try unsafe Reading.text(c.pointee.finding, "finding") }
    if unsafe c.pointee.next_step.len > 0 { self.nextStep = try unsafe Reading.text(c.pointee.next_step, "next_step") }
    self.severe = unsafe c.pointee.severe != 0
    self.afterSilence = unsafe c.pointee.after_silence != 0
    if unsafe c.pointee.paused_schedule.len > 0 { self.pausedSchedule = try unsafe Reading.text(c.pointee.paused_schedule, "paused_schedule") }
    if unsafe c.pointee.new_output.len > 0 { self.newOutput = try unsafe Reading.text(c.pointee.new_output, "new_output") }
    self.endedAcknowledgement = unsafe c.pointee.ended_acknowledgement != 0
    if unsafe c.pointee.n_threatened_jobs > 0 {
      self.threatenedJobs = try unsafe Reading.texts(c.pointee.n_threatened_jobs, c.pointee.threatened_jobs, "threatened_jobs")
    }
    if unsafe c.pointee.cluster.len > 0 { self.cluster = try unsafe Reading.text(c.pointee.cluster, "cluster") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__notice_incident__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    unsafe c.pointee.job_count = jobCount
    unsafe c.pointee.flapping = flapping ? 1 : 0
    if !finding.isEmpty {
      unsafe c.pointee.finding = Writing.bytes(finding)
    }
    if !nextStep.isEmpty {
      unsafe c.pointee.next_step = Writing.bytes(nextStep)
    }
    unsafe c.pointee.severe = severe ? 1 : 0
    unsafe c.pointee.after_silence = afterSilence ? 1 : 0
    if !pausedSchedule.isEmpty {
      unsafe c.pointee.paused_schedule = Writing.bytes(pausedSchedule)
    }
    if !newOutput.isEmpty {
      unsafe c.pointee.new_output = Writing.bytes(newOutput)
    }
    unsafe c.pointee.ended_acknowledgement = endedAcknowledgement ? 1 : 0
    if !threatenedJobs.isEmpty {
      unsafe c.pointee.n_threatened_jobs = threatenedJobs.count
      unsafe c.pointee.threatened_jobs = Writing.all(threatenedJobs)
    }
    if !cluster.isEmpty {
      unsafe c.pointee.cluster = Writing.bytes(cluster)
    }
  }
}

extension GetNoticeSettingsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetNoticeSettingsRequest
  public static var typeName: String { "carillon.v1.GetNoticeSettingsRequest" }
  public static var rules: MessageRules { MessageRules(459) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_notice_settings_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ _: UnsafePointer<Carrier>) throws(MessageError) {
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_notice_settings_request__init(c)
  }
}

extension UpdateNoticeSettingsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateNoticeSettingsRequest
  public static var typeName: String { "carillon.v1.UpdateNoticeSettingsRequest" }
  public static var rules: MessageRules { MessageRules(460) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_notice_settings_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.settings != nil {
      self.settings = try unsafe Reading.message(c.pointee.settings, "settings")
    }
    if unsafe c.pointee.update_mask != nil { self.updateMask = try unsafe Reading.mask(c.pointee.update_mask, "update_mask") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_notice_settings_request__init(c)
    if let settings {
      unsafe c.pointee.settings = Writing.message(settings)
    }
    if !updateMask.isEmpty {
      unsafe c.pointee.update_mask = Writing.mask(updateMask)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension CreateNoticeChannelRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateNoticeChannelRequest
  public static var typeName: String { "carillon.v1.CreateNoticeChannelRequest" }
  public static var rules: MessageRules { MessageRules(461) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_notice_channel_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.channel != nil {
      self.channel = try unsafe Reading.message(c.pointee.channel, "channel")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_notice_channel_request__init(c)
    if let channel {
      unsafe c.pointee.channel = Writing.message(channel)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension GetNoticeChannelRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetNoticeChannelRequest
  public static var typeName: String { "carillon.v1.GetNoticeChannelRequest" }
  public static var rules: MessageRules { MessageRules(462) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_notice_channel_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.channel.len > 0 { self.channel = try unsafe Reading.text(c.pointee.channel, "channel") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_notice_channel_request__init(c)
    if !channel.isEmpty {
      unsafe c.pointee.channel = Writing.bytes(channel)
    }
  }
}

extension ListNoticeChannelsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListNoticeChannelsRequest
  public static var typeName: String { "carillon.v1.ListNoticeChannelsRequest" }
  public static var rules: MessageRules { MessageRules(463) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_notice_channels_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_notice_channels_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
  }
}

extension ListNoticeChannelsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListNoticeChannelsResponse
  public static var typeName: String { "carillon.v1.ListNoticeChannelsResponse" }
  public static var rules: MessageRules { MessageRules(464) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_notice_channels_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_channels > 0 {
      self.channels = try unsafe Reading.messages(c.pointee.n_channels, c.pointee.channels, "channels")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_notice_channels_response__init(c)
    if !channels.isEmpty {
      unsafe c.pointee.n_channels = channels.count
      unsafe c.pointee.channels = Writing.messages(channels)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension UpdateNoticeChannelRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateNoticeChannelRequest
  public static var typeName: String { "carillon.v1.UpdateNoticeChannelRequest" }
  public static var rules: MessageRules { MessageRules(465) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_notice_channel_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.channel != nil {
      self.channel = try unsafe Reading.message(c.pointee.channel, "channel")
    }
    if unsafe c.pointee.update_mask != nil { self.updateMask = try unsafe Reading.mask(c.pointee.update_mask, "update_mask") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_notice_channel_request__init(c)
    if let channel {
      unsafe c.pointee.channel = Writing.message(channel)
    }
    if !updateMask.isEmpty {
      unsafe c.pointee.update_mask = Writing.mask(updateMask)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DeleteNoticeChannelRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteNoticeChannelRequest
  public static var typeName: String { "carillon.v1.DeleteNoticeChannelRequest" }
  public static var rules: MessageRules { MessageRules(466) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_notice_channel_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.channel.len > 0 { self.channel = try unsafe Reading.text(c.pointee.channel, "channel") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_notice_channel_request__init(c)
    if !channel.isEmpty {
      unsafe c.pointee.channel = Writing.bytes(channel)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension ListNoticesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListNoticesRequest
  public static var typeName: String { "carillon.v1.ListNoticesRequest" }
  public static var rules: MessageRules { MessageRules(467) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_notices_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.recipient.len > 0 { self.recipient = try unsafe Reading.text(c.pointee.recipient, "recipient") }
    self.undelivered = unsafe c.pointee.undelivered != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_notices_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !recipient.isEmpty {
      unsafe c.pointee.recipient = Writing.bytes(recipient)
    }
    unsafe c.pointee.undelivered = undelivered ? 1 : 0
  }
}

extension ListNoticesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListNoticesResponse
  public static var typeName: String { "carillon.v1.ListNoticesResponse" }
  public static var rules: MessageRules { MessageRules(468) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_notices_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_notices > 0 {
      self.notices = try unsafe Reading.messages(c.pointee.n_notices, c.pointee.notices, "notices")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_notices_response__init(c)
    if !notices.isEmpty {
      unsafe c.pointee.n_notices = notices.count
      unsafe c.pointee.notices = Writing.messages(notices)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension DiscardNoticesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DiscardNoticesRequest
  public static var typeName: String { "carillon.v1.DiscardNoticesRequest" }
  public static var rules: MessageRules { MessageRules(469) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__discard_notices_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.recipient.len > 0 { self.recipient = try unsafe Reading.text(c.pointee.recipient, "recipient") }
    self.rejectedOnly = unsafe c.pointee.rejected_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__discard_notices_request__init(c)
    if !recipient.isEmpty {
      unsafe c.pointee.recipient = Writing.bytes(recipient)
    }
    unsafe c.pointee.rejected_only = rejectedOnly ? 1 : 0
  }
}

extension DiscardNoticesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DiscardNoticesResponse
  public static var typeName: String { "carillon.v1.DiscardNoticesResponse" }
  public static var rules: MessageRules { MessageRules(470) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__discard_notices_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.discarded = unsafe c.pointee.discarded
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__discard_notices_response__init(c)
    unsafe c.pointee.discarded = discarded
  }
}

extension TestNoticeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TestNoticeRequest
  public static var typeName: String { "carillon.v1.TestNoticeRequest" }
  public static var rules: MessageRules { MessageRules(471) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__test_notice_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.recipient.len > 0 { self.recipient = try unsafe Reading.text(c.pointee.recipient, "recipient") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__test_notice_request__init(c)
    if !recipient.isEmpty {
      unsafe c.pointee.recipient = Writing.bytes(recipient)
    }
  }
}

extension TestNoticeResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TestNoticeResponse
  public static var typeName: String { "carillon.v1.TestNoticeResponse" }
  public static var rules: MessageRules { MessageRules(472) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__test_notice_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.message_id.len > 0 { self.messageId = try unsafe Reading.text(c.pointee.message_id, "message_id") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__test_notice_response__init(c)
    if !messageId.isEmpty {
      unsafe c.pointee.message_id = Writing.bytes(messageId)
    }
  }
}

extension Incident: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Incident
  public static var typeName: String { "carillon.v1.Incident" }
  public static var rules: MessageRules { MessageRules(473) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__incident()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    if unsafe c.pointee.check.len > 0 { self.check = try unsafe Reading.text(c.pointee.check, "check") }
    if unsafe c.pointee.summary.len > 0 { self.summary = try unsafe Reading.text(c.pointee.summary, "summary") }
    if unsafe c.pointee.next_step.len > 0 { self.nextStep = try unsafe Reading.text(c.pointee.next_step, "next_step") }
    if unsafe c.pointee.n_jobs > 0 {
      self.jobs = try unsafe Reading.texts(c.pointee.n_jobs, c.pointee.jobs, "jobs")
    }
    self.jobCount = unsafe c.pointee.job_count
    if unsafe c.pointee.start_time != nil { self.startTime = try unsafe Reading.instant(c.pointee.start_time, "start_time") }
    if unsafe c.pointee.acknowledge_time != nil { self.acknowledgeTime = try unsafe Reading.instant(c.pointee.acknowledge_time, "acknowledge_time") }
    if unsafe c.pointee.acknowledged_by.len > 0 { self.acknowledgedBy = try unsafe Reading.text(c.pointee.acknowledged_by, "acknowledged_by") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    if unsafe c.pointee.silence_end_time != nil { self.silenceEndTime = try unsafe Reading.instant(c.pointee.silence_end_time, "silence_end_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__incident__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    if !check.isEmpty {
      unsafe c.pointee.check = Writing.bytes(check)
    }
    if !summary.isEmpty {
      unsafe c.pointee.summary = Writing.bytes(summary)
    }
    if !nextStep.isEmpty {
      unsafe c.pointee.next_step = Writing.bytes(nextStep)
    }
    if !jobs.isEmpty {
      unsafe c.pointee.n_jobs = jobs.count
      unsafe c.pointee.jobs = Writing.all(jobs)
    }
    unsafe c.pointee.job_count = jobCount
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    if let acknowledgeTime {
      unsafe c.pointee.acknowledge_time = Writing.instant(acknowledgeTime)
    }
    if !acknowledgedBy.isEmpty {
      unsafe c.pointee.acknowledged_by = Writing.bytes(acknowledgedBy)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    if let silenceEndTime {
      unsafe c.pointee.silence_end_time = Writing.instant(silenceEndTime)
    }
  }
}

extension Silence: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Silence
  public static var typeName: String { "carillon.v1.Silence" }
  public static var rules: MessageRules { MessageRules(474) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__silence()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    if unsafe c.pointee.until_time != nil { self.untilTime = try unsafe Reading.instant(c.pointee.until_time, "until_time") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__silence__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    if let untilTime {
      unsafe c.pointee.until_time = Writing.instant(untilTime)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
  }
}

extension ListIncidentsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListIncidentsRequest
  public static var typeName: String { "carillon.v1.ListIncidentsRequest" }
  public static var rules: MessageRules { MessageRules(475) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_incidents_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_incidents_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
  }
}

extension ListIncidentsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListIncidentsResponse
  public static var typeName: String { "carillon.v1.ListIncidentsResponse" }
  public static var rules: MessageRules { MessageRules(476) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_incidents_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_incidents > 0 {
      self.incidents = try unsafe Reading.messages(c.pointee.n_incidents, c.pointee.incidents, "incidents")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_incidents_response__init(c)
    if !incidents.isEmpty {
      unsafe c.pointee.n_incidents = incidents.count
      unsafe c.pointee.incidents = Writing.messages(incidents)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension AcknowledgeIncidentRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AcknowledgeIncidentRequest
  public static var typeName: String { "carillon.v1.AcknowledgeIncidentRequest" }
  public static var rules: MessageRules { MessageRules(477) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__acknowledge_incident_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.incident.len > 0 { self.incident = try unsafe Reading.text(c.pointee.incident, "incident") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    self.undo = unsafe c.pointee.undo != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__acknowledge_incident_request__init(c)
    if !incident.isEmpty {
      unsafe c.pointee.incident = Writing.bytes(incident)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    unsafe c.pointee.undo = undo ? 1 : 0
  }
}

extension CreateSilenceRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateSilenceRequest
  public static var typeName: String { "carillon.v1.CreateSilenceRequest" }
  public static var rules: MessageRules { MessageRules(478) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_silence_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.silence != nil {
      self.silence = try unsafe Reading.message(c.pointee.silence, "silence")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_silence_request__init(c)
    if let silence {
      unsafe c.pointee.silence = Writing.message(silence)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension ListSilencesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListSilencesRequest
  public static var typeName: String { "carillon.v1.ListSilencesRequest" }
  public static var rules: MessageRules { MessageRules(479) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_silences_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_silences_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
  }
}

extension ListSilencesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListSilencesResponse
  public static var typeName: String { "carillon.v1.ListSilencesResponse" }
  public static var rules: MessageRules { MessageRules(480) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_silences_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_silences > 0 {
      self.silences = try unsafe Reading.messages(c.pointee.n_silences, c.pointee.silences, "silences")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_silences_response__init(c)
    if !silences.isEmpty {
      unsafe c.pointee.n_silences = silences.count
      unsafe c.pointee.silences = Writing.messages(silences)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension DeleteSilenceRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteSilenceRequest
  public static var typeName: String { "carillon.v1.DeleteSilenceRequest" }
  public static var rules: MessageRules { MessageRules(481) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_silence_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.silence.len > 0 { self.silence = try unsafe Reading.text(c.pointee.silence, "silence") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_silence_request__init(c)
    if !silence.isEmpty {
      unsafe c.pointee.silence = Writing.bytes(silence)
    }
  }
}
