internal import Definitions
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
    case .noJobs:
      "secret '\(name)' is reserved for hooks, notifications and hosts, so jobs cannot use it"
    case .sharedWorker:
      """
      secret '\(name)' is admin-only, but this worker may also run the jobs of operators: run the job on \
      a worker whose only role is 'worker --module \(module)'
      """
    case .foreignFlow:
      """
      secret '\(name)' is admin-only, so the job cannot use it in a flow from outside the secret's \
      modules: run the job by itself
      """
    case .unsigned: "the route's secret changed during the request: send it again"
    }
  }
}
