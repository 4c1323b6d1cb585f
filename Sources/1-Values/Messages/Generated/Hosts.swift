// Made by tools/generate from proto/carillon/v1/hosts.proto; do not edit.
// swift-format-ignore-file
internal import CMessages
internal import CProtobufC
public import Units

/// A machine, identified by the `host` label of its workers.
public struct Host: WireMessage {
  /// Whether a host is online.
  public enum State: WireEnum {
    case unspecified
    /// At least one of the host's workers is in contact with the cluster.
    case online
    /// None of the host's workers is in contact with the cluster.
    case away
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .online
      case 2: self = .away
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .online: 1
      case .away: 2
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "STATE_UNSPECIFIED"
      case .online: "ONLINE"
      case .away: "AWAY"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .online, .away]
  }

  /// The reason why a host is away.
  public enum AwayReason: WireEnum {
    case unspecified
    /// The host's last worker closed its session, for example because it was stopped.
    case disconnected
    /// The host's last worker stopped responding, and its session has ended.
    case lost
    /// The host's last worker stopped responding, but its session is kept for attempts with
    /// `without_contact`.
    case silent
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .disconnected
      case 2: self = .lost
      case 3: self = .silent
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .disconnected: 1
      case .lost: 2
      case .silent: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "AWAY_REASON_UNSPECIFIED"
      case .disconnected: "DISCONNECTED"
      case .lost: "LOST"
      case .silent: "SILENT"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .disconnected, .lost, .silent]
  }

  /// The name of the host.
  public var name: String = ""
  /// Whether the host is online.
  public var state: Host.State = .unspecified
  /// When the host went away. It is absent while the host is online.
  public var awayTime: Instant?
  /// The reason why the host is away.
  public var awayReason: Host.AwayReason = .unspecified
  /// The names of the host's workers, at most 100. For a host that is away, these are its last workers.
  public var workers: [String] = []
  /// The number of attempts that the host's workers can run at the same time.
  public var capacity: UInt32 = 0
  /// The number of attempts that the cluster considers to be running on the host.
  public var running: UInt32 = 0
  /// The software version of the host's newest worker.
  public var softwareVersion: String = ""
  /// When the host last booted.
  public var bootTime: Instant?
  /// When a host that is away is removed from the list automatically. It is absent if the host stays
  /// until ForgetHost is called.
  public var expireTime: Instant?
  /// The jobs whose placement names this host, at most 100. Only GetHost sets this field.
  public var jobs: [String] = []
  /// When the host was added to the list.
  public var createTime: Instant?
  /// The labels of the host's newest worker.
  public var labels: [Label] = []

  public init(name: String = "", state: Host.State = .unspecified, awayTime: Instant? = nil, awayReason: Host.AwayReason = .unspecified, workers: [String] = [], capacity: UInt32 = 0, running: UInt32 = 0, softwareVersion: String = "", bootTime: Instant? = nil, expireTime: Instant? = nil, jobs: [String] = [], createTime: Instant? = nil, labels: [Label] = []) {
    self.name = name
    self.state = state
    self.awayTime = awayTime
    self.awayReason = awayReason
    self.workers = workers
    self.capacity = capacity
    self.running = running
    self.softwareVersion = softwareVersion
    self.bootTime = bootTime
    self.expireTime = expireTime
    self.jobs = jobs
    self.createTime = createTime
    self.labels = labels
  }

  public init() {}
}

public struct ListHostsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression over `name`, `state`, `away_time` and `labels.KEY`, such as `state = AWAY`.
  public var filter: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
  }

  public init() {}
}

public struct ListHostsResponse: WireMessage {
  /// The hosts in this page.
  public var hosts: [Host] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""
  /// The number of hosts that are ONLINE and AWAY, regardless of the filter.
  public var counts: [Count] = []
  /// Set if the search stopped before it had filled the page.
  public var note: ListNote?

  public init(hosts: [Host] = [], nextPageToken: String = "", counts: [Count] = [], note: ListNote? = nil) {
    self.hosts = hosts
    self.nextPageToken = nextPageToken
    self.counts = counts
    self.note = note
  }

  public init() {}
}

public struct GetHostRequest: WireMessage {
  /// The name of the host.
  public var host: String = ""

  public init(host: String = "") {
    self.host = host
  }

  public init() {}
}

public struct ForgetHostRequest: WireMessage {
  /// The name of the host.
  public var host: String = ""

  public init(host: String = "") {
    self.host = host
  }

  public init() {}
}

public struct ForgetHostResponse: WireMessage {
  /// Human-readable warnings, such as the jobs that still name the host.
  public var warnings: [String] = []

  public init(warnings: [String] = []) {
    self.warnings = warnings
  }

  public init() {}
}


extension Host: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Host
  public static var typeName: String { "carillon.v1.Host" }
  public static var rules: MessageRules { MessageRules(330) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__host()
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
    self.state = Host.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    if unsafe c.pointee.away_time != nil { self.awayTime = try unsafe Reading.instant(c.pointee.away_time, "away_time") }
    self.awayReason = Host.AwayReason(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.away_reason.rawValue))
    if unsafe c.pointee.n_workers > 0 {
      self.workers = try unsafe Reading.texts(c.pointee.n_workers, c.pointee.workers, "workers")
    }
    self.capacity = unsafe c.pointee.capacity
    self.running = unsafe c.pointee.running
    if unsafe c.pointee.software_version.len > 0 { self.softwareVersion = try unsafe Reading.text(c.pointee.software_version, "software_version") }
    if unsafe c.pointee.boot_time != nil { self.bootTime = try unsafe Reading.instant(c.pointee.boot_time, "boot_time") }
    if unsafe c.pointee.expire_time != nil { self.expireTime = try unsafe Reading.instant(c.pointee.expire_time, "expire_time") }
    if unsafe c.pointee.n_jobs > 0 {
      self.jobs = try unsafe Reading.texts(c.pointee.n_jobs, c.pointee.jobs, "jobs")
    }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__host__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    if let awayTime {
      unsafe c.pointee.away_time = Writing.instant(awayTime)
    }
    unsafe c.pointee.away_reason = .init(rawValue: .init(truncatingIfNeeded: awayReason.rawValue))
    if !workers.isEmpty {
      unsafe c.pointee.n_workers = workers.count
      unsafe c.pointee.workers = Writing.all(workers)
    }
    unsafe c.pointee.capacity = capacity
    unsafe c.pointee.running = running
    if !softwareVersion.isEmpty {
      unsafe c.pointee.software_version = Writing.bytes(softwareVersion)
    }
    if let bootTime {
      unsafe c.pointee.boot_time = Writing.instant(bootTime)
    }
    if let expireTime {
      unsafe c.pointee.expire_time = Writing.instant(expireTime)
    }
    if !jobs.isEmpty {
      unsafe c.pointee.n_jobs = jobs.count
      unsafe c.pointee.jobs = Writing.all(jobs)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Host__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__host__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
  }

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("name", name)
    writer.field("state", state)
    writer.field("awayTime", awayTime)
    writer.field("awayReason", awayReason)
    writer.field("workers", workers)
    writer.field("capacity", capacity)
    writer.field("running", running)
    writer.field("softwareVersion", softwareVersion)
    writer.field("bootTime", bootTime)
    writer.field("expireTime", expireTime)
    writer.field("jobs", jobs)
    writer.field("createTime", createTime)
    writer.field("labels", labels: labels)
    writer.endObject()
  }
}

extension ListHostsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListHostsRequest
  public static var typeName: String { "carillon.v1.ListHostsRequest" }
  public static var rules: MessageRules { MessageRules(331) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_hosts_request()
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
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_hosts_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
  }

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("pageSize", pageSize)
    writer.field("pageToken", pageToken)
    writer.field("filter", filter)
    writer.endObject()
  }
}

extension ListHostsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListHostsResponse
  public static var typeName: String { "carillon.v1.ListHostsResponse" }
  public static var rules: MessageRules { MessageRules(332) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_hosts_response()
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
    if unsafe c.pointee.n_hosts > 0 {
      self.hosts = try unsafe Reading.messages(c.pointee.n_hosts, c.pointee.hosts, "hosts")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
    if unsafe c.pointee.n_counts > 0 {
      self.counts = try unsafe Reading.messages(c.pointee.n_counts, c.pointee.counts, "counts")
    }
    if unsafe c.pointee.note != nil {
      self.note = try unsafe Reading.message(c.pointee.note, "note")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_hosts_response__init(c)
    if !hosts.isEmpty {
      unsafe c.pointee.n_hosts = hosts.count
      unsafe c.pointee.hosts = Writing.messages(hosts)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
    if !counts.isEmpty {
      unsafe c.pointee.n_counts = counts.count
      unsafe c.pointee.counts = Writing.messages(counts)
    }
    if let note {
      unsafe c.pointee.note = Writing.message(note)
    }
  }

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("hosts", hosts)
    writer.field("nextPageToken", nextPageToken)
    writer.field("counts", counts)
    writer.field("note", note)
    writer.endObject()
  }
}

extension GetHostRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetHostRequest
  public static var typeName: String { "carillon.v1.GetHostRequest" }
  public static var rules: MessageRules { MessageRules(333) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_host_request()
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
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_host_request__init(c)
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
  }

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("host", host)
    writer.endObject()
  }
}

extension ForgetHostRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ForgetHostRequest
  public static var typeName: String { "carillon.v1.ForgetHostRequest" }
  public static var rules: MessageRules { MessageRules(334) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__forget_host_request()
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
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__forget_host_request__init(c)
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
  }

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("host", host)
    writer.endObject()
  }
}

extension ForgetHostResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ForgetHostResponse
  public static var typeName: String { "carillon.v1.ForgetHostResponse" }
  public static var rules: MessageRules { MessageRules(335) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__forget_host_response()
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
    unsafe carillon__v1__forget_host_response__init(c)
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }

  public func write(to writer: inout JSONWriter) {
    writer.beginObject()
    writer.field("warnings", warnings)
    writer.endObject()
  }
}
