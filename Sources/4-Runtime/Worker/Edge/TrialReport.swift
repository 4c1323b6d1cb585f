import Sandbox

/// The results of a worker's trial attempt on its host.
public struct TrialReport: Hashable, Sendable {
  /// The reason why the worker accepts no jobs, or nil if the trial attempt succeeded.
  public let failure: String?
  /// The protections that are disabled because their checks timed out, each with the cause. The
  /// host may well support them, but they are checked again only when the supervisor restarts.
  public let timedOut: [String]

  /// - Parameter ready: the supervisor's first report.
  init(_ result: Result<Void, any Error>, _ ready: SupervisorReport) {
    failure = if case .failure(let error) = result { "\(error)" } else { nil }
    let unenforced = if case .ready(_, let texts, _) = ready { texts } else { [String]() }
    timedOut = unenforced.filter { $0.contains(SupervisorReport.startTimeout) }
  }
}
