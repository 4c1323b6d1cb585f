import CLinux
import Glibc
import Units

/// Starts attempts, reads their output, enforces their limits and kills them.
extension SupervisorLoop {
  // MARK: Start

  mutating func start(_ start: HandlerStart) {
    var start = start
    if start.user?.id == geteuid() { start.user = nil }
    func refuse(_ message: String) { report(.refused(attempt: start.attempt, message: message)) }
    guard attemptIndex(of: start.attempt) == nil else {
      return refuse("attempt \(start.attempt) is already running")
    }
    guard attempts.count < SupervisorLoop.maxAttempts else {
      return refuse(
        "the worker is already running the maximum of \(SupervisorLoop.maxAttempts) attempts")
    }
    // A lease never ends before time zero, so the deadline always comes first.
    if start.ignoresLease {
      start.beyondLease = (start.deadline - Monotonic.zero) + start.grace + .seconds(1)
    }
    guard start.ignoresLease || Kernel.now() < lease else {
      return refuse("the worker's lease expired before the attempt could start")
    }
    if let problem = start.problem { return refuse(problem) }
    guard start.permit == 0 || permits != nil else {
      return refuse("the supervisor process shares no memory with its worker: restart the worker")
    }
    var secrets: String?
    var childDescriptors: [Int32] = []
    var keeperReport: Int32 = -1
    var channels: [RunningAttempt.Channel] = []
    defer { for descriptor in childDescriptors { Kernel.close(descriptor) } }
    do {
      childDescriptors.append(try Kernel.memoryFile(start.payload))
      for stream in HandlerStream.allCases {
        if start.keepsBackground, stream == .result || stream == .events && !start.isLauncher {
          childDescriptors.append(-1)
          continue
        }
        let pipe = try Kernel.pipe()
        childDescriptors.append(pipe.write)
        channels.append(RunningAttempt.Channel(stream: stream, descriptor: pipe.read))
        Kernel.setNonblocking(pipe.read)
        // Only a pipe's owner can reopen it as `/dev/stdout`.
        if let user = start.user { _ = fchown(pipe.write, user.id, user.group) }
      }
      for number in HandlerStart.extraDescriptors {
        childDescriptors.append(try start.descriptors[number].map(Kernel.memoryFile) ?? -1)
      }
      let calls = start.isReusable ? try CallChannel(connecting: &childDescriptors) : nil
      var spawn = Kernel.Spawn(
        arguments: start.arguments, environment: start.environment, directory: start.directory,
        directoryIsOptional: start.directoryIsHome, programRole: start.programRole,
        descriptors: childDescriptors)
      let variable = start.keepsBackground ? BackgroundProcesses.variable : SupervisorID.variable
      spawn.environment.append("\(variable)=\(identity.marker(start.attempt))")
      spawn.groups = try groups.make(start.attempt, start.limits)
      spawn.limits = limits(start.limits, limitsCPUTime: !start.isReusable)
      spawn.diesWithParent = true
      if start.permit != 0, let permits { spawn.permit = (start.permit, permits) }
      spawn.adjustsMemoryKiller = true
      spawn.waitsForAll = start.waitsForBackground
      spawn.resetsUmask = start.isCommand
      if !start.secretFiles.isEmpty, !isolation.hidesFiles(from: start) {
        secrets = try SharedMemorySecrets.write(start, of: identity)
      }
      // The extra bytes allow for the mount points in the directory.
      let space =
        start.limits.scratch == .zero
        ? nil : HostFiles.diskSpace(start.scratchDirectory).rawValue + 65_536
      spawn.confinement = try isolation.prepare(start, killsAnyUser: Kernel.isRoot || groups.kills)
      if start.keepsBackground { try prepareToKeep(&spawn, start, channels) }
      let pipe = try Kernel.pipe()
      childDescriptors.append(pipe.write)
      keeperReport = pipe.read
      Kernel.setNonblocking(keeperReport)
      spawn.report = pipe.write
      let began = Kernel.now()
      if start.isCommand, runsPlainCommands {
        spawn.plainCommand = PlainCommand.words(of: spawn.arguments, environment: spawn.environment)
      }
      let process = try Kernel.beginSpawn(spawn, through: forkServer)
      let samplesMemory = start.limits.memory != .zero && !groups.limitsMemory
      (start.environment, start.secretFiles, start.descriptors) = ([], [:], [:])
      var attempt = RunningAttempt(
        start: start, process: process, keeperReport: keeperReport, channels: channels,
        memory: MemoryMeter(limit: samplesMemory ? start.limits.memory.rawValue : nil),
        now: began)
      if process.child == 0 {
        attempt.request = RunningAttempt.KeeperRequest(spawn, closing: childDescriptors)
        childDescriptors = []
      }
      attempt.secrets = secrets
      attempt.reuse = calls.map { RunningAttempt.Reuse(channel: $0) }
      attempt.space = space.map { RunningAttempt.SpaceMeter(initial: $0) }
      if start.limits.cpuPermille > 0, !groups.limitsCPU {
        attempt.throttle = CPUThrottle(permille: start.limits.cpuPermille, now: began)
      }
      attempts.append(attempt)
    } catch {
      SharedMemorySecrets.remove(secrets)
      Kernel.close(keeperReport)
      for channel in channels { Kernel.close(channel.descriptor) }
      groups.remove(start.attempt)
      if start.keepsBackground { background.end(start.attempt) }
      refuse(error.description)
    }
  }

  /// Reports an attempt whose handler is now running its program. An attempt that failed to start is
  /// cleaned up like any other, and is then reported as refused.
  mutating func readStart(_ index: Int) {
    guard var process = attempts[index].starting else { return }
    var state = process.read()
    if let request = attempts[index].request, process.child > 0 || !state.isPending {
      attempts[index].request = nil
      if process.child == 0, attempts[index].phase == .running {
        // The request was dropped or withdrawn, so nothing has run yet.
        do {
          (process, state) = (try Kernel.beginSpawn(request.spawn), .pending)
        } catch {
          state = .failed(error)
        }
      }
      // A keeper that died at once may already have been reaped.
      attempts[index].keeper = Kernel.isChild(process.child) ? process.child : 0
    }
    // The attempt may have been killed before its keeper had created the handler.
    if attempts[index].phase == .killed { attempts[index].sampleAt = .zero }
    if state.isPending {
      attempts[index].starting = process
      return
    }
    (attempts[index].starting, attempts[index].pid) = (nil, process.pid)
    guard attempts[index].phase == .running else { return }
    if case .failed(let failure) = state {
      attempts[index].refusal = failure.description
      return
    }
    let number = attempts[index].start.attempt
    report(.started(attempt: number, pid: process.pid))
    if let warning = process.warning { report(.warning(attempt: number, message: warning)) }
  }

  /// Takes a request back from the fork server, unless its keeper has reported. Returns whether it did.
  @discardableResult
  mutating func withdrawRequest(_ index: Int) -> Bool {
    if attempts[index].request != nil { readStart(index) }
    guard attempts[index].request != nil, let progress = attempts[index].starting?.descriptor else {
      return false
    }
    shutdown(progress, Int32(SHUT_RD))
    readStart(index)
    return true
  }

  private func limits(_ limits: HandlerLimits, limitsCPUTime: Bool) -> [Kernel.Limit] {
    var list = [Kernel.Limit(CARILLON_CORE, 0)]
    if limitsCPUTime, limits.cpuSeconds > 0 {
      // SIGXCPU comes first, and SIGKILL if the process ignores it.
      list.append(Kernel.Limit(CARILLON_CPU, limits.cpuSeconds, hard: limits.cpuSeconds + 2))
    }
    if limits.fileSize != .zero {
      list.append(Kernel.Limit(CARILLON_FILE_SIZE, limits.fileSize.rawValue))
    }
    if limits.openFiles > 0 { list.append(Kernel.Limit(CARILLON_OPEN_FILES, limits.openFiles)) }
    // No rlimit is set for memory, because those count address space, and threads and runtimes
    // reserve far more than they use.
    if limits.processes > 0, !groups.limitsProcesses {
      // This rlimit counts all threads of the user in any program, so it cannot enforce the
      // attempt's own limit, which is sampled instead. It only stops processes that multiply too
      // fast for sampling.
      let running = ProcessTable.all().reduce(0) { $0 + (ProcessTable.entry($1)?.threads ?? 0) }
      list.append(
        Kernel.Limit(CARILLON_PROCESSES, running + limits.processes + SupervisorLoop.processRoom))
    }
    return list
  }

  // MARK: Streams

  /// Reads once from the channel with this descriptor, if there is one. Reads only as much as the
  /// worker can accept, unless `isLast` is true. Returns whether more data may be available.
  @discardableResult
  mutating func readChannel(_ descriptor: Int32, isLast: Bool = false) -> Bool {
    for index in attempts.indices {
      guard
        let number = attempts[index].channels.firstIndex(where: { $0.descriptor == descriptor })
      else { continue }
      let limit =
        isLast
        ? SupervisorLoop.chunk
        : attempts[index].readLimit(for: attempts[index].channels[number])
      // The attempt's other stream has just used up the allowance.
      guard limit > 0 else { return true }
      var bytes: Bytes = []
      switch Kernel.read(descriptor, limit: limit, into: &bytes) {
      case .bytes:
        keep(bytes, index, number)
        return true
      case .wouldBlock: return false
      case .end, .failed:
        close(descriptor)
        return false
      }
    }
    return false
  }

  private mutating func keep(_ bytes: Bytes, _ index: Int, _ number: Int) {
    let limits = attempts[index].start.limits
    // Copying the whole channel would make each append copy its tail.
    let (stream, offset, isOutput) = attempts[index].channels[number].position
    let room = attempts[index].room(for: attempts[index].channels[number])
    let kept = Int(min(UInt64(bytes.count), room))
    if kept > 0 {
      report(
        .output(
          attempt: attempts[index].start.attempt, stream: stream, offset: offset,
          at: Kernel.wall(), bytes: Bytes(bytes.prefix(kept))))
    }
    attempts[index].channels[number].kept += UInt64(kept)
    if isOutput { attempts[index].unconsumed += UInt64(kept) }
    if kept < bytes.count, isOutput, limits.outputTail != .zero {
      addToTail(bytes[kept...], index, number)
    } else {
      attempts[index].channels[number].dropped += UInt64(bytes.count - kept)
    }
    if case .finishing(var finishing) = attempts[index].phase {
      finishing.noteOutput(Kernel.now())
      attempts[index].phase = .finishing(finishing)
    }
    if kept < bytes.count, limits.endsAtOutputLimit, isOutput { kill(index, .output) }
  }

  private mutating func addToTail(_ bytes: ArraySlice<UInt8>, _ index: Int, _ number: Int) {
    var tail =
      attempts[index].channels[number].tail.take()
      ?? OutputTail(capacity: Int(attempts[index].start.limits.outputTail.rawValue))
    attempts[index].tailReads += 1
    tail.append(bytes, order: attempts[index].tailReads, at: Kernel.wall())
    attempts[index].channels[number].tail = tail
    // Report the activity, because the worker stops an attempt that shows none.
    let now = Kernel.now()
    guard now >= attempts[index].tailReportedAt + RunningAttempt.samplingInterval else { return }
    attempts[index].tailReportedAt = now
    let channel = attempts[index].channels[number]
    report(
      .output(
        attempt: attempts[index].start.attempt, stream: channel.stream, offset: channel.kept,
        at: Kernel.wall(), bytes: []))
  }

  /// Reports the tails of the output streams, in the order in which they were read.
  mutating func reportTails(of attempt: RunningAttempt) {
    var reports: [(order: UInt64, report: SupervisorReport)] = []
    for channel in attempt.channels {
      guard let tail = channel.tail else { continue }
      let (number, stream, pieces) = (attempt.start.attempt, channel.stream, tail.pieces)
      if tail.skipped > 0, let first = pieces.first {
        reports.append(
          (first.order, .skipped(attempt: number, stream: stream, bytes: tail.skipped)))
      }
      var offset = channel.kept
      for piece in pieces {
        let bytes = Bytes(piece.bytes)
        reports.append(
          (
            piece.order,
            .output(attempt: number, stream: stream, offset: offset, at: piece.time, bytes: bytes)
          ))
        offset += UInt64(bytes.count)
      }
    }
    // The sort is stable, so a gap stays in front of its first piece.
    for one in reports.sorted(by: { $0.order < $1.order }) { report(one.report) }
  }

  // MARK: Ends

  /// Sends SIGTERM to the handler's process group, and SIGKILL after `grace`.
  mutating func stop(_ index: Int, _ reason: HandlerEndReason, grace: TimeSpan) {
    if case .finishing(var finishing) = attempts[index].phase {
      guard attempts[index].reason != nil else { return attempts[index].beginCleanUp() }
      finishing.deadline = min(finishing.deadline, Kernel.now() + grace)
      attempts[index].phase = .finishing(finishing)
      return
    }
    if attempts[index].request != nil { readStart(index) }
    if attempts[index].starting != nil {
      // A handler that has not started yet needs no grace period.
      guard let pid = unreportedHandler(index) else { return kill(index, reason) }
      attempts[index].pid = pid
    }
    readReplies(index)
    if attempts[index].isBetweenCalls { return kill(index, reason) }
    if case .returned = attempts[index].reuse?.stage { dismiss(index) }
    guard attempts[index].phase == .running else {
      // A second request may only shorten the remaining time.
      if case .stopping(let killAt) = attempts[index].phase {
        attempts[index].phase = .stopping(killAt: min(killAt, Kernel.now() + grace))
      }
      return
    }
    attempts[index].reason = reason
    attempts[index].phase = .stopping(killAt: Kernel.now() + grace)
    stopThrottling(index)
    if attempts[index].start.waitsForBackground {
      // The handler may have exited, and its pid may have been reused.
      for process in processes(of: index) {
        for signal in [SIGTERM, SIGCONT] { Kernel.kill(process.pid, signal) }
      }
    } else {
      attempts[index].terminatedGroups = [attempts[index].pid]
      Kernel.terminateGroup(attempts[index].pid)
    }
  }

  /// Passes SIGTERM on to the processes that a stopped handler has left behind, unless their group
  /// already got it. A shell dies without doing so, and programs such as `timeout` leave its group.
  /// Returns whether any process is left.
  mutating func terminateOrphans(_ index: Int) -> Bool {
    let remaining = processes(of: index)
    for process in remaining where process.parent == attempts[index].keeper {
      guard attempts[index].terminatedGroups.insert(process.group).inserted else { continue }
      Kernel.terminateGroup(process.group)
    }
    return !remaining.isEmpty
  }

  /// Returns the pid of a handler that already runs its program although its attempt is still
  /// `starting`. On a busy host, the keeper may close the progress pipe much later.
  private func unreportedHandler(_ index: Int) -> Int32? {
    ProcessTable.children(of: attempts[index].keeper).first.flatMap {
      // The parent of a plain command remains a fork.
      ProcessTable.tree(from: $0).contains { !$0.isFork } ? $0 : nil
    }
  }

  /// Kills the whole attempt immediately.
  mutating func kill(_ index: Int, _ reason: HandlerEndReason) {
    switch attempts[index].phase {
    case .running: attempts[index].reason = reason
    case .stopping: break
    case .finishing, .cleaningUp:
      // The handler exited in time, so only an exceeded limit changes the outcome.
      guard attempts[index].releasedAt == nil else { return }
      if reason != .leaseLost { attempts[index].reason = attempts[index].reason ?? reason }
      if attempts[index].phase != .cleaningUp { attempts[index].beginCleanUp() }
      return
    case .killed: return
    }
    let start = attempts[index].start
    attempts[index].phase = .killed
    withdrawRequest(index)
    if attempts[index].starting != nil, Kernel.now() >= attempts[index].began + .seconds(1),
      unreportedHandler(index) == nil
    {
      let paths = [start.directory, start.arguments[0]] + (start.sandbox?.writablePaths ?? [])
      let message =
        """
        the attempt ended before its program started: check whether a file system is hanging on \
        \(Kernel.hostName). Starting the job requires access to \(paths.joined(separator: ", "))
        """
        + (start.sandbox == nil ? "" : ", the directories in PATH and the user's home directory")
      report(.warning(attempt: start.attempt, message: message))
    }
    sendKill(index, Kernel.now())
  }

  /// Sends SIGKILL to the handler and to all other descendants of its keeper.
  mutating func sendKill(_ index: Int, _ now: Monotonic) {
    let pid = attempts[index].pid
    attempts[index].killedAt = attempts[index].killedAt ?? now
    groups.kill(attempts[index].start.attempt)
    let all = processes(of: index).map(\.pid) + groups.members(attempts[index].start.attempt)
    if !attempts[index].start.waitsForBackground { Kernel.killGroup(pid, SIGKILL) }
    for process in all { Kernel.kill(process, SIGKILL) }
    attempts[index].sampleAt = now + RunningAttempt.samplingInterval
  }

  /// The live processes of an attempt.
  func processes(of index: Int) -> [ProcessTable.Entry] {
    let keeper = attempts[index].keeper
    return ProcessTable.tree(from: keeper).filter { $0.pid != keeper }
  }

  /// Whether the handler is dead and has left no process behind, in which case none can appear later.
  /// The handler is checked first, because its children move to the keeper when it dies.
  func hasEndedAlone(_ index: Int) -> Bool {
    let (pid, keeper) = (attempts[index].pid, attempts[index].keeper)
    return ProcessTable.entry(pid)?.isAlive == false && ProcessTable.isOnlyChild(pid, of: keeper)
      && groups.members(attempts[index].start.attempt).allSatisfy { $0 == pid }
  }

  /// Whether any process remains of an attempt whose handler has exited.
  ///
  /// Each live process is a child of the keeper or a descendant of a live child. The keeper has
  /// stopped reaping, so its list of children only grows, and a process that forks and exits during
  /// the check appears in the second reading.
  func hasProcesses(_ index: Int) -> Bool {
    if attempts[index].endedAlone { return false }
    let children = ProcessTable.children(of: attempts[index].keeper)
    if children == [attempts[index].pid] { return false }
    return children.contains { ProcessTable.entry($0)?.isAlive ?? false }
      || ProcessTable.children(of: attempts[index].keeper).count != children.count
  }

  /// Returns the live processes that must be gone before the attempt ends.
  ///
  /// Each attempt's keeper adopts all orphans below it, so every process that the attempt started
  /// is a descendant of the keeper. A process that the supervisor has adopted has lost its keeper,
  /// and belongs to no attempt.
  private func remainingProcesses(_ index: Int) -> Set<Int32> {
    var found = Set(
      groups.members(attempts[index].start.attempt).filter {
        ProcessTable.entry($0)?.isAlive ?? false
      })
    found.formUnion(processes(of: index).map(\.pid))
    for child in unknownChildren { found.formUnion(ProcessTable.tree(from: child).map(\.pid)) }
    return found
  }

  /// The processes that the supervisor has adopted. Its own forks, such as keepers, stay in its session,
  /// which no handler can enter.
  var unknownChildren: [Int32] {
    ProcessTable.children(of: identity.pid).filter { child in
      getsid(child) != getsid(0) && !abandoned.contains(child) && !background.drains.contains(child)
    }
  }

  /// Kills the processes that the handler left behind. Returns true once none remains.
  mutating func killRemaining(_ index: Int) -> Bool {
    if attempts[index].endedAlone { return true }
    let found = remainingProcesses(index)
    if attempts[index].cutOff.isEmpty {
      let (pid, working) = (attempts[index].pid, found.compactMap(ProcessTable.entry))
      attempts[index].cutOff = ProcessList(working.filter { $0.session == pid && $0.pid != pid })
    }
    groups.kill(attempts[index].start.attempt)
    for pid in found { Kernel.kill(pid, SIGSTOP) }
    for pid in found { Kernel.kill(pid, SIGKILL) }
    attempts[index].killedAt = attempts[index].killedAt ?? Kernel.now()
    attempts[index].survivors.formUnion(found)
    return found.isEmpty && !hasProcesses(index)
  }

  /// Stops waiting for killed processes that are stuck in the kernel on a hung file system. They
  /// die as soon as their system call returns, and run none of their own code before that. Returns
  /// whether only such processes are left.
  mutating func abandonStuckProcesses(_ index: Int, _ now: Monotonic) -> Bool {
    guard attempts[index].isOverdue(now) else { return false }
    if abandoned.contains(attempts[index].keeper) { return true }
    let stuck = remainingProcesses(index)
    guard !stuck.isEmpty, stuck.isSubset(of: attempts[index].survivors),
      stuck.allSatisfy({ ProcessTable.entry($0)?.isBeyondSignals ?? true })
    else { return false }
    abandoned.formUnion(stuck)
    if attempts[index].keeper > 0 { abandoned.insert(attempts[index].keeper) }
    attempts[index].survivors.subtract(stuck)
    let pids = stuck.sorted().prefix(10).map(String.init).joined(separator: ", ")
    let message =
      """
      killed processes are stuck in the kernel on \(Kernel.hostName) (pid \(pids)), usually \
      because a file system is hanging; they will exit when it responds or is forcibly unmounted
      """
    report(.warning(attempt: attempts[index].start.attempt, message: message))
    return true
  }
}
