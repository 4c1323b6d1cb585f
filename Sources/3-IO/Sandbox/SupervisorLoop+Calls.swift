import CLinux
import Glibc
import Units

extension RunningAttempt {
  /// The state of a process that serves several attempts.
  struct Reuse {
    enum Stage: Equatable {
      /// The process has yet to accept a call.
      case called
      case working
      /// The function has returned, and the last measurements are in progress.
      case returned(peakMemory: ByteCount)
      case idle
      /// The process was asked to exit, and its attempt ends like any other.
      case dismissed
    }

    /// A process that takes longer to accept a call is killed, so that a new one can take over.
    static let acceptTimeout = TimeSpan.seconds(5)

    let channel: CallChannel
    var stage = Stage.working
    /// The CPU time of earlier attempts: of all processes, and of the reused process alone.
    var earlierCPU = TimeSpan.zero
    var earlierOwnCPU = TimeSpan.zero
  }

  /// Whether a reused process is not running any attempt's function.
  var isBetweenCalls: Bool { reuse?.stage == .idle || reuse?.stage == .called }
}

/// Runs further attempts in a process that has completed one. The process keeps its keeper, control
/// groups and pipes. It is stopped while it is idle, so that none of its threads runs without a lease.
extension SupervisorLoop {
  mutating func call(_ call: HandlerCall) {
    // If the process has ended or is ending, that report answers the call.
    guard let index = attemptIndex(of: call.process), attempts[index].phase == .running,
      let reuse = attempts[index].reuse, reuse.stage == .idle
    else { return }
    let now = Kernel.now()
    guard now < lease else { return kill(index, .leaseLost) }
    // A thread may have written between the end of the last attempt and the stop.
    for descriptor in readableChannels(index) {
      var discarded = Bytes()
      _ = Kernel.read(descriptor, limit: 16 * SupervisorLoop.chunk, into: &discarded)
    }
    guard call.permit == 0 || permits?.take(call.permit) == true, reuse.channel.send(call) else {
      return kill(index, .terminated)
    }
    attempts[index].reuse?.stage = .called
    (attempts[index].began, attempts[index].deadline) = (now, call.deadline)
    attempts[index].unconsumed = 0
    let interval = attempts[index].memory.interval ?? RunningAttempt.samplingInterval
    attempts[index].sampleAt = min(attempts[index].sampleAt, now + interval)
    // Attempts that are shorter than the sampling interval must not escape the CPU share.
    if attempts[index].throttle != nil { throttle(index, processes(of: index), now) }
    if attempts[index].throttle?.isPaused != true { Kernel.kill(attempts[index].pid, SIGCONT) }
  }

  /// Handles the replies of all reused processes, and ends the attempts whose functions have returned.
  mutating func serveCalls() {
    for index in attempts.indices where attempts[index].reuse != nil {
      readReplies(index)
      if case .returned(let peak) = attempts[index].reuse?.stage { endCall(index, peak) }
    }
  }

  mutating func readReplies(_ index: Int) {
    guard attempts[index].starting == nil, let reuse = attempts[index].reuse, reuse.stage != .idle
    else { return }
    for reply in reuse.channel.receive() {
      if reply == 0, attempts[index].reuse?.stage == .called {
        attempts[index].reuse?.stage = .working
        report(.started(attempt: attempts[index].start.attempt, pid: attempts[index].pid))
      } else if reply > 0, attempts[index].reuse?.stage == .working {
        attempts[index].reuse?.stage = .returned(peakMemory: .kibibytes(min(reply, 1 << 40)))
        if attempts[index].phase == .running { Kernel.kill(attempts[index].pid, SIGSTOP) }
      }
    }
  }

  private mutating func endCall(_ index: Int, _ reportedPeak: ByteCount) {
    let (number, pid, now) = (attempts[index].start.attempt, attempts[index].pid, Kernel.now())
    guard attempts[index].phase == .running, !attempts[index].wasAskedToEnd,
      now < lease + attempts[index].start.beyondLease, groups.memoryKills(number) == 0
    else { return dismiss(index) }
    guard isAlone(index) else {
      let message = "the process is not reused, because the function left other processes running"
      report(.warning(attempt: number, message: message))
      return dismiss(index)
    }
    guard hasFinalSpace(index, now), attempts[index].measurements.isEmpty else { return }
    // Files in the directories of the import must not build up until a later attempt fails.
    if let space = attempts[index].space,
      space.used > attempts[index].start.limits.scratch.rawValue / 2
    {
      return dismiss(index)
    }
    for descriptor in readableChannels(index) {
      var reads = 0
      while reads < 64, readChannel(descriptor, isLast: true) { reads += 1 }
    }
    let memory = carillon_process_memory(pid)
    if let limit = attempts[index].memory.limit, memory.anonymous > limit { kill(index, .memory) }
    if attempts[index].exceedsCPUTime(pid) { kill(index, .cpu) }
    // The last output may have exceeded a limit, or the function may have closed a stream.
    guard attempts[index].phase == .running,
      attempts[index].channels.allSatisfy({ $0.descriptor >= 0 })
    else { return dismiss(index) }

    let attempt = attempts[index]
    let ownCPU = Kernel.cpuTime(of: pid)
    let cpu =
      groups.cpuTime(number) ?? max(ownCPU, ProcessTable.entry(pid)?.cpu ?? .zero)
      + (ProcessTable.entry(attempt.keeper)?.cpu ?? .zero)
    var exit = HandlerExit(
      attempt: number, reason: .exited, exitCode: 0, signal: 0, cpu: attempt.share(ofCPU: cpu),
      wall: now - attempt.began, peakMemory: max(reportedPeak, ByteCount(attempt.memory.peak)),
      droppedOutput: attempt.dropped([.output, .error]), droppedResult: attempt.dropped([.result]),
      droppedEvents: attempt.dropped([.events]), outputs: outputs(of: attempt))
    exit.idleMemory = ByteCount(memory.anonymous + memory.shared)
    reportTails(of: attempt)
    report(.ended(exit))
    attempts[index].becomeIdle(cpu: cpu, ownCPU: ownCPU, now: now)
  }

  mutating func dismiss(_ index: Int) {
    attempts[index].reuse?.stage = .dismissed
    attempts[index].reuse?.channel.hangUp()
    if attempts[index].end == nil { Kernel.kill(attempts[index].pid, SIGCONT) }
  }

  /// A control group answers with one read, whereas the process table needs one for each thread.
  private func isAlone(_ index: Int) -> Bool {
    let (pid, number) = (attempts[index].pid, attempts[index].start.attempt)
    let group = groups.hierarchies.first(where: \.kills)
    return group.map { ControlGroups.members("\($0.path)/\(number)") } == [pid]
      || processes(of: index).allSatisfy { $0.pid == pid }
  }

  private func readableChannels(_ index: Int) -> [Int32] {
    var set = attempts[index].channels.map {
      pollfd(fd: $0.descriptor, events: Int16(POLLIN), revents: 0)
    }
    Kernel.poll(&set, milliseconds: 0)
    return set.filter { $0.revents != 0 }.map(\.fd)
  }

  /// Makes the checks that only a reused process needs. Returns whether the usual sampling follows.
  mutating func sampleReuse(_ index: Int, _ tree: [ProcessTable.Entry], _ now: Monotonic) -> Bool {
    let attempt = attempts[index]
    guard let reuse = attempt.reuse else { return true }
    switch reuse.stage {
    case .idle, .returned:
      attempts[index].sampleAt = now + .seconds(1)
      // Something has resumed the process if it uses more CPU time than stopping takes.
      let spent = Kernel.cpuTime(of: attempt.pid) - reuse.earlierOwnCPU
      if reuse.stage == .idle, tree.count > 1 || spent > .milliseconds(50) {
        kill(index, .terminated)
      }
      return false
    case .called where now >= attempt.began + RunningAttempt.Reuse.acceptTimeout:
      kill(index, .terminated)
      return false
    case .called, .working, .dismissed:
      let isOver = tree.contains { attempt.exceedsCPUTime($0.pid) }
      if isOver { kill(index, .cpu) }
      return !isOver
    }
  }
}

extension RunningAttempt {
  /// Returns the part of the processes' total CPU time that the current attempt has used.
  func share(ofCPU total: TimeSpan) -> TimeSpan { max(.zero, total - (reuse?.earlierCPU ?? .zero)) }

  /// Replaces the rlimit, which would count the time of earlier attempts too.
  fileprivate func exceedsCPUTime(_ process: Int32) -> Bool {
    guard let reuse, start.limits.cpuSeconds > 0 else { return false }
    let used = Kernel.cpuTime(of: process) - (process == pid ? reuse.earlierOwnCPU : .zero)
    return used.milliseconds / 1_000 >= start.limits.cpuSeconds
  }

  func dropped(_ streams: [HandlerStream]) -> UInt64 {
    channels.reduce(0) { streams.contains($1.stream) ? $0 + $1.dropped : $0 }
  }

  /// Resets everything that is counted for each attempt.
  fileprivate mutating func becomeIdle(cpu: TimeSpan, ownCPU: TimeSpan, now: Monotonic) {
    reuse?.stage = .idle
    reuse?.earlierCPU = cpu
    reuse?.earlierOwnCPU = ownCPU
    deadline = now + start.maxIdleTime
    channels = channels.map { Channel(stream: $0.stream, descriptor: $0.descriptor) }
    memory = MemoryMeter(limit: memory.limit)
    space = space.map { SpaceMeter(initial: $0.initial) }
  }
}
