import Masking
import Sandbox
import Units

/// Everything that `WorkerState` reacts to.
enum WorkerInput: Hashable, Sendable {
  // From the server.
  case welcome(Welcome)
  case lease(Grant)
  case cancel(token: UInt64, reason: String, grace: TimeSpan?, isVoid: Bool)
  case results([ChangeResult])
  /// A quorum has confirmed the beat with that number.
  case confirmed(beat: UInt64)
  case redirect(address: String)
  /// An operator drains this worker: the cluster grants nothing more, and attempts that still run
  /// at `until` are interrupted. Nil keeps the previous deadline. The session stays, so that the
  /// drain can be cancelled.
  case drained(until: Monotonic?)
  /// The stream has ended. `isExpired`: the server says that the session has expired. `refusal`:
  /// the server ended the stream because of something that this worker sent.
  case closed(reason: String, isExpired: Bool, refusal: Refusal? = nil)

  // From this host.
  case report(SupervisorReport)
  case supervisorEnded
  /// A line for the log of an attempt that is about to start.
  case warning(token: UInt64, String)
  /// What to hide in the output of an attempt that is about to start.
  case masking(token: UInt64, Masker)
  /// How an attempt that is about to start is isolated.
  case surroundings(token: UInt64, HostHint.Surroundings)
  case bundleReady(String)
  /// `isFinal`: trying again would not help.
  case bundleFailed(String, message: String, isFinal: Bool)
  /// This worker has to end: it takes nothing new, lets attempts run until then, and closes.
  case drain(until: Monotonic)
  /// `WorkerState.wakeUp` has come.
  case tick

  struct Welcome: Hashable, Sendable {
    var session: String
    var ttl: TimeSpan
    /// Tokens of the leases in `Hello` that this worker still holds.
    var stillHeld: Set<UInt64> = []
    var lastAnswered: UInt64 = 0
    /// How many bytes of logs may be in flight; zero: the default.
    var logBudget: UInt64 = 0
    var isDraining = false
  }

  struct ChangeResult: Hashable, Sendable {
    var sequence: UInt64
    /// Nil is success.
    var refusal: Refusal?
  }

  struct Refusal: Hashable, Sendable {
    /// The gRPC status code.
    var code: UInt32
    var reason: String
    var message: String
    /// The field that is wrong, in the names of the proto: `complete.events[3].payload`.
    var field = ""
    var retryAfter: TimeSpan?
  }
}
