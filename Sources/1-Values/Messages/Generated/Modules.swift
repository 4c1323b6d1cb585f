// Made by tools/generate from proto/carillon/v1/modules.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// The files of a module, as a tar or zip archive that is identified by its hash.
public struct Bundle: WireMessage {
  /// The SHA-256 hash of the archive, in lower-case hexadecimal.
  public var hash: String = ""
  /// The size of the archive, in bytes.
  public var size: UInt64 = 0
  /// The number of bytes that the cluster has stored so far.
  public var received: UInt64 = 0
  /// Whether the upload is complete.
  public var complete: Bool = false
  /// When the bundle was uploaded.
  public var createTime: Instant?

  public init(hash: String = "", size: UInt64 = 0, received: UInt64 = 0, complete: Bool = false, createTime: Instant? = nil) {
    self.hash = hash
    self.size = size
    self.received = received
    self.complete = complete
    self.createTime = createTime
  }

  public init() {}
}

public struct UploadBundleRequest: WireMessage {
  /// The SHA-256 hash of the archive, in lower-case hexadecimal. It is required in the first message.
  public var hash: String = ""
  /// The size of the whole archive, in bytes. It is required in the first message.
  public var size: UInt64 = 0
  /// The offset of `data` within the archive. To resume an upload, start at `Bundle.received`.
  public var offset: UInt64 = 0
  /// The next chunk of the archive.
  public var data: Bytes = []
  /// The CRC-32C checksum of `data`.
  public var crc32c: UInt32 = 0

  public init(hash: String = "", size: UInt64 = 0, offset: UInt64 = 0, data: Bytes = [], crc32c: UInt32 = 0) {
    self.hash = hash
    self.size = size
    self.offset = offset
    self.data = data
    self.crc32c = crc32c
  }

  public init() {}
}

public struct UploadBundleResponse: WireMessage {
  /// The status of the bundle after the upload.
  public var bundle: Bundle?

  public init(bundle: Bundle? = nil) {
    self.bundle = bundle
  }

  public init() {}
}

public struct GetBundleRequest: WireMessage {
  /// The SHA-256 hash of the bundle.
  public var hash: String = ""

  public init(hash: String = "") {
    self.hash = hash
  }

  public init() {}
}

public struct DownloadBundleRequest: WireMessage {
  /// The SHA-256 hash of the bundle.
  public var hash: String = ""
  /// The offset in bytes at which the download starts.
  public var offset: UInt64 = 0

  public init(hash: String = "", offset: UInt64 = 0) {
    self.hash = hash
    self.offset = offset
  }

  public init() {}
}

public struct DownloadBundleResponse: WireMessage {
  /// The size of the whole archive, in bytes.
  public var size: UInt64 = 0
  /// The offset of `data` within the archive.
  public var offset: UInt64 = 0
  /// The next chunk of the archive.
  public var data: Bytes = []
  /// The CRC-32C checksum of `data`.
  public var crc32c: UInt32 = 0

  public init(size: UInt64 = 0, offset: UInt64 = 0, data: Bytes = [], crc32c: UInt32 = 0) {
    self.size = size
    self.offset = offset
    self.data = data
    self.crc32c = crc32c
  }

  public init() {}
}

/// A set of jobs, schedules, listeners and hooks that is deployed and rolled back as a whole.
public struct Module: WireMessage {
  /// Whether a module's jobs may run.
  public enum State: WireEnum {
    case unspecified
    case enabled
    case disabled
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .enabled
      case 2: self = .disabled
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .enabled: 1
      case .disabled: 2
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "STATE_UNSPECIFIED"
      case .enabled: "ENABLED"
      case .disabled: "DISABLED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .enabled, .disabled]
  }

  /// A job that the manifest declares.
  public struct Handler: WireMessage {
    /// The name in the manifest.
    public var name: String = ""
    /// The path of the handler within the bundle.
    public var path: String = ""
    /// The job's cron expression, if it has one.
    public var schedule: String = ""
    /// The maximum duration of an attempt.
    public var timeout: TimeSpan?
    public var retries: UInt32?
    /// The job that was created for this entry.
    public var job: String = ""

    public init(name: String = "", path: String = "", schedule: String = "", timeout: TimeSpan? = nil, retries: UInt32? = nil, job: String = "") {
      self.name = name
      self.path = path
      self.schedule = schedule
      self.timeout = timeout
      self.retries = retries
      self.job = job
    }

    public init() {}
  }

  /// A job that runs for each matching event.
  public struct Listener: WireMessage {
    /// The name or pattern of the events.
    public var event: String = ""
    /// The handler that runs.
    public var handler: String = ""
    /// The filter that the events must match, which is `filter` in the manifest.
    public var predicate: String = ""
    /// If true, there is at most one live execution for each event key.
    public var coalesce: Bool = false
    /// How many times the listener may run again within one chain of causes.
    public var reenter: UInt32 = 0
    /// The job that was created for this listener.
    public var job: String = ""

    public init(event: String = "", handler: String = "", predicate: String = "", coalesce: Bool = false, reenter: UInt32 = 0, job: String = "") {
      self.event = event
      self.handler = handler
      self.predicate = predicate
      self.coalesce = coalesce
      self.reenter = reenter
      self.job = job
    }

    public init() {}
  }

  /// An event that the module publishes.
  public struct Emitter: WireMessage {
    /// The name of the event.
    public var event: String = ""
    /// A description of the event.
    public var description: String = ""
    /// A JSON Schema that the event's payload must satisfy.
    public var schema: Bytes = []

    public init(event: String = "", description: String = "", schema: Bytes = []) {
      self.event = event
      self.description = description
      self.schema = schema
    }

    public init() {}
  }

  /// A hook, which turns an HTTP request into an event.
  public struct Route: WireMessage {
    /// How a sender proves that it knows the route's secret.
    public enum SignatureScheme: WireEnum {
      case unspecified
      /// `signature_header` has the HMAC-SHA256 of the body. This is the default.
      case hmac
      /// The header `X-Gitlab-Token` has the secret itself.
      case gitlabToken
      /// The call is signed as the Standard Webhooks specification describes, with a symmetric key.
      case standardWebhooks
      /// The header `Stripe-Signature` has a time and signatures.
      case stripe
      /// The call has Slack's signature. Its body may be a form or a URL verification.
      case slack
      /// Like STANDARD_WEBHOOKS, with headers whose names begin with `svix-`.
      case svix
      /// A value that this build does not know. It is preserved when encoding.
      case unrecognized(Int32)

      public init(rawValue: Int32) {
        switch rawValue {
        case 0: self = .unspecified
        case 1: self = .hmac
        case 2: self = .gitlabToken
        case 3: self = .standardWebhooks
        case 4: self = .stripe
        case 5: self = .slack
        case 6: self = .svix
        default: self = .unrecognized(rawValue)
        }
      }

      public var rawValue: Int32 {
        switch self {
        case .unspecified: 0
        case .hmac: 1
        case .gitlabToken: 2
        case .standardWebhooks: 3
        case .stripe: 4
        case .slack: 5
        case .svix: 6
        case .unrecognized(let value): value
        }
      }

      public var protoName: String? {
        switch self {
        case .unspecified: "SIGNATURE_SCHEME_UNSPECIFIED"
        case .hmac: "HMAC"
        case .gitlabToken: "GITLAB_TOKEN"
        case .standardWebhooks: "STANDARD_WEBHOOKS"
        case .stripe: "STRIPE"
        case .slack: "SLACK"
        case .svix: "SVIX"
        case .unrecognized: nil
        }
      }

      public static let allCases: [Self] = [.unspecified, .hmac, .gitlabToken, .standardWebhooks, .stripe, .slack, .svix]
    }

    /// The name of the route, which is the last segment of the hook's URL.
    public var route: String = ""
    /// The name of the event that is published.
    public var event: String = ""
    /// The role that a caller needs.
    public var role: Access.Role = .unspecified
    /// A description of the hook.
    public var description: String = ""
    /// A JSON pointer to the event's key in the payload.
    public var keyPointer: String = ""
    /// The values that identify a duplicate, as JSON pointers or `headers.NAME`. Calls with equal values
    /// publish only one event within `dedup_window`. If the list is empty, the sender's signed message ID
    /// is compared, or else the whole payload.
    public var dedupPointers: [String] = []
    /// How long after a call an equal call counts as a duplicate.
    public var dedupWindow: TimeSpan?
    /// The name of the secret with which each call must be signed. The signature then replaces `role`.
    public var secret: String = ""
    /// The HTTP header that carries the signature. The default is `X-Hub-Signature-256`.
    public var signatureHeader: String = ""
    /// How calls are signed. The default is HMAC.
    public var signatureScheme: Module.Route.SignatureScheme = .unspecified
    /// The HTTP header with the Unix time that the sender signs before a colon and the body.
    public var timestampHeader: String = ""
    /// The HTTP headers that the event keeps, in addition to `x-github-event` and `x-gitlab-event`.
    public var headers: [String] = []

    public init(route: String = "", event: String = "", role: Access.Role = .unspecified, description: String = "", keyPointer: String = "", dedupPointers: [String] = [], dedupWindow: TimeSpan? = nil, secret: String = "", signatureHeader: String = "", signatureScheme: Module.Route.SignatureScheme = .unspecified, timestampHeader: String = "", headers: [String] = []) {
      self.route = route
      self.event = event
      self.role = role
      self.description = description
      self.keyPointer = keyPointer
      self.dedupPointers = dedupPointers
      self.dedupWindow = dedupWindow
      self.secret = secret
      self.signatureHeader = signatureHeader
      self.signatureScheme = signatureScheme
      self.timestampHeader = timestampHeader
      self.headers = headers
    }

    public init() {}
  }

  /// An earlier version of the module.
  public struct Version: WireMessage {
    /// The version in the manifest.
    public var version: String = ""
    /// The hash of the version's bundle.
    public var bundle: String = ""
    /// When the version was applied.
    public var applyTime: Instant?
    /// The principal that applied the version.
    public var author: String = ""

    public init(version: String = "", bundle: String = "", applyTime: Instant? = nil, author: String = "") {
      self.version = version
      self.bundle = bundle
      self.applyTime = applyTime
      self.author = author
    }

    public init() {}
  }

  /// The name of the module.
  public var name: String = ""
  /// The unique ID of the module.
  public var id: String = ""
  /// The version of the module, which increases with each change.
  public var version: UInt64 = 0
  /// Whether the module's jobs may run.
  public var state: Module.State = .unspecified
  /// The version in the manifest, such as `1.0.0`.
  public var moduleVersion: String = ""
  /// The hash of the module's bundle.
  public var bundle: String = ""
  /// The manifest that was applied, as JSON.
  public var manifest: Bytes = []
  /// A description of the module.
  public var description: String = ""
  /// The jobs that the manifest declares.
  public var handlers: [Module.Handler] = []
  /// The listeners that the manifest declares.
  public var listeners: [Module.Listener] = []
  /// The events that the manifest declares that the module publishes.
  public var emitters: [Module.Emitter] = []
  /// The hooks that the manifest declares.
  public var routes: [Module.Route] = []
  /// When the module was created.
  public var createTime: Instant?
  /// When the module was last changed.
  public var updateTime: Instant?
  /// The principal that created the module.
  public var creator: String = ""
  /// The earlier versions that RollbackModule can restore, newest first.
  public var history: [Module.Version] = []
  /// Output only. Who disabled the module, when and why.
  public var disabled: Pause? {
    get { disabledBox?.value }
    set { disabledBox = newValue.map { Box($0) } }
  }
  private var disabledBox: Box<Pause>?
  /// Output only. What happened to the module's jobs, schedules and listeners. It is set only in the
  /// response to a call that changes the module.
  public var changes: [ApplyModuleResponse.Change] = []

  public init(name: String = "", id: String = "", version: UInt64 = 0, state: Module.State = .unspecified, moduleVersion: String = "", bundle: String = "", manifest: Bytes = [], description: String = "", handlers: [Module.Handler] = [], listeners: [Module.Listener] = [], emitters: [Module.Emitter] = [], routes: [Module.Route] = [], createTime: Instant? = nil, updateTime: Instant? = nil, creator: String = "", history: [Module.Version] = [], disabled: Pause? = nil, changes: [ApplyModuleResponse.Change] = []) {
    self.name = name
    self.id = id
    self.version = version
    self.state = state
    self.moduleVersion = moduleVersion
    self.bundle = bundle
    self.manifest = manifest
    self.description = description
    self.handlers = handlers
    self.listeners = listeners
    self.emitters = emitters
    self.routes = routes
    self.createTime = createTime
    self.updateTime = updateTime
    self.creator = creator
    self.history = history
    self.changes = changes
    self.disabledBox = disabled.map { Box($0) }
  }

  public init() {}
}

public struct ApplyModuleRequest: WireMessage {
  /// The manifest, as JSON or YAML. JSON may have comments and trailing commas. Over REST, send YAML as a
  /// string.
  public var manifest: Bytes = []
  /// The hash of a bundle that has been uploaded.
  public var bundle: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the response lists what would change, but nothing is changed. The bundle does not have to
  /// be uploaded yet.
  public var validateOnly: Bool = false
  /// If true, the module is also enabled, in the same atomic change.
  public var enable: Bool = false
  /// The module's name, if the manifest has none.
  public var name: String = ""
  /// The bundle's function handlers. The leader reads them from the bundle, so a client's value is used
  /// only in a dry run before the upload.
  public var functions: BundleFunctions?

  public init(manifest: Bytes = [], bundle: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false, enable: Bool = false, name: String = "", functions: BundleFunctions? = nil) {
    self.manifest = manifest
    self.bundle = bundle
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
    self.enable = enable
    self.name = name
    self.functions = functions
  }

  public init() {}
}

/// Describes a bundle that has `.ts`, `.mts` or `.mjs` files whose default export is called as a
/// function.
public struct BundleFunctions: WireMessage {
  /// The files with those extensions that run as scripts instead, because they are executable and begin
  /// with `#!`.
  public var scripts: [String] = []

  public init(scripts: [String] = []) {
    self.scripts = scripts
  }

  public init() {}
}

public struct ApplyModuleResponse: WireMessage {
  /// What happened to one resource of the module.
  public struct Change: WireMessage {
    /// The kind of resource: `job`, `schedule`, `listener`, `route` or `event_type`.
    public var kind: String = ""
    /// The name of the resource.
    public var name: String = ""
    /// The change: `created`, `updated`, `unchanged` or `deleted`, or `registered` for a listener.
    public var change: String = ""
    /// The fields that changed.
    public var changedFields: [String] = []
    /// The fields that keep the value that an operator set, although the manifest has a different one.
    public var keptFields: [String] = []
    /// Who disabled the job or paused the schedule, if it stays disabled or paused.
    public var disabled: Pause?
    /// The number of waiting executions of a deleted job. They are not cancelled.
    public var waiting: UInt64 = 0
    /// The number of running executions of a deleted job. They are not cancelled.
    public var running: UInt64 = 0

    public init(kind: String = "", name: String = "", change: String = "", changedFields: [String] = [], keptFields: [String] = [], disabled: Pause? = nil, waiting: UInt64 = 0, running: UInt64 = 0) {
      self.kind = kind
      self.name = name
      self.change = change
      self.changedFields = changedFields
      self.keptFields = keptFields
      self.disabled = disabled
      self.waiting = waiting
      self.running = running
    }

    public init() {}
  }

  /// The module after the change.
  public var module: Module?
  /// What happened to each of the module's resources.
  public var changes: [ApplyModuleResponse.Change] = []
  /// Human-readable warnings about the module.
  public var warnings: [String] = []
  /// The entries of `warnings` with their codes, in the same order.
  public var warningDetails: [Warning] = []

  public init(module: Module? = nil, changes: [ApplyModuleResponse.Change] = [], warnings: [String] = [], warningDetails: [Warning] = []) {
    self.module = module
    self.changes = changes
    self.warnings = warnings
    self.warningDetails = warningDetails
  }

  public init() {}
}

public struct GetModuleRequest: WireMessage {
  /// The name or ID of the module.
  public var module: String = ""

  public init(module: String = "") {
    self.module = module
  }

  public init() {}
}

public struct ListModulesRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
  }

  public init() {}
}

public struct ListModulesResponse: WireMessage {
  /// The modules in this page.
  public var modules: [Module] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""
  /// Currently always empty.
  public var counts: [Count] = []

  public init(modules: [Module] = [], nextPageToken: String = "", counts: [Count] = []) {
    self.modules = modules
    self.nextPageToken = nextPageToken
    self.counts = counts
  }

  public init() {}
}

public struct EnableModuleRequest: WireMessage {
  /// The name or ID of the module.
  public var module: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0

  public init(module: String = "", expectedVersion: UInt64 = 0) {
    self.module = module
    self.expectedVersion = expectedVersion
  }

  public init() {}
}

public struct DisableModuleRequest: WireMessage {
  /// The name or ID of the module.
  public var module: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// The reason for disabling the module, which is shown in `Module.disabled`.
  public var note: String = ""
  /// If true, the module is meant to stay disabled, so the watchdog does not report it as forgotten.
  public var permanent: Bool = false

  public init(module: String = "", expectedVersion: UInt64 = 0, note: String = "", permanent: Bool = false) {
    self.module = module
    self.expectedVersion = expectedVersion
    self.note = note
    self.permanent = permanent
  }

  public init() {}
}

public struct RollbackModuleRequest: WireMessage {
  /// The name or ID of the module.
  public var module: String = ""
  /// The version to restore. The default is the previous version.
  public var moduleVersion: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(module: String = "", moduleVersion: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.module = module
    self.moduleVersion = moduleVersion
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DeleteModuleRequest: WireMessage {
  /// The name or ID of the module.
  public var module: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(module: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.module = module
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct ValidateManifestRequest: WireMessage {
  /// The manifest, as JSON or YAML. JSON may have comments and trailing commas. Over REST, send YAML as a
  /// string.
  public var manifest: Bytes = []
  /// The module's name, if the manifest has none.
  public var name: String = ""

  public init(manifest: Bytes = [], name: String = "") {
    self.manifest = manifest
    self.name = name
  }

  public init() {}
}

public struct ValidateManifestResponse: WireMessage {
  /// An error or a warning about a manifest.
  public struct Problem: WireMessage {
    /// A JSON pointer to the value that has the problem.
    public var path: String = ""
    /// The line number in the manifest.
    public var line: UInt32 = 0
    /// The column number in the manifest.
    public var column: UInt32 = 0
    /// A stable, machine-readable reason in upper case.
    public var reason: String = ""
    /// A human-readable description of the problem.
    public var message: String = ""
    /// Whether the problem is only a warning.
    public var warning: Bool = false

    public init(path: String = "", line: UInt32 = 0, column: UInt32 = 0, reason: String = "", message: String = "", warning: Bool = false) {
      self.path = path
      self.line = line
      self.column = column
      self.reason = reason
      self.message = message
      self.warning = warning
    }

    public init() {}
  }

  /// The errors and warnings that were found.
  public var problems: [ValidateManifestResponse.Problem] = []
  /// The module that the manifest would create.
  public var module: Module?

  public init(problems: [ValidateManifestResponse.Problem] = [], module: Module? = nil) {
    self.problems = problems
    self.module = module
  }

  public init() {}
}

public struct CallHookRequest: WireMessage {
  /// The name of the module.
  public var module: String = ""
  /// The name of the route.
  public var route: String = ""
  /// The payload of the event, as JSON.
  public var payload: Bytes = []
  /// The event's key. It overrides the key that the route takes from the payload.
  public var key: String = ""
  /// The sender's headers. The event keeps those that the route selects. Over HTTP, the headers of the
  /// request are used.
  public var headers: [Label] = []
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(module: String = "", route: String = "", payload: Bytes = [], key: String = "", headers: [Label] = [], validateOnly: Bool = false) {
    self.module = module
    self.route = route
    self.payload = payload
    self.key = key
    self.headers = headers
    self.validateOnly = validateOnly
  }

  public init() {}
}


extension Bundle: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Bundle
  public static var typeName: String { "carillon.v1.Bundle" }
  public static var rules: MessageRules { MessageRules(428) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__bundle()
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
    if unsafe c.pointee.hash.len > 0 { self.hash = try unsafe Reading.text(c.pointee.hash, "hash") }
    self.size = unsafe c.pointee.size
    self.received = unsafe c.pointee.received
    self.complete = unsafe c.pointee.complete != 0
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__bundle__init(c)
    if !hash.isEmpty {
      unsafe c.pointee.hash = Writing.bytes(hash)
    }
    unsafe c.pointee.size = size
    unsafe c.pointee.received = received
    unsafe c.pointee.complete = complete ? 1 : 0
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
  }
}

extension UploadBundleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UploadBundleRequest
  public static var typeName: String { "carillon.v1.UploadBundleRequest" }
  public static var rules: MessageRules { MessageRules(429) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__upload_bundle_request()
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
    if unsafe c.pointee.hash.len > 0 { self.hash = try unsafe Reading.text(c.pointee.hash, "hash") }
    self.size = unsafe c.pointee.size
    self.offset = unsafe c.pointee.offset
    if unsafe c.pointee.data.len > 0 { self.data = unsafe Reading.bytes(c.pointee.data) }
    self.crc32c = unsafe c.pointee.crc32c
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__upload_bundle_request__init(c)
    if !hash.isEmpty {
      unsafe c.pointee.hash = Writing.bytes(hash)
    }
    unsafe c.pointee.size = size
    unsafe c.pointee.offset = offset
    if !data.isEmpty {
      unsafe c.pointee.data = Writing.bytes(data)
    }
    unsafe c.pointee.crc32c = crc32c
  }
}

extension UploadBundleResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UploadBundleResponse
  public static var typeName: String { "carillon.v1.UploadBundleResponse" }
  public static var rules: MessageRules { MessageRules(430) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__upload_bundle_response()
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
    if unsafe c.pointee.bundle != nil {
      self.bundle = try unsafe Reading.message(c.pointee.bundle, "bundle")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__upload_bundle_response__init(c)
    if let bundle {
      unsafe c.pointee.bundle = Writing.message(bundle)
    }
  }
}

extension GetBundleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetBundleRequest
  public static var typeName: String { "carillon.v1.GetBundleRequest" }
  public static var rules: MessageRules { MessageRules(431) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_bundle_request()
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
    if unsafe c.pointee.hash.len > 0 { self.hash = try unsafe Reading.text(c.pointee.hash, "hash") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_bundle_request__init(c)
    if !hash.isEmpty {
      unsafe c.pointee.hash = Writing.bytes(hash)
    }
  }
}

extension DownloadBundleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DownloadBundleRequest
  public static var typeName: String { "carillon.v1.DownloadBundleRequest" }
  public static var rules: MessageRules { MessageRules(432) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__download_bundle_request()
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
    if unsafe c.pointee.hash.len > 0 { self.hash = try unsafe Reading.text(c.pointee.hash, "hash") }
    self.offset = unsafe c.pointee.offset
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__download_bundle_request__init(c)
    if !hash.isEmpty {
      unsafe c.pointee.hash = Writing.bytes(hash)
    }
    unsafe c.pointee.offset = offset
  }
}

extension DownloadBundleResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DownloadBundleResponse
  public static var typeName: String { "carillon.v1.DownloadBundleResponse" }
  public static var rules: MessageRules { MessageRules(433) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__download_bundle_response()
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
    self.size = unsafe c.pointee.size
    self.offset = unsafe c.pointee.offset
    if unsafe c.pointee.data.len > 0 { self.data = unsafe Reading.bytes(c.pointee.data) }
    self.crc32c = unsafe c.pointee.crc32c
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__download_bundle_response__init(c)
    unsafe c.pointee.size = size
    unsafe c.pointee.offset = offset
    if !data.isEmpty {
      unsafe c.pointee.data = Writing.bytes(data)
    }
    unsafe c.pointee.crc32c = crc32c
  }
}

extension Module: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Module
  public static var typeName: String { "carillon.v1.Module" }
  public static var rules: MessageRules { MessageRules(434) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__module()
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
    self.state = Module.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    if unsafe c.pointee.module_version.len > 0 { self.moduleVersion = try unsafe Reading.text(c.pointee.module_version, "module_version") }
    if unsafe c.pointee.bundle.len > 0 { self.bundle = try unsafe Reading.text(c.pointee.bundle, "bundle") }
    if unsafe c.pointee.manifest.len > 0 { self.manifest = unsafe Reading.bytes(c.pointee.manifest) }
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    if unsafe c.pointee.n_handlers > 0 {
      self.handlers = try unsafe Reading.messages(c.pointee.n_handlers, c.pointee.handlers, "handlers")
    }
    if unsafe c.pointee.n_listeners > 0 {
      self.listeners = try unsafe Reading.messages(c.pointee.n_listeners, c.pointee.listeners, "listeners")
    }
    if unsafe c.pointee.n_emitters > 0 {
      self.emitters = try unsafe Reading.messages(c.pointee.n_emitters, c.pointee.emitters, "emitters")
    }
    if unsafe c.pointee.n_routes > 0 {
      self.routes = try unsafe Reading.messages(c.pointee.n_routes, c.pointee.routes, "routes")
    }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    if unsafe c.pointee.n_history > 0 {
      self.history = try unsafe Reading.messages(c.pointee.n_history, c.pointee.history, "history")
    }
    if unsafe c.pointee.disabled != nil {
      self.disabled = try unsafe Reading.message(c.pointee.disabled, "disabled")
    }
    if unsafe c.pointee.n_changes > 0 {
      self.changes = try unsafe Reading.messages(c.pointee.n_changes, c.pointee.changes, "changes")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__module__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.version = version
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    if !moduleVersion.isEmpty {
      unsafe c.pointee.module_version = Writing.bytes(moduleVersion)
    }
    if !bundle.isEmpty {
      unsafe c.pointee.bundle = Writing.bytes(bundle)
    }
    if !manifest.isEmpty {
      unsafe c.pointee.manifest = Writing.bytes(manifest)
    }
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    if !handlers.isEmpty {
      unsafe c.pointee.n_handlers = handlers.count
      unsafe c.pointee.handlers = Writing.messages(handlers)
    }
    if !listeners.isEmpty {
      unsafe c.pointee.n_listeners = listeners.count
      unsafe c.pointee.listeners = Writing.messages(listeners)
    }
    if !emitters.isEmpty {
      unsafe c.pointee.n_emitters = emitters.count
      unsafe c.pointee.emitters = Writing.messages(emitters)
    }
    if !routes.isEmpty {
      unsafe c.pointee.n_routes = routes.count
      unsafe c.pointee.routes = Writing.messages(routes)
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
    if !history.isEmpty {
      unsafe c.pointee.n_history = history.count
      unsafe c.pointee.history = Writing.messages(history)
    }
    if let disabled {
      unsafe c.pointee.disabled = Writing.message(disabled)
    }
    if !changes.isEmpty {
      unsafe c.pointee.n_changes = changes.count
      unsafe c.pointee.changes = Writing.messages(changes)
    }
  }
}

extension Module.Handler: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Module__Handler
  public static var typeName: String { "carillon.v1.Module.Handler" }
  public static var rules: MessageRules { MessageRules(435) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__module__handler()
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
    if unsafe c.pointee.path.len > 0 { self.path = try unsafe Reading.text(c.pointee.path, "path") }
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.timeout != nil { self.timeout = try unsafe Reading.timeout(c.pointee.timeout, "timeout") }
    if unsafe c.pointee.retries_presence_case.rawValue == 6 {
      self.retries = unsafe c.pointee.retries
    }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__module__handler__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !path.isEmpty {
      unsafe c.pointee.path = Writing.bytes(path)
    }
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if let timeout {
      unsafe c.pointee.timeout = Writing.timeout(timeout)
    }
    if let retries {
      unsafe c.pointee.retries_presence_case = .init(rawValue: 6)
      unsafe c.pointee.retries = retries
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
  }
}

extension Module.Listener: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Module__Listener
  public static var typeName: String { "carillon.v1.Module.Listener" }
  public static var rules: MessageRules { MessageRules(436) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__module__listener()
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
    if unsafe c.pointee.event.len > 0 { self.event = try unsafe Reading.text(c.pointee.event, "event") }
    if unsafe c.pointee.handler.len > 0 { self.handler = try unsafe Reading.text(c.pointee.handler, "handler") }
    if unsafe c.pointee.predicate.len > 0 { self.predicate = try unsafe Reading.text(c.pointee.predicate, "predicate") }
    self.coalesce = unsafe c.pointee.coalesce != 0
    self.reenter = unsafe c.pointee.reenter
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__module__listener__init(c)
    if !event.isEmpty {
      unsafe c.pointee.event = Writing.bytes(event)
    }
    if !handler.isEmpty {
      unsafe c.pointee.handler = Writing.bytes(handler)
    }
    if !predicate.isEmpty {
      unsafe c.pointee.predicate = Writing.bytes(predicate)
    }
    unsafe c.pointee.coalesce = coalesce ? 1 : 0
    unsafe c.pointee.reenter = reenter
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
  }
}

extension Module.Emitter: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Module__Emitter
  public static var typeName: String { "carillon.v1.Module.Emitter" }
  public static var rules: MessageRules { MessageRules(437) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__module__emitter()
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
    if unsafe c.pointee.event.len > 0 { self.event = try unsafe Reading.text(c.pointee.event, "event") }
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    if unsafe c.pointee.schema.len > 0 { self.schema = unsafe Reading.bytes(c.pointee.schema) }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__module__emitter__init(c)
    if !event.isEmpty {
      unsafe c.pointee.event = Writing.bytes(event)
    }
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    if !schema.isEmpty {
      unsafe c.pointee.schema = Writing.bytes(schema)
    }
  }
}

extension Module.Route: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Module__Route
  public static var typeName: String { "carillon.v1.Module.Route" }
  public static var rules: MessageRules { MessageRules(438) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__module__route()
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
    if unsafe c.pointee.route.len > 0 { self.route = try unsafe Reading.text(c.pointee.route, "route") }
    if unsafe c.pointee.event.len > 0 { self.event = try unsafe Reading.text(c.pointee.event, "event") }
    self.role = Access.Role(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.role.rawValue))
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    if unsafe c.pointee.key_pointer.len > 0 { self.keyPointer = try unsafe Reading.text(c.pointee.key_pointer, "key_pointer") }
    if unsafe c.pointee.n_dedup_pointers > 0 {
      self.dedupPointers = try unsafe Reading.texts(c.pointee.n_dedup_pointers, c.pointee.dedup_pointers, "dedup_pointers")
    }
    if unsafe c.pointee.dedup_window != nil { self.dedupWindow = try unsafe Reading.timeout(c.pointee.dedup_window, "dedup_window") }
    if unsafe c.pointee.secret.len > 0 { self.secret = try unsafe Reading.text(c.pointee.secret, "secret") }
    if unsafe c.pointee.signature_header.len > 0 { self.signatureHeader = try unsafe Reading.text(c.pointee.signature_header, "signature_header") }
    self.signatureScheme = Module.Route.SignatureScheme(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.signature_scheme.rawValue))
    if unsafe c.pointee.timestamp_header.len > 0 { self.timestampHeader = try unsafe Reading.text(c.pointee.timestamp_header, "timestamp_header") }
    if unsafe c.pointee.n_headers > 0 {
      self.headers = try unsafe Reading.texts(c.pointee.n_headers, c.pointee.headers, "headers")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__module__route__init(c)
    if !route.isEmpty {
      unsafe c.pointee.route = Writing.bytes(route)
    }
    if !event.isEmpty {
      unsafe c.pointee.event = Writing.bytes(event)
    }
    unsafe c.pointee.role = .init(rawValue: .init(truncatingIfNeeded: role.rawValue))
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    if !keyPointer.isEmpty {
      unsafe c.pointee.key_pointer = Writing.bytes(keyPointer)
    }
    if !dedupPointers.isEmpty {
      unsafe c.pointee.n_dedup_pointers = dedupPointers.count
      unsafe c.pointee.dedup_pointers = Writing.all(dedupPointers)
    }
    if let dedupWindow {
      unsafe c.pointee.dedup_window = Writing.timeout(dedupWindow)
    }
    if !secret.isEmpty {
      unsafe c.pointee.secret = Writing.bytes(secret)
    }
    if !signatureHeader.isEmpty {
      unsafe c.pointee.signature_header = Writing.bytes(signatureHeader)
    }
    unsafe c.pointee.signature_scheme = .init(rawValue: .init(truncatingIfNeeded: signatureScheme.rawValue))
    if !timestampHeader.isEmpty {
      unsafe c.pointee.timestamp_header = Writing.bytes(timestampHeader)
    }
    if !headers.isEmpty {
      unsafe c.pointee.n_headers = headers.count
      unsafe c.pointee.headers = Writing.all(headers)
    }
  }
}

extension Module.Version: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Module__Version
  public static var typeName: String { "carillon.v1.Module.Version" }
  public static var rules: MessageRules { MessageRules(439) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__module__version()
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
    if unsafe c.pointee.version.len > 0 { self.version = try unsafe Reading.text(c.pointee.version, "version") }
    if unsafe c.pointee.bundle.len > 0 { self.bundle = try unsafe Reading.text(c.pointee.bundle, "bundle") }
    if unsafe c.pointee.apply_time != nil { self.applyTime = try unsafe Reading.instant(c.pointee.apply_time, "apply_time") }
    if unsafe c.pointee.author.len > 0 { self.author = try unsafe Reading.text(c.pointee.author, "author") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__module__version__init(c)
    if !version.isEmpty {
      unsafe c.pointee.version = Writing.bytes(version)
    }
    if !bundle.isEmpty {
      unsafe c.pointee.bundle = Writing.bytes(bundle)
    }
    if let applyTime {
      unsafe c.pointee.apply_time = Writing.instant(applyTime)
    }
    if !author.isEmpty {
      unsafe c.pointee.author = Writing.bytes(author)
    }
  }
}

extension ApplyModuleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ApplyModuleRequest
  public static var typeName: String { "carillon.v1.ApplyModuleRequest" }
  public static var rules: MessageRules { MessageRules(440) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__apply_module_request()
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
    if unsafe c.pointee.manifest.len > 0 { self.manifest = unsafe Reading.bytes(c.pointee.manifest) }
    if unsafe c.pointee.bundle.len > 0 { self.bundle = try unsafe Reading.text(c.pointee.bundle, "bundle") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
    self.enable = unsafe c.pointee.enable != 0
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.functions != nil {
      self.functions = try unsafe Reading.message(c.pointee.functions, "functions")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__apply_module_request__init(c)
    if !manifest.isEmpty {
      unsafe c.pointee.manifest = Writing.bytes(manifest)
    }
    if !bundle.isEmpty {
      unsafe c.pointee.bundle = Writing.bytes(bundle)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    unsafe c.pointee.enable = enable ? 1 : 0
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if let functions {
      unsafe c.pointee.functions = Writing.message(functions)
    }
  }
}

extension BundleFunctions: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__BundleFunctions
  public static var typeName: String { "carillon.v1.BundleFunctions" }
  public static var rules: MessageRules { MessageRules(441) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__bundle_functions()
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
    if unsafe c.pointee.n_scripts > 0 {
      self.scripts = try unsafe Reading.texts(c.pointee.n_scripts, c.pointee.scripts, "scripts")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__bundle_functions__init(c)
    if !scripts.isEmpty {
      unsafe c.pointee.n_scripts = scripts.count
      unsafe c.pointee.scripts = Writing.all(scripts)
    }
  }
}

extension ApplyModuleResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ApplyModuleResponse
  public static var typeName: String { "carillon.v1.ApplyModuleResponse" }
  public static var rules: MessageRules { MessageRules(442) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__apply_module_response()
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
    if unsafe c.pointee.module != nil {
      self.module = try unsafe Reading.message(c.pointee.module, "module")
    }
    if unsafe c.pointee.n_changes > 0 {
      self.changes = try unsafe Reading.messages(c.pointee.n_changes, c.pointee.changes, "changes")
    }
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
    if unsafe c.pointee.n_warning_details > 0 {
      self.warningDetails = try unsafe Reading.messages(c.pointee.n_warning_details, c.pointee.warning_details, "warning_details")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__apply_module_response__init(c)
    if let module {
      unsafe c.pointee.module = Writing.message(module)
    }
    if !changes.isEmpty {
      unsafe c.pointee.n_changes = changes.count
      unsafe c.pointee.changes = Writing.messages(changes)
    }
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
    if !warningDetails.isEmpty {
      unsafe c.pointee.n_warning_details = warningDetails.count
      unsafe c.pointee.warning_details = Writing.messages(warningDetails)
    }
  }
}

extension ApplyModuleResponse.Change: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ApplyModuleResponse__Change
  public static var typeName: String { "carillon.v1.ApplyModuleResponse.Change" }
  public static var rules: MessageRules { MessageRules(443) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__apply_module_response__change()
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
    if unsafe c.pointee.kind.len > 0 { self.kind = try unsafe Reading.text(c.pointee.kind, "kind") }
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.change.len > 0 { self.change = try unsafe Reading.text(c.pointee.change, "change") }
    if unsafe c.pointee.n_changed_fields > 0 {
      self.changedFields = try unsafe Reading.texts(c.pointee.n_changed_fields, c.pointee.changed_fields, "changed_fields")
    }
    if unsafe c.pointee.n_kept_fields > 0 {
      self.keptFields = try unsafe Reading.texts(c.pointee.n_kept_fields, c.pointee.kept_fields, "kept_fields")
    }
    if unsafe c.pointee.disabled != nil {
      self.disabled = try unsafe Reading.message(c.pointee.disabled, "disabled")
    }
    self.waiting = unsafe c.pointee.waiting
    self.running = unsafe c.pointee.running
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__apply_module_response__change__init(c)
    if !kind.isEmpty {
      unsafe c.pointee.kind = Writing.bytes(kind)
    }
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !change.isEmpty {
      unsafe c.pointee.change = Writing.bytes(change)
    }
    if !changedFields.isEmpty {
      unsafe c.pointee.n_changed_fields = changedFields.count
      unsafe c.pointee.changed_fields = Writing.all(changedFields)
    }
    if !keptFields.isEmpty {
      unsafe c.pointee.n_kept_fields = keptFields.count
      unsafe c.pointee.kept_fields = Writing.all(keptFields)
    }
    if let disabled {
      unsafe c.pointee.disabled = Writing.message(disabled)
    }
    unsafe c.pointee.waiting = waiting
    unsafe c.pointee.running = running
  }
}

extension GetModuleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetModuleRequest
  public static var typeName: String { "carillon.v1.GetModuleRequest" }
  public static var rules: MessageRules { MessageRules(444) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_module_request()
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
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_module_request__init(c)
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
  }
}

extension ListModulesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListModulesRequest
  public static var typeName: String { "carillon.v1.ListModulesRequest" }
  public static var rules: MessageRules { MessageRules(445) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_modules_request()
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
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_modules_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
  }
}

extension ListModulesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListModulesResponse
  public static var typeName: String { "carillon.v1.ListModulesResponse" }
  public static var rules: MessageRules { MessageRules(446) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_modules_response()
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
    if unsafe c.pointee.n_modules > 0 {
      self.modules = try unsafe Reading.messages(c.pointee.n_modules, c.pointee.modules, "modules")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
    if unsafe c.pointee.n_counts > 0 {
      self.counts = try unsafe Reading.messages(c.pointee.n_counts, c.pointee.counts, "counts")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_modules_response__init(c)
    if !modules.isEmpty {
      unsafe c.pointee.n_modules = modules.count
      unsafe c.pointee.modules = Writing.messages(modules)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
    if !counts.isEmpty {
      unsafe c.pointee.n_counts = counts.count
      unsafe c.pointee.counts = Writing.messages(counts)
    }
  }
}

extension EnableModuleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EnableModuleRequest
  public static var typeName: String { "carillon.v1.EnableModuleRequest" }
  public static var rules: MessageRules { MessageRules(447) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__enable_module_request()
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
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    self.expectedVersion = unsafe c.pointee.expected_version
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__enable_module_request__init(c)
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    unsafe c.pointee.expected_version = expectedVersion
  }
}

extension DisableModuleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DisableModuleRequest
  public static var typeName: String { "carillon.v1.DisableModuleRequest" }
  public static var rules: MessageRules { MessageRules(448) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__disable_module_request()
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
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    self.expectedVersion = unsafe c.pointee.expected_version
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    self.permanent = unsafe c.pointee.permanent != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__disable_module_request__init(c)
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    unsafe c.pointee.expected_version = expectedVersion
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    unsafe c.pointee.permanent = permanent ? 1 : 0
  }
}

extension RollbackModuleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RollbackModuleRequest
  public static var typeName: String { "carillon.v1.RollbackModuleRequest" }
  public static var rules: MessageRules { MessageRules(449) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__rollback_module_request()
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
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    if unsafe c.pointee.module_version.len > 0 { self.moduleVersion = try unsafe Reading.text(c.pointee.module_version, "module_version") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__rollback_module_request__init(c)
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    if !moduleVersion.isEmpty {
      unsafe c.pointee.module_version = Writing.bytes(moduleVersion)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DeleteModuleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteModuleRequest
  public static var typeName: String { "carillon.v1.DeleteModuleRequest" }
  public static var rules: MessageRules { MessageRules(450) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_module_request()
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
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_module_request__init(c)
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension ValidateManifestRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ValidateManifestRequest
  public static var typeName: String { "carillon.v1.ValidateManifestRequest" }
  public static var rules: MessageRules { MessageRules(451) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__validate_manifest_request()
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
    if unsafe c.pointee.manifest.len > 0 { self.manifest = unsafe Reading.bytes(c.pointee.manifest) }
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__validate_manifest_request__init(c)
    if !manifest.isEmpty {
      unsafe c.pointee.manifest = Writing.bytes(manifest)
    }
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
  }
}

extension ValidateManifestResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ValidateManifestResponse
  public static var typeName: String { "carillon.v1.ValidateManifestResponse" }
  public static var rules: MessageRules { MessageRules(452) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__validate_manifest_response()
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
    if unsafe c.pointee.n_problems > 0 {
      self.problems = try unsafe Reading.messages(c.pointee.n_problems, c.pointee.problems, "problems")
    }
    if unsafe c.pointee.module != nil {
      self.module = try unsafe Reading.message(c.pointee.module, "module")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__validate_manifest_response__init(c)
    if !problems.isEmpty {
      unsafe c.pointee.n_problems = problems.count
      unsafe c.pointee.problems = Writing.messages(problems)
    }
    if let module {
      unsafe c.pointee.module = Writing.message(module)
    }
  }
}

extension ValidateManifestResponse.Problem: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ValidateManifestResponse__Problem
  public static var typeName: String { "carillon.v1.ValidateManifestResponse.Problem" }
  public static var rules: MessageRules { MessageRules(453) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__validate_manifest_response__problem()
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
    if unsafe c.pointee.path.len > 0 { self.path = try unsafe Reading.text(c.pointee.path, "path") }
    self.line = unsafe c.pointee.line
    self.column = unsafe c.pointee.column
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.message.len > 0 { self.message = try unsafe Reading.text(c.pointee.message, "message") }
    self.warning = unsafe c.pointee.warning != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__validate_manifest_response__problem__init(c)
    if !path.isEmpty {
      unsafe c.pointee.path = Writing.bytes(path)
    }
    unsafe c.pointee.line = line
    unsafe c.pointee.column = column
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if !message.isEmpty {
      unsafe c.pointee.message = Writing.bytes(message)
    }
    unsafe c.pointee.warning = warning ? 1 : 0
  }
}

extension CallHookRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CallHookRequest
  public static var typeName: String { "carillon.v1.CallHookRequest" }
  public static var rules: MessageRules { MessageRules(454) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__call_hook_request()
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
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    if unsafe c.pointee.route.len > 0 { self.route = try unsafe Reading.text(c.pointee.route, "route") }
    if unsafe c.pointee.payload.len > 0 { self.payload = unsafe Reading.bytes(c.pointee.payload) }
    if unsafe c.pointee.key.len > 0 { self.key = try unsafe Reading.text(c.pointee.key, "key") }
    if unsafe c.pointee.n_headers > 0 {
      self.headers = try unsafe Reading.labels(c.pointee.n_headers, "headers") { place in unsafe (c.pointee.headers[place]?.pointee.key, c.pointee.headers[place]?.pointee.value) }
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__call_hook_request__init(c)
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    if !route.isEmpty {
      unsafe c.pointee.route = Writing.bytes(route)
    }
    if !payload.isEmpty {
      unsafe c.pointee.payload = Writing.bytes(payload)
    }
    if !key.isEmpty {
      unsafe c.pointee.key = Writing.bytes(key)
    }
    if !headers.isEmpty {
      unsafe c.pointee.n_headers = headers.count
      unsafe c.pointee.headers = Writing.labels(headers, Carillon__V1__CallHookRequest__HeadersEntry.self) { entry, key, value in
        unsafe carillon__v1__call_hook_request__headers_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}
