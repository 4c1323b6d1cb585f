import Messages
import Sandbox
import Units

/// Makes every decision of a worker: what it sends and sends again, what runs and what is killed. A
/// value without clock, thread or socket: inputs go in, actions come out.
///
/// Invariants:
/// - Every attempt that may run on this host is in `attempts`, and every beat and `Hello` lists it.
/// - A change that the server has not answered is in `changes`, in the order of its sequence.
/// - The supervisor's lease never extends beyond TTL after the *sending* of a message that the
///   cluster confirmed.
struct WorkerState: Sendable {
  struct Settings: Sendable {
    /// The most attempts at once.
    var capacity = 4
    /// How long to wait for a `Welcome` before another address is tried.
    var welcomeTimeout = TimeSpan.seconds(2)
    var firstBackoff = TimeSpan.milliseconds(20)
    var maxBackoff = TimeSpan.seconds(1)
    /// How long no session may last before that is a warning. An election, or the first start of the
    /// worker's own node, takes less.
    var maxOutage = TimeSpan.seconds(5)
    /// The longest time that a line waits for others to be sent with it.
    var logDelay = TimeSpan.milliseconds(100)
    /// How much of a log is sent together, in bytes on the wire.
    var logPart: UInt64 = 16 << 10
    /// How many bytes of logs may be in flight, unless the server says otherwise. With four times
    /// as much, a fast log makes other people's writes wait five times as long, and is stored in
    /// half the time.
    var logBudget: UInt64 = 32 << 10
    /// A longer log pauses after each part for as long as the part took, at most for
    /// `maxLogPause`. That leaves half of the time to other writes.
    var longLog: UInt64 = 256 << 10
    var maxLogPause = TimeSpan.milliseconds(10)
    /// How long to wait before a change or a bundle that was refused for now is tried again.
    var retryDelay = TimeSpan.milliseconds(200)
    /// While more changes than this are unanswered, the worker asks for no more leases.
    var maxChanges = 1_024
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
      /// Waits for its bundle. If fetching failed, it is tried again at that time.
      case fetching(retryTime: Monotonic)
      /// Handed to the supervisor.
      case running
      /// Nothing of it runs. Its end is reported as soon as the server has its log.
      case closing
      /// Nothing of it runs. The report of its end is in `changes`.
      case ended
    }

    /// Why it was ended, if the handler did not end by itself.
    enum Stop: Hashable, Sendable {
      case cancelled(String)
      case drained
      case noProgress
      /// The worker has lost the lease: nothing is reported.
      case void
    }

    let grant: Grant
    var phase: Phase
    /// When its lease arrived.
    let start: Monotonic
    let deadline: Monotonic
    var stop: Stop?
    var log: AttemptLog
    var surroundings = HostHint.Surroundings()
    /// How many bytes of the log the server has.
    var logAccepted: UInt64 = 0
    /// When its last part was sent.
    var logSent = Monotonic.zero
    var logPausedUntil = Monotonic.zero
    /// Set while the attempt is closing.
    var endReport: EndReport?
    var handlerReport = HandlerReport()
    /// A progress message is unanswered, and the next one waits for the answer.
    var isProgressPending = false
    var lastActivity: Monotonic

    init(grant: Grant, phase: Phase, now: Monotonic) {
      self.grant = grant
      self.phase = phase
      (start, deadline, lastActivity) = (now, now + grant.timeout, now)
      log = AttemptLog(limit: grant.logLimit, keepsEnd: !grant.failsAtLogLimit)
    }

    /// Nothing of it runs.
    var isOver: Bool { phase == .closing || phase == .ended }

    /// When it is ended because it shows no activity. There is no such time while its log
    /// waits, since the handler may be blocked by that.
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
    /// Whether the open stream has carried it.
    var isSent = false
    /// The earliest time to send it again.
    var retryTime = Monotonic.zero
  }

  let settings: Settings
  var link = Link.waiting
  var session = ""
  var ttl = TimeSpan.seconds(10)
  var lastGrant: UInt64 = 0
  /// In the order of their grants.
  var attempts: [Attempt] = []
  var changes: [PendingChange] = []
  var nextSequence: UInt64 = 1
  /// The server ended a stream because of one of the changes below this sequence. They are sent one
  /// at a time, so that the next end of a stream shows which one it is.
  var sendSinglyBelow: UInt64 = 0
  /// How many leases the server believes there is room for.
  var knownCredit = 0
  /// Slots of in-process handlers that run on after their attempts.
  var blockedSlots = 0
  var logBudget: UInt64
  /// Size of the log parts in `changes`, in bytes on the wire.
  var logBytesInFlight: UInt64 = 0
  /// The attempt whose log was sent last; the next one follows.
  var lastLoggedAttempt = 0
  /// Beats that are not confirmed yet, oldest first.
  var beats: [(number: UInt64, sent: Monotonic)] = []
  var nextBeatNumber: UInt64 = 1
  var nextBeatTime = Monotonic.distantFuture
  var backoff: TimeSpan
  /// Since when no session lasts: when the first stream ended after the server's last answer.
  var failingSince: Monotonic?
  /// The reasons that were warnings since then.
  var loggedReasons: Set<String> = []
  var drainUntil: Monotonic?
  /// Whether `drainUntil` has passed.
  var isDrainOver = false
  /// When running attempts are interrupted, if an operator drains this worker with a deadline.
  var interruptAt = Monotonic.distantFuture
  /// The end of the lease that the supervisor was told last.
  var leaseUntil = Monotonic.zero
  /// What this host cannot enforce; nil while no supervisor is ready.
  var unenforced: [String]?
  var hostFeatures: Set<WorkerFeature> = []
  /// The wall-clock time of the current step.
  private(set) var wall = Instant.epoch

  init(settings: Settings = Settings()) {
    self.settings = settings
    backoff = settings.firstBackoff
    logBudget = settings.logBudget
  }

  /// Handles an input and returns the resulting actions. `now` never runs backwards; `wall` is only
  /// recorded.
  ///
  /// - Parameter hasNext: another input follows at once. The frequent inputs then leave it to that one
  ///   to look through all attempts for what to send.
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
    case .confirmed(let beat): confirm(beat, &actions)
    case .redirect(let address):
      actions.append(.prefer(address))
      actions.append(.disconnect)
      if link == .open { actions.append(.note("the server names another address: \(address)")) }
      waitToReconnect(.zero, now)
    case .closed(let reason, let isExpired, let refusal):
      closed(reason, isExpired, refusal, now, &actions)
    case .report(let report): self.report(report, now, wall, &actions)
    case .supervisorEnded:
      unenforced = nil
      actions.append(.note("the supervisor is gone; another one is started"))
      actions.append(.restartSupervisor)
    case .warning(let token, let text):
      if let index = place(token), attempts[index].phase == .running {
        attempts[index].log.addSystemLine("warning: \(text)", at: wall, now: now)
      }
    case .masking(let token, let masker):
      if let index = place(token) { attempts[index].mask(with: masker) }
    case .surroundings(let token, let surroundings):
      if let index = place(token) { attempts[index].surroundings = surroundings }
    case .bundleReady(let bundle): bundleReady(bundle, now, &actions)
    case .bundleFailed(let bundle, let message, let isFinal):
      bundleFailed(bundle, message, isFinal, now, &actions)
    case .drain(let until): drain(until, now, &actions)
    case .drained(let until):
      // A new leader repeats it without the deadline.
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

  /// When `tick` is due if nothing else comes before.
  var wakeUp: Monotonic {
    var next = Monotonic.distantFuture
    func consider(_ time: Monotonic) { next = min(next, time) }
    switch link {
    case .waiting, .finished: break
    case .backingOff(let until): consider(until)
    case .awaitingWelcome(let since): consider(since + settings.welcomeTimeout)
    case .open:
      consider(nextBeatTime)
      if let oldest = beats.first { consider(oldest.sent + beatTimeout) }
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

  /// How long a beat may be unconfirmed before the stream is given up. This leaves time to try
  /// another node before the lease ends.
  var beatTimeout: TimeSpan { TimeSpan(microseconds: ttl.microseconds / 2) }

  var held: [HeldLease] {
    attempts.filter { $0.stop != .void }.map {
      HeldLease(
        execution: $0.grant.execution, token: $0.grant.token, ended: $0.isOver)
    }
  }

  var running: [Int] { attempts.indices.filter { !attempts[$0].isOver } }

  func place(_ token: UInt64) -> Int? { attempts.firstIndex { $0.grant.token == token } }

  func message(_ body: WorkerMessage.Body, sequence: UInt64 = 0) -> WorkerMessage {
    WorkerMessage(sequence: sequence, lastGrant: lastGrant, body: body)
  }

  /// What must hold after each step.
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
