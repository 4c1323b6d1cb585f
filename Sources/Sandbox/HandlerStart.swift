public import Units

/// The definition of one attempt: the process to start and all its limits.
public struct HandlerStart: Hashable, Sendable {
  /// The worker's number for the attempt, never used twice with one supervisor.
  public var attempt: UInt64
  /// The program, an absolute path, and its arguments.
  public var arguments: [String]
  /// `NAME=value`; nothing is inherited.
  public var environment: [String]
  /// The program's role in error messages, such as "shell". If it is empty, they give only the path.
  public var programRole = ""
  /// The directory to run in. The handler enters it as its own user.
  public var directory: String
  /// Whether `directory` is only the home directory of a command. If that cannot be entered, the
  /// command starts in `/` with a warning. In the attempt's directory, a backup with a relative path
  /// would be written and then deleted.
  public var directoryIsHome = false
  /// The part of the worker's directory that it may change; nil if that is `directory`.
  public var scratch: String?
  /// What the handler reads on its standard input.
  public var payload: Bytes
  public var limits: HandlerLimits
  /// When to end it (SIGTERM, `grace`, SIGKILL), by CLOCK_BOOTTIME.
  public var deadline: Monotonic
  /// The time between SIGTERM and SIGKILL at its deadline.
  public var grace: TimeSpan
  /// How long it goes on after the end of the supervisor's lease.
  public var beyondLease = TimeSpan.zero
  /// Directories that it sees even within a hidden one, and cannot change, such as its bundle.
  public var readable: [String] = []
  /// Nil leaves it the host.
  public var sandbox: SandboxPolicy?
  /// Whom it runs as, and who gets `scratch`; nil is the worker's user. Only root can name another.
  public var user: HostUser?
  /// What it reads on the descriptors of `extraDescriptors`.
  public var descriptors: [Int32: Bytes] = [:]
  /// Files in memory, by their paths relative to `secretsDirectory(in:)`.
  public var secretFiles: [String: Bytes] = [:]
  /// Whether the attempt lasts until its last process has ended. The exit code stays the handler's.
  public var waitsForBackground = false
  /// Whether the processes that the handler leaves keep running if it ends by itself. As under cron,
  /// such a handler has no descriptors 3 and 4, which its daemons would inherit.
  public var keepsBackground = false
  /// A command gets cron's umask. Outside a sandbox it may run setuid programs where the supervisor
  /// can still kill them, and under a root worker it may inspect the other processes of its user.
  public var isCommand = false

  /// Why no supervisor of this user can start it.
  var problem: String? {
    if arguments.first?.hasPrefix("/") != true {
      return "the program to start is not an absolute path"
    }
    if let user, !Kernel.isRoot { return "only a worker that runs as root can become \(user.name)" }
    if keepsBackground, waitsForBackground || sandbox != nil {
      return "keepBackground cannot be combined with waitForBackground or a sandbox"
    }
    if !descriptors.keys.allSatisfy(HandlerStart.extraDescriptors.contains) {
      return "a handler's own descriptors are 5 to 9"
    }
    return secretFiles.keys.first { $0.isEmpty || $0.split(separator: "/").contains("..") }
      .map { "'\($0)' is no name for a secret file" }
  }

  var scratchDirectory: String { scratch ?? directory }

  public static let extraDescriptors: ClosedRange<Int32> = 5...9

  /// Where a handler finds its `secretFiles`. The supervisor creates it.
  public static func secretsDirectory(in scratch: String) -> String { scratch + "/secrets" }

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

/// What a handler in a sandbox has of its host, beside the right to read.
public struct SandboxPolicy: Hashable, Sendable {
  /// Absolute paths. Links in them are followed once, before they are checked.
  public var writablePaths: [String]
  /// The directories in which writable paths may lie, without links.
  public var writableRoots = ["/"]
  public var hasNetwork: Bool

  public init(writablePaths: [String] = [], hasNetwork: Bool = false) {
    self.writablePaths = writablePaths
    self.hasNetwork = hasNetwork
  }
}

/// The limits of one attempt. Zero means no limit.
public struct HandlerLimits: Hashable, Sendable {
  /// CPU time of each process, in whole seconds.
  public var cpuSeconds: UInt64 = 0
  /// Memory of the whole attempt: by a control group if one can be used, and otherwise by sampling.
  public var memory: ByteCount = .zero
  /// Thousandths of one core for the whole attempt: by a control group, and otherwise by pauses.
  public var cpuPermille: UInt64 = 0
  /// The disk space that the attempt may add to its scratch directory, by sampling.
  public var scratch: ByteCount = .zero
  /// Open descriptors of each process.
  public var openFiles: UInt64 = 1_024
  /// The largest file that it may write.
  public var fileSize: ByteCount = .gibibytes(1)
  /// Processes and threads of the attempt as a whole.
  public var processes: UInt64 = 256
  /// Standard output and standard error together. Output above the limit is read, counted and
  /// dropped.
  public var output: ByteCount = .mebibytes(16)
  /// How many of the last bytes of each output stream are held back above the limit, instead of being
  /// dropped. They are reported when the attempt has ended.
  public var outputTail: ByteCount = .zero
  /// The most output that is reported before the worker confirms it with
  /// `SupervisorCommand.outputConsumed`. At this limit the supervisor reads no more, and the
  /// handler's writes block.
  public var unconsumedOutput: ByteCount = .zero
  /// Whether output above the limit ends the attempt instead.
  public var endsAtOutputLimit = false
  /// The result on descriptor 3.
  public var result: ByteCount = .mebibytes(1)
  /// The lines on descriptor 4, all together.
  public var events: ByteCount = .mebibytes(4)
  /// How long processes that the handler leaves may stay without writing to its streams (see
  /// `Finishing`). Here zero means that they are killed at once.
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

/// Why an attempt ended.
public enum HandlerEndReason: UInt8, CaseIterable, Hashable, Sendable {
  /// The handler ended by itself; exit code or signal tell how.
  case exited = 1
  /// The attempt's own deadline passed.
  case timedOut
  /// It was asked to end, by the worker or together with the whole service.
  case terminated
  /// The lease's deadline passed without a renewal.
  case leaseLost
  /// The attempt exceeded its memory limit.
  case memory
  /// The attempt exceeded its CPU limit.
  case cpu
  /// The attempt exceeded its output limit, if that ends an attempt.
  case output
  /// The attempt exceeded its limit of processes, if only sampling enforces it.
  case processes
  /// The attempt exceeded its scratch space.
  case scratch
}
