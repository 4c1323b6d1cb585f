public import Definitions
public import Messages

/// Decides in apply whether a principal may make a change. A check on the leader alone would race
/// with earlier commands that move the record or revoke the right.
extension StateMachine {
  /// Checks permission, and returns the audit event to record if the command changes anything.
  package func authorize(_ command: Invocation) throws(Refusal) -> AuditRecord? {
    do {
      return try checkRights(for: command)
    } catch {
      // A request may refer to a record by its ID, and must not learn the name of another team's.
      guard hasTeams, case .denied(var denial) = error, [.job, .secret].contains(denial.kind),
        !denial.name.isEmpty, case let body = command.item.body,
        !body.indices.contains(where: { body[$0...].starts(with: denial.name.utf8) }),
        denial.kind == .secret || !denial.rights.has(.viewer, over: target(ofJob: denial.name))
      else { throw error }
      denial.name = "…"
      throw .denied(denial)
    }
  }

  private func checkRights(for command: Invocation) throws(Refusal) -> AuditRecord? {
    // Commands that nodes propose on their own have no principal.
    guard let method = command.kind.method, !command.item.principal.isEmpty else { return nil }
    let principal = command.principal
    let rights = access.rights(of: principal)
    if command.kind == .applyJobs, try isReadOnlyCheck(command, rights) {
      try checkAsSyncers(command)
      return nil
    }
    // A principal without a binding may still sign in, and see that it has no rights.
    let isOpen = method.role == .anyone && principal != BuiltInPrincipal.anonymous
    let isRunner = rights.isRunner && command.kind.admitsRunners
    guard
      isOpen || isRunner || rights.has(method.role)
        || Access.Role.specialist(for: method.name).map(rights.has) == true
        || rights.operatesTeam && Access.Role.isOpenToTeams(method.name)
    else {
      throw .denied(Denial(principal, rights, method: method.name, needs: method.role))
    }
    var scope = try scope(of: command)
    let adminOnly = adminOnlyItems(of: command.kind, in: scope)
    var isPermitted = isRunner ? try permitsRunner(command, in: scope, method.name) : false
    if command.kind == .applyJobs { isPermitted = try permitsSyncer(command, in: &scope) }
    if !isPermitted {
      if !rights.hasEverywhere(method.role) {
        scope = scope.adding(try flowScope(of: command, beside: scope).items)
      }
      try check(scope, for: principal, method)
      if confinesRoles {
        try check(confinement(of: command, within: scope), for: principal, method)
      }
    }
    if !adminOnly.isEmpty { try check(CommandScope(adminOnly), for: principal, method) }
    guard let subject = scope.subject else { return nil }
    var record = AuditRecord(
      principal: principal, origin: command.origin, method: method.name, subject: subject)
    record.note = try auditNote(of: command)
    return record
  }

  package func check(
    _ scope: CommandScope, for principal: String, _ method: (name: String, role: Access.Role)
  ) throws(Refusal) {
    let rights = access.rights(of: principal)
    for item in scope.items {
      let role = item.role ?? method.role
      if rights.has(role, over: item.target) { continue }
      if item.isOpenToTeam, rights.operatesTeam(of: item.target) { continue }
      if item.isLookedUp, item.target == .cluster || !rights.has(.viewer, over: item.target) {
        throw .notFound(item.kind, name: item.name)
      }
      throw .denied(
        Denial(
          principal, rights, method: method.name, needs: role, for: item.kind, named: item.name,
          rule: item.rule))
    }
  }

  /// Returns the grant that lets a team's operator call a method that is open to teams. An empty name
  /// stands for any record. Used by `CheckAccess`.
  public func teamGrant(of rights: AccessRights, method: String, named name: String) -> AccessGrant?
  {
    let item: CommandScope.Item =
      switch method {
      case "DeleteJob": removing(jobs.slot(nameOrID: name).map { [$0] } ?? [], item(job: name))
      case "DeleteModule": scope(deletingModule: name).items[0]
      case "CreatePool", "UpdatePool", "DeletePool": scope(pool: name).items[0]
      default: scope(secret: name).items[0]
      }
    return rights.grants.first {
      $0.role == .operator && !$0.team.isEmpty
        && (name.isEmpty || item.isOpenToTeam && $0.covers(item.target))
    }
  }

  /// Returns the grant that gives a role over one record. Used by `CheckAccess`.
  public func grant(
    of rights: AccessRights, _ role: Access.Role, for kind: Refusal.ResourceKind, named name: String
  ) -> AccessGrant? {
    switch kind {
    case .job:
      let isNew = jobs.slot(nameOrID: name) == nil
      if role == .syncer, !isNew, !syncs(rights, job: name) { return nil }
      return rights.grant(role, over: isNew ? AccessTarget(name: name) : target(ofJob: name))
    case .queue where role == .worker: return rights.grant(serving: name)
    case .queue: return rights.grant(role, over: AccessTarget(queue: name))
    case .module: return rights.grant(role, over: AccessTarget(module: name))
    case .event: return rights.grant(role, over: AccessTarget(name: name))
    case .eventType:
      let items = scope(eventType: name).items
      return rights.grant(role, over: items[role == .viewer ? 0 : items.count - 1].target)
    case .consumer:
      guard role != .viewer, consumers.resources.index(nameOrID: name) != nil else {
        return rights.grant(role, over: AccessTarget(name: name))
      }
      let grants = scope(consumer: name).items.map {
        rights.grant($0.role ?? role, over: $0.target)
      }
      return grants.contains(nil) ? nil : grants[0]
    case .incident:
      let items = scope(of: AcknowledgeIncidentRequest(incident: name)).items
      return rights.grant(role, over: items[0].target)
    case .route:
      let module = name.prefix { $0 != "/" }
      let call = CallHookRequest(
        module: String(module), route: String(name[module.endIndex...].dropFirst()))
      return scope(of: call).items.first.flatMap { rights.grant($0.role ?? role, over: $0.target) }
    default: return rights.grant(role, over: .cluster)
    }
  }
}
