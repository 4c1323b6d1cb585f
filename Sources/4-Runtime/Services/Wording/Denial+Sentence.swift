internal import Messages
internal import StateMachine

extension Denial {
  /// For example: `deleting a job requires the admin role, but night-shift may only manage jobs of
  /// module datacenter: ask an admin for access`.
  var sentence: String { "\(requirement), but \(principal) \(abilities): ask an admin for access" }

  private var requirement: String {
    let isRun = ["ExecuteJob", "Enqueue"].contains(method)
    if isRun, rights.isRunner, kind == .settings {
      return """
        overriding a job's hosts, queue, priority, start time or other settings requires the \
        operator role
        """
    }
    if method == "CancelExecution", rights.isRunner, kind == .settings {
      return "overriding the grace period requires the operator role"
    }
    let needsRole = "\(activity) requires the \(role.name) role"
    guard rights.has(role) else { return needsRole }
    if kind == .module, ["CreateJob", "UpdateJob", "ApplyJobs"].contains(method) {
      let module = name.isEmpty ? "any module" : "module '\(name.prefix(80))'"
      return """
        changing a job's program, placement, user or secrets, or weakening its isolation or masking, \
        requires permission to apply \(module)
        """
    }
    return switch (kind, name) {
    case (.settings, _): "\(needsRole) for the whole cluster"
    case (_, ""): "\(needsRole) for every \(kind.name) involved"
    default: "\(needsRole) for \(kind.name) '\(name.prefix(80))'"
    }
  }

  private var abilities: String {
    guard !rights.grants.isEmpty else { return "has no role" }
    let listed = rights.grants.prefix(3).map(\.ability).joined(separator: ", and ")
    return rights.grants.count > 3
      ? "has other permissions (such as to \(listed))" : "may only \(listed)"
  }

  /// Describes the call without naming its API method, which users of `clusterctl` and the console never
  /// see. Programs find the method in the error's metadata.
  private var activity: String {
    switch method {
    case "DeleteJob": "deleting a job"
    case "RunCommand": "running a one-off command"
    case "DeleteModule": "deleting a module"
    case "ApplyJobs" where role == .admin: "pruning jobs"
    case "ExecuteJob", "Enqueue", "EnqueueBatch", "TriggerSchedule": "running a job"
    case "CancelExecution": "cancelling this execution"
    case "CancelExecutions": "cancelling several executions at once"
    case "TraceEvent": "viewing causes and effects"
    case "UpdateJob", "RollbackJob": "changing a job"
    case "AcknowledgeIncident": "acknowledging this incident"
    case "CreateSilence", "DeleteSilence": "managing this silence"
    case "SaveSnapshot": "taking a backup"
    case "PublishEvents": "publishing events"
    case "CallHook": "calling this hook"
    case "asking for others": "checking another principal's access"
    case _ where role == .worker: "acting as a worker"
    case _ where role == .viewer: "viewing this information"
    case _ where method.contains("Secret"): "managing secrets"
    case _ where method.contains("Notice"): "managing notifications"
    default: "this action"
    }
  }
}

extension AccessGrant {
  /// Describes what the grant allows, such as `manage jobs of module datacenter`.
  fileprivate var ability: String {
    var text =
      switch role {
      case .admin: "administer jobs"
      case .operator: "manage jobs"
      case .runner: "run jobs"
      case .backup: "take backups"
      case .publisher: "publish events"
      case .worker: "run handlers"
      default: "view jobs"
      }
    for (words, list) in [("named", names), ("of module", modules), ("in queue", queues)]
    where !list.isEmpty {
      text += " \(words) \(list.prefix(4).joined(separator: " or "))\(list.count > 4 ? " …" : "")"
    }
    return text
  }
}
