package import Definitions
public import Messages
package import Units

extension StateMachine {
  static let maxModules = 1_000

  package func moduleIndex(_ text: String) throws(Refusal) -> Int {
    guard let index = modules.index(nameOrID: text) else { throw .notFound(.module, name: text) }
    return index
  }

  package func expect(_ version: UInt64, ofModule index: Int) throws(Refusal) {
    let module = modules.modules[index]
    guard version == 0 || version == module.number else {
      throw .versionMismatch(.module, name: module.name, has: module.number, expected: version)
    }
  }

  /// Applies a manifest and its bundle. If the module is enabled, this entry also switches its
  /// jobs, schedules and listeners: running executions finish on the old version, waiting ones
  /// start on the new one.
  mutating func applyModule(
    _ request: ApplyModuleRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let manifest = try manifest(of: request)
    let hash = try bundle(request.bundle, isDryRun: request.validateOnly)
    let known = modules.index(ofName: manifest.name)
    if let known {
      try expect(request.expectedVersion, ofModule: known)
    } else if request.expectedVersion != 0 {
      throw .notFound(.module, name: manifest.name)
    }
    guard known != nil || modules.modules.count < StateMachine.maxModules else {
      throw .quota(.module, count: modules.modules.count)
    }
    var module = known.map { modules.modules[$0] } ?? ModuleState()
    let old = module
    module.apply(manifest, bundle: hash, bytes: request.manifest)
    module.scripts = try StateMachine.scripts(of: request)
    let enables = request.enable || module.isEnabled
    if enables { try checkRegistration(of: module) }
    let isSame =
      known != nil && old.manifest == module.manifest && old.bundle == module.bundle
      && old.scripts == module.scripts && enables == old.isEnabled
      && (!enables || hasJobs(of: module) || !version.follows(settled: .suspendedJobs))
    module.isEnabled = enables
    let plan = isSame ? ModulePlan() : planRegistration(of: module, since: old)
    try checkLimits(of: plan, isEnabled: enables)
    for item in plan.items {
      try checkNothingIsOwed(
        by: item.removedSchedules, ofJob: item.slot, adding: item.schedules.map(\.name))
    }
    try checkSteps(of: module.definitions, without: old.definitions.map(\.name))
    try checkEventTypes(of: module)
    for (index, item) in plan.items.enumerated() {
      guard let slot = item.slot else { continue }
      let path =
        item.subscription == nil
        ? "jobs/handlers/\(index)" : "events/listeners/\(index - module.handlers.count)"
      try checkKeptKeys(in: item.definition, replacing: slot, "manifest/capabilities/\(path)")
    }
    // A disabled module has no registered jobs, so there are no changes to report.
    let changes = (enables ? plan.changes : []) + changesOfAttachedJobs(of: module)
    var warnings = warnings(
      .removal(
        of: plan.omitted.map(\.slot), beside: module.definitions.map(\.name),
        principal: command.principal), output)
    for item in plan.items {
      guard let slot = item.slot else { continue }
      warnings += self.warnings(.keys(of: slot, changingTo: item.definition.message), output)
    }
    if request.validateOnly {
      return answer(.appliedModule(module, changes: changes, warnings: warnings), &output)
    }
    if !isSame {
      if known == nil {
        module.id = entry.nextID()
        module.created = time
        module.creator = command.principal
        module.number = 0
        modules.modules.append(module)
      }
      module.number += 1
      module.updated = time
      if enables { module.disableRecord = nil }
      if old.manifest != module.manifest || old.bundle != module.bundle {
        if known != nil { keep(old, in: &module, &output) }
        module.applied = time
        module.appliedBy = command.principal
      }
      register(plan, &module, principal: command.principal, &output)
      for slot in plan.items.compactMap(\.slot) { noteKeysStated(of: slot, &output) }
      put(module, &output)
      declareEventTypes(of: module, since: old, &output)
      announceModule("module.applied", module, command.principal, &output)
      for bundle in old.bundles where !module.bundles.contains(bundle) {
        dropBundle(bundle, &output)
      }
    }
    updateAttachedJobs(of: module, &output)
    return answer(.appliedModule(module, changes: changes, warnings: warnings), &output)
  }

  /// The maximum number of scripts in one bundle that have the file extension of a function
  /// handler.
  public static let maxScripts = 1_000

  private static func scripts(of request: ApplyModuleRequest) throws(Refusal) -> [String]? {
    guard let scripts = request.functions?.scripts else { return nil }
    guard scripts.count <= maxScripts else {
      throw .tooMany("functions.scripts", count: scripts.count, maximum: maxScripts)
    }
    for (index, path) in scripts.enumerated() {
      try Bounds.check(text: path, "functions.scripts[\(index)]", 1_024)
    }
    return scripts
  }

  /// Returns the name of the module in a request and the jobs of its manifest, or nil if the
  /// manifest is invalid.
  public func handlers(
    declaredBy request: ApplyModuleRequest
  ) -> (module: String, handlers: [(job: String, handler: String)])? {
    guard let manifest = try? manifest(of: request) else { return nil }
    let definitions = manifest.handlers.map(\.definition) + manifest.subscriptions.map(\.definition)
    return (manifest.name, definitions.map { ($0.name, $0.handler) })
  }

  /// Returns whether all jobs of the module exist. A manually deleted job does not count, even
  /// while it has live executions.
  private func hasJobs(of module: ModuleState) -> Bool {
    module.definitions.allSatisfy { definition in
      jobs.slot(named: definition.name).map { !jobs[job: $0].isDeleting } ?? false
    }
  }

  /// Returns the hash of the named bundle, or zero if none is named. The bundle must be complete,
  /// except in a dry run, which may precede the upload.
  private func bundle(_ text: String, isDryRun: Bool) throws(Refusal) -> ContentHash {
    if text.isEmpty { return .zero }
    guard let hash = ContentHash(text: text) else {
      throw .badHash("bundle")
    }
    if isDryRun { return hash }
    guard let index = modules.bundle(hash) else {
      throw .bundleUnknown(hash)
    }
    guard modules.bundles[index].isComplete else {
      throw .bundleIncomplete(hash, received: modules.bundles[index].size)
    }
    return hash
  }

  /// Checks that the names of a module's jobs are free or already belong to it, and that the entry
  /// and the job quota have capacity for them.
  private func checkRegistration(of module: ModuleState) throws(Refusal) {
    for definition in module.definitions {
      guard let slot = jobs.slot(named: definition.name), !jobs[job: slot].isHidden else {
        continue
      }
      guard jobs[job: slot].isDeclared(by: module.id) else {
        throw .foreignJob(definition.name)
      }
      guard jobs[job: slot].deletion.allowsRetries else {
        throw .keptWhileLive(job: definition.name, id: jobs[job: slot].id)
      }
    }
    let records = (module.definitions.count + module.jobs.count) * 2 * recordsPerJobChange
    guard entry.room >= StateMachine.margin + records else {
      throw .entryFull
    }
    guard jobs.count + module.definitions.count <= Int(settings.jobs) + module.jobs.count else {
      throw .quota(.job, count: jobs.count)
    }
  }

  mutating func enableModule(
    _ request: EnableModuleRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try setModuleEnabled(request.module, request.expectedVersion, nil, command, &output)
  }

  mutating func disableModule(
    _ request: DisableModuleRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try Bounds.check(text: request.note, "note")
    let disableRecord = DisableRecord(
      author: command.principal, note: request.note, since: time,
      isPermanent: try checkedPermanence(request.permanent))
    return try setModuleEnabled(
      request.module, request.expectedVersion, disableRecord, command, &output)
  }

  /// - Parameter disableRecord: who disables the module, or nil to enable it.
  private mutating func setModuleEnabled(
    _ name: String, _ expected: UInt64, _ disableRecord: DisableRecord?, _ command: Invocation,
    _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try moduleIndex(name)
    try expect(expected, ofModule: index)
    var module = modules.modules[index]
    var changes: [ApplyModuleResponse.Change] = []
    let isEnabled = disableRecord == nil
    if module.isEnabled != isEnabled {
      if isEnabled { try checkRegistration(of: module) }
      module.number += 1
      module.updated = time
      module.disableRecord = disableRecord
      if isEnabled {
        let plan = planRegistration(of: module, since: module)
        try checkLimits(of: plan, isEnabled: true)
        changes = plan.changes
        module.isEnabled = true
        register(plan, &module, principal: command.principal, &output)
      } else if version.follows(settled: .suspendedJobs) {
        changes = suspendJobs(of: &module, &output)
      } else {
        orphan(module.jobs, principal: command.principal, &output)
        (module.jobs, module.listeners, module.isEnabled) = ([], [], false)
      }
      put(module, &output)
      announceModule(
        isEnabled ? "module.enabled" : "module.disabled", module, command.principal, &output)
    } else if disableRecord?.isPermanent == true, module.disableRecord?.isPermanent != true {
      module.disableRecord = module.disableRecord ?? disableRecord
      module.disableRecord?.isPermanent = true
      put(module, &output)
    }
    noteStop(isPermanent: disableRecord?.isPermanent == true, &output)
    changes += changesOfAttachedJobs(of: module)
    updateAttachedJobs(of: module, &output)
    return answer(.switchedModule(module, changes: changes), &output)
  }

  mutating func deleteModule(
    _ request: DeleteModuleRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try moduleIndex(request.module)
    try expect(request.expectedVersion, ofModule: index)
    let module = modules.modules[index]
    guard !module.isEnabled else {
      throw .moduleEnabled(module.name)
    }
    if !request.validateOnly {
      try deleteJobs(of: module, principal: command.principal, &output)
      modules.modules.remove(at: index)
      output.delete(Keys.key(.module, module.id))
      declareEventTypes(of: ModuleState(), since: module, &output)
      announceModule("module.deleted", module, command.principal, &output)
      for past in module.history {
        output.delete(Keys.key(.moduleVersion, module.id.rawValue, past.number))
      }
      for bundle in module.bundles { dropBundle(bundle, &output) }
    }
    return answer(output) { Empty().encoded() }
  }

  private mutating func put(_ module: ModuleState, _ output: inout ApplyOutput) {
    if let index = modules.modules.firstIndex(where: { $0.id == module.id }) {
      modules.modules[index] = module
    }
    output.put(Keys.key(.module, module.id), module.encoded())
    rebuildListeners()
  }

  private mutating func announceModule(
    _ event: String, _ module: ModuleState, _ principal: String, _ output: inout ApplyOutput
  ) {
    var text = JSONText()
    text.member("module", module.name)
    text.member("id", module.id)
    text.member("version", module.number)
    text.member("module_version", module.release)
    if !principal.isEmpty { text.member("principal", principal) }
    announce(event, key: module.name, text, principal: principal, &output)
  }
}

extension ModuleState {
  /// The definitions of all jobs that the module registers.
  package var definitions: [JobDefinition] {
    handlers.map(\.definition) + subscriptions.map(\.definition)
  }

  /// Returns the manifest's declaration of a job. A listener's job has no schedule.
  func declaration(of job: String) -> Manifest.Handler? {
    handlers.first { $0.definition.name == job }
      ?? subscriptions.first { $0.definition.name == job }.map {
        Manifest.Handler(definition: $0.definition, schedule: "", zone: "")
      }
  }

  package mutating func apply(_ manifest: Manifest, bundle: ContentHash, bytes: Bytes) {
    name = manifest.name
    release = manifest.release
    description = manifest.description
    handlers = manifest.handlers
    subscriptions = manifest.subscriptions
    emitters = manifest.emitters
    declarations = manifest.declarations
    routes = manifest.routes
    self.bundle = bundle
    self.manifest = bytes
  }
}
