import CLinux
import Glibc
import Units

/// One attempt, from its start until its last process has ended.
struct RunningAttempt {
  enum Phase: Equatable {
    case running
    /// SIGTERM was sent; SIGKILL follows.
    case stopping(killAt: Monotonic)
    /// SIGKILL was sent to all of the attempt's known processes.
    case killed
    /// The handler has exited, and its other processes have time to exit on their own.
    case finishing(Finishing)
    /// The handler has exited, and the processes that it left behind are being killed or released.
    case cleaningUp
  }

  /// The read end of one of the handler's streams.
  struct Channel {
    let stream: HandlerStream
    /// The descriptor, or -1 once the stream has ended.
    var descriptor: Int32
    var kept: UInt64 = 0
    var dropped: UInt64 = 0
    /// Set once the output has exceeded the limit, if the attempt keeps the end of its output.
    var tail: OutputTail?
  }

  /// Tracks the disk usage of the attempt's scratch directory.
  struct SpaceMeter {
    /// The number of bytes that the worker itself put in the directory.
    let initial: UInt64
    var child: (pid: Int32, answer: Int32)?
    /// The earliest time for the next measurement, or the start time of the one in progress.
    var dueAt = Monotonic.zero
    var isFinal = false
    /// The number of bytes that the handler had added at the latest measurement.
    var used: UInt64 = 0
  }

  /// The request for a keeper. Its descriptors stay open as long as this object exists.
  final class KeeperRequest {
    let spawn: Kernel.Spawn
    private let descriptors: [Int32]

    init(_ spawn: Kernel.Spawn, closing descriptors: [Int32]) {
      (self.spawn, self.descriptors) = (spawn, descriptors)
    }

    deinit { descriptors.forEach(Kernel.close) }
  }

  let start: HandlerStart
  /// The handler's pid. It is not reused as long as the keeper lives, unless the attempt waits for
  /// its background processes. It is 0 while the attempt is `starting`.
  var pid: Int32 = 0
  /// Set until the handler is running its program or has failed to start.
  var starting: ProcessStart?
  /// Set until the fork server's keeper has reported, so that the supervisor can fork it instead.
  var request: KeeperRequest?
  /// The reason why the handler could not be started.
  var refusal: String?
  /// The time at which the attempt's processes were first sent SIGKILL.
  var killedAt: Monotonic?
  /// The pid of the keeper, or 0 before it has reported and once it has exited. The keeper is the parent
  /// of the handler and of all processes that the handler leaves behind, so all its descendants belong to
  /// this attempt.
  var keeper: Int32
  /// The pipe on which the keeper reports how the handler ended.
  let keeperReport: Int32
  var began: Monotonic
  var deadline: Monotonic
  var phase = Phase.running
  /// The reason why the attempt was stopped, or nil if nothing has stopped it.
  var reason: HandlerEndReason?
  var channels: [Channel]
  /// The number of output bytes reported but not yet acknowledged (see
  /// `HandlerLimits.unconsumedOutput`).
  var unconsumed: UInt64 = 0
  var end: carillon_end?
  /// Whether the handler ended as the attempt's only process, so that nothing is left to search for.
  var endedAlone = false
  /// The process groups that have received SIGTERM.
  var terminatedGroups: Set<Int32> = []
  var survivors: Set<Int32> = []
  /// The survivors that were in the handler's session.
  var cutOff = ProcessList()
  /// The time at which the keeper was released. `kept` lists the processes released with it.
  var releasedAt: Monotonic?
  var kept = ProcessList()
  /// The time at which to report that the attempt is only waiting for background processes. Nil
  /// while the handler is running.
  var waitingNoticeAt: Monotonic?
  /// The number of reads that went into the channels' tails, and the time at which that activity
  /// was last reported.
  var tailReads: UInt64 = 0
  var tailReportedAt = Monotonic.zero
  var endedAt = Monotonic.zero
  /// Whether the attempt was running when all processes of this service were asked to terminate.
  var wasAskedToEnd = false
  /// The time at which the attempt's last process exited, or nil while any may be running.
  var goneAt: Monotonic?
  var memory: MemoryMeter
  /// The child that is measuring the attempt's memory, and the pipe for its result.
  var measurement: (pid: Int32, answer: Int32)?
  var space: SpaceMeter?
  var throttle: CPUThrottle?
  var reuse: Reuse?
  /// The switches for the attempt's further process groups, by group.
  var killSwitches: [Int32: KillSwitch] = [:]
  /// The name of the attempt's directory in `SharedMemorySecrets`.
  var secrets: String?
  /// The next time to check the attempt for changes that the kernel does not report.
  var sampleAt: Monotonic

  /// The children that are measuring the attempt.
  var measurements: [(pid: Int32, answer: Int32)] { [measurement, space?.child].compactMap { $0 } }

  static let samplingInterval = TimeSpan.milliseconds(100)
  static let cleanUpInterval = TimeSpan.milliseconds(5)
  /// How long the end of an attempt waits for killed processes that are stuck in the kernel.
  static let stuckTime = TimeSpan.seconds(5)
  /// When a service is stopped, its processes are signalled one after another. If a handler appears
  /// to have been terminated that way, its report is delayed for this long, in case the supervisor
  /// is signalled too.
  static let terminationWindow = TimeSpan.milliseconds(250)
  /// Replaces `HandlerLimits.finishing` if the processes are kept, because the wait then affects
  /// only their last lines of output.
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

  /// Returns the time at which the attempt next needs attention if nothing else happens.
  func wakeUp(lease: Monotonic) -> Monotonic {
    let lease = lease + start.beyondLease
    return switch phase {
    case .running: min(deadline, lease, sampleAt)
    case .stopping(let killAt): min(killAt, lease, sampleAt)
    case .finishing(let finishing): min(finishing.checkAt, lease, sampleAt)
    case .killed, .cleaningUp: sampleAt
    }
  }

  /// Records that the handler has exited. Its other processes get time to finish, unless the whole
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

  /// Whether SIGKILL should have killed the attempt's processes by now.
  func isOverdue(_ now: Monotonic) -> Bool {
    killedAt.map { now >= $0 + RunningAttempt.stuckTime } ?? false
  }

  mutating func beginCleanUp() {
    phase = .cleaningUp
    sampleAt = .zero
  }

  /// Returns the reason to report for the attempt's end.
  func endReason(memoryKills: Int) -> HandlerEndReason {
    if let reason { return reason }
    guard let end else { return .exited }
    // Part of the work was not done, whatever exit code the handler returned.
    if memoryKills > 0 { return .memory }
    if start.limits.cpuSeconds > 0, reuse == nil {
      let spent = UInt64(max(0, end.cpu_microseconds)) >= start.limits.cpuSeconds * 1_000_000
      if end.signal == SIGXCPU || end.signal == SIGKILL && spent { return .cpu }
    }
    // A handler that exited with code 0 has finished its work, even if it was asked to terminate.
    return wasAskedToEnd && end.exit_code != 0 ? .terminated : .exited
  }

  /// Whether the handler appears to have been terminated: it was killed by a termination signal, or
  /// returned the exit code that a shell uses for one.
  var endedAsAsked: Bool {
    guard reason == nil, let end else { return false }
    let signals = [SIGTERM, SIGINT, SIGHUP, SIGQUIT]
    return signals.contains(end.signal) || signals.contains(end.exit_code - 128)
  }
}

extension RunningAttempt {
  /// Returns the number of bytes of a stream that can still be kept. Standard output and standard
  /// error share one limit.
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

  /// Returns the number of bytes to read from a stream at once, which is 0 while the worker has too
  /// much unacknowledged output. Bytes beyond the limit are dropped, so they are always read.
  func readLimit(for channel: Channel) -> Int {
    if isBetweenCalls { return 0 }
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
