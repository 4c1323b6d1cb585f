// Made by tools/generate from proto/carillon/v1/notices.proto; do not edit.
// swift-format-ignore-file
internal import CMessages
internal import CProtobufC
public import Units

public struct NoticeSettings: WireMessage {
  public var version: UInt64 = 0
  /// `smtp://host:port` or `smtps://host:port`. Without it, mail waits.
  public var smtpUrl: String = ""
  /// The address that mail comes from. Required with `smtp_url`.
  public var sender: String = ""
  public var smtpUser: String = ""
  /// The name of the secret that has the password.
  public var smtpPasswordSecret: String = ""
  /// What webhooks may reach: `host`, `host:port`, `*.domain` or `*`. Empty is nothing.
  /// The mail server needs no entry.
  public var allowedHosts: [String] = []
  /// Where people reach the console, for links. Empty is the leader's own address.
  public var consoleUrl: String = ""
  /// A notice is sent once 3 s have passed without another for its recipient, or after this time. After three
  /// messages in a row, a recipient gets one in this time. 1 s to 1 day; absent is 1 minute.
  public var digestWindow: TimeSpan?
  /// `smtp://` demands STARTTLS, except on loopback. This sends without TLS; not with `smtp_user`.
  public var allowPlaintext: Bool = false
  /// PEM. They are trusted beside the system's.
  public var trustedCertificates: String = ""
  /// The URL of a proxy for webhooks.
  public var proxy: String = ""
  /// For one try. 1 s to 5 minutes; absent is 30 s.
  public var timeout: TimeSpan?
  /// A recipient that has no `@` and is not a channel, such as `root`, is mailed at this domain. Without it,
  /// notifications to such a recipient wait.
  public var mailDomain: String = ""
  /// The leader sends a GET request to this URL at every interval in which it can commit, so that an outside
  /// monitor notices when the cluster stops. The host needs no entry in `allowed_hosts`.
  public var heartbeatUrl: String = ""
  /// The name of a secret that holds the heartbeat URL, instead of `heartbeat_url`.
  public var heartbeatUrlSecret: String = ""
  /// From 1 second to 1 day. The default is 1 minute.
  public var heartbeatInterval: TimeSpan?
  /// When the heartbeat URL last accepted a request.
  public var heartbeatSuccessTime: Instant?
  /// Why the last heartbeat failed. It is empty if the last heartbeat succeeded.
  public var heartbeatError: String = ""

  public init(version: UInt64 = 0, smtpUrl: String = "", sender: String = "", smtpUser: String = "", smtpPasswordSecret: String = "", allowedHosts: [String] = [], consoleUrl: String = "", digestWindow: TimeSpan? = nil, allowPlaintext: Bool = false, trustedCertificates: String = "", proxy: String = "", timeout: TimeSpan? = nil, mailDomain: String = "", heartbeatUrl: String = "", heartbeatUrlSecret: String = "", heartbeatInterval: TimeSpan? = nil, heartbeatSuccessTime: Instant? = nil, heartbeatError: String = "") {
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
    self.heartbeatSuccessTime = heartbeatSuccessTime
    self.heartbeatError = heartbeatError
  }

  public init() {}
}

/// Recipients under a name. It has one of `addresses`, `url` and `url_secret`.
public struct NoticeChannel: WireMessage {
  public enum Format: WireEnum {
    case unspecified
    /// Carillon's own form. The default.
    case json
    case slack
    /// A value that this version does not know; it survives as it is.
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

  public var name: String = ""
  public var id: String = ""
  public var version: UInt64 = 0
  public var description: String = ""
  /// At most 16. Each is a recipient of its own, so that one that is refused delays no other.
  public var addresses: [String] = []
  /// Of a webhook. Only admins see what follows its host.
  public var url: String = ""
  /// The name of a secret that has the URL.
  public var urlSecret: String = ""
  public var format: NoticeChannel.Format = .unspecified
  /// The name of the secret with which a webhook is signed.
  public var signingSecret: String = ""
  /// Beside the jobs that name it, it hears of all jobs, or of those of these modules.
  public var allJobs: Bool = false
  public var modules: [String] = []
  /// The kinds that it gets through `all_jobs` and `modules`. If it is empty, it gets all except OUTPUT.
  public var on: [NotifyPolicy.Kind] = []
  /// HTTP headers for the webhook. With `header_secrets`, there are at most 16. Only admins see the values.
  public var headers: [Label] = []
  /// HTTP headers whose values are secrets: the name of each header, and the name of its secret.
  public var headerSecrets: [Label] = []
  /// The body of the webhook, instead of a `format`: JSON of at most 16 KiB, whose strings may contain
  /// placeholders such as `{{summary}}`, `{{log:900}}` and `{{secret:NAME}}`. Only admins see it.
  public var bodyTemplate: String = ""
  /// The webhook gets one request for each notification, and no digests. A `body_template` that contains
  /// `{{action}}` implies this.
  public var separate: Bool = false
  public var createTime: Instant?
  public var updateTime: Instant?
  public var creator: String = ""
  /// About the request that this answers.
  public var warnings: [String] = []

  public init(name: String = "", id: String = "", version: UInt64 = 0, description: String = "", addresses: [String] = [], url: String = "", urlSecret: String = "", format: NoticeChannel.Format = .unspecified, signingSecret: String = "", allJobs: Bool = false, modules: [String] = [], on: [NotifyPolicy.Kind] = [], headers: [Label] = [], headerSecrets: [Label] = [], bodyTemplate: String = "", separate: Bool = false, createTime: Instant? = nil, updateTime: Instant? = nil, creator: String = "", warnings: [String] = []) {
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
    self.createTime = createTime
    self.updateTime = updateTime
    self.creator = creator
    self.warnings = warnings
  }

  public init() {}
}

/// A change in how a job fares, for one recipient.
public struct JobNotice: WireMessage {
  public enum State: WireEnum {
    case unspecified
    /// It is in no message yet.
    case waiting
    /// Its message is tried until the receiver takes it.
    case sending
    case delivered
    case discarded
    /// The receiver rejected its message, even in short form. It counts as undelivered, but does not delay later
    /// messages. It is tried again when the settings or its channel are updated.
    case rejected
    /// It was rejected, and the recipient has since received a newer notification about the job's health.
    case superseded
    /// A value that this version does not know; it survives as it is.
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

  public var id: String = ""
  public var kind: NotifyPolicy.Kind = .unspecified
  /// Empty if the backlog was full: it then stands for `count` notices of various jobs.
  public var job: String = ""
  public var module: String = ""
  public var time: Instant?
  /// How many changes it stands for. A waiting notice is folded into the next of its job and kind.
  public var count: UInt64 = 0
  /// Of the first of them.
  public var firstTime: Instant?
  public var execution: String = ""
  public var attempt: UInt32 = 0
  public var host: String = ""
  /// For FAILED: FAILED, TIMEOUT, ATTEMPT_LOST or POISONED. For DID_NOT_START: WAITING, EXPIRED, MISSED,
  /// QUEUE_FULL, OVERLAP or REPLACED. For OUTPUT: as for FAILED if the run failed, and otherwise empty.
  public var reason: String = ""
  /// What the attempt reported, or why the execution waits.
  public var error: String = ""
  public var exitCode: Int32 = 0
  /// The `longer_than`, `start_within` or `success_within` that has passed.
  public var limit: TimeSpan?
  public var lastSuccessTime: Instant?
  /// The problem that the notification is about. Absent for RECOVERED, APPROVAL_WANTED and OUTPUT.
  public var health: JobHealth? {
    get { healthBox?.value }
    set { healthBox = newValue.map { Box($0) } }
  }
  private var healthBox: Box<JobHealth>?
  /// Whether the recipient has been notified of this problem before: see `NotifyPolicy.remind_every`.
  public var reminder: Bool = false
  /// A mail address, or the name of a channel.
  public var recipient: String = ""
  public var state: JobNotice.State = .unspecified
  public var messageId: String = ""
  public var tries: UInt32 = 0
  /// Why its recipient's last message was not delivered, or what is missing to send one.
  public var lastError: String = ""
  public var nextTryTime: Instant?
  /// When it was delivered, discarded or superseded.
  public var endTime: Instant?
  public var jobId: String = ""
  /// The receiver rejected the full message, so the log, the error and the command were left out.
  public var shortened: Bool = false

  public init(id: String = "", kind: NotifyPolicy.Kind = .unspecified, job: String = "", module: String = "", time: Instant? = nil, count: UInt64 = 0, firstTime: Instant? = nil, execution: String = "", attempt: UInt32 = 0, host: String = "", reason: String = "", error: String = "", exitCode: Int32 = 0, limit: TimeSpan? = nil, lastSuccessTime: Instant? = nil, health: JobHealth? = nil, reminder: Bool = false, recipient: String = "", state: JobNotice.State = .unspecified, messageId: String = "", tries: UInt32 = 0, lastError: String = "", nextTryTime: Instant? = nil, endTime: Instant? = nil, jobId: String = "", shortened: Bool = false) {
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
    self.healthBox = health.map { Box($0) }
  }

  public init() {}
}

public struct GetNoticeSettingsRequest: WireMessage {

  public init() {}
}

public struct UpdateNoticeSettingsRequest: WireMessage {
  public var settings: NoticeSettings?
  /// Without it, all settings are replaced.
  public var updateMask: [String] = []
  public var expectedVersion: UInt64 = 0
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
  public var channel: NoticeChannel?
  public var validateOnly: Bool = false

  public init(channel: NoticeChannel? = nil, validateOnly: Bool = false) {
    self.channel = channel
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct GetNoticeChannelRequest: WireMessage {
  public var channel: String = ""

  public init(channel: String = "") {
    self.channel = channel
  }

  public init() {}
}

public struct ListNoticeChannelsRequest: WireMessage {
  public var pageSize: UInt32 = 0
  public var pageToken: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
  }

  public init() {}
}

public struct ListNoticeChannelsResponse: WireMessage {
  public var channels: [NoticeChannel] = []
  public var nextPageToken: String = ""

  public init(channels: [NoticeChannel] = [], nextPageToken: String = "") {
    self.channels = channels
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct UpdateNoticeChannelRequest: WireMessage {
  public var channel: NoticeChannel?
  public var updateMask: [String] = []
  public var expectedVersion: UInt64 = 0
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
  public var channel: String = ""
  public var expectedVersion: UInt64 = 0
  public var validateOnly: Bool = false

  public init(channel: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.channel = channel
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct ListNoticesRequest: WireMessage {
  public var pageSize: UInt32 = 0
  public var pageToken: String = ""
  /// The name of a job.
  public var job: String = ""
  public var recipient: String = ""
  /// Only WAITING, SENDING and REJECTED.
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
  public var notices: [JobNotice] = []
  public var nextPageToken: String = ""

  public init(notices: [JobNotice] = [], nextPageToken: String = "") {
    self.notices = notices
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct DiscardNoticesRequest: WireMessage {
  public var recipient: String = ""
  /// Discards only the REJECTED notifications, and keeps those that are still being tried.
  public var rejectedOnly: Bool = false

  public init(recipient: String = "", rejectedOnly: Bool = false) {
    self.recipient = recipient
    self.rejectedOnly = rejectedOnly
  }

  public init() {}
}

public struct DiscardNoticesResponse: WireMessage {
  public var discarded: UInt64 = 0

  public init(discarded: UInt64 = 0) {
    self.discarded = discarded
  }

  public init() {}
}

public struct TestNoticeRequest: WireMessage {
  /// A mail address, or the name of a channel.
  public var recipient: String = ""

  public init(recipient: String = "") {
    self.recipient = recipient
  }

  public init() {}
}

public struct TestNoticeResponse: WireMessage {
  public var messageId: String = ""

  public init(messageId: String = "") {
    self.messageId = messageId
  }

  public init() {}
}


extension NoticeSettings: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__NoticeSettings
  public static var typeName: String { "carillon.v1.NoticeSettings" }
  public static var rules: MessageRules { MessageRules(355) }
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
    if unsafe c.pointee.heartbeat_success_time != nil { self.heartbeatSuccessTime = try unsafe Reading.instant(c.pointee.heartbeat_success_time, "heartbeat_success_time") }
    if unsafe c.pointee.heartbeat_error.len > 0 { self.heartbeatError = try unsafe Reading.text(c.pointee.heartbeat_error, "heartbeat_error") }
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
    if let heartbeatSuccessTime {
      unsafe c.pointee.heartbeat_success_time = Writing.instant(heartbeatSuccessTime)
    }
    if !heartbeatError.isEmpty {
      unsafe c.pointee.heartbeat_error = Writing.bytes(heartbeatError)
    }
  }

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("version", version)
    writer.field("smtpUrl", smtpUrl)
    writer.field("sender", sender)
    writer.field("smtpUser", smtpUser)
    writer.field("smtpPasswordSecret", smtpPasswordSecret)
    writer.field("allowedHosts", allowedHosts)
    writer.field("consoleUrl", consoleUrl)
    writer.field("digestWindow", digestWindow)
    writer.field("allowPlaintext", allowPlaintext)
    writer.field("trustedCertificates", trustedCertificates)
    writer.field("proxy", proxy)
    writer.field("timeout", timeout)
    writer.field("mailDomain", mailDomain)
    writer.field("heartbeatUrl", heartbeatUrl)
    writer.field("heartbeatUrlSecret", heartbeatUrlSecret)
    writer.field("heartbeatInterval", heartbeatInterval)
    writer.field("heartbeatSuccessTime", heartbeatSuccessTime)
    writer.field("heartbeatError", heartbeatError)
    writer.endObject()
  }
}

extension NoticeChannel: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__NoticeChannel
  public static var typeName: String { "carillon.v1.NoticeChannel" }
  public static var rules: MessageRules { MessageRules(356) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("name", name)
    writer.field("id", id)
    writer.field("version", version)
    writer.field("description", description)
    writer.field("addresses", addresses)
    writer.field("url", url)
    writer.field("urlSecret", urlSecret)
    writer.field("format", format)
    writer.field("signingSecret", signingSecret)
    writer.field("allJobs", allJobs)
    writer.field("modules", modules)
    writer.field("on", on)
    writer.field("headers", labels: headers)
    writer.field("headerSecrets", labels: headerSecrets)
    writer.field("bodyTemplate", bodyTemplate)
    writer.field("separate", separate)
    writer.field("createTime", createTime)
    writer.field("updateTime", updateTime)
    writer.field("creator", creator)
    writer.field("warnings", warnings)
    writer.endObject()
  }
}

extension JobNotice: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__JobNotice
  public static var typeName: String { "carillon.v1.JobNotice" }
  public static var rules: MessageRules { MessageRules(357) }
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
  }

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("id", id)
    writer.field("kind", kind)
    writer.field("job", job)
    writer.field("module", module)
    writer.field("time", time)
    writer.field("count", count)
    writer.field("firstTime", firstTime)
    writer.field("execution", execution)
    writer.field("attempt", attempt)
    writer.field("host", host)
    writer.field("reason", reason)
    writer.field("error", error)
    writer.field("exitCode", exitCode)
    writer.field("limit", limit)
    writer.field("lastSuccessTime", lastSuccessTime)
    writer.field("health", health)
    writer.field("reminder", reminder)
    writer.field("recipient", recipient)
    writer.field("state", state)
    writer.field("messageId", messageId)
    writer.field("tries", tries)
    writer.field("lastError", lastError)
    writer.field("nextTryTime", nextTryTime)
    writer.field("endTime", endTime)
    writer.field("jobId", jobId)
    writer.field("shortened", shortened)
    writer.endObject()
  }
}

extension GetNoticeSettingsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetNoticeSettingsRequest
  public static var typeName: String { "carillon.v1.GetNoticeSettingsRequest" }
  public static var rules: MessageRules { MessageRules(358) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.endObject()
  }
}

extension UpdateNoticeSettingsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateNoticeSettingsRequest
  public static var typeName: String { "carillon.v1.UpdateNoticeSettingsRequest" }
  public static var rules: MessageRules { MessageRules(359) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("settings", settings)
    writer.field("updateMask", mask: updateMask)
    writer.field("expectedVersion", expectedVersion)
    writer.field("validateOnly", validateOnly)
    writer.endObject()
  }
}

extension CreateNoticeChannelRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateNoticeChannelRequest
  public static var typeName: String { "carillon.v1.CreateNoticeChannelRequest" }
  public static var rules: MessageRules { MessageRules(360) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("channel", channel)
    writer.field("validateOnly", validateOnly)
    writer.endObject()
  }
}

extension GetNoticeChannelRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetNoticeChannelRequest
  public static var typeName: String { "carillon.v1.GetNoticeChannelRequest" }
  public static var rules: MessageRules { MessageRules(361) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("channel", channel)
    writer.endObject()
  }
}

extension ListNoticeChannelsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListNoticeChannelsRequest
  public static var typeName: String { "carillon.v1.ListNoticeChannelsRequest" }
  public static var rules: MessageRules { MessageRules(362) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("pageSize", pageSize)
    writer.field("pageToken", pageToken)
    writer.endObject()
  }
}

extension ListNoticeChannelsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListNoticeChannelsResponse
  public static var typeName: String { "carillon.v1.ListNoticeChannelsResponse" }
  public static var rules: MessageRules { MessageRules(363) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("channels", channels)
    writer.field("nextPageToken", nextPageToken)
    writer.endObject()
  }
}

extension UpdateNoticeChannelRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateNoticeChannelRequest
  public static var typeName: String { "carillon.v1.UpdateNoticeChannelRequest" }
  public static var rules: MessageRules { MessageRules(364) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("channel", channel)
    writer.field("updateMask", mask: updateMask)
    writer.field("expectedVersion", expectedVersion)
    writer.field("validateOnly", validateOnly)
    writer.endObject()
  }
}

extension DeleteNoticeChannelRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteNoticeChannelRequest
  public static var typeName: String { "carillon.v1.DeleteNoticeChannelRequest" }
  public static var rules: MessageRules { MessageRules(365) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("channel", channel)
    writer.field("expectedVersion", expectedVersion)
    writer.field("validateOnly", validateOnly)
    writer.endObject()
  }
}

extension ListNoticesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListNoticesRequest
  public static var typeName: String { "carillon.v1.ListNoticesRequest" }
  public static var rules: MessageRules { MessageRules(366) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("pageSize", pageSize)
    writer.field("pageToken", pageToken)
    writer.field("job", job)
    writer.field("recipient", recipient)
    writer.field("undelivered", undelivered)
    writer.endObject()
  }
}

extension ListNoticesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListNoticesResponse
  public static var typeName: String { "carillon.v1.ListNoticesResponse" }
  public static var rules: MessageRules { MessageRules(367) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("notices", notices)
    writer.field("nextPageToken", nextPageToken)
    writer.endObject()
  }
}

extension DiscardNoticesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DiscardNoticesRequest
  public static var typeName: String { "carillon.v1.DiscardNoticesRequest" }
  public static var rules: MessageRules { MessageRules(368) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("recipient", recipient)
    writer.field("rejectedOnly", rejectedOnly)
    writer.endObject()
  }
}

extension DiscardNoticesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DiscardNoticesResponse
  public static var typeName: String { "carillon.v1.DiscardNoticesResponse" }
  public static var rules: MessageRules { MessageRules(369) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("discarded", discarded)
    writer.endObject()
  }
}

extension TestNoticeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TestNoticeRequest
  public static var typeName: String { "carillon.v1.TestNoticeRequest" }
  public static var rules: MessageRules { MessageRules(370) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("recipient", recipient)
    writer.endObject()
  }
}

extension TestNoticeResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TestNoticeResponse
  public static var typeName: String { "carillon.v1.TestNoticeResponse" }
  public static var rules: MessageRules { MessageRules(371) }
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

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("messageId", messageId)
    writer.endObject()
  }
}
