package import Definitions
import Messages
import Units

/// Keeps a secret from operators (decision 0073). Only admins define what runs in the secret's modules,
/// and the value goes only where nothing else runs.
extension StateMachine {
  /// Returns the modules with such a secret whose code, jobs or schedules the command changes.
  func adminOnlyItems(of kind: CommandKind, in scope: CommandScope) -> [CommandScope.Item] {
    switch kind {
    case .createJob, .updateJob, .rollbackJob, .applyJobs, .applyModule, .createSchedule,
      .updateSchedule, .deleteSchedule, .renameJob:
      adminOnlyItems(in: scope.items.map(\.target.module))
    case .deleteJob where hasTeams, .deleteModule where hasTeams:
      adminOnlyItems(
        in: scope.items.map(\.target.module).filter { access.teams.owner(of: $0) != nil })
    default: []
    }
  }

  func adminOnlyItems(in modules: [String]) -> [CommandScope.Item] {
    let reserved = Set(
      secrets.resources.all.filter(\.definition.adminOnly).flatMap(\.definition.modules))
    return modules.filter(reserved.contains).map {
      CommandScope.Item(
        kind: .module, name: $0, target: AccessTarget(module: $0), isLookedUp: false, role: .admin,
        rule: .adminOnlyModule)
    }
  }

  /// Returns nil if the secret does not exist.
  public func isAdminOnly(secret name: String) -> Bool? { secrets[name]?.definition.adminOnly }

  /// Throws if operators could read the secret from this execution, or from the worker that runs it.
  func checkAdminOnly(_ secret: Secret, for execution: Int32, worker: String) throws(Refusal) {
    guard secret.adminOnly, access.isOn else { return }
    func module(of slot: Int32) -> String {
      jobs[version: executions[slot].version].definition.module
    }
    guard access.rights(of: worker).servesOnly(secret.modules) else {
      throw .secret(SecretRefusal(.sharedWorker, secret.name, module: module(of: execution)))
    }
    // A flow passes variables and files to its parts.
    var part = execution
    while let parent = executions[part].options.flow?.parent, parent != .none {
      guard let slot = executions.slot(of: parent), secret.modules.contains(module(of: slot)) else {
        throw .secret(SecretRefusal(.foreignFlow, secret.name))
      }
      part = slot
    }
  }
}

extension SecretTable {
  /// Returns the only modules that a worker may serve if it runs a job of `module` that uses secrets, or
  /// nil if the module has no admin-only secret. O(secrets).
  func modules(allowedBeside module: String) -> [String]? {
    var allowed: [String]?
    for index in resources.all.indices where resources.all[index].definition.adminOnly {
      let secret = resources.all[index].definition
      guard !secret.noJobs, secret.modules.contains(module) else { continue }
      allowed = (allowed ?? secret.modules).filter(secret.modules.contains)
    }
    return allowed
  }
}

extension AccessRights {
  package func servesOnly(_ modules: [String]) -> Bool {
    grants.allSatisfy {
      !$0.role.covers(.worker) || !$0.modules.isEmpty && $0.modules.allSatisfy(modules.contains)
    }
  }
}
