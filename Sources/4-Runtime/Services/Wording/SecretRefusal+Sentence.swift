internal import StateMachine

extension SecretRefusal {
  var sentence: String {
    switch rule {
    case .keyChanged: "the encryption key for secrets changed during the request: try again"
    case .leaseNotHeld:
      "this session does not hold a lease on that execution with the given fencing token"
    case .notOfJob: "secret '\(name)' is not listed in the secrets of this execution's job"
    case .foreignModule where module.isEmpty:
      """
      secret '\(name)' is restricted to certain modules, but the job does not belong to a module
      """
    case .foreignModule:
      """
      secret '\(name)' is not available to module '\(module)': an admin can change which modules may \
      use the secret with 'clusterctl secret update'
      """
    case .noJobs: "secret '\(name)' is reserved for hooks and notifications, so jobs cannot use it"
    case .unsigned: "the route's secret changed during the request: send it again"
    }
  }
}
