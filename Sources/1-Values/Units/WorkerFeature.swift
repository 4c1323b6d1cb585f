/// A feature other than a runtime that a job may require of a worker. The raw values are those of
/// `Capabilities.features`.
public enum WorkerFeature: String, Hashable, Sendable, CaseIterable {
  case commands
  /// The worker sets the environment, the directory and the user that a job specifies.
  case launch
  case secrets
  case masking
  case sandbox
  /// The worker can leave a job's background processes running after the attempt.
  case keepBackground = "keep-background"
  case successExitCodes = "success-exit-codes"
  /// The worker validates the values of a job's parameters, and sets their variables.
  case parameters
  /// The worker reports what a step writes to `$CARILLON_OUTPUT`.
  case outputs
  /// The worker can keep a function's process for the job's next attempts.
  case reuse
  /// The worker can keep a directory that the parts of a run share.
  case workspace
  /// The worker validates `Launch.inherited_values`. The leader does so for other workers.
  case inheritedValues = "inherited-values"

  // The resource limits that the worker's host enforces.
  case memory
  case processes
  case cpu
  case scratch

  /// Only a worker that supervises its attempts can limit their scratch space. It enforces all other
  /// limits too, if only by sampling.
  public static let allLimits = scratch

  /// Entries that restrict a worker, and that no job requires.
  public static let (launchersOnly, leaving) = ("launchers-only", "leaving")
}
