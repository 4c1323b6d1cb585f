import Units

/// The result of the trial attempt of a node's own worker. A worker whose trial fails opens no session,
/// so only its node can report it.
public struct WorkerTrial: Sendable {
  /// The reason why the worker accepts no jobs, or nil if it accepts them.
  public var failure: String?
  /// The protections that the worker runs without because their trials timed out, each with the
  /// cause.
  public var timedOut: [String]

  public init(failure: String? = nil, timedOut: [String] = []) {
    (self.failure, self.timedOut) = (failure, timedOut)
  }
}

/// Tracks the trials of a node's own worker, and detects a trial that never finishes.
struct TrialWatch {
  /// The trials of the protections and the trial attempt together time out within two minutes. A
  /// supervisor that is stuck on a hung file system never even starts them.
  private static let patience = TimeSpan.minutes(3)

  private var latest = WorkerTrial()
  private var pendingSince: Monotonic?

  /// - Parameter result: nil when a supervisor starts.
  mutating func note(_ result: WorkerTrial?, at now: Monotonic) {
    latest = result ?? latest
    pendingSince = result == nil ? pendingSince ?? now : nil
  }

  func trial(at now: Monotonic) -> WorkerTrial {
    guard let pendingSince, now - pendingSince > TrialWatch.patience else { return latest }
    return WorkerTrial(
      failure: """
        its supervisor process did not finish starting within \(TrialWatch.patience.exactText); \
        check for a hung file system
        """)
  }
}

extension Node {
  public var trial: WorkerTrial { trialWatch.trial(at: Clock.monotonic) }

  /// Called by the code that starts the node's own worker: with nil when a supervisor starts, and
  /// then with the result of each trial attempt.
  public func noteTrial(_ result: WorkerTrial?) { trialWatch.note(result, at: Clock.monotonic) }
}
