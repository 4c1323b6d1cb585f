import Messages
import Sandbox
import Units

/// Makes all of a worker's decisions: which messages to send or resend, and which attempts to run
/// or kill. This is a pure value without clock, thread or socket that turns inputs into actions.
///
/// Invariants:
/// - Every attempt that may be running on this host is in `attempts`, and every heartbeat and
///   `Hello` lists it.
/// - Every change that the server has not responded to is in `changes`, in sequence order.
/// - The supervisor's lease never extends more than one TTL past the *sending* of a message that
///   the cluster confirmed.
struct WorkerState: Sendable {
  struct Settings: Sendable {
    /// The maximum number of concurrent attempts.
    var capacity = 4
    var firstBackoff = TimeSpan.milliseconds(20)
    var maxBackoff = TimeSpan.seconds(1)
    /// How long the worker may be without a stable session before it logs a warning. An election,
    /// or the first start of the worker's own node, takes less time.
    var maxOutage = TimeSpan.seconds(5)
    /// The maximum time that a line waits to be batched with others.
    var logDelay = TimeSpan.milliseconds(100)
    /// The size of a batch of log lines, in bytes on the wire.
    var logPart: UInt64 = 16 << 10
    /// The maximum number of log bytes in flight, unless the server sets another. With four times
    /// this budget, a fast log is stored in half the time, but other clients' writes wait five
    /// times as long.
    var logBudget: UInt64 = 32 << 10
    /// A log longer than this pauses after each part for as long as the part took, up to
    /// `maxLogPause`. That leaves half of the time for other writes.
    var longLog: UInt64 = 256 << 10
    var maxLogPause = TimeSpan.milliseconds(10)
    /// The delay before a change or a bundle download is retried after a temporary failure.
    var retryDelay = TimeSpan.milliseconds(200)
    /// The worker requests no more leases while more changes than this are awaiting a response.
    var maxChanges = 1_024
    /// A deliberate bug that only tests set (see `docs/internals/deliberate-bugs.md`).
    var countsOnlyResponses = false
  }

  enum Link: Hashable, Sendable {
    /// The supervisor is not ready yet.
    case waiting
    case backingOff(until: Monotonic)
    /// `Hello` was sent at that time.
    case awaitingWelcome(since: Monotonic)
    case open
    case finished
  }

  struct Attempt: Sendable {
    enum Phase: Hashable, Sendable {
      /// The attempt is waiting for its bundle. A failed fetch is retried at `retryTime`.
      case fetching(retryTime: Monotonic)
      /// The attempt has been handed to the supervisor.
      case running
      /// No process is running. The end is reported as soon as the server has the whole log.
      case closing
      /// No process is running, and the end report is in `changes`.
      case ended
    }

    /// The reason why the worker stopped the attempt.
    enum Stop: Hashable, Sendable {
      case cancelled(String)
      case drained
      case noProgress
      /// The worker has lost the lease, so nothing is reported.
      case void
    }

    let grant: Grant
    var phase: Phase
    /// The time at which the lease arrived.
    let start: Monotonic
    let deadline: Monotonic
    var stop: Stop?
    /// Whether the supervisor has reported that the program is running.
    var hasStarted = false
    var log: AttemptLog
    var surroundings = HostHint.Surroundings()
    /// The number of log bytes that the server has accepted.
    var logAccepted: UInt64 = 0
    /// The time at which the last log part was sent.
    var logSent = Monotonic.zero
    var logPausedUntil = Monotonic.zero
    /// Set while the attempt is closing.
    var endReport: EndReport?
    var hasWaitedForBackground = false
    var handlerReport = HandlerReport()
    /// Whether a progress report is awaiting a response. The next report waits for that response.
    var isProgressPending = false
    var lastActivity: Monotonic

    init(grant: Grant, phase: Phase, now: Monotonic) {
      self.grant = grant
      self.phase = phase
      (start, deadline, lastActivity) = (now, now + grant.timeout, now)
      log = AttemptLog(limit: grant.logLimit, keepsEnd: !grant.failsAtLogLimit)
      handlerReport.isLaunched = grant.isLaunched
    }

    /// Whether none of the attempt's processes is running any longer.
    var isOver: Bool { phase == .closing || phase == .ended }

    /// The time at which the attempt is stopped for inactivity. Nil while log lines are waiting,
    /// because the handler may be blocked on its log.
    var progressDeadline: Monotonic? {
      guard phase == .running, stop == nil, grant.progressTimeout > .zero, log.oldest == nil else {
        return nil
      }
      return lastActivity + grant.progressTimeout
    }
  }

  struct PendingChange: Sendable {
    var sequence: UInt64
    var change: Change
    /// Whether the change has been sent on the current stream.
    var isSent = false
    /// The earliest time to resend the change.
    var retryTime = Monotonic.zero
  }

  let settings: Settings
  var link = Link.waiting
  var session = ""
  /// The cluster's machine version, or nil until a heartbeat of this session has had a response.
  var clusterVersion: UInt32?
  var ttl = TimeSpan.seconds(10)
  /// The number of timeouts since the last `Welcome`.
  var missedWelcomes = 0
  /// The number of streams in a row that were welcomed promptly, and then carried no further response.
  var stuckStreams = 0
  var lastGrant: UInt64 = 0
  /// The attempts, in the order in which they were granted.
  var attempts: [Attempt] = []
  /// The attempts that a launcher has yet to stop, by token. Their ends are not reported, so
  /// that no retry starts. An entry outlives an attempt whose lease is lost.
  var unstopped: [UInt64: StopStatus] = [:]
  var changes: [PendingChange] = []
  var nextSequence: UInt64 = 1
  /// The server ended a stream because of one of the changes below this sequence number. Those
  /// changes are sent one at a time, so that the next failure identifies the culprit.
  var sendSinglyBelow: UInt64 = 0
  /// The number of leases that the server believes this worker can accept.
  var knownCredit = 0
  /// The number of slots occupied by in-process handlers that are still running after their
  /// attempts ended.
  var blockedSlots = 0
  let logBudget: UInt64
  /// The total size of the log parts in `changes`, in bytes on the wire.
  var logBytesInFlight: UInt64 = 0
  /// The index of the attempt whose log was sent last. The following attempt has the next turn.
  var lastLoggedAttempt = 0
  /// The unconfirmed heartbeats, oldest first.
  var beats: [(number: UInt64, sent: Monotonic)] = []
  var nextBeatNumber: UInt64 = 1
  var nextBeatTime = Monotonic.distantFuture
  /// The last measurement since the stream confirmed a heartbeat.
  var lastTraffic: (acknowledged: UInt64, received: UInt64)?
  var nextMeasuringTime = Monotonic.distantFuture
  /// The link counts as slow for one TTL after a transfer was seen to delay a heartbeat.
  var slowUntil = Monotonic.zero
  var lastRepeatedBeat: UInt64 = 0
  var backoff: TimeSpan
  /// The start of the current outage: the time at which the first stream ended after the server's
  /// last response.
  var failingSince: Monotonic?
  /// The reasons that have been logged as warnings during the current outage.
  var loggedReasons: Set<String> = []
  var drainUntil: Monotonic?
  /// Whether `drainUntil` has passed.
  var isDrainOver = false
  /// The time at which running attempts are interrupted, if an operator drains this worker with a
  /// deadline.
  var interruptAt = Monotonic.distantFuture
  /// The end of the lease, as last sent to the supervisor.
  var leaseUntil = Monotonic.zero
  /// The limits that this host cannot enforce, or nil while no supervisor is ready.
  var unenforced: [String]?
  /// The reason why the worker accepts no leases until a trial attempt passes.
  var problem: String?
  var hostFeatures: Set<WorkerFeature> = []
  /// The wall-clock time of the current step.
  private(set) var wall = Instant.epoch

  init(settings: Settings = Settings()) {
    self.settings = settings
    backoff = settings.firstBackoff
    logBudget = settings.logBudget
  }

  /// Handles an input and returns the resulting actions. `now` must never go backwards, and `wall`
  /// is only recorded.
  ///
  /// - Parameter hasNext: whether another input follows immediately. Frequent inputs then skip the
  ///   scan of all attempts for messages to send, and leave it to the next input.
  mutating func step(_ input: WorkerInput, now: Monotonic, wall: Instant, hasNext: Bool = false)
    -> [WorkerAction]
  {
    var actions: [WorkerAction] = []
    self.wall = wall
    switch input {
    case .welcome(let welcome): self.welcome(welcome, now, &actions)
    case .lease(let grant): lease(grant, now, &actions)
    case .cancel(let token, let reason, let grace, let isVoid):
      cancel(token, reason, grace, isVoid, now, &actions)
    case .results(let results): for result in results { handleResult(result, now, &actions) }
    case .confirmed(let beat, let version):
      (clusterVersion, lastTraffic) = (version, nil)
      serverAnswered(&actions)
      confirm(beat, &actions)
    case .keptAlive(let beat): confirm(beat, &actions)
    case .measured(let acknowledged, let received, let isSending):
      measured((acknowledged, received), isSending, now, &actions)
    case .closed(let reason, let isExpired, let refusal):
      closed(reason, isExpired, refusal, now, &actions)
    case .report(let report): self.report(report, now, wall, &actions)
    case .supervisorEnded:
      unenforced = nil
      actions.append(.note("the supervisor process exited; starting a new one"))
      actions.append(.restartSupervisor)
    case .warning(let token, let text):
      if let index = attemptIndex(of: token), attempts[index].phase == .running {
        attempts[index].log.addSystemLine("warning: \(text)", at: wall, now: now)
      }
    case .masking(let token, let masker):
      if let index = attemptIndex(of: token) { attempts[index].mask(with: masker) }
    case .followUps(let token, let added):
      if let index = attemptIndex(of: token) { attempts[index].handlerReport.followUps += added }
    case .surroundings(let token, let surroundings):
      if let index = attemptIndex(of: token) { attempts[index].surroundings = surroundings }
    case .invalidParameters(let token, let message):
      guard let index = attemptIndex(of: token), attempts[index].phase == .running else { break }
      actions.append(.clear(token: token))
      let failure = EndReport.Failure(
        outcome: .failed, error: message, reason: "INVALID_PARAMETERS", retryRequest: .final)
      conclude(index, failure, now, &actions)
    case .restart(let token): restart(token, now, &actions)
    case .withdrawn(let token, let cause): withdraw(token, cause, now, &actions)
    // Heartbeats carry the problem to the leader.
    case .problem(let text): (problem, nextBeatTime) = (text, now)
    case .launcherStop(let token, let status): unstopped[token] = status == .done ? nil : status
    case .bundleReady(let bundle): bundleReady(bundle, now, &actions)
    case .bundleFailed(let bundle, let message, let isFinal):
      bundleFailed(bundle, message, isFinal, now, &actions)
    case .drain(let until): drain(until, now, &actions)
    case .drained(let until):
      // A new leader repeats the drain request without the deadline.
      if let until { interruptAt = until }
    case .tick: break
    }
    switch input {
    case .lease, .results, .report: if hasNext { return actions }
    default: break
    }
    checkTimers(now, &actions)
    sendLogs(now, &actions)
    reportEnds(&actions)
    sendChanges(now, &actions)
    sendCredit(&actions)
    finishIfDrained(&actions)
    check()
    return actions
  }

  /// The time at which `tick` is due, unless another input arrives first.
  var wakeUp: Monotonic {
    var next = Monotonic.distantFuture
    func consider(_ time: Monotonic) { next = min(next, time) }
    switch link {
    case .waiting, .finished: break
    case .backingOff(let until): consider(until)
    case .awaitingWelcome(let since): consider(since + welcomeTimeout)
    case .open:
      consider(nextBeatTime)
      if !beats.isEmpty { consider(min(streamDeadline, nextMeasuringTime)) }
      if !isSingleChangePending {
        for change in changes where !change.isSent { consider(change.retryTime) }
      }
      for attempt in attempts {
        if logBytesInFlight < logBudget, let time = attempt.nextLogTime(settings) { consider(time) }
        if case .fetching(let retryTime) = attempt.phase { consider(retryTime) }
      }
    }
    for attempt in attempts where attempt.phase == .running {
      if let end = attempt.progressDeadline { consider(end) }
      if let time = attempt.log.redrawnAt { consider(time) }
      if let time = attempt.log.tailNoticeAt { consider(time) }
    }
    if let drainUntil, !isDrainOver { consider(drainUntil) }
    consider(interruptAt)
    return link == .finished ? .distantFuture : next
  }

  /// How long a heartbeat may stay unconfirmed before the stream is abandoned. This leaves time to
  /// try another node before the lease expires.
  var beatTimeout: TimeSpan { TimeSpan(microseconds: ttl.microseconds / 3) }

  /// How long to wait for a `Welcome` before another address is tried. Resuming a session is urgent and
  /// needs no commit. A new session needs one, and would be left behind if the worker gave up too early.
  /// The time doubles after each timeout, so that a slow cluster is eventually given enough.
  var welcomeTimeout: TimeSpan { .seconds((session.isEmpty ? 8 : 2) << min(missedWelcomes, 2)) }

  var held: [HeldLease] {
    attempts.filter { $0.stop != .void }.map {
      HeldLease(
        execution: $0.grant.execution, token: $0.grant.token, ended: $0.isOver)
    }
  }

  var running: [Int] { attempts.indices.filter { !attempts[$0].isOver } }

  func attemptIndex(of token: UInt64) -> Int? { attempts.firstIndex { $0.grant.token == token } }

  func message(_ body: WorkerMessage.Body, sequence: UInt64 = 0) -> WorkerMessage {
    WorkerMessage(sequence: sequence, lastGrant: lastGrant, body: body)
  }

  /// Asserts the invariants that must hold after each step.
  private func check() {
    assert(zip(changes, changes.dropFirst()).allSatisfy { $0.sequence < $1.sequence })
    assert(
      attempts.allSatisfy { attempt in
        attempt.phase != .ended
          || changes.contains { $0.change.isEnd && $0.change.token == attempt.grant.token }
      })
    assert(
      logBytesInFlight
        == changes.reduce(0) { sum, pending in
          if case .log(let part) = pending.change { sum + part.wireSize } else { sum }
        })
  }
}
