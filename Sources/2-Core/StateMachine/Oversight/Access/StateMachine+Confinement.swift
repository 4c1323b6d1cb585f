import Definitions
import Messages
import Units

/// Implements the `confine_roles` setting. A module may use the events and the queue that are named
/// after it, and those that its stored manifest names. Using any other event or queue requires a
/// right over that event or queue. A team's modules have the team's boundary instead.
extension StateMachine {
  /// In a cluster with teams, the other narrowed roles are confined too.
  var confinesRoles: Bool { (settings.confineRoles != 0 || hasTeams) && access.isOn }

  /// Returns the additional scope that a command needs after its principal has passed the check of
  /// `scope`.
  func confinement(
    of command: Invocation, within scope: CommandScope, as role: Access.Role = .operator
  ) throws(Refusal)
    -> CommandScope
  {
    let rights = access.rights(of: command.principal)
    guard !rights.hasEverywhere(.operator) else { return CommandScope([]) }
    var targets = scope.items.filter { $0.kind == .job || $0.kind == .queue }.map(\.target)
    var items: [Item] = []
    if command.kind == .applyModule {
      let manifest = try manifest(of: command.request() as ApplyModuleRequest)
      targets += (manifest.handlers.map(\.definition) + manifest.subscriptions.map(\.definition))
        .map {
          AccessTarget(module: manifest.name, queue: $0.queue, name: $0.name)
        }
      for handler in manifest.handlers where version.follows(settled: .teams) {
        targets += handler.schedules.filter { !$0.queue.isEmpty }.map {
          AccessTarget(module: manifest.name, queue: $0.queue, name: handler.definition.name)
        }
      }
      if access.teams.owner(of: manifest.name) == nil { items = eventItems(of: manifest) }
    }
    return CommandScope(
      items + targets.filter { !$0.name.isEmpty }.flatMap { self.items(placing: $0, rights, role) })
  }

  /// Returns the items needed to place a job or an execution in a module or a queue.
  private func items(placing job: AccessTarget, _ rights: AccessRights, _ role: Access.Role)
    -> [Item]
  {
    let present = target(ofJob: job.name)
    guard job != present else { return [] }
    // If a grant covers the job and lists modules or queues, it already names the job's module or
    // queue.
    let grants = rights.grants.filter { $0.role.covers(role) && $0.covers(job) }
    var items: [Item] = []
    if !job.module.isEmpty, job.module != present.module, grants.allSatisfy(\.modules.isEmpty) {
      items.append(.changing(module: job.module))
    }
    if ![present.queue, job.module, JobDefinition().queue].contains(job.queue),
      grants.allSatisfy(\.queues.isEmpty), access.teams.owner(of: job.module) == nil,
      case let stored = storedModule(job.module),
      !stored.definitions.contains(where: { $0.queue == job.queue }),
      !version.follows(settled: .teams)
        || !stored.handlers.contains(where: { $0.schedules.contains { $0.queue == job.queue } })
    {
      items.append(item(queue: job.queue))
    }
    return items
  }

  /// Returns the rights that new listeners need. A module's listeners need none for its own events.
  func eventItems(listeningTo patterns: [String], in module: String) -> [CommandScope.Item] {
    guard access.teams.owner(of: module) == nil else { return [] }
    return patterns.map { item(reading: $0, selectsRuntime: true) }
      .filter { $0.target == .cluster || !$0.name.isEvent(ofModule: module) }
  }

  private func eventItems(of manifest: Manifest) -> [Item] {
    let old = storedModule(manifest.name)
    let known = old.subscriptions + old.handlers.compactMap(\.subscription)
    let heard = (manifest.subscriptions + manifest.handlers.compactMap(\.subscription)).filter {
      new in
      !known.contains {
        $0.pattern == new.pattern
          && ($0.options.predicate.isEmpty
            || $0.options.predicate.utf8.elementsEqual(new.options.predicate.utf8))
      }
    }
    let emitted = (manifest.emitters.map(\.key) + manifest.routes.map(\.event)).filter {
      !old.publishes($0)
    }
    return eventItems(listeningTo: heard.map(\.pattern), in: manifest.name)
      + emitted.filter { !$0.isEvent(ofModule: manifest.name) }.map {
        Item(
          kind: .event, name: $0, target: AccessTarget(name: $0), isLookedUp: false,
          role: .publisher)
      }
  }

  /// Checks the events that an execution emits. A job without a module runs its worker's code, so
  /// the worker's rights apply.
  func checkEmitted(_ events: [NewEvent], by execution: LiveExecution, in session: RecordID)
    throws(Refusal)
  {
    guard !events.isEmpty else { return }
    try checkEffects(of: events, by: execution)
    guard confinesRoles, let position = sessions.index(of: session) else { return }
    let name = jobs[version: execution.version].definition.module
    let (module, rights) = (storedModule(name), access.rights(of: sessions[position].principal))
    guard access.teams.owner(of: name) == nil else { return }
    // Without the setting, existing jobs may still emit every event that belongs to no team.
    for (index, event) in events.enumerated()
    where settings.confineRoles != 0 || name.isEmpty && access.teams.owner(of: event.name) != nil {
      let isAllowed =
        name.isEmpty
        ? rights.hasEverywhere(.worker)
          || rights.has(.publisher, over: AccessTarget(name: event.name))
        : event.name.isEvent(ofModule: name) || module.publishes(event.name)
      guard isAllowed else { throw .foreignEvent("events[\(index)].name", name: event.name) }
    }
  }

  private func storedModule(_ name: String) -> ModuleState {
    modules.index(ofName: name).map { modules.modules[$0] } ?? ModuleState()
  }
}

extension ModuleState {
  fileprivate func publishes(_ event: String) -> Bool {
    emitters.contains { $0.key == event } || routes.contains { $0.event == event }
  }
}

extension Manifest.Handler {
  /// The job as a listener, if it has an `event`.
  fileprivate var subscription: Manifest.Subscription? {
    guard let listener = definition.policy.listener?.value else { return nil }
    var subscription = Manifest.Subscription(pattern: listener.pattern, definition: definition)
    subscription.options = listener.options
    return subscription
  }
}

extension String {
  fileprivate func isEvent(ofModule name: String) -> Bool { utf8.starts(with: "\(name).".utf8) }
}
