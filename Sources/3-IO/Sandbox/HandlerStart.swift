public import Units

/// The definition of one attempt: the process to start and all its limits.
public struct HandlerStart: Hashable, Sendable {
  /// The worker's number for the attempt, which is never reused with the same supervisor.
  public var attempt: UInt64
  /// The program's absolute path, followed by its arguments.
  public var arguments: [String]
  /// The environment, as `NAME=value` strings. Nothing is inherited.
  public var environment: [String]
  /// The program's role in error messages, such as "shell". If it is empty, messages give only the
  /// path.
  public var programRole = ""
  /// A launcher reports its outcome on descriptor 4, even if it keeps its background processes.
  var isLauncher: Bool { programRole == "launcher" }
  /// The working directory. The handler enters it as its own user.
  public var directory: String
  /// Whether `directory` is merely a command's default, the user's home directory. If that cannot
  /// be entered, the command starts in `/` with a warning. It does not start in the attempt's
  /// directory, because a backup written there with a relative path would be deleted afterwards.
  public var directoryIsHome = false
  /// The part of the worker's directory that the handler may modify, or nil if that is `directory`.
  public var scratch: String?
  /// The handler's standard input.
  public var payload: Bytes
  public var limits: HandlerLimits
  /// The time at which the attempt is stopped (SIGTERM, then SIGKILL after `grace`), on
  /// CLOCK_BOOTTIME.
  public var deadline: Monotonic
  /// The time between SIGTERM and SIGKILL at the deadline.
  public var grace: TimeSpan
  /// How long the attempt keeps running after the supervisor's lease has expired.
  public var beyondLease = TimeSpan.zero
  /// Directories that the handler can read but not modify, even inside a hidden directory, such as
  /// its bundle.
  public var readable: [String] = []
  /// Further directories of the worker that the handler may modify. Their paths must not contain links.
  public var writable: [String] = []
  /// The sandbox policy, or nil to run without a sandbox.
  public var sandbox: SandboxPolicy?
  /// The user who runs the handler and owns `scratch`, or nil for the worker's user. Only root can
  /// name another user.
  public var user: HostUser?
  /// The data that the handler can read from each descriptor in `extraDescriptors`.
  public var descriptors: [Int32: Bytes] = [:]
  /// In-memory secret files, by their paths relative to `secretsDirectory(in:)`.
  public var secretFiles: [String: Bytes] = [:]
  /// Whether the attempt lasts until its last process has exited. The exit code is still the
  /// handler's.
  public var waitsForBackground = false
  /// Whether the handler's background processes keep running if the handler exits on its own. As
  /// under cron, such a handler has no descriptors 3 and 4, which its daemons would inherit.
  public var keepsBackground = false
  /// Whether this is a command job. A command gets cron's umask. Outside a sandbox, it may run
  /// setuid programs if the supervisor can still kill them. On a root worker, it may also inspect
  /// its user's other processes.
  public var isCommand = false
  /// Whether a supervisor that is not root starts the program without a user namespace, and lets it run
  /// setuid programs. Nothing is then hidden from the program. It has no effect in a sandbox.
  public var isUnconfined = false
  /// Whether the program starts and runs even without a lease, because it is not a job.
  public var ignoresLease = false
  /// Whether the handler's end reports the contents of `outputFile(in:)`.
  public var collectsOutputs = false
  /// If positive, the program speaks the protocol of `CallChannel`. After each successful attempt, it
  /// waits this long for a `HandlerCall`.
  public var maxIdleTime = TimeSpan.zero
  /// The number from `StartPermits` without which the program must not run, or 0 if it needs none.
  public var permit: UInt64 = 0

  public var isReusable: Bool { maxIdleTime > .zero }

  /// The reason why a supervisor running as this user cannot start the attempt, or nil if it can.
  var problem: String? {
    if arguments.first?.hasPrefix("/") != true {
      return "the program to start must be an absolute path"
    }
    if let user, !Kernel.isRoot {
      return "only a worker that runs as root can run jobs as \(user.name)"
    }
    if keepsBackground, waitsForBackground || sandbox != nil {
      return "keepBackground cannot be combined with waitForBackground or a sandbox"
    }
    if isReusable, !descriptors.isEmpty {
      return "a reused process cannot receive secrets on file descriptors"
    }
    if !descriptors.keys.allSatisfy(HandlerStart.extraDescriptors.contains) {
      return "a handler's extra file descriptors must be in the range 5 to 9"
    }
    return secretFiles.keys.first { $0.isEmpty || $0.split(separator: "/").contains("..") }
      .map { "invalid secret file name '\($0)'" }
  }

  var scratchDirectory: String { scratch ?? directory }

  public static let extraDescriptors: ClosedRange<Int32> = 5...9

  /// Returns the directory in which a handler finds its `secretFiles`. The supervisor creates it.
  public static func secretsDirectory(in scratch: String) -> String { scratch + "/secrets" }

  public static func outputFile(in scratch: String) -> String { scratch + "/outputs" }

  public init(
    attempt: UInt64, arguments: [String], environment: [String], directory: String,
    scratch: String? = nil, payload: Bytes = [], limits: HandlerLimits = HandlerLimits(),
    deadline: Monotonic, grace: TimeSpan = .seconds(5)
  ) {
    self.attempt = attempt
    self.arguments = arguments
    self.environment = environment
    self.directory = directory
    self.scratch = scratch
    self.payload = payload
    self.limits = limits
    self.deadline = deadline
    self.grace = grace
  }
}

/// The access that a sandboxed handler has to its host, in addition to reading files.
public struct SandboxPolicy: Hashable, Sendable {
  /// The absolute paths that the handler may write to. Symbolic links are resolved once, before the
  /// paths are checked.
  public var writablePaths: [String]
  /// The directories that may contain writable paths, with symbolic links resolved.
  public var writableRoots = ["/"]
  public var hasNetwork: Bool

  public init(writablePaths: [String] = [], hasNetwork: Bool = false) {
    self.writablePaths = writablePaths
    self.hasNetwork = hasNetwork
  }
}

/// The limits of one attempt. Zero means no limit.
public struct HandlerLimits: Hashable, Sendable {
  /// The CPU time limit of each process, in whole seconds.
  public var cpuSeconds: UInt64 = 0
  /// The memory limit of the whole attempt. It is enforced by a control group if possible, and
  /// otherwise by sampling.
  public var memory: ByteCount = .zero
  /// The CPU share of the whole attempt, where 1,000 is one core. It is enforced by a control group
  /// if possible, and otherwise by pausing the processes.
  public var cpuPermille: UInt64 = 0
  /// The disk space that the attempt may add to its scratch directory. It is enforced by sampling.
  public var scratch: ByteCount = .zero
  /// The maximum number of open files in each process.
  public var openFiles: UInt64 = 1_024
  /// The maximum size of a file that the handler writes.
  public var fileSize: ByteCount = .gibibytes(1)
  /// The maximum number of processes and threads in the whole attempt.
  public var processes: UInt64 = 256
  /// The combined limit on standard output and standard error. Output beyond the limit is read,
  /// counted and dropped.
  public var output: ByteCount = .mebibytes(16)
  /// The number of final bytes of each output stream that are kept even beyond the limit. They are
  /// reported when the attempt ends.
  public var outputTail: ByteCount = .zero
  /// The maximum amount of output that is reported before the worker acknowledges it with
  /// `SupervisorCommand.outputConsumed`. At this limit, the supervisor stops reading and the
  /// handler's writes block.
  public var unconsumedOutput: ByteCount = .zero
  /// Whether output beyond the limit stops the attempt instead of being dropped.
  public var endsAtOutputLimit = false
  /// The maximum size of the result on descriptor 3.
  public var result: ByteCount = .mebibytes(1)
  /// The maximum total size of the lines on descriptor 4.
  public var events: ByteCount = .mebibytes(4)
  /// How long processes that the handler leaves behind may run without writing to its streams (see
  /// `Finishing`). Unlike for the other limits, zero means that they are killed immediately.
  public var finishing = TimeSpan.seconds(2)

  public init() {}
}

/// The streams that a handler writes to, by descriptor.
public enum HandlerStream: UInt8, CaseIterable, Hashable, Sendable {
  case output = 1
  case error = 2
  /// Descriptor 3: one JSON document, the result.
  case result = 3
  /// Descriptor 4: JSON documents, one per line: events, progress and requests.
  case events = 4
}

/// The reason why an attempt ended.
public enum HandlerEndReason: UInt8, CaseIterable, Hashable, Sendable {
  /// The handler ended on its own. The exit code or signal says how.
  case exited = 1
  /// The attempt's own deadline passed.
  case timedOut
  /// The attempt was asked to stop, either by the worker or together with the whole service.
  case terminated
  /// The lease expired without being renewed.
  case leaseLost
  /// The attempt exceeded its memory limit.
  case memory
  /// The attempt exceeded its CPU limit.
  case cpu
  /// The attempt exceeded its output limit, and `endsAtOutputLimit` is set.
  case output
  /// The attempt exceeded its process limit. This is reported only if sampling enforces the limit.
  case processes
  /// The attempt exceeded its scratch space limit.
  case scratch
}
