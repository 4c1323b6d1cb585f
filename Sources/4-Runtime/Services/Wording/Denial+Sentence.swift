internal import Definitions
internal import Messages
internal import StateMachine

extension Denial {
  /// For example: `deleting a job requires the admin role, but night-shift may only manage jobs of
  /// module datacenter: ask an admin for access`.
  var sentence: String {
    teamSyncProblem
      ?? "\(rule.map(explanation) ?? requirement), but \(principal) \(abilities): ask an admin for access"
  }

  /// The team reads this, and can usually correct its file.
  private var teamSyncProblem: String? {
    let name = String(name.prefix(80))
    if rule == .otherOwner, let team = TeamName.team(ofOwner: name) {
      return """
        \(principal) may not sync the files of team '\(team)': an admin can allow that with 'clusterctl team \
        update \(team) --syncers \(principal)'
        """
    }
    guard method == "ApplyJobs", role == .syncer, kind == .job, !name.isEmpty,
      let team = rights.grants.first?.team, !team.isEmpty,
      rights.grants.allSatisfy({ $0.team == team })
    else { return nil }
    return switch rule {
    case .jobOutsideSet:
      "the name '\(name)' is taken by a job outside the files of team '\(team)': choose another name"
    case .stepOutsideSet:
      """
      team '\(team)' may not use job '\(name)': an admin can allow that with 'clusterctl team update \
      \(team) --job \(name)'
      """
    case nil: "job '\(name)' must be in a module of team '\(team)': remove its key 'module'"
    default: nil
    }
  }

  private var requirement: String {
    if let undeclaredValue {
      let value =
        undeclaredValue.isEmpty ? "a payload" : "the value '\(undeclaredValue.prefix(80))'"
      return "the job does not declare \(value), so setting it requires the operator role"
    }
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
    if method == "ApplyJobs", role == .admin, name.isEmpty {
      return "pruning or restoring jobs requires the syncer role for their owner, or the admin role"
    }
    let needsRole = "\(activity) requires the \(role.name) role"
    guard rights.has(role) else { return needsRole }
    if kind == .module, ["CreateJob", "UpdateJob", "ApplyJobs"].contains(method) {
      let more = name.isEmpty ? "" : ", target, configuration"
      let module = name.isEmpty ? "any module" : "module '\(name.prefix(80))'"
      return """
        changing how a job runs (its program, placement\(more), user, secrets, isolation or masking) \
        requires permission to apply \(module)
        """
    }
    return switch (kind, name) {
    case (.settings, _): "\(needsRole) for the whole cluster"
    case (_, ""): "\(needsRole) for every \(kind.name) involved"
    default: "\(needsRole) for \(kind.name) '\(name.prefix(80))'"
    }
  }

  private func explanation(of rule: Rule) -> String {
    let name = name.prefix(80)
    return switch rule {
    case .otherOwner where name.isEmpty: "applying jobs without an owner requires the operator role"
    case .otherOwner: "applying the jobs of owner '\(name)' requires the syncer role for that owner"
    case .jobOutsideSet:
      "job '\(name)' exists outside this set, so taking it over requires the admin role"
    case .stepOutsideSet:
      "a step that runs job '\(name)' from outside this set requires the operator role for it"
    case .moduleNotGranted:
      """
      syncing job '\(name)' requires a syncer role that names its module (clusterctl access grant \
      \(principal) syncer --owner \(rights.grants.first { $0.role == .syncer }?.owner ?? "OWNER") \
      --module MODULE)
      """
    case .furtherHost:
      """
      the job's placement does not include host '\(name)', so running it there requires permission to \
      change that placement
      """
    case .teamSecret:
      """
      managing secret '\(name)' requires the admin role, because a team manages only the secrets that \
      are named TEAM/NAME and limited to its own modules
      """
    case .approvedJob: "deleting a job that has an approval rule requires the admin role"
    case .ownerChange:
      "adding job '\(name)' to a synced set, or removing it, requires the admin role"
    case .adminOnlyModule:
      "module '\(name)' has an admin-only secret, so changing it or its jobs requires the admin role"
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
    case "ApplyJobs" where role != .admin: "applying jobs"
    case "ApplyJobs" where role == .admin, "UpdateJob" where role == .admin,
      "RollbackJob" where role == .admin, "ApplyModule" where role == .admin,
      "CreateJob" where role == .admin, "EnableModule" where role == .admin:
      "removing or weakening the approval rule of job '\(name.prefix(80))'"
    case "ApproveExecution", "RefuseExecution": "approving or rejecting this execution"
    case "ExecuteJob", "Enqueue", "EnqueueBatch", "TriggerSchedule": "running a job"
    case "CancelExecution": "cancelling this execution"
    case "CancelExecutions": "cancelling several executions at once"
    case "TraceEvent": "viewing causes and effects"
    case "RenameJob" where role == .admin: "a rename that affects an approval rule or a synced set"
    case "RenameJob": "changing the name in the job and in the flows that run it"
    case "UpdateJob", "RollbackJob": "changing a job"
    case "AcknowledgeIncident": "acknowledging this incident"
    case "CreateSilence", "DeleteSilence": "managing this silence"
    case "SaveSnapshot": "taking a backup"
    case "RecordSync": "recording a sync in the place of a team's syncer"
    case "CreateTeam", "UpdateTeam", "DeleteTeam": "managing teams"
    case "AssignHost": "giving a host to teams"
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
      case .syncer: "sync owner \(owner)'s jobs"
      case .approver: "approve runs of jobs"
      case .reporter: "report runs of jobs"
      case .backup: "take backups"
      case .publisher: "publish events"
      case .worker: "run handlers"
      default: "view jobs"
      }
    if !team.isEmpty, role != .syncer { text += " of team \(team)" }
    for (words, list) in [("named", names), ("of module", modules), ("in queue", queues)]
    where !list.isEmpty {
      text += " \(words) \(list.prefix(4).joined(separator: " or "))\(list.count > 4 ? " …" : "")"
    }
    return text
  }
}
