// Made by tools/generate from proto/carillon/v1/hosts.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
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
    /// The host was added with AddHost, and its last connection test failed or its first has not ended.
    case unreachable
    /// The host was added with AddHost, and no connected worker can serve it. `away_time` is absent.
    case noWorker
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .disconnected
      case 2: self = .lost
      case 3: self = .silent
      case 4: self = .unreachable
      case 5: self = .noWorker
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .disconnected: 1
      case .lost: 2
      case .silent: 3
      case .unreachable: 4
      case .noWorker: 5
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "AWAY_REASON_UNSPECIFIED"
      case .disconnected: "DISCONNECTED"
      case .lost: "LOST"
      case .silent: "SILENT"
      case .unreachable: "UNREACHABLE"
      case .noWorker: "NO_WORKER"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .disconnected, .lost, .silent, .unreachable, .noWorker]
  }

  /// An attempt that needs the host, or a run of a flow that has begun there and has steps left for it.
  public struct Work: WireMessage {
    /// The ID of the execution.
    public var execution: String = ""
    /// The name of the job.
    public var job: String = ""
    /// When the attempt or run began.
    public var startTime: Instant?
    /// When the work ends if it takes its usual duration. It is absent if that duration is unknown.
    public var usualEndTime: Instant?
    /// A human-readable reason why the work cannot end by itself, such as a pending approval.
    public var obstacle: String = ""

    public init(execution: String = "", job: String = "", startTime: Instant? = nil, usualEndTime: Instant? = nil, obstacle: String = "") {
      self.execution = execution
      self.job = job
      self.startTime = startTime
      self.usualEndTime = usualEndTime
      self.obstacle = obstacle
    }

    public init() {}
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
  /// The jobs that are placed on this host by name or label, at most 100. Only GetHost sets this field.
  public var jobs: [String] = []
  /// Output only. The host's maintenance. It is absent while the host is in service.
  public var maintenance: Pause? {
    get { maintenanceBox?.value }
    set { maintenanceBox = newValue.map { Box($0) } }
  }
  private var maintenanceBox: Box<Pause>?
  /// Output only. If true, nothing runs on the host, and nothing starts there until its maintenance ends.
  public var drained: Bool = false
  /// Output only. The work that a drain waits for, oldest first and at most 100. Only GetHost and
  /// PreviewDrain set this field.
  public var work: [Host.Work] = []
  /// When the host was added to the list.
  public var createTime: Instant?
  /// The labels of the host's newest worker.
  public var labels: [Label] = []
  /// How workers reach the host, if it was added with AddHost. `labels` then has the labels of that call.
  public var connection: HostConnection? {
    get { connectionBox?.value }
    set { connectionBox = newValue.map { Box($0) } }
  }
  private var connectionBox: Box<HostConnection>?
  /// The state of the connection's test, if the host has a connection.
  public var connectionTest: ConnectionTest? {
    get { connectionTestBox?.value }
    set { connectionTestBox = newValue.map { Box($0) } }
  }
  private var connectionTestBox: Box<ConnectionTest>?
  /// The labels and the connection of the last AddHost call. A host keeps them when it gets a worker: its
  /// workers then have these labels besides their own, and `connection` is absent.
  public var definition: AddHostRequest? {
    get { definitionBox?.value }
    set { definitionBox = newValue.map { Box($0) } }
  }
  private var definitionBox: Box<AddHostRequest>?
  /// The other names of the same machine, at most 100. They share its maintenance. Only GetHost and
  /// PreviewDrain set this field.
  public var aliases: [String] = []
  /// The teams that can use the host. It is absent if none can.
  public var owners: HostOwners?

  public init(name: String = "", state: Host.State = .unspecified, awayTime: Instant? = nil, awayReason: Host.AwayReason = .unspecified, workers: [String] = [], capacity: UInt32 = 0, running: UInt32 = 0, softwareVersion: String = "", bootTime: Instant? = nil, expireTime: Instant? = nil, jobs: [String] = [], maintenance: Pause? = nil, drained: Bool = false, work: [Host.Work] = [], createTime: Instant? = nil, labels: [Label] = [], connection: HostConnection? = nil, connectionTest: ConnectionTest? = nil, definition: AddHostRequest? = nil, aliases: [String] = [], owners: HostOwners? = nil) {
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
    self.drained = drained
    self.work = work
    self.createTime = createTime
    self.labels = labels
    self.aliases = aliases
    self.owners = owners
    self.maintenanceBox = maintenance.map { Box($0) }
    self.connectionBox = connection.map { Box($0) }
    self.connectionTestBox = connectionTest.map { Box($0) }
    self.definitionBox = definition.map { Box($0) }
  }

  public init() {}
}

/// The teams whose jobs may run on a host. Jobs that only the cluster's operators can change may run on
/// every host.
public struct HostOwners: WireMessage {
  /// The teams to which the host is given, at most 64.
  public var teams: [String] = []
  /// If true, every team can use the host. It cannot be combined with `teams`.
  public var shared: Bool = false

  public init(teams: [String] = [], shared: Bool = false) {
    self.teams = teams
    self.shared = shared
  }

  public init() {}
}

public struct AssignHostRequest: WireMessage {
  /// The name of the host. Required.
  public var host: String = ""
  /// The new owners. If it is absent or empty, no team can use the host.
  public var owners: HostOwners?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(host: String = "", owners: HostOwners? = nil, validateOnly: Bool = false) {
    self.host = host
    self.owners = owners
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct AssignHostResponse: WireMessage {
  /// Human-readable warnings, such as the jobs that lose their last host.
  public var warnings: [String] = []

  public init(warnings: [String] = []) {
    self.warnings = warnings
  }

  public init() {}
}

/// How workers run commands on a host that has no worker of its own.
public struct HostConnection: WireMessage {
  /// The name of the launcher, such as `ssh`. Required.
  public var launcher: String = ""
  /// The launcher's options. For `ssh`, the option `host` defaults to the name of the host.
  public var options: [Label] = []
  /// The secret with the private key, which the launcher receives and the command does not. If the secret
  /// is limited to modules, only their jobs run on the host.
  public var secret: String = ""
  /// Selects the workers that may connect to the host, like `Placement.required`. By default, every
  /// worker that offers the launcher may.
  public var workerSelector: String = ""
  /// Up to 64 further accounts that a job or a step may choose as its `user`, or `*` for any. The launcher
  /// `ssh` switches to them with `sudo`.
  public var users: [String] = []

  public init(launcher: String = "", options: [Label] = [], secret: String = "", workerSelector: String = "", users: [String] = []) {
    self.launcher = launcher
    self.options = options
    self.secret = secret
    self.workerSelector = workerSelector
    self.users = users
  }

  public init() {}
}

/// The test of a host's connection, which runs the command `true` there.
public struct ConnectionTest: WireMessage {
  /// The ID of the execution of the test that is in progress, if there is one.
  public var execution: String = ""
  /// When the last test ended.
  public var endTime: Instant?
  /// Why the host cannot be used. It names the host and the cause, and is empty after a successful test.
  public var error: String = ""
  /// The public key that the host presented in its last successful test. It identifies the machine when
  /// another worker has to confirm that a command has stopped, and is never used to trust a connection.
  public var hostKey: String = ""

  public init(execution: String = "", endTime: Instant? = nil, error: String = "", hostKey: String = "") {
    self.execution = execution
    self.endTime = endTime
    self.error = error
    self.hostKey = hostKey
  }

  public init() {}
}

public struct AddHostRequest: WireMessage {
  /// The name of the host. Required.
  public var host: String = ""
  /// The host's labels, which placements select by.
  public var labels: [Label] = []
  /// How workers reach the host. Required.
  public var connection: HostConnection?
  /// If true, a host that has already been added is replaced. Otherwise the call fails with
  /// ALREADY_EXISTS, unless it would change nothing.
  public var replace: Bool = false
  /// If true, the request is checked but nothing is changed or tested.
  public var validateOnly: Bool = false
  /// The teams that can use the host, as in AssignHost. If it is absent, they are unchanged.
  public var owners: HostOwners?

  public init(host: String = "", labels: [Label] = [], connection: HostConnection? = nil, replace: Bool = false, validateOnly: Bool = false, owners: HostOwners? = nil) {
    self.host = host
    self.labels = labels
    self.connection = connection
    self.replace = replace
    self.validateOnly = validateOnly
    self.owners = owners
  }

  public init() {}
}

public struct AddHostResponse: WireMessage {
  /// The ID of the execution that tests the connection.
  public var testExecution: String = ""
  /// Human-readable warnings, such as that jobs can read the host's key.
  public var warnings: [String] = []

  public init(testExecution: String = "", warnings: [String] = []) {
    self.testExecution = testExecution
    self.warnings = warnings
  }

  public init() {}
}

public struct ListHostsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression over `name`, `state`, `away_time`, `maintenance` and `labels.KEY`, such as
  /// `state = AWAY`.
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

public struct DrainHostRequest: WireMessage {
  /// The name of the host.
  public var host: String = ""
  /// The reason for the maintenance, at most 1,024 bytes.
  public var note: String = ""
  /// When the maintenance ends, at most 366 days from now. The host's alerts are silenced until then. A
  /// maintenance without an end lasts until ResumeHost, and silences nothing.
  public var untilTime: Instant?
  /// If true, the maintenance is meant to last, so it is not reported as forgotten.
  /// It cannot be combined with `until_time`.
  public var permanent: Bool = false
  /// If true, the flows that have begun on the host start no further steps there. They move to another
  /// host if they can, and otherwise wait. By default, they finish first.
  public var holdSteps: Bool = false

  public init(host: String = "", note: String = "", untilTime: Instant? = nil, permanent: Bool = false, holdSteps: Bool = false) {
    self.host = host
    self.note = note
    self.untilTime = untilTime
    self.permanent = permanent
    self.holdSteps = holdSteps
  }

  public init() {}
}

public struct ResumeHostRequest: WireMessage {
  /// The name of the host.
  public var host: String = ""

  public init(host: String = "") {
    self.host = host
  }

  public init() {}
}

public struct PreviewDrainRequest: WireMessage {
  /// The name of the host.
  public var host: String = ""
  /// How long the maintenance would last, at most 366 days. The default is one hour.
  public var duration: TimeSpan?

  public init(host: String = "", duration: TimeSpan? = nil) {
    self.host = host
    self.duration = duration
  }

  public init() {}
}

public struct PreviewDrainResponse: WireMessage {
  /// The host, with the work that is in progress there.
  public var host: Host?
  /// The first 20 scheduled or waiting runs that no other host can serve, if the maintenance began now.
  public var runs: [ForecastResponse.Item] = []
  /// The number of such runs, counted up to 1,000.
  public var runCount: UInt32 = 0
  /// The start of the first period of that duration in which no work needs the host, judged by the usual
  /// durations. It is absent if there is no such period before `search_end_time`.
  public var quietTime: Instant?
  /// The end of the search, which covers a week beyond the duration, or 1,000 scheduled runs.
  public var searchEndTime: Instant?

  public init(host: Host? = nil, runs: [ForecastResponse.Item] = [], runCount: UInt32 = 0, quietTime: Instant? = nil, searchEndTime: Instant? = nil) {
    self.host = host
    self.runs = runs
    self.runCount = runCount
    self.quietTime = quietTime
    self.searchEndTime = searchEndTime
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
  public static var rules: MessageRules { MessageRules(362) }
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
    if unsafe c.pointee.maintenance != nil {
      self.maintenance = try unsafe Reading.message(c.pointee.maintenance, "maintenance")
    }
    self.drained = unsafe c.pointee.drained != 0
    if unsafe c.pointee.n_work > 0 {
      self.work = try unsafe Reading.messages(c.pointee.n_work, c.pointee.work, "work")
    }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.connection != nil {
      self.connection = try unsafe Reading.message(c.pointee.connection, "connection")
    }
    if unsafe c.pointee.connection_test != nil {
      self.connectionTest = try unsafe Reading.message(c.pointee.connection_test, "connection_test")
    }
    if unsafe c.pointee.definition != nil {
      self.definition = try unsafe Reading.message(c.pointee.definition, "definition")
    }
    if unsafe c.pointee.n_aliases > 0 {
      self.aliases = try unsafe Reading.texts(c.pointee.n_aliases, c.pointee.aliases, "aliases")
    }
    if unsafe c.pointee.owners != nil {
      self.owners = try unsafe Reading.message(c.pointee.owners, "owners")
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
    if let maintenance {
      unsafe c.pointee.maintenance = Writing.message(maintenance)
    }
    unsafe c.pointee.drained = drained ? 1 : 0
    if !work.isEmpty {
      unsafe c.pointee.n_work = work.count
      unsafe c.pointee.work = Writing.messages(work)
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
    if let connection {
      unsafe c.pointee.connection = Writing.message(connection)
    }
    if let connectionTest {
      unsafe c.pointee.connection_test = Writing.message(connectionTest)
    }
    if let definition {
      unsafe c.pointee.definition = Writing.message(definition)
    }
    if !aliases.isEmpty {
      unsafe c.pointee.n_aliases = aliases.count
      unsafe c.pointee.aliases = Writing.all(aliases)
    }
    if let owners {
      unsafe c.pointee.owners = Writing.message(owners)
    }
  }
}

extension Host.Work: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Host__Work
  public static var typeName: String { "carillon.v1.Host.Work" }
  public static var rules: MessageRules { MessageRules(363) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__host__work()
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
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.start_time != nil { self.startTime = try unsafe Reading.instant(c.pointee.start_time, "start_time") }
    if unsafe c.pointee.usual_end_time != nil { self.usualEndTime = try unsafe Reading.instant(c.pointee.usual_end_time, "usual_end_time") }
    if unsafe c.pointee.obstacle.len > 0 { self.obstacle = try unsafe Reading.text(c.pointee.obstacle, "obstacle") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__host__work__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    if let usualEndTime {
      unsafe c.pointee.usual_end_time = Writing.instant(usualEndTime)
    }
    if !obstacle.isEmpty {
      unsafe c.pointee.obstacle = Writing.bytes(obstacle)
    }
  }
}

extension HostOwners: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__HostOwners
  public static var typeName: String { "carillon.v1.HostOwners" }
  public static var rules: MessageRules { MessageRules(364) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__host_owners()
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
    if unsafe c.pointee.n_teams > 0 {
      self.teams = try unsafe Reading.texts(c.pointee.n_teams, c.pointee.teams, "teams")
    }
    self.shared = unsafe c.pointee.shared != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__host_owners__init(c)
    if !teams.isEmpty {
      unsafe c.pointee.n_teams = teams.count
      unsafe c.pointee.teams = Writing.all(teams)
    }
    unsafe c.pointee.shared = shared ? 1 : 0
  }
}

extension AssignHostRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AssignHostRequest
  public static var typeName: String { "carillon.v1.AssignHostRequest" }
  public static var rules: MessageRules { MessageRules(365) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__assign_host_request()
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
    if unsafe c.pointee.owners != nil {
      self.owners = try unsafe Reading.message(c.pointee.owners, "owners")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__assign_host_request__init(c)
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    if let owners {
      unsafe c.pointee.owners = Writing.message(owners)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension AssignHostResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AssignHostResponse
  public static var typeName: String { "carillon.v1.AssignHostResponse" }
  public static var rules: MessageRules { MessageRules(366) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__assign_host_response()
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
    unsafe carillon__v1__assign_host_response__init(c)
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension HostConnection: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__HostConnection
  public static var typeName: String { "carillon.v1.HostConnection" }
  public static var rules: MessageRules { MessageRules(367) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__host_connection()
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
    if unsafe c.pointee.launcher.len > 0 { self.launcher = try unsafe Reading.text(c.pointee.launcher, "launcher") }
    if unsafe c.pointee.n_options > 0 {
      self.options = try unsafe Reading.labels(c.pointee.n_options, "options") { place in unsafe (c.pointee.options[place]?.pointee.key, c.pointee.options[place]?.pointee.value) }
    }
    if unsafe c.pointee.secret.len > 0 { self.secret = try unsafe Reading.text(c.pointee.secret, "secret") }
    if unsafe c.pointee.worker_selector.len > 0 { self.workerSelector = try unsafe Reading.text(c.pointee.worker_selector, "worker_selector") }
    if unsafe c.pointee.n_users > 0 {
      self.users = try unsafe Reading.texts(c.pointee.n_users, c.pointee.users, "users")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__host_connection__init(c)
    if !launcher.isEmpty {
      unsafe c.pointee.launcher = Writing.bytes(launcher)
    }
    if !options.isEmpty {
      unsafe c.pointee.n_options = options.count
      unsafe c.pointee.options = Writing.labels(options, Carillon__V1__HostConnection__OptionsEntry.self) { entry, key, value in
        unsafe carillon__v1__host_connection__options_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !secret.isEmpty {
      unsafe c.pointee.secret = Writing.bytes(secret)
    }
    if !workerSelector.isEmpty {
      unsafe c.pointee.worker_selector = Writing.bytes(workerSelector)
    }
    if !users.isEmpty {
      unsafe c.pointee.n_users = users.count
      unsafe c.pointee.users = Writing.all(users)
    }
  }
}

extension ConnectionTest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ConnectionTest
  public static var typeName: String { "carillon.v1.ConnectionTest" }
  public static var rules: MessageRules { MessageRules(368) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__connection_test()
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
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.end_time != nil { self.endTime = try unsafe Reading.instant(c.pointee.end_time, "end_time") }
    if unsafe c.pointee.error.len > 0 { self.error = try unsafe Reading.text(c.pointee.error, "error") }
    if unsafe c.pointee.host_key.len > 0 { self.hostKey = try unsafe Reading.text(c.pointee.host_key, "host_key") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__connection_test__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if let endTime {
      unsafe c.pointee.end_time = Writing.instant(endTime)
    }
    if !error.isEmpty {
      unsafe c.pointee.error = Writing.bytes(error)
    }
    if !hostKey.isEmpty {
      unsafe c.pointee.host_key = Writing.bytes(hostKey)
    }
  }
}

extension AddHostRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AddHostRequest
  public static var typeName: String { "carillon.v1.AddHostRequest" }
  public static var rules: MessageRules { MessageRules(369) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__add_host_request()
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
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.connection != nil {
      self.connection = try unsafe Reading.message(c.pointee.connection, "connection")
    }
    self.replace = unsafe c.pointee.replace != 0
    self.validateOnly = unsafe c.pointee.validate_only != 0
    if unsafe c.pointee.owners != nil {
      self.owners = try unsafe Reading.message(c.pointee.owners, "owners")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__add_host_request__init(c)
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__AddHostRequest__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__add_host_request__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if let connection {
      unsafe c.pointee.connection = Writing.message(connection)
    }
    unsafe c.pointee.replace = replace ? 1 : 0
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    if let owners {
      unsafe c.pointee.owners = Writing.message(owners)
    }
  }
}

extension AddHostResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AddHostResponse
  public static var typeName: String { "carillon.v1.AddHostResponse" }
  public static var rules: MessageRules { MessageRules(370) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__add_host_response()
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
    if unsafe c.pointee.test_execution.len > 0 { self.testExecution = try unsafe Reading.text(c.pointee.test_execution, "test_execution") }
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__add_host_response__init(c)
    if !testExecution.isEmpty {
      unsafe c.pointee.test_execution = Writing.bytes(testExecution)
    }
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension ListHostsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListHostsRequest
  public static var typeName: String { "carillon.v1.ListHostsRequest" }
  public static var rules: MessageRules { MessageRules(371) }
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
}

extension ListHostsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListHostsResponse
  public static var typeName: String { "carillon.v1.ListHostsResponse" }
  public static var rules: MessageRules { MessageRules(372) }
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
}

extension GetHostRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetHostRequest
  public static var typeName: String { "carillon.v1.GetHostRequest" }
  public static var rules: MessageRules { MessageRules(373) }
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
}

extension DrainHostRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DrainHostRequest
  public static var typeName: String { "carillon.v1.DrainHostRequest" }
  public static var rules: MessageRules { MessageRules(374) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__drain_host_request()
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
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    if unsafe c.pointee.until_time != nil { self.untilTime = try unsafe Reading.instant(c.pointee.until_time, "until_time") }
    self.permanent = unsafe c.pointee.permanent != 0
    self.holdSteps = unsafe c.pointee.hold_steps != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__drain_host_request__init(c)
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    if let untilTime {
      unsafe c.pointee.until_time = Writing.instant(untilTime)
    }
    unsafe c.pointee.permanent = permanent ? 1 : 0
    unsafe c.pointee.hold_steps = holdSteps ? 1 : 0
  }
}

extension ResumeHostRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ResumeHostRequest
  public static var typeName: String { "carillon.v1.ResumeHostRequest" }
  public static var rules: MessageRules { MessageRules(375) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__resume_host_request()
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
    unsafe carillon__v1__resume_host_request__init(c)
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
  }
}

extension PreviewDrainRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PreviewDrainRequest
  public static var typeName: String { "carillon.v1.PreviewDrainRequest" }
  public static var rules: MessageRules { MessageRules(376) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__preview_drain_request()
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
    if unsafe c.pointee.duration != nil { self.duration = try unsafe Reading.timeout(c.pointee.duration, "duration") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__preview_drain_request__init(c)
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    if let duration {
      unsafe c.pointee.duration = Writing.timeout(duration)
    }
  }
}

extension PreviewDrainResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PreviewDrainResponse
  public static var typeName: String { "carillon.v1.PreviewDrainResponse" }
  public static var rules: MessageRules { MessageRules(377) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__preview_drain_response()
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
    if unsafe c.pointee.host != nil {
      self.host = try unsafe Reading.message(c.pointee.host, "host")
    }
    if unsafe c.pointee.n_runs > 0 {
      self.runs = try unsafe Reading.messages(c.pointee.n_runs, c.pointee.runs, "runs")
    }
    self.runCount = unsafe c.pointee.run_count
    if unsafe c.pointee.quiet_time != nil { self.quietTime = try unsafe Reading.instant(c.pointee.quiet_time, "quiet_time") }
    if unsafe c.pointee.search_end_time != nil { self.searchEndTime = try unsafe Reading.instant(c.pointee.search_end_time, "search_end_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__preview_drain_response__init(c)
    if let host {
      unsafe c.pointee.host = Writing.message(host)
    }
    if !runs.isEmpty {
      unsafe c.pointee.n_runs = runs.count
      unsafe c.pointee.runs = Writing.messages(runs)
    }
    unsafe c.pointee.run_count = runCount
    if let quietTime {
      unsafe c.pointee.quiet_time = Writing.instant(quietTime)
    }
    if let searchEndTime {
      unsafe c.pointee.search_end_time = Writing.instant(searchEndTime)
    }
  }
}

extension ForgetHostRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ForgetHostRequest
  public static var typeName: String { "carillon.v1.ForgetHostRequest" }
  public static var rules: MessageRules { MessageRules(378) }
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
}

extension ForgetHostResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ForgetHostResponse
  public static var typeName: String { "carillon.v1.ForgetHostResponse" }
  public static var rules: MessageRules { MessageRules(379) }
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
}
