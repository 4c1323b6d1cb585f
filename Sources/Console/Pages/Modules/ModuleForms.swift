import Messages
import Units

/// Actions on a module.
enum ModuleForms {
  static func enable(_ visit: RequestContext) async throws -> Form {
    var form = Form("Enable the module \(visit.name)", [], visit, back: .module(visit.name))
    form.about = "Its jobs, schedules and listeners are as they were before it was disabled."
    form.command = CLICommand("module enable", visit.name)
    return form.submits("Enable", done: "\(visit.name) is enabled.") { _ in
      try await visit.perform(
        Methods.ModuleService.enableModule, EnableModuleRequest(module: visit.name))
    }
  }

  static func disable(_ visit: RequestContext) async throws -> Form {
    var form = Form("Disable the module \(visit.name)", [.note], visit, back: .module(visit.name))
    form.about =
      "Its jobs stop. Running executions go on, and waiting ones stay until it is enabled."
    form.command = CLICommand("module disable", visit.name).option("note", form["note"])
    return form.submits("Disable", done: "\(visit.name) is disabled.") { values in
      try await visit.perform(
        Methods.ModuleService.disableModule,
        DisableModuleRequest(module: visit.name, note: values.text("note")))
    }
  }

  static func rollBack(_ visit: RequestContext) async throws -> Form {
    let module = try await visit.module()
    let versions = module.earlierReleases.map { (value: $0, label: $0) }
    let target = Field(
      "module_version", "To the version", .choice(versions), versions.first?.value ?? "")
    var form = Form("Roll back \(module.name)", [target.pinned], visit, back: module.link)
    form.about =
      "It has \(module.moduleVersion). The earlier manifest and files are applied again, in one step."
    form.version = module.version
    form.command = CLICommand("module rollback", module.name, form["module_version"])
    let request = RollbackModuleRequest(module: module.name, moduleVersion: form["module_version"])
    try await form.tryOut(visit) { _ in
      var dryRun = request
      dryRun.validateOnly = true
      let result: Module = try await visit.write(Methods.ModuleService.rollbackModule, dryRun)
      return changes(result.changes)
    }
    return form.submits("Roll back", done: "\(module.name) is rolled back.") { values in
      var request = request
      request.expectedVersion = values.version
      try await visit.perform(Methods.ModuleService.rollbackModule, request)
    }
  }

  static func delete(_ visit: RequestContext) async throws -> Form {
    let module = try await visit.module()
    var form = Form("Delete the module \(module.name)", [], visit, back: module.link)
    form.about =
      "It is deleted for good, with its jobs and earlier versions. Its waiting executions are cancelled."
    (form.destroys, form.version) = (true, module.version)
    form.command = CLICommand("module delete", module.name)
    return form.submits("Delete") { values in
      try await visit.perform(
        Methods.ModuleService.deleteModule,
        DeleteModuleRequest(module: module.name, expectedVersion: values.version))
      return .done("\(module.name) is deleted.", at: .modules)
    }
  }

  /// What a deploy or a rollback would do.
  static func changes(_ changes: [ApplyModuleResponse.Change]) -> HTML {
    var table = Table("changes", ["Change", "What", .init("Remarks", .wide)])
    let notable = changes.filter {
      $0.change != "unchanged" || !$0.keptFields.isEmpty || $0.disabled != nil
    }
    for change in notable.prefix(200) {
      let remarks = HTML.line(
        .text(change.changedFields.joined(separator: ", ")),
        change.keptFields.isEmpty
          ? nil : "keeps \(change.keptFields.joined(separator: ", ")) as set by hand",
        change.disabled.map { "stays off, \(HTML.author(of: $0))" },
        change.waiting + change.running == 0
          ? nil : "\((change.waiting + change.running).of("execution")) go on")
      let look: Badge.Look =
        change.change == "deleted" ? .warning : change.change == "unchanged" ? .quiet : .running
      table.add(
        change.kind + change.name,
        [Badge.html(change.change, look), "\(change.kind) \(change.name)", remarks])
    }
    let rest: HTML = "<p>And \((notable.count - 200).grouped) more.</p>"
    return table.html(ifEmpty: "No job, schedule or listener changes.")
      + (notable.count > 200 ? rest : "")
  }
}
