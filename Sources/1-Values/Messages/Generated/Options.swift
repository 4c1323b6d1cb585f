// Made by tools/generate from proto/carillon/v1/options.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// A namespace for the roles of access control.
public struct Access: WireMessage {
  /// A set of permissions. A binding grants a role to a principal, either everywhere or for certain
  /// modules, queues or names.
  public enum Role: WireEnum {
    case unspecified
    /// May read jobs, schedules, executions, events, queues, modules, workers and the cluster's status.
    case viewer
    /// May do what viewers and publishers may do, and also create, change, run and pause work.
    case `operator`
    /// May publish events and call hooks.
    case publisher
    /// May open a session, lease executions and report on them.
    case worker
    /// May do everything, including deleting jobs and managing members, settings, secrets and access.
    case admin
    /// Marks a method that any authenticated caller may use, or any caller at all if the method says so.
    /// This role cannot be granted.
    case anyone
    /// May run jobs as they are defined, and see and cancel its own runs. Runners may call ExecuteJob,
    /// Enqueue, CancelExecution, GetJob, ListJobs, GetExecution, ListExecutions, AwaitExecution,
    /// FollowExecution, ListLogs, SearchLogs and GetFlow. They do not see what a job executes.
    case runner
    /// May take backups, which contain the cluster's whole state.
    case backup
    /// May do what viewers may do, and call ApplyJobs to apply and prune the jobs of the binding's `owner`.
    case syncer
    /// May do what viewers may do, and approve or reject the executions that an operator may approve.
    case approver
    /// May report the runs of watched jobs with ReportRun, and nothing else.
    case reporter
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .viewer
      case 2: self = .`operator`
      case 3: self = .publisher
      case 4: self = .worker
      case 5: self = .admin
      case 6: self = .anyone
      case 7: self = .runner
      case 8: self = .backup
      case 9: self = .syncer
      case 10: self = .approver
      case 16: self = .reporter
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .viewer: 1
      case .`operator`: 2
      case .publisher: 3
      case .worker: 4
      case .admin: 5
      case .anyone: 6
      case .runner: 7
      case .backup: 8
      case .syncer: 9
      case .approver: 10
      case .reporter: 16
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "ROLE_UNSPECIFIED"
      case .viewer: "VIEWER"
      case .`operator`: "OPERATOR"
      case .publisher: "PUBLISHER"
      case .worker: "WORKER"
      case .admin: "ADMIN"
      case .anyone: "ANYONE"
      case .runner: "RUNNER"
      case .backup: "BACKUP"
      case .syncer: "SYNCER"
      case .approver: "APPROVER"
      case .reporter: "REPORTER"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .viewer, .`operator`, .publisher, .worker, .admin, .anyone, .runner, .backup, .syncer, .approver, .reporter]
  }


  public init() {}
}


extension Access: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Access
  public static var typeName: String { "carillon.v1.Access" }
  public static var rules: MessageRules { MessageRules(1) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__access()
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
    unsafe carillon__v1__access__init(c)
  }
}
