import Glibc
public import Units

/// A report from a supervisor to its worker, framed like `SupervisorCommand`.
public enum SupervisorReport: Hashable, Sendable {
  /// The first report, which says how each limit is enforced and which limits this host cannot
  /// enforce. `features` lists the features that depend on the host: the sandbox and the limits.
  case ready(enforced: [String], unenforced: [String], features: Set<WorkerFeature> = [])
  case started(attempt: UInt64, pid: Int32)
  /// The attempt was not started, for the reason in `message`.
  case refused(attempt: UInt64, message: String)
  /// A line for the attempt's log about how it was started or ended.
  case warning(attempt: UInt64, message: String)
  /// Output from a stream. `offset` is the position of the first byte among all bytes that were
  /// kept. A report without bytes means that the handler is still writing to its
  /// `HandlerLimits.outputTail`.
  case output(attempt: UInt64, stream: HandlerStream, offset: UInt64, at: Instant, bytes: Bytes)
  /// This many bytes of a stream were dropped. Its `HandlerLimits.outputTail` follows.
  case skipped(attempt: UInt64, stream: HandlerStream, bytes: UInt64)
  /// The handler has exited, and the attempt is only waiting for these processes.
  case waiting(attempt: UInt64, processes: ProcessList)
  /// The attempt has ended and all its output has been reported. All its processes have exited,
  /// except the background processes that it keeps, or a process with `idleMemory`.
  case ended(HandlerExit)

  /// The text in `ready` that says that the test of a protection timed out.
  public static let startTimeout = "a process did not start within"
  /// The prefix of the entry in `ready` about hidden directories, in either list.
  public static let hiddenFiles = "the node's files hidden"
  /// The cause in that entry if the host can hide files, but one directory has to stay visible.
  public static let neededFiles = "handlers need other files in"
  /// The prefix of the entry in `ready` about the memory limit, in either list.
  public static let memoryLimit = "memory of the attempt"
  /// The prefixes of the entries in `ready` about the CPU share, the process limit and the sandbox.
  public static let cpuShare = "CPU share of the attempt"
  public static let processLimit = "processes of the attempt"
  public static let sandbox = "sandbox"
  /// The prefix of the entry in `ready` that says why control groups enforce no limits on this
  /// host.
  public static let controlGroups = "control groups"

  /// The `ready` report without the reason why control groups enforce no limits. That reason differs
  /// among a worker's supervisors, because a later one finds the earlier ones in its group.
  public var protections: SupervisorReport {
    guard case .ready(let enforced, let unenforced, let features) = self else { return self }
    let missing = unenforced.filter { !$0.hasPrefix(Self.controlGroups) }
    return .ready(enforced: enforced, unenforced: missing, features: features)
  }

  public var encoded: Bytes {
    var writer = FrameWriter()
    switch self {
    case .ready(let enforced, let unenforced, let features):
      writer.begin(1)
      writer.texts(enforced)
      writer.texts(unenforced)
      writer.texts(features.map(\.rawValue).sorted())
    case .started(let attempt, let pid):
      writer.begin(2)
      writer.integer(attempt)
      writer.integer(pid)
    case .refused(let attempt, let message):
      writer.begin(3)
      writer.integer(attempt)
      writer.text(message)
    case .warning(let attempt, let message):
      writer.begin(6)
      writer.integer(attempt)
      writer.text(message)
    case .output(let attempt, let stream, let offset, let time, let bytes):
      writer.begin(4)
      writer.integer(attempt)
      writer.integer(stream.rawValue)
      writer.integer(offset)
      writer.integer(time.microseconds)
      writer.bytes(bytes)
    case .skipped(let attempt, let stream, let bytes):
      writer.begin(7)
      writer.integer(attempt)
      writer.integer(stream.rawValue)
      writer.integer(bytes)
    case .waiting(let attempt, let processes):
      writer.begin(8)
      writer.integer(attempt)
      processes.write(to: &writer)
    case .ended(let end):
      writer.begin(5)
      writer.integer(end.attempt)
      writer.integer(end.reason.rawValue)
      writer.integer(end.exitCode)
      writer.integer(end.signal)
      writer.integer(end.cpu.microseconds)
      writer.integer(end.wall.microseconds)
      writer.integer(end.peakMemory.rawValue)
      writer.integer(end.droppedOutput)
      writer.integer(end.droppedResult)
      writer.integer(end.droppedEvents)
      writer.integer(end.survivorsKilled)
      end.cutOff.write(to: &writer)
      end.kept.write(to: &writer)
      writer.flag(end.idleMemory != nil)
      if let memory = end.idleMemory { writer.integer(memory.rawValue) }
      writer.flag(end.outputs != nil)
      if let outputs = end.outputs { writer.bytes(outputs) }
    }
    return writer.finished
  }

  public init(frame: ArraySlice<UInt8>) throws(FrameError) {
    var reader = FrameReader(frame)
    switch try reader.integer(UInt8.self) {
    case 1:
      self = .ready(
        enforced: try reader.texts(), unenforced: try reader.texts(),
        features: Set(try reader.texts().compactMap(WorkerFeature.init)))
    case 2:
      self = .started(
        attempt: try reader.integer(UInt64.self), pid: try reader.integer(Int32.self))
    case 3: self = .refused(attempt: try reader.integer(UInt64.self), message: try reader.text())
    case 4:
      let attempt = try reader.integer(UInt64.self)
      self = .output(
        attempt: attempt, stream: try HandlerStream(&reader),
        offset: try reader.integer(UInt64.self),
        at: Instant(microseconds: try reader.integer(Int64.self)), bytes: try reader.bytes())
    case 5:
      let attempt = try reader.integer(UInt64.self)
      guard let reason = HandlerEndReason(rawValue: try reader.integer(UInt8.self)) else {
        throw FrameError()
      }
      self = .ended(
        HandlerExit(
          attempt: attempt, reason: reason, exitCode: try reader.integer(Int32.self),
          signal: try reader.integer(Int32.self),
          cpu: TimeSpan(microseconds: try reader.integer(Int64.self)),
          wall: TimeSpan(microseconds: try reader.integer(Int64.self)),
          peakMemory: ByteCount(try reader.integer(UInt64.self)),
          droppedOutput: try reader.integer(UInt64.self),
          droppedResult: try reader.integer(UInt64.self),
          droppedEvents: try reader.integer(UInt64.self),
          survivorsKilled: try reader.integer(UInt32.self), cutOff: try ProcessList(&reader),
          kept: try ProcessList(&reader),
          idleMemory: try reader.flag() ? ByteCount(reader.integer(UInt64.self)) : nil,
          outputs: try reader.flag() ? reader.bytes() : nil))
    case 6: self = .warning(attempt: try reader.integer(UInt64.self), message: try reader.text())
    case 7:
      self = .skipped(
        attempt: try reader.integer(UInt64.self), stream: try HandlerStream(&reader),
        bytes: try reader.integer(UInt64.self))
    case 8:
      self = .waiting(attempt: try reader.integer(UInt64.self), processes: try ProcessList(&reader))
    default: throw FrameError()
    }
    try reader.end()
  }
}

extension HandlerStream {
  fileprivate init(_ reader: inout FrameReader) throws(FrameError) {
    guard let stream = HandlerStream(rawValue: try reader.integer(UInt8.self)) else {
      throw FrameError()
    }
    self = stream
  }
}

/// The outcome and resource usage of an attempt.
public struct HandlerExit: Hashable, Sendable {
  public var attempt: UInt64
  public var reason: HandlerEndReason
  /// The exit code, or -1 if the handler was killed by a signal.
  public var exitCode: Int32
  /// The signal that killed the handler, or 0 if it exited normally.
  public var signal: Int32
  /// The CPU time of all of the attempt's processes.
  public var cpu: TimeSpan
  /// The time from the attempt's start until its last process exited.
  public var wall: TimeSpan
  /// The highest sampled memory usage of all the attempt's processes together, or the peak resident
  /// size of the largest process if that is higher.
  public var peakMemory: ByteCount
  /// The numbers of bytes beyond the limits that were read and dropped: from standard output and
  /// standard error, from the result, and from the events.
  public var droppedOutput: UInt64
  public var droppedResult: UInt64
  public var droppedEvents: UInt64
  /// The number of processes that were killed after the handler itself had ended.
  public var survivorsKilled: UInt32
  /// The killed processes that were still in the handler's session, and so fail the attempt.
  public var cutOff: ProcessList
  /// The processes that keep running (`HandlerStart.keepsBackground`).
  public var kept: ProcessList
  /// The memory of the process, if it now waits for a `HandlerCall`. Its exit gets another report.
  public var idleMemory: ByteCount?
  /// The first 8 KiB of the output file (`HandlerStart.collectsOutputs`), or nil if it is unreadable.
  public var outputs: Bytes?

  /// Whether the kernel killed the handler for exceeding the file size limit.
  public var exceededFileSize: Bool { signal == SIGXFSZ }

  public init(
    attempt: UInt64, reason: HandlerEndReason, exitCode: Int32, signal: Int32,
    cpu: TimeSpan = .zero,
    wall: TimeSpan = .zero, peakMemory: ByteCount = .zero, droppedOutput: UInt64 = 0,
    droppedResult: UInt64 = 0, droppedEvents: UInt64 = 0, survivorsKilled: UInt32 = 0,
    cutOff: ProcessList = ProcessList(), kept: ProcessList = ProcessList(),
    idleMemory: ByteCount? = nil, outputs: Bytes? = []
  ) {
    self.attempt = attempt
    self.reason = reason
    self.exitCode = exitCode
    self.signal = signal
    self.cpu = cpu
    self.wall = wall
    self.peakMemory = peakMemory
    self.droppedOutput = droppedOutput
    self.droppedResult = droppedResult
    self.droppedEvents = droppedEvents
    self.survivorsKilled = survivorsKilled
    self.cutOff = cutOff
    self.kept = kept
    self.idleMemory = idleMemory
    self.outputs = outputs
  }
}
