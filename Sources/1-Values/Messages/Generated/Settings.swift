// Made by tools/generate from proto/carillon/v1/settings.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// The cluster-wide limits and defaults. In a request, a field that is 0 or absent takes its default.
/// GetSettings returns the effective values.
public struct Settings: WireMessage {
  /// Output only. The version of the settings, which increases with each change.
  public var version: UInt64 = 0
  /// Output only. When the settings were last changed.
  public var updateTime: Instant?
  /// Output only. The principal that last changed the settings.
  public var author: String = ""
  /// The maximum size of an execution's payload in bytes, at most 3 MiB. The default is 1 MiB.
  public var payloadBytes: UInt64 = 0
  /// The maximum size of an execution's result in bytes, at most 3 MiB. The default is 1 MiB.
  public var resultBytes: UInt64 = 0
  /// The maximum size of an event's payload in bytes, at most 1 MiB. The default is 256 KiB.
  public var eventBytes: UInt64 = 0
  /// The maximum number of idempotency keys that are stored. The default is 64,000,000. A cluster that
  /// was created before release 0.4.0 keeps its earlier limit until this setting is changed or reset.
  public var idempotencyKeys: UInt64 = 0
  /// The maximum time for which an idempotency key is stored, from 2 minutes to 24 hours. The default is
  /// 24 hours.
  public var idempotencyAge: TimeSpan?
  /// The maximum number of waiting executions in a queue that has no `depth_limit`. The default is
  /// 10,000,000.
  public var queueDepth: UInt64 = 0
  /// The maximum size of an attempt's log in bytes, from 1 KiB to 1 GiB. The default is 16 MiB.
  public var logBytesPerAttempt: UInt64 = 0
  /// The maximum number of levels of children in a flow. The default is 8.
  public var flowDepth: UInt32 = 0
  /// The maximum number of children, steps or hosts of one parent. The default is 10,000.
  public var flowWidth: UInt32 = 0
  /// The maximum depth of a chain of causes through listeners and follow-up executions. The default is
  /// 32.
  public var chainDepth: UInt32 = 0
  /// The maximum number of executions in one chain of causes. The default is 10,000.
  public var chainBudget: UInt32 = 0
  /// The maximum number of worker sessions. The default is 10,000.
  public var sessions: UInt32 = 0
  /// The maximum number of schedules. The default is 1,000,000.
  public var schedules: UInt32 = 0
  /// The maximum number of consumers. The default is 10,000.
  public var consumers: UInt32 = 0
  /// How long a worker may run its attempts without a confirmed renewal of its session, from 1 second to
  /// 10 minutes. The default is 10 seconds.
  public var sessionTtl: TimeSpan?
  /// The time between SIGTERM and SIGKILL for jobs that do not set their own, at most 10 minutes. The
  /// default is 5 seconds.
  public var killGrace: TimeSpan?
  /// The `lateness` of new schedules that do not set their own. The default is 60 seconds.
  public var lateness: TimeSpan?
  /// The `catch_up_window` of new schedules that do not set their own. The default is 24 hours.
  public var catchUpWindow: TimeSpan?
  /// How long finished executions are kept. The limits on count and size apply to all jobs together. By
  /// default, completed executions are kept for 7 days, and others for 30 days.
  public var retention: Retention? {
    get { retentionBox?.value }
    set { retentionBox = newValue.map { Box($0) } }
  }
  private var retentionBox: Box<Retention>?
  /// How long events are kept, unless their type has its own rule. The default is 7 days.
  public var eventRetention: Retention.Rule?
  /// The maximum number of jobs. The default is 100,000.
  public var jobs: UInt32 = 0
  /// How long audit events are kept, at least one hour. The default is 90 days.
  public var auditAge: TimeSpan?
  /// At most 32 regular expressions for text that workers mask in the logs of all jobs.
  public var redactionRules: [String] = []
  /// If true, only events that have an event type can be published.
  public var eventsMustBeDeclared: Bool = false
  /// Output only. Human-readable warnings about the request.
  public var warnings: [String] = []
  /// If true, workers mask common secrets only for jobs that set `masking.defaults`.
  public var noDefaultMasking: Bool = false
  /// If true, a role that is limited to certain modules cannot use the events and queues of other
  /// modules.
  public var confineRoles: Bool = false
  /// Set `catchUp: each` on the schedules whose failed times must all be kept.
  public var scheduledDeadLetters: UInt32 = 0
  /// The bucket that the logs of finished executions move to. By default, logs stay in the cluster. An
  /// update without a mask keeps the setting if this is absent.
  public var logBucket: LogBucket? {
    get { logBucketBox?.value }
    set { logBucketBox = newValue.map { Box($0) } }
  }
  private var logBucketBox: Box<LogBucket>?
  /// Where the cluster sends its daily backups, and who can open the keys in them. An update without a mask
  /// keeps these settings if it omits them.
  public var backups: BackupSettings? {
    get { backupsBox?.value }
    set { backupsBox = newValue.map { Box($0) } }
  }
  private var backupsBox: Box<BackupSettings>?

  public init(version: UInt64 = 0, updateTime: Instant? = nil, author: String = "", payloadBytes: UInt64 = 0, resultBytes: UInt64 = 0, eventBytes: UInt64 = 0, idempotencyKeys: UInt64 = 0, idempotencyAge: TimeSpan? = nil, queueDepth: UInt64 = 0, logBytesPerAttempt: UInt64 = 0, flowDepth: UInt32 = 0, flowWidth: UInt32 = 0, chainDepth: UInt32 = 0, chainBudget: UInt32 = 0, sessions: UInt32 = 0, schedules: UInt32 = 0, consumers: UInt32 = 0, sessionTtl: TimeSpan? = nil, killGrace: TimeSpan? = nil, lateness: TimeSpan? = nil, catchUpWindow: TimeSpan? = nil, retention: Retention? = nil, eventRetention: Retention.Rule? = nil, jobs: UInt32 = 0, auditAge: TimeSpan? = nil, redactionRules: [String] = [], eventsMustBeDeclared: Bool = false, warnings: [String] = [], noDefaultMasking: Bool = false, confineRoles: Bool = false, scheduledDeadLetters: UInt32 = 0, logBucket: LogBucket? = nil, backups: BackupSettings? = nil) {
    self.version = version
    self.updateTime = updateTime
    self.author = author
    self.payloadBytes = payloadBytes
    self.resultBytes = resultBytes
    self.eventBytes = eventBytes
    self.idempotencyKeys = idempotencyKeys
    self.idempotencyAge = idempotencyAge
    self.queueDepth = queueDepth
    self.logBytesPerAttempt = logBytesPerAttempt
    self.flowDepth = flowDepth
    self.flowWidth = flowWidth
    self.chainDepth = chainDepth
    self.chainBudget = chainBudget
    self.sessions = sessions
    self.schedules = schedules
    self.consumers = consumers
    self.sessionTtl = sessionTtl
    self.killGrace = killGrace
    self.lateness = lateness
    self.catchUpWindow = catchUpWindow
    self.eventRetention = eventRetention
    self.jobs = jobs
    self.auditAge = auditAge
    self.redactionRules = redactionRules
    self.eventsMustBeDeclared = eventsMustBeDeclared
    self.warnings = warnings
    self.noDefaultMasking = noDefaultMasking
    self.confineRoles = confineRoles
    self.scheduledDeadLetters = scheduledDeadLetters
    self.retentionBox = retention.map { Box($0) }
    self.logBucketBox = logBucket.map { Box($0) }
    self.backupsBox = backups.map { Box($0) }
  }

  public init() {}
}

/// The settings of the cluster's backups. Each node also keeps daily backups on its own disk.
public struct BackupSettings: WireMessage {
  /// A directory that every node has mounted, such as `/mnt/backups`, or the URL of an S3-compatible bucket, such
  /// as `https://HOST/BUCKET/PREFIX`. If it is empty, backups stay on the nodes.
  public var destination: String = ""
  /// The bucket's region. The default is `us-east-1`.
  public var region: String = ""
  /// The name of the secret with the bucket's `ACCESS_KEY_ID:SECRET_ACCESS_KEY`.
  public var secret: String = ""
  /// The number of backups to keep at the destination, at most 1,000. The default is 14.
  public var keep: UInt32 = 0
  /// The public half of the recovery key: an X25519 key as 64 hexadecimal digits. Backups contain the cluster's
  /// private keys, encrypted for this key. If it is empty, they contain none.
  public var recoveryPublicKey: String = ""

  public init(destination: String = "", region: String = "", secret: String = "", keep: UInt32 = 0, recoveryPublicKey: String = "") {
    self.destination = destination
    self.region = region
    self.secret = secret
    self.keep = keep
    self.recoveryPublicKey = recoveryPublicKey
  }

  public init() {}
}

/// An S3-compatible bucket for logs.
public struct LogBucket: WireMessage {
  /// The URL of the bucket, optionally followed by a prefix, such as `https://s3.example.com/logs`. If it
  /// is changed or cleared, logs that have already moved stay where they are, and can still be read.
  public var url: String = ""
  /// The region that requests are signed for. The default is `us-east-1`.
  public var region: String = ""
  /// The name of the secret that holds the credentials, as `ACCESS_KEY_ID:SECRET_ACCESS_KEY`.
  public var secret: String = ""
  /// How long a log stays in the cluster after its execution has ended. The default is 1 hour.
  public var moveAfter: TimeSpan?
  /// If true, a restored cluster also deletes the expired objects of the cluster that it was made from.
  /// Set it only if that cluster is gone for good. Every restore resets it.
  public var deleteInherited: Bool = false

  public init(url: String = "", region: String = "", secret: String = "", moveAfter: TimeSpan? = nil, deleteInherited: Bool = false) {
    self.url = url
    self.region = region
    self.secret = secret
    self.moveAfter = moveAfter
    self.deleteInherited = deleteInherited
  }

  public init() {}
}

public struct GetSettingsRequest: WireMessage {

  public init() {}
}

public struct UpdateSettingsRequest: WireMessage {
  /// The new settings.
  public var settings: Settings?
  /// The settings to update. An empty mask replaces all settings.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(settings: Settings? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.settings = settings
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct ListSettingsHistoryRequest: WireMessage {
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

public struct ListSettingsHistoryResponse: WireMessage {
  /// The versions in this page, newest first.
  public var settings: [Settings] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(settings: [Settings] = [], nextPageToken: String = "") {
    self.settings = settings
    self.nextPageToken = nextPageToken
  }

  public init() {}
}


extension Settings: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Settings
  public static var typeName: String { "carillon.v1.Settings" }
  public static var rules: MessageRules { MessageRules(409) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__settings()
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
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.author.len > 0 { self.author = try unsafe Reading.text(c.pointee.author, "author") }
    self.payloadBytes = unsafe c.pointee.payload_bytes
    self.resultBytes = unsafe c.pointee.result_bytes
    self.eventBytes = unsafe c.pointee.event_bytes
    self.idempotencyKeys = unsafe c.pointee.idempotency_keys
    if unsafe c.pointee.idempotency_age != nil { self.idempotencyAge = try unsafe Reading.timeout(c.pointee.idempotency_age, "idempotency_age") }
    self.queueDepth = unsafe c.pointee.queue_depth
    self.logBytesPerAttempt = unsafe c.pointee.log_bytes_per_attempt
    self.flowDepth = unsafe c.pointee.flow_depth
    self.flowWidth = unsafe c.pointee.flow_width
    self.chainDepth = unsafe c.pointee.chain_depth
    self.chainBudget = unsafe c.pointee.chain_budget
    self.sessions = unsafe c.pointee.sessions
    self.schedules = unsafe c.pointee.schedules
    self.consumers = unsafe c.pointee.consumers
    if unsafe c.pointee.session_ttl != nil { self.sessionTtl = try unsafe Reading.timeout(c.pointee.session_ttl, "session_ttl") }
    if unsafe c.pointee.kill_grace != nil { self.killGrace = try unsafe Reading.timeout(c.pointee.kill_grace, "kill_grace") }
    if unsafe c.pointee.lateness != nil { self.lateness = try unsafe Reading.timeout(c.pointee.lateness, "lateness") }
    if unsafe c.pointee.catch_up_window != nil { self.catchUpWindow = try unsafe Reading.timeout(c.pointee.catch_up_window, "catch_up_window") }
    if unsafe c.pointee.retention != nil {
      self.retention = try unsafe Reading.message(c.pointee.retention, "retention")
    }
    if unsafe c.pointee.event_retention != nil {
      self.eventRetention = try unsafe Reading.message(c.pointee.event_retention, "event_retention")
    }
    self.jobs = unsafe c.pointee.jobs
    if unsafe c.pointee.audit_age != nil { self.auditAge = try unsafe Reading.timeout(c.pointee.audit_age, "audit_age") }
    if unsafe c.pointee.n_redaction_rules > 0 {
      self.redactionRules = try unsafe Reading.texts(c.pointee.n_redaction_rules, c.pointee.redaction_rules, "redaction_rules")
    }
    self.eventsMustBeDeclared = unsafe c.pointee.events_must_be_declared != 0
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
    self.noDefaultMasking = unsafe c.pointee.no_default_masking != 0
    self.confineRoles = unsafe c.pointee.confine_roles != 0
    self.scheduledDeadLetters = unsafe c.pointee.scheduled_dead_letters
    if unsafe c.pointee.log_bucket != nil {
      self.logBucket = try unsafe Reading.message(c.pointee.log_bucket, "log_bucket")
    }
    if unsafe c.pointee.backups != nil {
      self.backups = try unsafe Reading.message(c.pointee.backups, "backups")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__settings__init(c)
    unsafe c.pointee.version = version
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !author.isEmpty {
      unsafe c.pointee.author = Writing.bytes(author)
    }
    unsafe c.pointee.payload_bytes = payloadBytes
    unsafe c.pointee.result_bytes = resultBytes
    unsafe c.pointee.event_bytes = eventBytes
    unsafe c.pointee.idempotency_keys = idempotencyKeys
    if let idempotencyAge {
      unsafe c.pointee.idempotency_age = Writing.timeout(idempotencyAge)
    }
    unsafe c.pointee.queue_depth = queueDepth
    unsafe c.pointee.log_bytes_per_attempt = logBytesPerAttempt
    unsafe c.pointee.flow_depth = flowDepth
    unsafe c.pointee.flow_width = flowWidth
    unsafe c.pointee.chain_depth = chainDepth
    unsafe c.pointee.chain_budget = chainBudget
    unsafe c.pointee.sessions = sessions
    unsafe c.pointee.schedules = schedules
    unsafe c.pointee.consumers = consumers
    if let sessionTtl {
      unsafe c.pointee.session_ttl = Writing.timeout(sessionTtl)
    }
    if let killGrace {
      unsafe c.pointee.kill_grace = Writing.timeout(killGrace)
    }
    if let lateness {
      unsafe c.pointee.lateness = Writing.timeout(lateness)
    }
    if let catchUpWindow {
      unsafe c.pointee.catch_up_window = Writing.timeout(catchUpWindow)
    }
    if let retention {
      unsafe c.pointee.retention = Writing.message(retention)
    }
    if let eventRetention {
      unsafe c.pointee.event_retention = Writing.message(eventRetention)
    }
    unsafe c.pointee.jobs = jobs
    if let auditAge {
      unsafe c.pointee.audit_age = Writing.timeout(auditAge)
    }
    if !redactionRules.isEmpty {
      unsafe c.pointee.n_redaction_rules = redactionRules.count
      unsafe c.pointee.redaction_rules = Writing.all(redactionRules)
    }
    unsafe c.pointee.events_must_be_declared = eventsMustBeDeclared ? 1 : 0
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
    unsafe c.pointee.no_default_masking = noDefaultMasking ? 1 : 0
    unsafe c.pointee.confine_roles = confineRoles ? 1 : 0
    unsafe c.pointee.scheduled_dead_letters = scheduledDeadLetters
    if let logBucket {
      unsafe c.pointee.log_bucket = Writing.message(logBucket)
    }
    if let backups {
      unsafe c.pointee.backups = Writing.message(backups)
    }
  }
}

extension BackupSettings: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__BackupSettings
  public static var typeName: String { "carillon.v1.BackupSettings" }
  public static var rules: MessageRules { MessageRules(410) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__backup_settings()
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
    if unsafe c.pointee.destination.len > 0 { self.destination = try unsafe Reading.text(c.pointee.destination, "destination") }
    if unsafe c.pointee.region.len > 0 { self.region = try unsafe Reading.text(c.pointee.region, "region") }
    if unsafe c.pointee.secret.len > 0 { self.secret = try unsafe Reading.text(c.pointee.secret, "secret") }
    self.keep = unsafe c.pointee.keep
    if unsafe c.pointee.recovery_public_key.len > 0 { self.recoveryPublicKey = try unsafe Reading.text(c.pointee.recovery_public_key, "recovery_public_key") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__backup_settings__init(c)
    if !destination.isEmpty {
      unsafe c.pointee.destination = Writing.bytes(destination)
    }
    if !region.isEmpty {
      unsafe c.pointee.region = Writing.bytes(region)
    }
    if !secret.isEmpty {
      unsafe c.pointee.secret = Writing.bytes(secret)
    }
    unsafe c.pointee.keep = keep
    if !recoveryPublicKey.isEmpty {
      unsafe c.pointee.recovery_public_key = Writing.bytes(recoveryPublicKey)
    }
  }
}

extension LogBucket: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__LogBucket
  public static var typeName: String { "carillon.v1.LogBucket" }
  public static var rules: MessageRules { MessageRules(411) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__log_bucket()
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
    if unsafe c.pointee.url.len > 0 { self.url = try unsafe Reading.text(c.pointee.url, "url") }
    if unsafe c.pointee.region.len > 0 { self.region = try unsafe Reading.text(c.pointee.region, "region") }
    if unsafe c.pointee.secret.len > 0 { self.secret = try unsafe Reading.text(c.pointee.secret, "secret") }
    if unsafe c.pointee.move_after != nil { self.moveAfter = try unsafe Reading.timeout(c.pointee.move_after, "move_after") }
    self.deleteInherited = unsafe c.pointee.delete_inherited != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__log_bucket__init(c)
    if !url.isEmpty {
      unsafe c.pointee.url = Writing.bytes(url)
    }
    if !region.isEmpty {
      unsafe c.pointee.region = Writing.bytes(region)
    }
    if !secret.isEmpty {
      unsafe c.pointee.secret = Writing.bytes(secret)
    }
    if let moveAfter {
      unsafe c.pointee.move_after = Writing.timeout(moveAfter)
    }
    unsafe c.pointee.delete_inherited = deleteInherited ? 1 : 0
  }
}

extension GetSettingsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetSettingsRequest
  public static var typeName: String { "carillon.v1.GetSettingsRequest" }
  public static var rules: MessageRules { MessageRules(412) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_settings_request()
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
    unsafe carillon__v1__get_settings_request__init(c)
  }
}

extension UpdateSettingsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateSettingsRequest
  public static var typeName: String { "carillon.v1.UpdateSettingsRequest" }
  public static var rules: MessageRules { MessageRules(413) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_settings_request()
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
    unsafe carillon__v1__update_settings_request__init(c)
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

extension ListSettingsHistoryRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListSettingsHistoryRequest
  public static var typeName: String { "carillon.v1.ListSettingsHistoryRequest" }
  public static var rules: MessageRules { MessageRules(414) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_settings_history_request()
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
    unsafe carillon__v1__list_settings_history_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
  }
}

extension ListSettingsHistoryResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListSettingsHistoryResponse
  public static var typeName: String { "carillon.v1.ListSettingsHistoryResponse" }
  public static var rules: MessageRules { MessageRules(415) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_settings_history_response()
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
    if unsafe c.pointee.n_settings > 0 {
      self.settings = try unsafe Reading.messages(c.pointee.n_settings, c.pointee.settings, "settings")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_settings_history_response__init(c)
    if !settings.isEmpty {
      unsafe c.pointee.n_settings = settings.count
      unsafe c.pointee.settings = Writing.messages(settings)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}
