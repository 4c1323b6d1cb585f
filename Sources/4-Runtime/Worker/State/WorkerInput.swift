import Masking
import Messages
import Sandbox
import Units

/// How far a launcher is with stopping an attempt.
enum StopStatus: Hashable, Sendable {
  /// The launcher is about to run, or its first `stop` has not ended yet.
  case pending
  case failing
  case done
}

/// An input that `WorkerState` reacts to.
enum WorkerInput: Hashable, Sendable {
  // From the server.
  case welcome(Welcome)
  case lease(Grant)
  case cancel(token: UInt64, reason: String, grace: TimeSpan?, isVoid: Bool)
  case results([ChangeResult])
  /// A quorum has confirmed the heartbeat with this number.
  case confirmed(beat: UInt64, machineVersion: UInt32 = 0)
  /// A quorum has confirmed the `keepAlive` that repeated this heartbeat.
  case keptAlive(beat: UInt64)
  /// The total bytes of the stream's TCP connection, and whether it has output waiting.
  case measured(acknowledged: UInt64, received: UInt64, isSending: Bool)
  /// An operator is draining this worker. The cluster grants no more leases, and attempts that are
  /// still running at `until` are interrupted. Nil keeps the previous deadline. The session stays
  /// open, so that the drain can be cancelled.
  case drained(until: Monotonic?)
  /// The stream has ended. `isExpired` is true if the server says that the session has expired.
  /// `refusal` is set if the server ended the stream because of a message from this worker.
  case closed(reason: String, isExpired: Bool, refusal: Refusal? = nil)

  // From this host.
  case report(SupervisorReport)
  case supervisorEnded
  /// A line for the log of an attempt that is about to start.
  case warning(token: UInt64, String)
  /// The masker for the output of an attempt that is about to start.
  case masking(token: UInt64, Masker)
  /// Executions to enqueue if the attempt completes.
  case followUps(token: UInt64, [EnqueueRequest])
  /// The isolation of an attempt that is about to start.
  case surroundings(token: UInt64, HostHint.Surroundings)
  /// The attempt cannot start with the values of its parameters, and must not be retried.
  case invalidParameters(token: UInt64, String)
  /// The attempt cannot run in the reused process that it was given, and its function was not called.
  case restart(token: UInt64)
  /// The attempt has not started, for the given reason, and the worker has ensured that it never will.
  case withdrawn(token: UInt64, String)
  /// The reason why this host cannot start attempts, or nil if it can again.
  case problem(String?)
  case launcherStop(token: UInt64, StopStatus)
  case bundleReady(String)
  /// `isFinal` is true if retrying would not help.
  case bundleFailed(String, message: String, isFinal: Bool)
  /// The worker must shut down. It accepts no new work, lets attempts run until the given time, and
  /// then closes its session.
  case drain(until: Monotonic)
  /// The time in `WorkerState.wakeUp` has been reached.
  case tick

  struct Welcome: Hashable, Sendable {
    var session: String
    var ttl: TimeSpan
    /// The tokens of the leases in `Hello` that this worker still holds.
    var stillHeld: Set<UInt64> = []
    var isDraining = false
  }

  struct ChangeResult: Hashable, Sendable {
    var sequence: UInt64
    /// Nil if the change was accepted.
    var refusal: Refusal?
  }

  struct Refusal: Hashable, Sendable {
    /// The gRPC status code.
    var code: UInt32
    var reason: String
    var message: String
    /// The path of the invalid field in the proto, such as `complete.events[3].payload`.
    var field = ""
    var retryAfter: TimeSpan?
  }
}
