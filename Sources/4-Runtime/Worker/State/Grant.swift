import Messages
import Units

/// The parts of a lease that `WorkerState` needs for its decisions. `WorkerLoop` keeps the whole
/// message.
struct Grant: Hashable, Sendable {
  var execution: String
  /// The fencing token, by which the supervisor identifies the attempt.
  var token: UInt64
  /// The sequence number of this grant within the session.
  var number: UInt64
  var attempt: UInt32 = 1
  /// The hash of the module's bundle, or empty if the handler is not part of a module.
  var bundle = ""
  var timeout = TimeSpan.seconds(300)
  var killGrace = TimeSpan.seconds(10)
  /// The attempt is stopped after this long without output, progress or events. Zero disables the
  /// timeout.
  var progressTimeout = TimeSpan.zero
  /// How long the attempt keeps running beyond the session's TTL if the lease is not renewed.
  var withoutContact = TimeSpan.zero
  var logLimit = ByteCount.mebibytes(16)
  /// Whether the attempt fails when its output exceeds the limit.
  var failsAtLogLimit = false
  var isCommand = false
  var isLaunched = false
  /// Whether the lease predates machine version 11, so that LOST would repeat a command without retries.
  var repeatsLostLaunch = false
  var keepsBackground = false
  /// Whether the job has `awaitWork: false`, so that the processes which it leaves may be killed.
  var abandonsWork = false
  /// Whether a later step can receive what the attempt writes to `$CARILLON_OUTPUT`.
  var collectsOutputs = false
  /// The exit codes that count as success, in addition to 0.
  var successExitCodes: [Int32] = []
  /// Zero means no limit.
  var memoryLimit = ByteCount.zero
  /// Whether the attempt must not run on a host that cannot enforce all its limits.
  var isStrict = false
  /// The attempt's limits that only some hosts can enforce.
  var limits: [WorkerFeature] = []
}

/// How an attempt ended, in the terms of the API.
enum Outcome: Hashable, Sendable {
  case failed
  case timeout
  case cancelled
  case memory
  case interrupted
  /// The attempt's supervisor was killed, possibly by the handler itself. This counts as a lost
  /// session, so that the execution is not retried forever.
  case lost
  case snoozed
}

/// A handler's request on descriptor 4 about its next attempt. Only the last request applies.
enum RetryRequest: Hashable, Sendable {
  case retryAfter(TimeSpan)
  case final
  case snooze(TimeSpan)
  case hold(Hold)

  struct Hold: Hashable, Sendable {
    enum Scope: String, Hashable, Sendable, CaseIterable { case key, queue, pool, job }
    var scope: Scope
    var name: String
    var duration: TimeSpan
    /// Whether the hold applies regardless of the exit code. Otherwise it applies only if the
    /// attempt fails.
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

/// An event that a handler emitted. It is published when the attempt ends.
struct EmittedEvent: Hashable, Sendable {
  var name: String
  var key = ""
  /// The payload as JSON.
  var payload: Bytes = []
  var notBefore: Instant?
  /// The event's line number on descriptor 4.
  var line = 0
}

/// The report that tells the cluster how an attempt ended.
struct EndReport: Hashable, Sendable {
  var execution: String
  var token: UInt64
  /// Nil if the attempt completed.
  var failure: Failure?
  /// The result as JSON, or empty if there is none.
  var result: Bytes = []
  var events: [EmittedEvent] = []
  var usage = AttemptUsage()
  /// The exit code of a completed attempt: 0 or one of the job's success exit codes.
  var exitCode: Int32 = 0
  var outputs: [Label] = []
  var followUps: [EnqueueRequest] = []

  struct Failure: Hashable, Sendable {
    var outcome: Outcome
    /// The error message, in one sentence.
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
  /// The progress report's line number on descriptor 4.
  var line = 0
}
