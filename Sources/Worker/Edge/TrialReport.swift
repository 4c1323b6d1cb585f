import Sandbox

/// What a worker has found out about its host by the end of a trial attempt.
public struct TrialReport: Hashable, Sendable {
  /// Why the worker takes no jobs; nil if the trial attempt succeeded.
  public let failure: String?
  /// The protections that the worker does without because their trials timed out, each with the cause.
  /// The host may well support them, but they are tried again only when the supervisor restarts.
  public let timedOut: [String]

  /// - Parameter ready: the report with which the supervisor started.
  init(_ result: Result<Void, any Error>, _ ready: SupervisorReport) {
    failure = if case .failure(let error) = result { "\(error)" } else { nil }
    let unenforced = if case .ready(_, let texts, _) = ready { texts } else { [String]() }
    timedOut = unenforced.filter { $0.contains(SupervisorReport.startTimeout) }
  }
}
