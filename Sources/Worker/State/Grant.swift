import Units

/// The parts of a lease that decisions need; `WorkerLoop` keeps the whole message.
struct Grant: Hashable, Sendable {
  var execution: String
  /// The fencing token, by which the supervisor identifies the attempt.
  var token: UInt64
  /// Increases from one grant of the session to the next.
  var number: UInt64
  var attempt: UInt32 = 1
  /// Hash of the module's bundle; empty if the handler is the worker's own.
  var bundle = ""
  var timeout = TimeSpan.seconds(300)
  var killGrace = TimeSpan.seconds(10)
  /// An attempt without output, progress or event for this long is ended; zero: never.
  var progressTimeout = TimeSpan.zero
  /// How much longer than the session's time to live it goes on without a renewal.
  var withoutContact = TimeSpan.zero
  var logLimit = ByteCount.mebibytes(16)
  /// Whether output above the limit ends the attempt.
  var failsAtLogLimit = false
  var isCommand = false
  var keepsBackground = false
  /// Exit codes that count as 0 does.
  var successExitCodes: [Int32] = []
  /// Zero: none.
  var memoryLimit = ByteCount.zero
  /// Refuse to run if this host cannot enforce every limit.
  var isStrict = false
  /// Those of its limits that not every host enforces.
  var limits: [WorkerFeature] = []
}

/// How an attempt ended, in the terms of the API.
enum Outcome: Hashable, Sendable {
  case failed
  case timeout
  case cancelled
  case memory
  case interrupted
  /// The supervisor that ran it was killed, perhaps by the handler itself. This counts like a lost
  /// session, so that the execution is not retried for ever.
  case lost
  case snoozed
}

/// What a handler asks for on descriptor 4; the last request counts.
enum RetryRequest: Hashable, Sendable {
  case retryAfter(TimeSpan)
  case final
  case snooze(TimeSpan)
  case hold(Hold)

  struct Hold: Hashable, Sendable {
    enum Scope: String, Hashable, Sendable, CaseIterable { case key, queue, pool, job }
    var scope: Scope
    var name: String
    var span: TimeSpan
    /// Whether it counts whatever the exit code. Else it counts only if the attempt fails.
    var snoozes = false
  }

  var snoozes: Bool {
    switch self {
    case .snooze: true
    case .hold(let hold): hold.snoozes
    case .retryAfter, .final: false
    }
  }
}

/// An event that a handler emitted. It is published with the end of the attempt.
struct EmittedEvent: Hashable, Sendable {
  var name: String
  var key = ""
  /// JSON.
  var payload: Bytes = []
  var notBefore: Instant?
  /// The line on descriptor 4.
  var line = 0
}

/// The end of an attempt, as it is reported.
struct EndReport: Hashable, Sendable {
  var execution: String
  var token: UInt64
  /// Nil if it completed.
  var failure: Failure?
  /// JSON, or nothing.
  var result: Bytes = []
  var events: [EmittedEvent] = []
  var usage = AttemptUsage()
  /// Of an attempt that completed: 0, or one of the job's success exit codes.
  var exitCode: Int32 = 0

  struct Failure: Hashable, Sendable {
    var outcome: Outcome
    /// One sentence.
    var error: String
    /// A stable code in upper case, if there is one.
    var reason = ""
    var exitCode: Int32?
    var signal: Int32 = 0
    var retryRequest: RetryRequest?
  }
}

struct Progress: Hashable, Sendable {
  var percent: UInt32
  var message: String
  /// The line on descriptor 4.
  var line = 0
}
