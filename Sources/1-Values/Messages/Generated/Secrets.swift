// Made by tools/generate from proto/carillon/v1/secrets.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// A named, encrypted value for jobs, hooks or notifications. This message never contains the value in a
/// response.
public struct Secret: WireMessage {
  /// The name of the secret. Required.
  public var name: String = ""
  /// Output only. The unique ID of the secret.
  public var id: String = ""
  /// Output only. The version of the secret, which increases with each change.
  public var version: UInt64 = 0
  /// A description of the secret.
  public var description: String = ""
  /// Input only. The value, from 1 byte to 64 KiB.
  public var value: Bytes = []
  /// The modules whose jobs and hooks may use the secret. If the list is empty, all modules and all jobs
  /// without a module may use it, apart from those of teams. A new secret named `TEAM/...` is limited to
  /// that team by default.
  public var modules: [String] = []
  /// If true, no job may use the secret. It is then only for hooks and notifications.
  public var noJobs: Bool = false
  /// Output only. The ID of the key that encrypts the value.
  public var key: String = ""
  /// Output only. The first 100 resources that refer to the secret, such as `job backup`. Only GetSecret
  /// sets this field.
  public var users: [String] = []
  /// Output only. Human-readable warnings about the secret or the request.
  public var warnings: [String] = []
  /// If true, the secret is kept from operators. Only admins may change its `modules` and their jobs. The
  /// value goes only to workers whose role is limited to those modules. This requires `modules`.
  public var adminOnly: Bool = false
  /// Output only. When the secret was created.
  public var createTime: Instant?
  /// Output only. When the secret was last changed.
  public var updateTime: Instant?
  /// Labels for finding the secret in lists.
  public var labels: [Label] = []
  /// Output only. The principal that created the secret.
  public var creator: String = ""
  /// Output only. When a worker last received the value, accurate to one minute.
  public var resolveTime: Instant?

  public init(name: String = "", id: String = "", version: UInt64 = 0, description: String = "", value: Bytes = [], modules: [String] = [], noJobs: Bool = false, key: String = "", users: [String] = [], warnings: [String] = [], adminOnly: Bool = false, createTime: Instant? = nil, updateTime: Instant? = nil, labels: [Label] = [], creator: String = "", resolveTime: Instant? = nil) {
    self.name = name
    self.id = id
    self.version = version
    self.description = description
    self.value = value
    self.modules = modules
    self.noJobs = noJobs
    self.key = key
    self.users = users
    self.warnings = warnings
    self.adminOnly = adminOnly
    self.createTime = createTime
    self.updateTime = updateTime
    self.labels = labels
    self.creator = creator
    self.resolveTime = resolveTime
  }

  public init() {}
}

public struct CreateSecretRequest: WireMessage {
  /// The secret to create.
  public var secret: Secret?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(secret: Secret? = nil, validateOnly: Bool = false) {
    self.secret = secret
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct GetSecretRequest: WireMessage {
  /// The name of the secret.
  public var secret: String = ""

  public init(secret: String = "") {
    self.secret = secret
  }

  public init() {}
}

public struct ListSecretsRequest: WireMessage {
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

public struct ListSecretsResponse: WireMessage {
  /// The secrets in this page.
  public var secrets: [Secret] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(secrets: [Secret] = [], nextPageToken: String = "") {
    self.secrets = secrets
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct UpdateSecretRequest: WireMessage {
  /// The new fields. Its `name` identifies the secret.
  public var secret: Secret?
  /// The fields to update. An empty mask updates only the fields that are set, so that setting a new
  /// value never makes the secret available to more jobs.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(secret: Secret? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.secret = secret
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DeleteSecretRequest: WireMessage {
  /// The name of the secret.
  public var secret: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(secret: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.secret = secret
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DeleteSecretResponse: WireMessage {
  /// Human-readable warnings, such as the jobs that still use the secret.
  public var warnings: [String] = []

  public init(warnings: [String] = []) {
    self.warnings = warnings
  }

  public init() {}
}

public struct GetSecretKeysRequest: WireMessage {
  /// If true, only the node that responds is examined, which works without a leader.
  public var local: Bool = false

  public init(local: Bool = false) {
    self.local = local
  }

  public init() {}
}

/// The encryption keys that the secrets need, and the nodes that have them.
public struct SecretKeys: WireMessage {
  /// An encryption key.
  public struct Key: WireMessage {
    /// The ID of the key.
    public var id: String = ""
    /// The number of values that the key encrypts.
    public var secrets: UInt32 = 0
    /// Whether new values are encrypted with this key.
    public var active: Bool = false

    public init(id: String = "", secrets: UInt32 = 0, active: Bool = false) {
      self.id = id
      self.secrets = secrets
      self.active = active
    }

    public init() {}
  }

  /// The keys that one node has.
  public struct Holder: WireMessage {
    /// The name of the node.
    public var node: String = ""
    /// The IDs of the keys in the node's key file, in the order of the file.
    public var keys: [String] = []
    /// The reason why the node has no keys.
    public var problem: String = ""
    /// Whether the node responded.
    public var answered: Bool = false

    public init(node: String = "", keys: [String] = [], problem: String = "", answered: Bool = false) {
      self.node = node
      self.keys = keys
      self.problem = problem
      self.answered = answered
    }

    public init() {}
  }

  /// The keys that every node needs.
  public var keys: [SecretKeys.Key] = []
  /// The keys that each node has.
  public var nodes: [SecretKeys.Holder] = []
  /// Human-readable warnings, such as a node that lacks a key.
  public var warnings: [String] = []

  public init(keys: [SecretKeys.Key] = [], nodes: [SecretKeys.Holder] = [], warnings: [String] = []) {
    self.keys = keys
    self.nodes = nodes
    self.warnings = warnings
  }

  public init() {}
}

public struct RotateSecretKeyRequest: WireMessage {
  /// The ID of the new key. The default is the last key in the leader's key file.
  public var key: String = ""
  /// If true, the rotation continues even if a member lacks the key or does not respond, or a value
  /// cannot be decrypted.
  public var force: Bool = false

  public init(key: String = "", force: Bool = false) {
    self.key = key
    self.force = force
  }

  public init() {}
}

public struct RotateSecretKeyResponse: WireMessage {
  /// The ID of the key that is now active.
  public var key: String = ""
  /// The number of values that this call re-encrypted.
  public var resealed: UInt32 = 0
  /// Human-readable warnings about the rotation.
  public var warnings: [String] = []

  public init(key: String = "", resealed: UInt32 = 0, warnings: [String] = []) {
    self.key = key
    self.resealed = resealed
    self.warnings = warnings
  }

  public init() {}
}

public struct ResolveSecretsRequest: WireMessage {
  /// The ID of the worker's session.
  public var session: String = ""
  /// The ID of the execution.
  public var execution: String = ""
  /// The fencing token of the lease.
  public var token: UInt64 = 0
  /// The names of the secrets to return, from `Lease.secrets`. An empty list means all of them.
  public var names: [String] = []

  public init(session: String = "", execution: String = "", token: UInt64 = 0, names: [String] = []) {
    self.session = session
    self.execution = execution
    self.token = token
    self.names = names
  }

  public init() {}
}

public struct ResolveSecretsResponse: WireMessage {
  /// The value of one secret.
  public struct Value: WireMessage {
    /// The name of the secret.
    public var name: String = ""
    /// The decrypted value.
    public var value: Bytes = []
    /// The version of the secret.
    public var version: UInt64 = 0

    public init(name: String = "", value: Bytes = [], version: UInt64 = 0) {
      self.name = name
      self.value = value
      self.version = version
    }

    public init() {}
  }

  /// The requested secrets.
  public var values: [ResolveSecretsResponse.Value] = []

  public init(values: [ResolveSecretsResponse.Value] = []) {
    self.values = values
  }

  public init() {}
}


extension Secret: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Secret
  public static var typeName: String { "carillon.v1.Secret" }
  public static var rules: MessageRules { MessageRules(482) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__secret()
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
    if unsafe c.pointee.value.len > 0 { self.value = unsafe Reading.bytes(c.pointee.value) }
    if unsafe c.pointee.n_modules > 0 {
      self.modules = try unsafe Reading.texts(c.pointee.n_modules, c.pointee.modules, "modules")
    }
    self.noJobs = unsafe c.pointee.no_jobs != 0
    if unsafe c.pointee.key.len > 0 { self.key = try unsafe Reading.text(c.pointee.key, "key") }
    if unsafe c.pointee.n_users > 0 {
      self.users = try unsafe Reading.texts(c.pointee.n_users, c.pointee.users, "users")
    }
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
    self.adminOnly = unsafe c.pointee.admin_only != 0
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    if unsafe c.pointee.resolve_time != nil { self.resolveTime = try unsafe Reading.instant(c.pointee.resolve_time, "resolve_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__secret__init(c)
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
    if !value.isEmpty {
      unsafe c.pointee.value = Writing.bytes(value)
    }
    if !modules.isEmpty {
      unsafe c.pointee.n_modules = modules.count
      unsafe c.pointee.modules = Writing.all(modules)
    }
    unsafe c.pointee.no_jobs = noJobs ? 1 : 0
    if !key.isEmpty {
      unsafe c.pointee.key = Writing.bytes(key)
    }
    if !users.isEmpty {
      unsafe c.pointee.n_users = users.count
      unsafe c.pointee.users = Writing.all(users)
    }
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
    unsafe c.pointee.admin_only = adminOnly ? 1 : 0
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Secret__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__secret__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    if let resolveTime {
      unsafe c.pointee.resolve_time = Writing.instant(resolveTime)
    }
  }
}

extension CreateSecretRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateSecretRequest
  public static var typeName: String { "carillon.v1.CreateSecretRequest" }
  public static var rules: MessageRules { MessageRules(483) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_secret_request()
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
    if unsafe c.pointee.secret != nil {
      self.secret = try unsafe Reading.message(c.pointee.secret, "secret")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_secret_request__init(c)
    if let secret {
      unsafe c.pointee.secret = Writing.message(secret)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension GetSecretRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetSecretRequest
  public static var typeName: String { "carillon.v1.GetSecretRequest" }
  public static var rules: MessageRules { MessageRules(484) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_secret_request()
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
    if unsafe c.pointee.secret.len > 0 { self.secret = try unsafe Reading.text(c.pointee.secret, "secret") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_secret_request__init(c)
    if !secret.isEmpty {
      unsafe c.pointee.secret = Writing.bytes(secret)
    }
  }
}

extension ListSecretsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListSecretsRequest
  public static var typeName: String { "carillon.v1.ListSecretsRequest" }
  public static var rules: MessageRules { MessageRules(485) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_secrets_request()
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
    unsafe carillon__v1__list_secrets_request__init(c)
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

extension ListSecretsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListSecretsResponse
  public static var typeName: String { "carillon.v1.ListSecretsResponse" }
  public static var rules: MessageRules { MessageRules(486) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_secrets_response()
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
    if unsafe c.pointee.n_secrets > 0 {
      self.secrets = try unsafe Reading.messages(c.pointee.n_secrets, c.pointee.secrets, "secrets")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_secrets_response__init(c)
    if !secrets.isEmpty {
      unsafe c.pointee.n_secrets = secrets.count
      unsafe c.pointee.secrets = Writing.messages(secrets)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension UpdateSecretRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateSecretRequest
  public static var typeName: String { "carillon.v1.UpdateSecretRequest" }
  public static var rules: MessageRules { MessageRules(487) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_secret_request()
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
    if unsafe c.pointee.secret != nil {
      self.secret = try unsafe Reading.message(c.pointee.secret, "secret")
    }
    if unsafe c.pointee.update_mask != nil { self.updateMask = try unsafe Reading.mask(c.pointee.update_mask, "update_mask") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_secret_request__init(c)
    if let secret {
      unsafe c.pointee.secret = Writing.message(secret)
    }
    if !updateMask.isEmpty {
      unsafe c.pointee.update_mask = Writing.mask(updateMask)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DeleteSecretRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteSecretRequest
  public static var typeName: String { "carillon.v1.DeleteSecretRequest" }
  public static var rules: MessageRules { MessageRules(488) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_secret_request()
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
    if unsafe c.pointee.secret.len > 0 { self.secret = try unsafe Reading.text(c.pointee.secret, "secret") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_secret_request__init(c)
    if !secret.isEmpty {
      unsafe c.pointee.secret = Writing.bytes(secret)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DeleteSecretResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteSecretResponse
  public static var typeName: String { "carillon.v1.DeleteSecretResponse" }
  public static var rules: MessageRules { MessageRules(489) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_secret_response()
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
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_secret_response__init(c)
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension GetSecretKeysRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetSecretKeysRequest
  public static var typeName: String { "carillon.v1.GetSecretKeysRequest" }
  public static var rules: MessageRules { MessageRules(490) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_secret_keys_request()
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
    self.local = unsafe c.pointee.local != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_secret_keys_request__init(c)
    unsafe c.pointee.local = local ? 1 : 0
  }
}

extension SecretKeys: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SecretKeys
  public static var typeName: String { "carillon.v1.SecretKeys" }
  public static var rules: MessageRules { MessageRules(491) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__secret_keys()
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
    if unsafe c.pointee.n_keys > 0 {
      self.keys = try unsafe Reading.messages(c.pointee.n_keys, c.pointee.keys, "keys")
    }
    if unsafe c.pointee.n_nodes > 0 {
      self.nodes = try unsafe Reading.messages(c.pointee.n_nodes, c.pointee.nodes, "nodes")
    }
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__secret_keys__init(c)
    if !keys.isEmpty {
      unsafe c.pointee.n_keys = keys.count
      unsafe c.pointee.keys = Writing.messages(keys)
    }
    if !nodes.isEmpty {
      unsafe c.pointee.n_nodes = nodes.count
      unsafe c.pointee.nodes = Writing.messages(nodes)
    }
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension SecretKeys.Key: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SecretKeys__Key
  public static var typeName: String { "carillon.v1.SecretKeys.Key" }
  public static var rules: MessageRules { MessageRules(492) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__secret_keys__key()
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
    self.secrets = unsafe c.pointee.secrets
    self.active = unsafe c.pointee.active != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__secret_keys__key__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.secrets = secrets
    unsafe c.pointee.active = active ? 1 : 0
  }
}

extension SecretKeys.Holder: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SecretKeys__Holder
  public static var typeName: String { "carillon.v1.SecretKeys.Holder" }
  public static var rules: MessageRules { MessageRules(493) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__secret_keys__holder()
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
    if unsafe c.pointee.node.len > 0 { self.node = try unsafe Reading.text(c.pointee.node, "node") }
    if unsafe c.pointee.n_keys > 0 {
      self.keys = try unsafe Reading.texts(c.pointee.n_keys, c.pointee.keys, "keys")
    }
    if unsafe c.pointee.problem.len > 0 { self.problem = try unsafe Reading.text(c.pointee.problem, "problem") }
    self.answered = unsafe c.pointee.answered != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__secret_keys__holder__init(c)
    if !node.isEmpty {
      unsafe c.pointee.node = Writing.bytes(node)
    }
    if !keys.isEmpty {
      unsafe c.pointee.n_keys = keys.count
      unsafe c.pointee.keys = Writing.all(keys)
    }
    if !problem.isEmpty {
      unsafe c.pointee.problem = Writing.bytes(problem)
    }
    unsafe c.pointee.answered = answered ? 1 : 0
  }
}

extension RotateSecretKeyRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RotateSecretKeyRequest
  public static var typeName: String { "carillon.v1.RotateSecretKeyRequest" }
  public static var rules: MessageRules { MessageRules(494) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__rotate_secret_key_request()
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
    if unsafe c.pointee.key.len > 0 { self.key = try unsafe Reading.text(c.pointee.key, "key") }
    self.force = unsafe c.pointee.force != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__rotate_secret_key_request__init(c)
    if !key.isEmpty {
      unsafe c.pointee.key = Writing.bytes(key)
    }
    unsafe c.pointee.force = force ? 1 : 0
  }
}

extension RotateSecretKeyResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RotateSecretKeyResponse
  public static var typeName: String { "carillon.v1.RotateSecretKeyResponse" }
  public static var rules: MessageRules { MessageRules(495) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__rotate_secret_key_response()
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
    if unsafe c.pointee.key.len > 0 { self.key = try unsafe Reading.text(c.pointee.key, "key") }
    self.resealed = unsafe c.pointee.resealed
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__rotate_secret_key_response__init(c)
    if !key.isEmpty {
      unsafe c.pointee.key = Writing.bytes(key)
    }
    unsafe c.pointee.resealed = resealed
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension ResolveSecretsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ResolveSecretsRequest
  public static var typeName: String { "carillon.v1.ResolveSecretsRequest" }
  public static var rules: MessageRules { MessageRules(496) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__resolve_secrets_request()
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
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    self.token = unsafe c.pointee.token
    if unsafe c.pointee.n_names > 0 {
      self.names = try unsafe Reading.texts(c.pointee.n_names, c.pointee.names, "names")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__resolve_secrets_request__init(c)
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.token = token
    if !names.isEmpty {
      unsafe c.pointee.n_names = names.count
      unsafe c.pointee.names = Writing.all(names)
    }
  }
}

extension ResolveSecretsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ResolveSecretsResponse
  public static var typeName: String { "carillon.v1.ResolveSecretsResponse" }
  public static var rules: MessageRules { MessageRules(497) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__resolve_secrets_response()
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
    if unsafe c.pointee.n_values > 0 {
      self.values = try unsafe Reading.messages(c.pointee.n_values, c.pointee.values, "values")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__resolve_secrets_response__init(c)
    if !values.isEmpty {
      unsafe c.pointee.n_values = values.count
      unsafe c.pointee.values = Writing.messages(values)
    }
  }
}

extension ResolveSecretsResponse.Value: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ResolveSecretsResponse__Value
  public static var typeName: String { "carillon.v1.ResolveSecretsResponse.Value" }
  public static var rules: MessageRules { MessageRules(498) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__resolve_secrets_response__value()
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
    if unsafe c.pointee.value.len > 0 { self.value = unsafe Reading.bytes(c.pointee.value) }
    self.version = unsafe c.pointee.version
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__resolve_secrets_response__value__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !value.isEmpty {
      unsafe c.pointee.value = Writing.bytes(value)
    }
    unsafe c.pointee.version = version
  }
}
