// Made by tools/generate from proto/carillon/v1/maintenance.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

public struct SaveSnapshotRequest: WireMessage {
  /// The maximum transfer rate in bytes per second. 0 means no limit.
  public var rate: UInt64 = 0
  /// The token from the header of an earlier call to the same node. The call then resumes that backup at
  /// `offset`. If the node no longer has the backup, it starts a new one and sends a new header.
  public var token: String = ""
  /// The offset in the backup file at which to resume.
  public var offset: UInt64 = 0

  public init(rate: UInt64 = 0, token: String = "", offset: UInt64 = 0) {
    self.rate = rate
    self.token = token
    self.offset = offset
  }

  public init() {}
}

public struct SaveSnapshotResponse: WireMessage {
  public enum Item: Hashable, Sendable {
    /// The description of the backup, which is sent first.
    case header(SaveSnapshotResponse.Header)
    /// The next part of the backup file.
    case chunk(SaveSnapshotResponse.Chunk)
  }

  /// One file of the node's stored state.
  public struct File: WireMessage {
    /// The name of the file.
    public var name: String = ""
    /// The size of the file, in bytes.
    public var size: UInt64 = 0
    /// The CRC-32C checksum of the file.
    public var crc32c: UInt32 = 0

    public init(name: String = "", size: UInt64 = 0, crc32c: UInt32 = 0) {
      self.name = name
      self.size = size
      self.crc32c = crc32c
    }

    public init() {}
  }

  /// The description of a backup.
  public struct Header: WireMessage {
    /// The index of the last log entry that the backup includes.
    public var index: UInt64 = 0
    /// The Raft term of that entry.
    public var term: UInt64 = 0
    /// The ID of the cluster.
    public var cluster: String = ""
    /// The version of the node's software.
    public var version: String = ""
    /// The time of the backup.
    public var time: Instant?
    /// The digest of the state at `index`.
    public var digest: Bytes = []
    /// The files of the state.
    public var files: [SaveSnapshotResponse.File] = []
    /// The cluster's membership configuration, in Carillon's internal encoding.
    public var configuration: Bytes = []
    /// The log index of that configuration.
    public var configurationIndex: UInt64 = 0
    /// The bytes with which the backup file begins. Write them unchanged.
    public var archive: Bytes = []
    /// The size of the whole backup file, in bytes.
    public var size: UInt64 = 0
    /// The token with which an interrupted transfer can be resumed.
    public var token: String = ""
    /// The name of the node that holds the backup.
    public var node: String = ""

    public init(index: UInt64 = 0, term: UInt64 = 0, cluster: String = "", version: String = "", time: Instant? = nil, digest: Bytes = [], files: [SaveSnapshotResponse.File] = [], configuration: Bytes = [], configurationIndex: UInt64 = 0, archive: Bytes = [], size: UInt64 = 0, token: String = "", node: String = "") {
      self.index = index
      self.term = term
      self.cluster = cluster
      self.version = version
      self.time = time
      self.digest = digest
      self.files = files
      self.configuration = configuration
      self.configurationIndex = configurationIndex
      self.archive = archive
      self.size = size
      self.token = token
      self.node = node
    }

    public init() {}
  }

  /// A part of the backup file.
  public struct Chunk: WireMessage {
    /// The offset of `data` from the start of the backup file.
    public var offset: UInt64 = 0
    /// The bytes of this part.
    public var data: Bytes = []
    /// The CRC-32C checksum of `data`.
    public var crc32c: UInt32 = 0

    public init(offset: UInt64 = 0, data: Bytes = [], crc32c: UInt32 = 0) {
      self.offset = offset
      self.data = data
      self.crc32c = crc32c
    }

    public init() {}
  }

  public var item: Item?

  public init(item: Item? = nil) {
    self.item = item
  }

  public init() {}
}

public struct CreateBackupRequest: WireMessage {
  /// A destination to use instead of the one in the settings, in order to test it. Its recovery key must be empty.
  public var settings: BackupSettings?

  public init(settings: BackupSettings? = nil) {
    self.settings = settings
  }

  public init() {}
}

public struct CreateBackupResponse: WireMessage {
  /// The path or the URL of the backup.
  public var location: String = ""
  /// The name of the node that took it.
  public var node: String = ""
  /// Its size in bytes.
  public var size: UInt64 = 0

  public init(location: String = "", node: String = "", size: UInt64 = 0) {
    self.location = location
    self.node = node
    self.size = size
  }

  public init() {}
}

public struct DiagnoseRequest: WireMessage {
  /// The name of the node to check. The default is the node that responds.
  public var node: String = ""
  /// If true, the node checks only itself and its host, and not the cluster or the other members.
  public var local: Bool = false

  public init(node: String = "", local: Bool = false) {
    self.node = node
    self.local = local
  }

  public init() {}
}

/// The finding of one check.
public struct DiagnoseResponse: WireMessage {
  /// The severity of a finding.
  public enum Verdict: WireEnum {
    case unspecified
    /// The check found no problem.
    case good
    /// The check found something that may need attention.
    case warning
    /// The check found a problem that needs to be fixed.
    case bad
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .good
      case 2: self = .warning
      case 3: self = .bad
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .good: 1
      case .warning: 2
      case .bad: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "VERDICT_UNSPECIFIED"
      case .good: "GOOD"
      case .warning: "WARNING"
      case .bad: "BAD"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .good, .warning, .bad]
  }

  /// The name of the node that was checked.
  public var node: String = ""
  /// The name of the check, such as `clock`, `disk`, `files`, `version`, `certificate` or `lag`.
  public var check: String = ""
  /// The severity of the finding.
  public var verdict: DiagnoseResponse.Verdict = .unspecified
  /// A human-readable description of the finding.
  public var finding: String = ""
  /// A human-readable suggestion for fixing the problem.
  public var remedy: String = ""
  /// The duration that the check measured, such as a clock offset.
  public var measured: TimeSpan?
  /// Whether the finding is advice about how the cluster is set up, and not something that has gone
  /// wrong. The operators are not notified of advice.
  public var advisory: Bool = false
  /// What the finding is about, if that is not the node: for the check `hooks`, the route as `MODULE/ROUTE`.
  public var subject: String = ""
  /// When work was last lost, if the finding is about such losses.
  public var lastLossTime: Instant?

  public init(node: String = "", check: String = "", verdict: DiagnoseResponse.Verdict = .unspecified, finding: String = "", remedy: String = "", measured: TimeSpan? = nil, advisory: Bool = false, subject: String = "", lastLossTime: Instant? = nil) {
    self.node = node
    self.check = check
    self.verdict = verdict
    self.finding = finding
    self.remedy = remedy
    self.measured = measured
    self.advisory = advisory
    self.subject = subject
    self.lastLossTime = lastLossTime
  }

  public init() {}
}

public struct SetLogLevelRequest: WireMessage {
  /// The log level, such as `debug`, `info` or `error`. Required.
  public var level: String = ""
  /// The part of the daemon whose level changes: `node`, `worker`, `gateway` or `daemon`. The default is
  /// all parts.
  public var label: String = ""
  /// How long the change lasts, at most 7 days. The default is one hour.
  public var expiresAfter: TimeSpan?

  public init(level: String = "", label: String = "", expiresAfter: TimeSpan? = nil) {
    self.level = level
    self.label = label
    self.expiresAfter = expiresAfter
  }

  public init() {}
}

public struct CompactRequest: WireMessage {
  /// The name of the node to compact. The default is the node that responds.
  public var node: String = ""

  public init(node: String = "") {
    self.node = node
  }

  public init() {}
}

public struct CompactResponse: WireMessage {
  /// The size of the state's files before the compaction, in bytes. It excludes changes that were only
  /// in memory and in the log.
  public var bytesBefore: UInt64 = 0
  /// The size of the state's files after the compaction, in bytes. It includes those changes, so it can
  /// be larger.
  public var bytesAfter: UInt64 = 0

  public init(bytesBefore: UInt64 = 0, bytesAfter: UInt64 = 0) {
    self.bytesBefore = bytesBefore
    self.bytesAfter = bytesAfter
  }

  public init() {}
}


extension SaveSnapshotRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SaveSnapshotRequest
  public static var typeName: String { "carillon.v1.SaveSnapshotRequest" }
  public static var rules: MessageRules { MessageRules(416) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__save_snapshot_request()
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
    self.rate = unsafe c.pointee.rate
    if unsafe c.pointee.token.len > 0 { self.token = try unsafe Reading.text(c.pointee.token, "token") }
    self.offset = unsafe c.pointee.offset
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__save_snapshot_request__init(c)
    unsafe c.pointee.rate = rate
    if !token.isEmpty {
      unsafe c.pointee.token = Writing.bytes(token)
    }
    unsafe c.pointee.offset = offset
  }
}

extension SaveSnapshotResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SaveSnapshotResponse
  public static var typeName: String { "carillon.v1.SaveSnapshotResponse" }
  public static var rules: MessageRules { MessageRules(417) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__save_snapshot_response()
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
    switch unsafe c.pointee.item_case.rawValue {
    case 1:
      self.item = .header(try unsafe Reading.message(c.pointee.header, "header") ?? SaveSnapshotResponse.Header())
    case 2:
      self.item = .chunk(try unsafe Reading.message(c.pointee.chunk, "chunk") ?? SaveSnapshotResponse.Chunk())
    default: break
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__save_snapshot_response__init(c)
    switch item {
    case .header(let value):
      unsafe c.pointee.item_case = .init(rawValue: 1)
      unsafe c.pointee.header = Writing.message(value)
    case .chunk(let value):
      unsafe c.pointee.item_case = .init(rawValue: 2)
      unsafe c.pointee.chunk = Writing.message(value)
    case nil: break
    }
  }
}

extension SaveSnapshotResponse.File: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SaveSnapshotResponse__File
  public static var typeName: String { "carillon.v1.SaveSnapshotResponse.File" }
  public static var rules: MessageRules { MessageRules(418) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__save_snapshot_response__file()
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
    self.size = unsafe c.pointee.size
    self.crc32c = unsafe c.pointee.crc32c
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__save_snapshot_response__file__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    unsafe c.pointee.size = size
    unsafe c.pointee.crc32c = crc32c
  }
}

extension SaveSnapshotResponse.Header: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SaveSnapshotResponse__Header
  public static var typeName: String { "carillon.v1.SaveSnapshotResponse.Header" }
  public static var rules: MessageRules { MessageRules(419) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__save_snapshot_response__header()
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
    self.index = unsafe c.pointee.index
    self.term = unsafe c.pointee.term
    if unsafe c.pointee.cluster.len > 0 { self.cluster = try unsafe Reading.text(c.pointee.cluster, "cluster") }
    if unsafe c.pointee.version.len > 0 { self.version = try unsafe Reading.text(c.pointee.version, "version") }
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
    if unsafe c.pointee.digest.len > 0 { self.digest = unsafe Reading.bytes(c.pointee.digest) }
    if unsafe c.pointee.n_files > 0 {
      self.files = try unsafe Reading.messages(c.pointee.n_files, c.pointee.files, "files")
    }
    if unsafe c.pointee.configuration.len > 0 { self.configuration = unsafe Reading.bytes(c.pointee.configuration) }
    self.configurationIndex = unsafe c.pointee.configuration_index
    if unsafe c.pointee.archive.len > 0 { self.archive = unsafe Reading.bytes(c.pointee.archive) }
    self.size = unsafe c.pointee.size
    if unsafe c.pointee.token.len > 0 { self.token = try unsafe Reading.text(c.pointee.token, "token") }
    if unsafe c.pointee.node.len > 0 { self.node = try unsafe Reading.text(c.pointee.node, "node") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__save_snapshot_response__header__init(c)
    unsafe c.pointee.index = index
    unsafe c.pointee.term = term
    if !cluster.isEmpty {
      unsafe c.pointee.cluster = Writing.bytes(cluster)
    }
    if !version.isEmpty {
      unsafe c.pointee.version = Writing.bytes(version)
    }
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
    if !digest.isEmpty {
      unsafe c.pointee.digest = Writing.bytes(digest)
    }
    if !files.isEmpty {
      unsafe c.pointee.n_files = files.count
      unsafe c.pointee.files = Writing.messages(files)
    }
    if !configuration.isEmpty {
      unsafe c.pointee.configuration = Writing.bytes(configuration)
    }
    unsafe c.pointee.configuration_index = configurationIndex
    if !archive.isEmpty {
      unsafe c.pointee.archive = Writing.bytes(archive)
    }
    unsafe c.pointee.size = size
    if !token.isEmpty {
      unsafe c.pointee.token = Writing.bytes(token)
    }
    if !node.isEmpty {
      unsafe c.pointee.node = Writing.bytes(node)
    }
  }
}

extension SaveSnapshotResponse.Chunk: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SaveSnapshotResponse__Chunk
  public static var typeName: String { "carillon.v1.SaveSnapshotResponse.Chunk" }
  public static var rules: MessageRules { MessageRules(420) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__save_snapshot_response__chunk()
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
    self.offset = unsafe c.pointee.offset
    if unsafe c.pointee.data.len > 0 { self.data = unsafe Reading.bytes(c.pointee.data) }
    self.crc32c = unsafe c.pointee.crc32c
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__save_snapshot_response__chunk__init(c)
    unsafe c.pointee.offset = offset
    if !data.isEmpty {
      unsafe c.pointee.data = Writing.bytes(data)
    }
    unsafe c.pointee.crc32c = crc32c
  }
}

extension CreateBackupRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateBackupRequest
  public static var typeName: String { "carillon.v1.CreateBackupRequest" }
  public static var rules: MessageRules { MessageRules(421) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_backup_request()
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
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_backup_request__init(c)
    if let settings {
      unsafe c.pointee.settings = Writing.message(settings)
    }
  }
}

extension CreateBackupResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateBackupResponse
  public static var typeName: String { "carillon.v1.CreateBackupResponse" }
  public static var rules: MessageRules { MessageRules(422) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_backup_response()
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
    if unsafe c.pointee.location.len > 0 { self.location = try unsafe Reading.text(c.pointee.location, "location") }
    if unsafe c.pointee.node.len > 0 { self.node = try unsafe Reading.text(c.pointee.node, "node") }
    self.size = unsafe c.pointee.size
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_backup_response__init(c)
    if !location.isEmpty {
      unsafe c.pointee.location = Writing.bytes(location)
    }
    if !node.isEmpty {
      unsafe c.pointee.node = Writing.bytes(node)
    }
    unsafe c.pointee.size = size
  }
}

extension DiagnoseRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DiagnoseRequest
  public static var typeName: String { "carillon.v1.DiagnoseRequest" }
  public static var rules: MessageRules { MessageRules(423) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__diagnose_request()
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
    self.local = unsafe c.pointee.local != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__diagnose_request__init(c)
    if !node.isEmpty {
      unsafe c.pointee.node = Writing.bytes(node)
    }
    unsafe c.pointee.local = local ? 1 : 0
  }
}

extension DiagnoseResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DiagnoseResponse
  public static var typeName: String { "carillon.v1.DiagnoseResponse" }
  public static var rules: MessageRules { MessageRules(424) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__diagnose_response()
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
    if unsafe c.pointee.check.len > 0 { self.check = try unsafe Reading.text(c.pointee.check, "check") }
    self.verdict = DiagnoseResponse.Verdict(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.verdict.rawValue))
    if unsafe c.pointee.finding.len > 0 { self.finding = try unsafe Reading.text(c.pointee.finding, "finding") }
    if unsafe c.pointee.remedy.len > 0 { self.remedy = try unsafe Reading.text(c.pointee.remedy, "remedy") }
    if unsafe c.pointee.measured != nil { self.measured = try unsafe Reading.timeout(c.pointee.measured, "measured") }
    self.advisory = unsafe c.pointee.advisory != 0
    if unsafe c.pointee.subject.len > 0 { self.subject = try unsafe Reading.text(c.pointee.subject, "subject") }
    if unsafe c.pointee.last_loss_time != nil { self.lastLossTime = try unsafe Reading.instant(c.pointee.last_loss_time, "last_loss_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__diagnose_response__init(c)
    if !node.isEmpty {
      unsafe c.pointee.node = Writing.bytes(node)
    }
    if !check.isEmpty {
      unsafe c.pointee.check = Writing.bytes(check)
    }
    unsafe c.pointee.verdict = .init(rawValue: .init(truncatingIfNeeded: verdict.rawValue))
    if !finding.isEmpty {
      unsafe c.pointee.finding = Writing.bytes(finding)
    }
    if !remedy.isEmpty {
      unsafe c.pointee.remedy = Writing.bytes(remedy)
    }
    if let measured {
      unsafe c.pointee.measured = Writing.timeout(measured)
    }
    unsafe c.pointee.advisory = advisory ? 1 : 0
    if !subject.isEmpty {
      unsafe c.pointee.subject = Writing.bytes(subject)
    }
    if let lastLossTime {
      unsafe c.pointee.last_loss_time = Writing.instant(lastLossTime)
    }
  }
}

extension SetLogLevelRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SetLogLevelRequest
  public static var typeName: String { "carillon.v1.SetLogLevelRequest" }
  public static var rules: MessageRules { MessageRules(425) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__set_log_level_request()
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
    if unsafe c.pointee.level.len > 0 { self.level = try unsafe Reading.text(c.pointee.level, "level") }
    if unsafe c.pointee.label.len > 0 { self.label = try unsafe Reading.text(c.pointee.label, "label") }
    if unsafe c.pointee.expires_after != nil { self.expiresAfter = try unsafe Reading.timeout(c.pointee.expires_after, "expires_after") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__set_log_level_request__init(c)
    if !level.isEmpty {
      unsafe c.pointee.level = Writing.bytes(level)
    }
    if !label.isEmpty {
      unsafe c.pointee.label = Writing.bytes(label)
    }
    if let expiresAfter {
      unsafe c.pointee.expires_after = Writing.timeout(expiresAfter)
    }
  }
}

extension CompactRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CompactRequest
  public static var typeName: String { "carillon.v1.CompactRequest" }
  public static var rules: MessageRules { MessageRules(426) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__compact_request()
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
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__compact_request__init(c)
    if !node.isEmpty {
      unsafe c.pointee.node = Writing.bytes(node)
    }
  }
}

extension CompactResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CompactResponse
  public static var typeName: String { "carillon.v1.CompactResponse" }
  public static var rules: MessageRules { MessageRules(427) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__compact_response()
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
    self.bytesBefore = unsafe c.pointee.bytes_before
    self.bytesAfter = unsafe c.pointee.bytes_after
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__compact_response__init(c)
    unsafe c.pointee.bytes_before = bytesBefore
    unsafe c.pointee.bytes_after = bytesAfter
  }
}
