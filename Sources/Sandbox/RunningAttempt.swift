import CLinux
import Glibc
import Units

/// One attempt, from its start until its last process has ended.
struct RunningAttempt {
  enum Phase: Equatable {
    case running
    /// SIGTERM was sent; SIGKILL follows.
    case stopping(killAt: Monotonic)
    /// SIGKILL was sent to all its known processes.
    case killed
    /// The handler itself has ended, and its other processes may still end by themselves.
    case finishing(Finishing)
    /// The handler itself has ended. The processes that it left are being killed or released.
    case cleaningUp
  }

  /// The reading end of one of the handler's streams.
  struct Channel {
    let stream: HandlerStream
    /// -1 once the stream has ended.
    var descriptor: Int32
    var kept: UInt64 = 0
    var dropped: UInt64 = 0
    /// Set once output has come above the limit, if the attempt keeps its end.
    var tail: OutputTail?
  }

  /// Follows the disk space of its scratch directory.
  struct SpaceMeter {
    /// The bytes that the worker has put there.
    let initial: UInt64
    var child: (pid: Int32, answer: Int32)?
    /// When the next measurement may begin, or the running one began.
    var dueAt = Monotonic.zero
    var isFinal = false
  }

  let start: HandlerStart
  /// The handler's pid. It is not reused as long as the keeper lives, unless the attempt waits for
  /// its background processes. It is 0 while the attempt is `starting`.
  var pid: Int32 = 0
  /// Set until the handler runs its program, or has failed to.
  var starting: ProcessStart?
  /// Why the handler could not be started.
  var refusal: String?
  /// When its processes were first sent SIGKILL.
  var killedAt: Monotonic?
  /// The parent of the handler and of all processes that it leaves. Everything below it belongs to
  /// this attempt. 0 once it has ended.
  var keeper: Int32
  /// The pipe on which the keeper reports how the handler ended.
  let keeperReport: Int32
  let began: Monotonic
  var deadline: Monotonic
  var phase = Phase.running
  /// Why it was ended; nil as long as it was not ended from outside.
  var reason: HandlerEndReason?
  var channels: [Channel]
  /// Bytes of output that were reported but not confirmed (`HandlerLimits.unconsumedOutput`).
  var unconsumed: UInt64 = 0
  var end: carillon_end?
  var survivors: Set<Int32> = []
  /// When its keeper was released, and with which processes.
  var releasedAt: Monotonic?
  var kept = ProcessList()
  /// When to report that it only waits for background processes; nil while the handler runs.
  var waitingNoticeAt: Monotonic?
  /// The number of reads that went into the tails of its channels, and when that was last reported.
  var tailReads: UInt64 = 0
  var tailReportedAt = Monotonic.zero
  var endedAt = Monotonic.zero
  /// Whether it ran when every process of this service was asked to end.
  var wasAskedToEnd = false
  /// When its last process had ended; nil while one may run.
  var goneAt: Monotonic?
  var memory: MemoryMeter
  /// The child that measures its memory, and the pipe with the answer.
  var measurement: (pid: Int32, answer: Int32)?
  var space: SpaceMeter?
  var throttle: CPUThrottle?
  /// From `SharedMemorySecrets`.
  var secrets: String?
  /// The next time to check it for changes that the kernel does not report.
  var sampleAt: Monotonic

  /// The children that measure it.
  var measurements: [(pid: Int32, answer: Int32)] { [measurement, space?.child].compactMap { $0 } }

  static let samplingInterval = TimeSpan.milliseconds(100)
  static let cleanUpInterval = TimeSpan.milliseconds(5)
  /// How long the end of an attempt waits for killed processes that are stuck in the kernel.
  static let stuckTime = TimeSpan.seconds(5)
  /// When a service is stopped, its processes are asked to end one after the other. If a handler
  /// ended as if it had been asked, its end is held back for this time, until the supervisor is
  /// asked too.
  static let terminationWindow = TimeSpan.milliseconds(250)
  /// Replaces `HandlerLimits.finishing` if the processes are kept, because that only decides about
  /// their last lines.
  static let finishingBeforeRelease = TimeSpan.milliseconds(250)

  init(
    start: HandlerStart, process: ProcessStart, keeperReport: Int32, channels: [Channel],
    memory: MemoryMeter, now: Monotonic
  ) {
    self.start = start
    self.starting = process
    self.keeper = process.child
    self.keeperReport = keeperReport
    self.began = now
    self.deadline = start.deadline
    self.channels = channels
    self.memory = memory
    self.sampleAt = now + (memory.interval ?? RunningAttempt.samplingInterval)
  }

  /// The time at which it needs attention if nothing else happens.
  func wakeUp(lease: Monotonic) -> Monotonic {
    let lease = lease + start.beyondLease
    return switch phase {
    case .running: min(deadline, lease, sampleAt)
    case .stopping(let killAt): min(killAt, lease, sampleAt)
    case .finishing(let finishing): min(finishing.checkAt, lease, sampleAt)
    case .killed, .cleaningUp: sampleAt
    }
  }

  /// Notes the end of the handler itself. Its other processes get time to finish, unless the whole
  /// attempt is being killed.
  mutating func handlerEnded(_ end: carillon_end, now: Monotonic) {
    self.end = end
    endedAt = now
    let quietTime = start.limits.finishing
    switch phase {
    case .running:
      let time =
        start.keepsBackground ? min(quietTime, RunningAttempt.finishingBeforeRelease) : quietTime
      phase = .finishing(Finishing(quietTime: time, deadline: deadline, now: now))
    case .stopping(let killAt):
      phase = .finishing(Finishing(quietTime: quietTime, deadline: killAt, now: now))
    case .finishing, .killed, .cleaningUp: beginCleanUp()
    }
  }

  /// Whether its processes should have died of SIGKILL by now.
  func isOverdue(_ now: Monotonic) -> Bool {
    killedAt.map { now >= $0 + RunningAttempt.stuckTime } ?? false
  }

  mutating func beginCleanUp() {
    phase = .cleaningUp
    sampleAt = .zero
  }

  /// The reason that is reported for its end.
  func endReason(memoryKills: Int) -> HandlerEndReason {
    if let reason { return reason }
    guard let end else { return .exited }
    // A part of its work was not done, whatever exit code the handler returned.
    if memoryKills > 0 { return .memory }
    if start.limits.cpuSeconds > 0 {
      let spent = UInt64(max(0, end.cpu_microseconds)) >= start.limits.cpuSeconds * 1_000_000
      if end.signal == SIGXCPU || end.signal == SIGKILL && spent { return .cpu }
    }
    // A handler that exited with 0 has finished its work, even if it was asked to end.
    return wasAskedToEnd && end.exit_code != 0 ? .terminated : .exited
  }

  /// Whether it ended like a process that was asked to end: by the signal, or with the exit code
  /// that a shell gives for it.
  var endedAsAsked: Bool {
    guard reason == nil, let end else { return false }
    let signals = [SIGTERM, SIGINT, SIGHUP, SIGQUIT]
    return signals.contains(end.signal) || signals.contains(end.exit_code - 128)
  }
}

extension RunningAttempt {
  /// The number of bytes of a stream that may still be kept. Output and errors share one limit.
  func room(for channel: Channel) -> UInt64 {
    let limit: ByteCount
    var kept = channel.kept
    switch channel.stream {
    case .output, .error:
      limit = start.limits.output
      kept = channels.reduce(0) { $1.isOutput ? $0 + $1.kept : $0 }
    case .result: limit = start.limits.result
    case .events: limit = start.limits.events
    }
    return limit == .zero ? .max : limit.rawValue - min(limit.rawValue, kept)
  }

  /// The number of bytes to read from a stream at once; 0 while the worker has enough unconfirmed
  /// output. Bytes above the limit are dropped, so they are always read.
  func readLimit(for channel: Channel) -> Int {
    let ahead = start.limits.unconsumedOutput.rawValue
    guard channel.isOutput, ahead > 0, room(for: channel) > 0 else { return SupervisorLoop.chunk }
    return Int(min(ahead - min(ahead, unconsumed), UInt64(SupervisorLoop.chunk)))
  }
}

extension RunningAttempt.Channel {
  /// Whether the stream is part of the log.
  var isOutput: Bool { stream == .output || stream == .error }

  var position: (stream: HandlerStream, offset: UInt64, isOutput: Bool) { (stream, kept, isOutput) }
}
