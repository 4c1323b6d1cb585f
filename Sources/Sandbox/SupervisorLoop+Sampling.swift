import Units

/// Watches what the kernel does not report: the memory and the processes of an attempt.
extension SupervisorLoop {
  /// Notes the attempt's memory, enforces the limits that no control group does, and checks whether
  /// a group's limit has already killed a part of the attempt.
  mutating func sample(_ place: Int, _ now: Monotonic) {
    let (number, limits) = (attempts[place].start.attempt, attempts[place].start.limits)
    if limits.memory != .zero, groups.memoryKills(number) > 0 { return kill(place, .memory) }
    let tree = processes(of: place)
    let countsProcesses = limits.processes > 0 && !groups.limitsProcesses
    if countsProcesses, tree.reduce(0, { $0 + $1.threads }) > limits.processes {
      return kill(place, .processes)
    }
    let sample = MemorySample(of: tree)
    let step = attempts[place].memory.sampled(sample, now: now)
    // An attempt that is only watched for its peak is sampled less often as it gets older.
    let age = now - attempts[place].began
    let interval =
      limits.memory != .zero || countsProcesses
      ? RunningAttempt.samplingInterval
      : min(max(.microseconds(age.microseconds / 10), RunningAttempt.samplingInterval), .seconds(1))
    attempts[place].sampleAt = now + (attempts[place].memory.interval ?? interval)
    switch step {
    case .wait: break
    case .kill: kill(place, .memory)
    case .measure:
      // A measurement waits for locks of the handler's processes. This process must not, because it
      // keeps the deadlines.
      guard let child = Kernel.measureMemory(of: sample.tasks) else { return measured(place, nil) }
      attempts[place].measurement = child
      measurements.insert(child.pid)
    }
  }

  /// Reads the answers of measurements that have ended.
  mutating func readMeasurements() {
    for place in attempts.indices {
      guard let measurement = attempts[place].measurement else { continue }
      var bytes: Bytes = []
      if case .wouldBlock = Kernel.read(measurement.answer, limit: 8, into: &bytes) { continue }
      Kernel.close(measurement.answer)
      attempts[place].measurement = nil
      var reader = ByteReader(bytes[...])
      measured(place, reader.littleEndian(UInt64.self))
    }
  }

  private mutating func measured(_ place: Int, _ bytes: UInt64?) {
    switch attempts[place].memory.measured(bytes, now: Kernel.now()) {
    case .wait: break
    case .measure: attempts[place].sampleAt = .zero
    case .kill: kill(place, .memory)
    }
  }
}
