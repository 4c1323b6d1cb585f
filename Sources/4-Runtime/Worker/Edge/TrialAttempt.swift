import Messages
import Sandbox
import Units

/// The reason why this host cannot start even an empty command.
public struct TrialFailure: Error, CustomStringConvertible {
  public let description: String

  init(_ cause: String) {
    description = "no job can run on \(HostFiles.hostName) because a trial attempt failed: \(cause)"
  }
}

/// An empty command that a worker runs before it accepts any work, with the same user, isolation
/// and control groups as jobs. Without this check, a host that cannot start jobs would accept and
/// fail all of them. The trial is repeated when an attempt is slow to start (see `StartWatch`).
struct TrialAttempt: Sendable {
  /// The trial's attempt number. It cannot collide with others, because tokens count up from 1 and
  /// compilations count down from the maximum.
  static let number: UInt64 = 1 << 63
  static let timeout = TimeSpan.minutes(1)

  private var start: HandlerStart
  private var output: Bytes = []

  /// Returns nil on a host without a shell, which can only run programs. Blocks on disk I/O.
  init?(_ rules: WorkerRules, in scratch: ScratchSpace) throws {
    guard HostFiles.isFile("/bin/sh") else { return nil }
    start = HandlerStart(
      attempt: TrialAttempt.number, arguments: ["/bin/sh", "-c", ":"], environment: [],
      directory: "/",
      scratch: try scratch.make(TrialAttempt.number),
      deadline: BootClock.now + TrialAttempt.timeout,
      grace: .zero)
    try HostFiles.write(
      [0], to: scratch.directory(of: TrialAttempt.number) + "/payload", mode: 0o600)
    start.user = try rules.user(of: Launch())
    start.sandbox = try rules.sandbox(of: Lease())
    (start.isCommand, start.ignoresLease) = (true, true)
    start.limits.output = .kibibytes(1)
  }

  var command: SupervisorCommand { .start(start) }

  /// Returns the result once the trial has ended. Ignores reports about other attempts.
  mutating func receive(_ report: SupervisorReport) -> Result<Void, TrialFailure>? {
    switch report {
    case .output(TrialAttempt.number, _, _, _, let bytes): output += bytes
    case .refused(TrialAttempt.number, let message): return .failure(TrialFailure(message))
    case .ended(let exit) where exit.attempt == TrialAttempt.number:
      if exit.reason == .exited, exit.exitCode == 0 { return .success(()) }
      let end =
        exit.reason == .timedOut
        ? "timed out after \(TrialAttempt.timeout)"
        : exit.signal == 0
          ? "failed with exit code \(exit.exitCode)" : "was killed by signal \(exit.signal)"
      let lines = String(decoding: output, as: UTF8.self).split(separator: "\n")
      return .failure(TrialFailure((["/bin/sh \(end)"] + lines).joined(separator: "; ")))
    default: break
    }
    return nil
  }
}
