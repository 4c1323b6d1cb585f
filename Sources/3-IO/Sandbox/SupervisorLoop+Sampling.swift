import CLinux
import Units

/// Monitors what the kernel does not report by itself: an attempt's memory, its number of
/// processes, and its total usage at the end.
extension SupervisorLoop {
  /// Samples the attempt's memory, enforces the limits that no control group enforces, and checks
  /// whether a control group's limit has already killed part of the attempt.
  mutating func sample(_ index: Int, _ now: Monotonic) {
    guard attempts[index].starting == nil else {
      // A server that was stopped just after the fork keeps the start's socket open.
      if now >= attempts[index].began + ForkServer.timeout,
        withdrawRequest(index) || forkServer?.isStopped == true
      {
        forkServer?.stop()
      }
      // The process is still a copy of the supervisor, whose memory is not the attempt's.
      attempts[index].sampleAt = now + RunningAttempt.samplingInterval
      return
    }
    let (number, limits) = (attempts[index].start.attempt, attempts[index].start.limits)
    if limits.memory != .zero, groups.memoryKills(number) > 0 { return kill(index, .memory) }
    let tree = processes(of: index)
    attempts[index].updateKillSwitches(for: tree)
    guard sampleReuse(index, tree, now) else { return }
    let countsProcesses = limits.processes > 0 && !groups.limitsProcesses
    if countsProcesses, tree.reduce(0, { $0 + $1.threads }) > limits.processes {
      return kill(index, .processes)
    }
    noteWaiting(index, tree, now)
    let sample = MemorySample(of: tree)
    let step = attempts[index].memory.sampled(sample, now: now)
    // An attempt that is sampled only for its peak memory is sampled less often as it gets older.
    let age = now - attempts[index].began
    let interval =
      limits.memory != .zero || limits.scratch != .zero || countsProcesses || limits.cpuSeconds > 0
      ? RunningAttempt.samplingInterval
      : min(max(.microseconds(age.microseconds / 10), RunningAttempt.samplingInterval), .seconds(1))
    attempts[index].sampleAt = now + (attempts[index].memory.interval ?? interval)
    throttle(index, tree, now)
    measureSpace(index, tree, now)
    switch step {
    case .wait: break
    case .kill: kill(index, .memory)
    case .measure:
      // A child does the measurement, which may block on locks of the handler's processes. The
      // supervisor must not block, because it enforces the deadlines.
      guard let child = Kernel.measureMemory(of: sample.tasks) else { return measured(index, nil) }
      attempts[index].measurement = child
      measurements.insert(child.pid)
    }
  }

  /// Reads the results of finished measurements.
  mutating func readMeasurements() {
    for index in attempts.indices {
      readSpace(index)
      guard let measurement = attempts[index].measurement else { continue }
      var bytes: Bytes = []
      if case .wouldBlock = Kernel.read(measurement.answer, limit: 8, into: &bytes) { continue }
      Kernel.close(measurement.answer)
      attempts[index].measurement = nil
      var reader = ByteReader(bytes[...])
      measured(index, reader.littleEndian(UInt64.self))
    }
  }

  private mutating func measured(_ index: Int, _ bytes: UInt64?) {
    switch attempts[index].memory.measured(bytes, now: Kernel.now()) {
    case .wait: break
    case .measure: attempts[index].sampleAt = .zero
    case .kill: kill(index, .memory)
    }
  }

  // MARK: Totals

  /// Returns the CPU time of an attempt that has no live processes. Its keeper has not reaped the
  /// processes that exited after the handler.
  func cpuTime(of attempt: RunningAttempt) -> TimeSpan {
    let reported = attempt.end.map { $0.cpu_microseconds + $0.orphans_cpu_microseconds } ?? 0
    let children = attempt.endedAlone ? [] : ProcessTable.children(of: attempt.keeper)
    let total = children.filter { $0 != attempt.pid }
      .reduce(TimeSpan(microseconds: reported)) { $0 + (ProcessTable.entry($1)?.cpu ?? .zero) }
    // Only a control group accounts for children whose parent ignores SIGCHLD.
    return max(total, groups.cpuTime(attempt.start.attempt) ?? .zero)
  }

  func peakMemory(of attempt: RunningAttempt, wasKilledByGroup: Bool) -> ByteCount {
    let maxProcess = ByteCount.kibibytes(UInt64(max(0, attempt.end?.peak_kibibytes ?? 0)))
    let peak = max(maxProcess, ByteCount(attempt.memory.peak))
    // A control group's peak includes its page cache, but the kernel frees that before it kills a
    // process.
    guard wasKilledByGroup else { return peak }
    return max(peak, groups.peakMemory(attempt.start.attempt) ?? attempt.start.limits.memory)
  }
}
