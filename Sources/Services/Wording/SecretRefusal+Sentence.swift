internal import StateMachine

extension SecretRefusal {
  var sentence: String {
    switch rule {
    case .keyChanged: "the key of the secrets was changed meanwhile: try again"
    case .leaseNotHeld: "this session holds no lease with this execution and token"
    case .notOfJob: "the execution's job does not name the secret '\(name)'"
    case .foreignModule where module.isEmpty:
      "the secret '\(name)' is only for certain modules, and the job is in none"
    case .foreignModule:
      "the secret '\(name)' is not for the module '\(module)': an admin sets its modules with "
        + "'clusterctl secret update'"
    case .noJobs: "the secret '\(name)' is for hooks and notices, and no job gets it"
    case .unsigned: "the route's secret was changed during the call: send it again"
    }
  }
}
