import Messages
import Sandbox
import Units

/// An action that `WorkerState` requests. Actions are performed in order, and none waits for
/// another unless its description says so.
enum WorkerAction: Hashable, Sendable {
  /// Open a new stream and close the current one. Later messages go to the new stream.
  case connect
  /// Abandon the stream, and use another address next time.
  case disconnect
  case send(WorkerMessage)
  /// Read the counters of the stream's connection. The result arrives as `measured`.
  case measure
  /// Repeat a heartbeat on a connection without transfers. A confirmation arrives as `keptAlive`.
  case keepAlive(KeepAliveRequest, beat: UInt64, timeout: TimeSpan)
  /// Fetch a bundle. The result arrives as `bundleReady` or `bundleFailed`.
  case fetch(bundle: String)
  /// Prepare the attempt and hand it to the supervisor. The results arrive as supervisor reports,
  /// and `refused` also covers an attempt that could not be prepared.
  case start(Grant, deadline: Monotonic)
  case command(SupervisorCommand)
  /// Delete the directory of an attempt that has no running processes left.
  case clear(token: UInt64)
  /// Start a new supervisor. Its first report, `ready`, confirms that no process of the old
  /// supervisor is running.
  case restartSupervisor
  /// Log a line for the operator.
  case note(String)
  /// Log a line about the attempt with this token.
  case noteAttempt(UInt64, String)
  /// Log a problem that the operator must fix.
  case warn(String)
  /// The drain is complete: nothing is running, and every change has been acknowledged or has timed
  /// out.
  case finish
}

/// One message to the server: a body, and the fields that every message has.
struct WorkerMessage: Hashable, Sendable {
  /// For a change, the number by which its result refers to it. Heartbeats are numbered separately.
  var sequence: UInt64
  /// The number of the last grant received.
  var lastGrant: UInt64
  var body: Body

  enum Body: Hashable, Sendable {
    case hello(session: String, held: [HeldLease], unanswered: [UInt64])
    case credit(UInt32)
    case beat([HeldLease])
    case change(Change)
    case goodbye
  }
}

/// A state change to apply on the server. It is resent after each reconnect until its result
/// arrives.
enum Change: Hashable, Sendable {
  case end(EndReport)
  case log(LogPart)
  case progress(execution: String, token: UInt64, Progress)

  var token: UInt64 {
    switch self {
    case .end(let endReport): endReport.token
    case .log(let part): part.token
    case .progress(_, let token, _): token
    }
  }

  var isEnd: Bool { if case .end = self { true } else { false } }
}
