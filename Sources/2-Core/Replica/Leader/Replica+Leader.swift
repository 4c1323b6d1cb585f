import Leader
import Queries
import Raft
import Scheduler
import StateMachine
import Units

/// The work that a node does as the leader.
extension Replica {
  // MARK: Gaining and losing leadership

  mutating func becameLeader(_ term: Term, noop: LogIndex) {
    stopLeading(nil)
    leadership = Leadership(
      term: term, noop: noop, at: now, retention: limits.retentionInterval)
    leadership.clock.ignoresMissing = mutations.contains(.ignoresMissingClocks)
    proposals.lastStamp = .epoch
    authored?.terms.append(term)
    effects.append(.role(term: term, leader: identity.node, isLeader: true, isReady: false))
  }

  mutating func becameFollower(_ term: Term, _ leader: NodeID?) {
    stopLeading(leader)
    effects.append(.role(term: term, leader: leader, isLeader: false, isReady: false))
  }

  private mutating func stopLeading(_ leader: NodeID?) {
    guard isLeader else { return }
    let old = leadership
    leadership = .none
    stopProposing(leader: leader)
    log.forgetPeers()
    for session in old.sessions.sessions where session.isAttached {
      effects.append(.sessionEnded(session: session.id, .notLeader(leader)))
    }
    for message in old.earlyMessages {
      guard case .attach(let session, _, _, _) = message else { continue }
      effects.append(.sessionEnded(session: session, .notLeader(leader)))
    }
    for renewal in reads.renewals { effects.append(.renewed(renewal.0, false)) }
    reads.renewals.removeAll()
    if let work = old.membership { abortMembershipChange(work, leader) }
    snapshots.wanted.removeAll()
  }

  /// Called when the term's first entry is applied, at which point the state includes everything
  /// that was ever acknowledged.
  mutating func becameReady() {
    leadership.isReady = true
    let earlyMessages = leadership.earlyMessages
    leadership.earlyMessages = []
    let start = mutations.contains(.expiresAtOnce) ? .zero : now
    for session in machine.allSessions { leadership.sessions.insert(session.id, at: start) }
    effects.append(
      .role(term: leadership.term, leader: identity.node, isLeader: true, isReady: true))
    for message in earlyMessages {
      switch message {
      case .attach(let session, let lastGrant, let held, let isPoll):
        attach(session, lastGrant: lastGrant, held: held, isPoll: isPoll)
      case .credit(let session, let count, let lastGrant):
        credit(session, count, lastGrant: lastGrant)
      }
    }
  }

  /// An injected bug for tests, which skips the scheduled times before this leader's term.
  private mutating func skipMissed(_ time: Instant) {
    leadership.hasSkipped = true
    for schedule in machine.allSchedules {
      guard let due = schedule.next, due <= time else { continue }
      let command = FireCommand(
        schedule: schedule.id, number: schedule.number, zones: machine.zones.hash, due: due,
        through: due, count: 1, madeUp: [due], next: due + .seconds(3))
      propose(Command(CommandHeader(.fire), body: command.encoded()))
    }
  }

  // MARK: Every turn

  /// Whether this leader may propose its own scheduled work. While it may not, due work must not
  /// set an alarm, which would fire again immediately.
  var mayProposeOwnWork: Bool { space.bound < .critical && !digests.isDisputed }

  mutating func lead() {
    readClock()
    updateCommonDiskLevel()
    guard isReady else { return prepareState() }
    continueMembershipChange()
    raiseVersion()
    handOverIfClockIsOff()
    handOverIfDiskIsFull()
    if mayProposeOwnWork {
      expireSilentSessions()
      watchIdleWorkers()
      runScheduler()
      if now >= leadership.nextWatchdogAt { runWatchdog() }
      if !leadership.tasksInProgress.contains(.health), let command = machine.diagnoseJobs() {
        propose(command, .health)
      }
      retain()
      continueOperations()
      continueConsumers()
      grant()
    } else {
      answerHeld(all: true)
    }
    readPushes()
    push()
  }

  /// Runs the scheduler for scheduled times, delays and deadlines.
  private mutating func runScheduler() {
    guard isLeader,
      !leadership.tasksInProgress.contains(.time) || mutations.contains(.schedulesAhead)
    else { return }
    guard let reading = leadership.reading else {
      // Without clock samples there is no time to compare with, so check again soon.
      leadership.wakeAt = now + .milliseconds(20)
      return
    }
    let time = stampTime()
    if mutations.contains(.skipsMissed), !leadership.hasSkipped { skipMissed(time) }
    let soonest = machine.soonestWakeUp
    let isWaiting = now < leadership.wakeAt && (soonest ?? .distantFuture) > time
    if isWaiting && !machine.hasUncomputedSchedules { return setWakeUp(soonest, time) }
    if now < leadership.wakeAt && !leadership.lastCommands.isEmpty { return }
    // Held runs stay due, so without a pause they would all be examined in every turn.
    let (jumpEnd, pauseEnd) = (leadership.clock.jump?.end, now + .milliseconds(100))
    if jumpEnd != nil, now < leadership.wakeAt, leadership.wakeAt <= pauseEnd { return }
    let fires = reading.isRight && space.bound == .normal
    let decisions = scheduler.decide(about: machine, now: time, fires: fires, jumpEnd: jumpEnd)
    guard !decisions.commands.isEmpty else {
      leadership.lastCommands = []
      setWakeUp(decisions.wakeUp, time)
      if jumpEnd != nil { leadership.wakeAt = max(leadership.wakeAt, pauseEnd) }
      return
    }
    let isRepeated = decisions.commands == leadership.lastCommands
    // A tick may have to follow a tick, because each handles a bounded number of timers.
    let isTick = decisions.commands.first?.header.kind == .tick
    if isRepeated && !isTick && !mutations.contains(.schedulesAhead) {
      leadership.wakeAt = pauseEnd
      leadership.lastCommands.removeAll()
      return
    }
    leadership.lastCommands = decisions.commands
    leadership.wakeAt = now
    for (index, command) in decisions.commands.enumerated() {
      // Commands are applied in order, so the task ends with the last one.
      propose(command, index == decisions.commands.count - 1 ? .time : [])
    }
  }

  /// Examines a slice of the jobs. It uses the clocks' time instead of the log's, and also runs while
  /// the scheduler may not fire.
  private mutating func runWatchdog() {
    guard isLeader, !leadership.tasksInProgress.contains(.watchdog) else { return }
    var command: Command?
    if let time = leadership.reading?.time, !leadership.tasksInProgress.contains(.clock) {
      command = leadership.watchdog.examine(machine, at: time)
    }
    leadership.nextWatchdogAt = now + .milliseconds(leadership.watchdog.isInPass ? 250 : 2_000)
    if let command { propose(command, .watchdog) }
  }

  /// Sets the next wake-up, at least a millisecond from now. Work that is due but could not be done
  /// is checked again after 20 ms.
  private mutating func setWakeUp(_ time: Instant?, _ stamp: Instant) {
    guard let time else {
      leadership.wakeAt = .distantFuture
      return
    }
    let duration = time <= stamp ? TimeSpan.milliseconds(20) : max(.milliseconds(1), time - stamp)
    leadership.wakeAt = now + duration
  }

  /// Ends the tasks whose entry is applied.
  mutating func finishTasks(_ entry: ProposedEntry) {
    guard !entry.tasks.isEmpty, entry.position.term == leadership.term else { return }
    leadership.tasksInProgress.subtract(entry.tasks)
    if entry.tasks.contains(.grants) { endGrants() }
    if entry.tasks.contains(.operation) { leadership.nextStepAt = now + limits.operationPause }
  }
}
