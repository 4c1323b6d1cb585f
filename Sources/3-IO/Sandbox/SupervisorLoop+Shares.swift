import Glibc
import Units

/// Enforces the scratch space limit of attempts, and their CPU share if no control group does.
extension SupervisorLoop {
  mutating func throttle(_ index: Int, _ tree: [ProcessTable.Entry], _ now: Monotonic) {
    guard var throttle = attempts[index].throttle else { return }
    let wasPaused = throttle.isPaused
    let reaped = ProcessTable.entry(attempts[index].keeper)?.cpu ?? .zero
    throttle.sampled(tree.reduce(reaped) { $0 + $1.cpu }, now: now)
    attempts[index].throttle = throttle
    attempts[index].sampleAt = min(attempts[index].sampleAt, now + CPUThrottle.interval)
    guard throttle.isPaused || wasPaused else { return }
    for process in tree { Kernel.kill(process.pid, throttle.isPaused ? SIGSTOP : SIGCONT) }
  }

  /// Resumes the attempt, because a paused handler could not use its grace period.
  mutating func stopThrottling(_ index: Int) {
    guard attempts[index].throttle.take()?.isPaused == true else { return }
    for process in processes(of: index) { Kernel.kill(process.pid, SIGCONT) }
  }

  /// Starts a measurement if one is due. A child process does it, because it blocks on disk I/O.
  mutating func measureSpace(_ index: Int, _ tree: [ProcessTable.Entry], _ now: Monotonic) {
    guard var meter = attempts[index].space, meter.child == nil, now >= meter.dueAt else { return }
    meter.child = Kernel.measureSpace(attempts[index].start.scratchDirectory, of: tree.map(\.pid))
    meter.dueAt = now
    if let child = meter.child { measurements.insert(child.pid) }
    attempts[index].space = meter
  }

  mutating func readSpace(_ index: Int) {
    guard let meter = attempts[index].space, let child = meter.child else { return }
    var bytes: Bytes = []
    if case .wouldBlock = Kernel.read(child.answer, limit: 8, into: &bytes) { return }
    Kernel.close(child.answer)
    let now = Kernel.now()
    attempts[index].space?.child = nil
    // Spend at most a tenth of the time on walking a large tree.
    attempts[index].space?.dueAt = now + max((now - meter.dueAt) * 9, .milliseconds(50))
    var reader = ByteReader(bytes[...])
    let used = reader.littleEndian(UInt64.self) ?? 0
    let added = used - min(used, meter.initial)
    attempts[index].space?.used = added
    if added > attempts[index].start.limits.scratch.rawValue {
      kill(index, .scratch)
    }
  }

  /// Measures once more after the last process has exited, so that the outcome does not depend on
  /// the timing of the samples. Returns true when that is done.
  mutating func hasFinalSpace(_ index: Int, _ now: Monotonic) -> Bool {
    guard let meter = attempts[index].space, attempts[index].reason == nil,
      now < min(lease, attempts[index].deadline)
    else {
      return true
    }
    if meter.child == nil, !meter.isFinal {
      attempts[index].space = RunningAttempt.SpaceMeter(initial: meter.initial, isFinal: true)
      measureSpace(index, [], now)
    }
    return attempts[index].space?.child == nil
  }
}
