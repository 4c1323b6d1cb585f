import CLinux
import Glibc
import Units

/// The supervisor: a separate single-threaded process that starts handlers, enforces all deadlines
/// and kills processes. All it knows about leases is when they expire.
///
/// It is separate from the worker so that no delay in the worker, such as a lock, a long call or
/// freeing a lot of memory, can keep an attempt alive beyond its lease. It exits, together with all
/// running attempts, when the worker's end of the pipe closes.
struct SupervisorLoop {
  /// While more bytes than this are waiting for the worker, the supervisor stops reading the
  /// handlers' streams, and the handlers' writes block.
  static let fullOutgoing = 1 << 20
  static let maxAttempts = 1_024
  static let chunk = 65_536
  /// The number of processes that the user's other programs may start during an attempt, if the
  /// attempt's process limit applies to the whole user.
  static let processRoom: UInt64 = 4_096

  let commands: Int32
  let reports: Int32
  let identity: SupervisorID
  var isolation: HostIsolation
  let permits: StartPermits?
  private let signals: Int32
  private let timer: Int32
  /// The time for which the timer is set, or nil once it has fired.
  private var timerTime: Monotonic?
  var groups: ControlGroups
  private(set) var forkServer: ForkServer?
  /// Whether plain commands start without a shell.
  let runsPlainCommands: Bool
  var background: BackgroundProcesses
  var attempts: [RunningAttempt] = []
  /// The children that measure memory or disk space, until they are reaped.
  var measurements: Set<Int32> = []
  /// Killed processes of ended attempts that are still stuck in the kernel, until they are reaped.
  var abandoned: Set<Int32> = []
  /// The killed keepers of attempts that ended alone, until they are reaped.
  private var exitingKeepers: Set<Int32> = []
  /// The time at which all attempts are killed unless the lease is renewed. Nothing starts before
  /// the first lease.
  var lease = Monotonic.zero
  private var incoming = FrameBuffer()
  private var outgoing = Bytes()
  private var sent = 0
  /// Whether the worker has exited or sent an invalid frame. The supervisor then kills all attempts
  /// and exits.
  private var closing = false

  init(
    commands: Int32, reports: Int32, identity: SupervisorID, background: BackgroundProcesses,
    controlGroups: Bool, permits: StartPermits?, isolation: HostIsolation
  ) {
    self.permits = permits
    self.commands = commands
    self.reports = reports
    self.identity = identity
    self.background = background
    self.isolation = isolation
    signals = Kernel.signalDescriptor()
    timer = Kernel.timerDescriptor()
    precondition(signals >= 0 && timer >= 0, "cannot create the signal and timer descriptors")
    groups = ControlGroups(supervisor: identity, wanted: controlGroups)
    // Any children at this point are test processes that did not start in time and have been
    // killed.
    abandoned = Set(ProcessTable.children(of: identity.pid))
    // The server starts only now, so that it inherits the control group to which this process has moved.
    forkServer = ForkServer()
    runsPlainCommands = forkServer.map(PlainCommand.matchesShell) ?? false
    Kernel.setNonblocking(commands)
    Kernel.setNonblocking(reports)
  }

  mutating func run() {
    report(readiness)
    while true {
      flush()
      if closing, attempts.isEmpty { break }
      let set = wait()
      let now = Kernel.now()
      for entry in set where entry.revents != 0 {
        if entry.fd == commands { readCommands() }
        if entry.fd == timer { timerTime = nil }
        if entry.fd == signals, Kernel.readSignals(signals) {
          for index in attempts.indices
          where attempts[index].end == nil || attempts[index].endedAsAsked {
            attempts[index].wasAskedToEnd = true
          }
        }
      }
      let ready = Set(set.lazy.filter { $0.revents != 0 }.map(\.fd))
      if ready.contains(signals) { reap() }
      for index in attempts.indices where ready.contains(attempts[index].starting?.descriptor ?? -1)
      {
        readStart(index)
      }
      readMeasurements()
      readEnds(ready)
      // Data that is not read in this turn can still be read in the next one.
      for entry in set where entry.revents != 0 && hasRoom { readChannel(entry.fd) }
      serveCalls()
      if closing { for index in attempts.indices { kill(index, .leaseLost) } }
      enforceDeadlines(now)
      finish()
    }
    forkServer = nil
    for keeper in exitingKeepers { _ = Kernel.wait(keeper) }
    reap()
    groups.removeAll()
  }

  // MARK: Waiting

  private mutating func wait() -> [pollfd] {
    var set: [pollfd] = []
    func watch(_ descriptor: Int32, _ events: Int32) {
      set.append(pollfd(fd: descriptor, events: Int16(events), revents: 0))
    }
    if !closing { watch(commands, POLLIN) }
    watch(signals, POLLIN)
    watch(timer, POLLIN)
    if sent < outgoing.count { watch(reports, POLLOUT) }
    var next = Monotonic.distantFuture
    let now = Kernel.now()
    // The attempts are large, so they are read in place.
    for index in attempts.indices {
      next = min(next, attempts[index].wakeUp(lease: lease))
      if let child = attempts[index].measurement { watch(child.answer, POLLIN) }
      if let child = attempts[index].space?.child { watch(child.answer, POLLIN) }
      if let progress = attempts[index].starting?.descriptor {
        // A normal start needs attention only when its pipe closes, which `poll` always reports.
        let isNormal =
          attempts[index].phase == .running
          && now < attempts[index].began + RunningAttempt.samplingInterval
        if attempts[index].end == nil { watch(progress, isNormal ? 0 : POLLIN) }
        continue
      }
      if attempts[index].end == nil { watch(attempts[index].keeperReport, POLLIN) }
      if let reuse = attempts[index].reuse, reuse.stage != .idle {
        watch(reuse.channel.replies, POLLIN)
      }
      for channel in attempts[index].channels
      where hasRoom && channel.descriptor >= 0 && attempts[index].readLimit(for: channel) > 0 {
        watch(channel.descriptor, POLLIN)
      }
    }
    // A turn that comes too early is harmless, and rarer than a change of `next`. Setting the timer
    // also clears its expiry.
    if timerTime.map({ next < $0 }) ?? true {
      Kernel.setTimer(timer, next)
      timerTime = next
    }
    Kernel.poll(&set, milliseconds: -1)
    return set
  }

  private var hasRoom: Bool { outgoing.count - sent < SupervisorLoop.fullOutgoing }

  // MARK: The worker

  private mutating func readCommands() {
    var bytes: Bytes = []
    switch Kernel.read(commands, limit: SupervisorLoop.chunk, into: &bytes) {
    case .bytes: incoming.append(bytes[...])
    case .wouldBlock: return
    case .end, .failed:
      closing = true
      return
    }
    do {
      while let frame = try incoming.next() { execute(try SupervisorCommand(frame: frame)) }
    } catch {
      closing = true
    }
  }

  private mutating func execute(_ command: SupervisorCommand) {
    switch command {
    case .start(let start): self.start(start)
    case .call(let call): self.call(call)
    case .lease(let until): lease = until
    case .terminate(let attempt, let grace):
      if let index = attemptIndex(of: attempt) { stop(index, .terminated, grace: grace) }
    case .extend(let attempt, let deadline):
      if let index = attemptIndex(of: attempt) { attempts[index].deadline = deadline }
    case .outputConsumed(let attempt, let bytes):
      if let index = attemptIndex(of: attempt) {
        attempts[index].unconsumed -= min(attempts[index].unconsumed, bytes)
      }
    }
  }

  func attemptIndex(of attempt: UInt64) -> Int? {
    attempts.indices.first { attempts[$0].start.attempt == attempt }
  }

  mutating func report(_ report: SupervisorReport) { outgoing += report.encoded }

  private mutating func flush() {
    while sent < outgoing.count {
      switch Kernel.write(reports, outgoing[sent...]) {
      case .bytes(let count): sent += count
      case .wouldBlock:
        if sent > SupervisorLoop.fullOutgoing {
          outgoing.removeFirst(sent)
          sent = 0
        }
        return
      case .end, .failed:
        // The worker has stopped reading.
        closing = true
        sent = outgoing.count
      }
    }
    outgoing.removeAll(keepingCapacity: outgoing.count < SupervisorLoop.fullOutgoing)
    sent = 0
  }

  // MARK: Ends

  /// Reaps keepers that were killed, measurements, and processes that lost their keeper.
  private mutating func reap() {
    var hasLostDrain = false
    while let pid = Kernel.reap() {
      if let index = attempts.firstIndex(where: { $0.keeper == pid }) { attempts[index].keeper = 0 }
      forkServer?.reaped(pid)
      measurements.remove(pid)
      abandoned.remove(pid)
      exitingKeepers.remove(pid)
      if background.reaped(pid) { hasLostDrain = true }
    }
    guard hasLostDrain else { return }
    // The processes of a killed drain are adopted here. They cannot be told apart from those of a
    // killed keeper.
    if attempts.allSatisfy({ $0.request != nil || ProcessTable.entry($0.keeper)?.isAlive == true })
    {
      background.add(drains: unknownChildren)
    }
    groups.removeBackgroundLeaf()
  }

  private mutating func readEnds(_ ready: Set<Int32>) {
    let now = Kernel.now()
    for index in attempts.indices
    where attempts[index].end == nil && attempts[index].starting == nil {
      // A handler that has just ended must not be reported as stopped by a deadline.
      let isDue = now >= attempts[index].wakeUp(lease: lease)
      guard isDue || ready.contains(attempts[index].keeperReport),
        let end = Kernel.readEnd(attempts[index].keeperReport)
      else { continue }
      attempts[index].handlerEnded(end, now: Kernel.now())
      attempts[index].endedAlone = end.pid > 0 && hasEndedAlone(index)
    }
  }

  private mutating func enforceDeadlines(_ now: Monotonic) {
    for index in attempts.indices {
      if attempts[index].phase == .running, now < attempts[index].wakeUp(lease: lease) { continue }
      let attempt = attempts[index]
      switch attempt.phase {
      case .running, .stopping:
        if now >= lease + attempt.start.beyondLease {
          kill(index, .leaseLost)
        } else if case .stopping(let killAt) = attempt.phase, now >= killAt {
          kill(index, attempt.reason ?? .terminated)
        } else if attempt.phase == .running, now >= attempt.deadline {
          stop(index, .timedOut, grace: attempt.start.grace)
        } else if now >= attempt.sampleAt {
          sample(index, now)
        }
      case .finishing(let finishing):
        if now >= lease + attempt.start.beyondLease {
          kill(index, .leaseLost)
        } else {
          awaitRemaining(index, finishing)
        }
      case .killed where attempt.isOverdue(now):
        // The handler is stuck in the kernel, so its keeper reports nothing.
        attempts[index].handlerEnded(.killed, now: now)
      case .killed:
        // The last signal may have arrived during a fork.
        if now >= attempt.sampleAt { sendKill(index, now) }
      case .cleaningUp: break
      }
    }
  }

  /// Ends the finishing phase when its time is up or no process is left.
  private mutating func awaitRemaining(_ index: Int, _ finishing: Finishing) {
    var finishing = finishing
    let now = Kernel.now()
    // A process whose output is not being read may be blocked in a write.
    let attempt = attempts[index]
    if !hasRoom || attempt.channels.contains(where: { attempt.readLimit(for: $0) == 0 }) {
      finishing.noteOutput(now)
    }
    // All processes of a stopped attempt are owed the whole grace period.
    if now >= finishing.checkAt, attempt.reason != nil, !attempt.endedAlone,
      now < finishing.deadline,
      terminateOrphans(index)
    {
      finishing.postpone(now)
    } else if now >= finishing.checkAt {
      guard now < finishing.end, hasProcesses(index) else { return attempts[index].beginCleanUp() }
      finishing.noteCheck(now)
    }
    attempts[index].phase = .finishing(finishing)
    if now >= attempt.sampleAt { sample(index, now) }
  }

  private mutating func finish() {
    let now = Kernel.now()
    for index in attempts.indices.reversed()
    where attempts[index].phase == .cleaningUp && now >= attempts[index].sampleAt {
      let keeps = keepsProcesses(index)
      guard keeps || killRemaining(index) || abandonStuckProcesses(index, now) else {
        // Most processes die immediately. Poll less often for a stuck one, so that it does not keep
        // the supervisor busy.
        let isSlow = now - (attempts[index].killedAt ?? now) > .milliseconds(250)
        attempts[index].sampleAt =
          now + (isSlow ? RunningAttempt.samplingInterval : RunningAttempt.cleanUpInterval)
        continue
      }
      attempts[index].goneAt = attempts[index].goneAt ?? Kernel.now()
      guard closing || hasFinalSpace(index, now) else {
        attempts[index].sampleAt = now + RunningAttempt.cleanUpInterval
        continue
      }
      let windowEnd = attempts[index].endedAt + RunningAttempt.terminationWindow
      if attempts[index].endedAsAsked, !attempts[index].wasAskedToEnd, now < windowEnd {
        attempts[index].sampleAt = windowEnd
        continue
      }
      readReplies(index)
      // The number of reads is limited, because a kept process, or another attempt that inherited
      // the pipe, may still be writing. A pipe holds at most 16 chunks unless root has enlarged it.
      for descriptor in attempts[index].channels.map(\.descriptor) where descriptor >= 0 {
        var reads = 0
        while reads < (keeps ? 16 : 64), readChannel(descriptor, isLast: true) { reads += 1 }
        if attempts[index].channels.contains(where: { $0.descriptor == descriptor }) {
          close(descriptor)
        }
      }
      // The last output may have exceeded a limit. The processes are then killed in the next turn.
      if keeps, !keepsProcesses(index) || !releaseProcesses(index, now) {
        attempts[index].sampleAt = now + RunningAttempt.cleanUpInterval
        continue
      }
      let attempt = attempts.remove(at: index)
      conclude(attempt, now)
      release(attempt)
      groups.remove(attempt.start.attempt)
    }
  }

  private mutating func conclude(_ attempt: RunningAttempt, _ now: Monotonic) {
    if let refusal = attempt.refusal {
      return report(.refused(attempt: attempt.start.attempt, message: refusal))
    }
    reportTails(of: attempt)
    let end = attempt.end
    let memoryKills = groups.memoryKills(attempt.start.attempt)
    report(
      .ended(
        HandlerExit(
          attempt: attempt.start.attempt,
          reason: attempt.endReason(memoryKills: memoryKills),
          exitCode: end?.exit_code ?? -1, signal: end?.signal ?? 0,
          cpu: attempt.share(ofCPU: cpuTime(of: attempt)),
          wall: (attempt.goneAt ?? now) - attempt.began,
          peakMemory: peakMemory(of: attempt, wasKilledByGroup: memoryKills > 0),
          droppedOutput: attempt.dropped([.output, .error]),
          droppedResult: attempt.dropped([.result]),
          droppedEvents: attempt.dropped([.events]),
          survivorsKilled: UInt32(clamping: attempt.survivors.count), cutOff: attempt.cutOff,
          kept: attempt.kept,
          outputs: outputs(of: attempt))))
  }

  /// Returns nil if the file is unreadable. Between calls, it still holds an earlier attempt's outputs.
  func outputs(of attempt: RunningAttempt) -> Bytes? {
    guard attempt.start.collectsOutputs, !attempt.isBetweenCalls else { return [] }
    // The handler may have replaced the file with a link to one that only the worker can read.
    let path = HandlerStart.outputFile(in: attempt.start.scratchDirectory)
    guard let file = Kernel.status(path), file.st_size > 0 else { return [] }
    let bytes = Kernel.contents(ofOwnFile: path, owner: attempt.start.user?.id)
    return bytes.isEmpty ? nil : bytes
  }

  /// Frees the resources of a finished attempt, and kills its keeper unless that has become a
  /// drain.
  private mutating func release(_ attempt: RunningAttempt) {
    Kernel.close(attempt.keeperReport)
    if let starting = attempt.starting { Kernel.close(starting.descriptor) }
    SharedMemorySecrets.remove(attempt.secrets)
    for measurement in attempt.measurements {
      Kernel.close(measurement.answer)
      if measurements.contains(measurement.pid) { Kernel.kill(measurement.pid, SIGKILL) }
    }
    if attempt.start.keepsBackground { background.end(attempt.start.attempt) }
    if attempt.keeper > 0, attempt.releasedAt == nil {
      Kernel.kill(attempt.keeper, SIGKILL)
      if attempt.endedAlone {
        exitingKeepers.insert(attempt.keeper)
        return
      }
      // The wait is short, because the keeper is only waiting for the signal. But a sandbox's
      // keeper cannot exit before its stuck processes do.
      if !abandoned.contains(attempt.keeper) { _ = Kernel.wait(attempt.keeper) }
    }
    // The keeper's unreaped children are now children of this process.
    reap()
  }

  /// Closes the supervisor's end of a handler's stream.
  mutating func close(_ descriptor: Int32) {
    for index in attempts.indices {
      for channel in attempts[index].channels.indices
      where attempts[index].channels[channel].descriptor == descriptor {
        attempts[index].channels[channel].descriptor = -1
      }
    }
    Kernel.close(descriptor)
  }
}
