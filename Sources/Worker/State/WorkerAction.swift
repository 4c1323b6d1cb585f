import Messages
import Sandbox
import Units

/// Everything that `WorkerState` wants done, in order. No action waits for another unless it says
/// so.
enum WorkerAction: Hashable, Sendable {
  /// Open a stream, and close any other. Later messages go to the new one.
  case connect
  /// Give up the stream, and use another address next time.
  case disconnect
  /// Prefer this address for calls from now on.
  case prefer(String)
  case send(WorkerMessage)
  /// Answered by `bundleReady` or `bundleFailed`.
  case fetch(bundle: String)
  /// Prepare the attempt and hand it to the supervisor. Reports answer this; `refused` also reports
  /// that the attempt could not be prepared.
  case start(Grant, deadline: Monotonic)
  case command(SupervisorCommand)
  /// Nothing of the attempt runs any more: delete its directory.
  case clear(token: UInt64)
  /// Start another supervisor. Its first report, `ready`, says that nothing of the old one runs.
  case restartSupervisor
  /// Log a line for the operator.
  case note(String)
  /// Like `note`, about the attempt with that token.
  case noteAttempt(UInt64, String)
  /// Log what the operator has to mend.
  case warn(String)
  /// The drain is over: nothing runs, and everything is answered or out of time.
  case finish
}

/// One message to the server: a body, and the fields that every message has.
struct WorkerMessage: Hashable, Sendable {
  /// For a change, the number that its result names. For a beat, its number in a separate count.
  var sequence: UInt64
  /// Number of the last grant received.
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

/// A change of state at the server. It is sent again after each reconnect until its result arrives.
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
