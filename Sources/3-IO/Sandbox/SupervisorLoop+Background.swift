import CLinux
import Glibc
import Units

/// Handles the background processes of attempts that keep them or wait for them.
extension SupervisorLoop {
  /// The `oom_score_adj` of handlers, which makes the kernel kill them before the worker.
  private static let memoryKillerScore = Bytes("500\n".utf8)
  /// An output filter exits sooner than this, and is not worth a line in the log.
  private static let waitingNoticeDelay = TimeSpan.seconds(1)

  /// Completes the request for a handler that keeps its background processes.
  mutating func prepareToKeep(
    _ spawn: inout Kernel.Spawn, _ start: HandlerStart, _ channels: [RunningAttempt.Channel]
  ) throws(Kernel.Failure) {
    try background.begin(start.attempt)
    var release = Kernel.Release(
      title: background.drainTitle, output: channels[0].descriptor, error: channels[1].descriptor)
    if !Kernel.isRoot, isolation.hidesFiles(from: start),
      let namespace = background.sharedUserNamespace()
    {
      // The handler does not use this descriptor number.
      let number = Int32(HandlerStream.result.rawValue)
      spawn.descriptors[Int(number)] = namespace
      (spawn.confinement.userNamespace, release.userNamespace) = (number, namespace)
    }
    spawn.release = release
  }

  /// Whether the attempt has processes that should outlive it. The handler must have exited on its
  /// own, because a timeout, a cancellation or an exceeded limit kills everything.
  func keepsProcesses(_ index: Int) -> Bool {
    let attempt = attempts[index]
    if attempt.releasedAt != nil { return true }
    guard attempt.start.keepsBackground, attempt.refusal == nil, attempt.keeper > 0,
      let end = attempt.end, end.pid > 0
    else { return false }
    return attempt.endReason(memoryKills: groups.memoryKills(attempt.start.attempt)) == .exited
      && hasProcesses(index)
  }

  /// Detaches the remaining processes from the attempt, and releases its keeper. Returns true once
  /// the keeper has confirmed the release. Until then, the supervisor's death would still kill
  /// them.
  mutating func releaseProcesses(_ index: Int, _ now: Monotonic) -> Bool {
    let attempt = attempts[index]
    if let releasedAt = attempt.releasedAt {
      // Repeat the signal, because it can be merged with one that the job itself sent.
      Kernel.kill(attempt.keeper, SIGUSR2)
      return Kernel.readEnd(attempt.keeperReport) != nil
        || now >= releasedAt + RunningAttempt.stuckTime
    }
    stopThrottling(index)
    // Removing a mount point also detaches the mounts that other namespaces have on it.
    _ = Kernel.removeDirectory(HandlerStart.secretsDirectory(in: attempt.start.scratchDirectory))
    if let problem = groups.release(attempt.start.attempt, keeper: attempt.keeper) {
      let message = "background processes may be killed when the worker restarts: \(problem)"
      report(.warning(attempt: attempt.start.attempt, message: message))
    }
    if BackgroundProcesses.hasPrivateTmp {
      let message =
        """
        background processes will lose their /tmp when the worker's service stops: if they need \
        it, set PrivateTmp=no in the worker's systemd unit
        """
      report(.warning(attempt: attempt.start.attempt, message: message))
    }
    let remaining = processes(of: index)
    resetMemoryKillerScore(of: remaining)
    attempts[index].kept = ProcessList(remaining)
    attempts[index].releasedAt = now
    attempts[index].killSwitches = [:]
    background.add(drains: [attempt.keeper])
    for signal in [SIGUSR2, SIGCONT] { Kernel.kill(attempt.keeper, signal) }
    return false
  }

  /// Resets `oom_score_adj`, so that a daemon does not remain the OOM killer's first choice
  /// forever.
  private func resetMemoryKillerScore(of processes: [ProcessTable.Entry]) {
    guard let own = Kernel.contents("/proc/self/oom_score_adj") else { return }
    for path in processes.map({ "/proc/\($0.pid)/oom_score_adj" })
    where Kernel.contents(path) == SupervisorLoop.memoryKillerScore {
      _ = Kernel.put(String(decoding: own, as: UTF8.self), into: path)
    }
  }

  /// Reports once that an attempt is only waiting for its background processes, and lists them.
  mutating func noteWaiting(_ index: Int, _ tree: [ProcessTable.Entry], _ now: Monotonic) {
    let attempt = attempts[index]
    guard attempt.start.waitsForBackground, attempt.phase == .running, !tree.isEmpty,
      !tree.contains(where: { $0.pid == attempt.pid })
    else { return }
    guard let noticeAt = attempt.waitingNoticeAt else {
      attempts[index].waitingNoticeAt = now + SupervisorLoop.waitingNoticeDelay
      return
    }
    guard now >= noticeAt else { return }
    attempts[index].waitingNoticeAt = .distantFuture
    report(.waiting(attempt: attempt.start.attempt, processes: ProcessList(tree)))
  }
}
