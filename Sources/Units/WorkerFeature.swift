/// What a job may need of a worker beside a runtime. The raw values are those of
/// `Capabilities.features`.
public enum WorkerFeature: String, Hashable, Sendable, CaseIterable {
  case commands
  /// It sets the environment, the directory and the user that a job names.
  case launch
  case secrets
  case masking
  case sandbox
  /// It can leave a job's background processes running after the attempt.
  case keepBackground = "keep-background"
  case successExitCodes = "success-exit-codes"

  // Limits that its host enforces.
  case memory
  case processes
  case cpu
  case scratch
}
