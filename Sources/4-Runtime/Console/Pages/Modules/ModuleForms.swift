import Messages

/// Actions on a module.
enum ModuleForms {
  static func enable(_ context: RequestContext) async throws -> Form {
    var form = Form("Enable module \(context.name)", [], context, back: .module(context.name))
    form.about = """
      The module's jobs, schedules and listeners return to the state they had before it was \
      disabled.
      """
    form.command = CLICommand("module enable", context.name)
    try await form.plan([.waiting(AffectedWork.unblocked)], by: "module", context)
    return form.submits("Enable", done: "Enabled \(context.name).") { _ in
      try await context.perform(
        Methods.ModuleService.enableModule, EnableModuleRequest(module: context.name))
    }
  }

  static func disable(_ context: RequestContext) async throws -> Form {
    var form = Form(
      "Disable module \(context.name)", [.note, .permanent], context, back: .module(context.name))
    form.about =
      """
      The module's jobs stop starting. Running executions continue, and waiting executions stay \
      queued until the module is enabled again.
      """
    form.command = CLICommand("module disable", context.name).stopOptions(form.values)
    try await form.plan(AffectedWork.stop, by: "module", context)
    return form.submits("Disable", done: "Disabled \(context.name).") { values in
      try await context.perform(
        Methods.ModuleService.disableModule,
        DisableModuleRequest(
          module: context.name, note: values.text("note"), permanent: values.isPermanent))
    }
  }

  static func rollBack(_ context: RequestContext) async throws -> Form {
    let module = try await context.module()
    let versions = module.earlierReleases.map { (value: $0, label: $0) }
    let target = Field(
      "module_version", "Version", .choice(versions), versions.first?.value ?? "")
    var form = Form("Roll back \(module.name)", [target.pinned], context, back: module.link)
    form.about =
      """
      The current version is \(module.moduleVersion). The earlier manifest and files are \
      restored in one step.
      """
    form.version = module.version
    form.command = CLICommand("module rollback", module.name, form["module_version"])
    let request = RollbackModuleRequest(module: module.name, moduleVersion: form["module_version"])
    try await form.tryOut(context) { _ in
      var dryRun = request
      dryRun.validateOnly = true
      let result: Module = try await context.write(Methods.ModuleService.rollbackModule, dryRun)
      return changes(result.changes)
    }
    return form.submits("Roll back", done: "Rolled back \(module.name).") { values in
      var request = request
      request.expectedVersion = values.version
      try await context.perform(Methods.ModuleService.rollbackModule, request)
    }
  }

  static func delete(_ context: RequestContext) async throws -> Form {
    let module = try await context.module()
    var form = Form("Delete module \(module.name)", [], context, back: module.link)
    form.about =
      """
      The module is deleted permanently, including its jobs and earlier versions. Its waiting \
      executions are cancelled.
      """
    (form.destroys, form.version) = (true, module.version)
    form.command = CLICommand("module delete", module.name)
    try await form.plan(
      [.waiting("will be cancelled"), .scheduled("will not take place")], by: "module", context)
    return form.submits("Delete") { values in
      try await context.perform(
        Methods.ModuleService.deleteModule,
        DeleteModuleRequest(module: module.name, expectedVersion: values.version))
      return .done("Deleted \(module.name).", at: .modules)
    }
  }

  /// Returns a table of the changes that a deployment or a rollback would make.
  static func changes(_ changes: [ApplyModuleResponse.Change]) -> HTML {
    var table = Table("changes", ["Change", "Resource", .init("Details", .wide)])
    let notable = changes.filter {
      $0.change != "unchanged" || !$0.keptFields.isEmpty || $0.disabled != nil
    }
    for change in notable.prefix(200) {
      let remarks = HTML.line(
        .text(change.changedFields.map(DisplayName.field).joined(separator: ", ")),
        change.keptFields.isEmpty
          ? nil
          : """
          keeps manual changes to \
          \(change.keptFields.map(DisplayName.field).joined(separator: ", "))
          """,
        change.disabled.map { "stays disabled, \(HTML.author(of: $0))" },
        change.waiting + change.running == 0
          ? nil : "\((change.waiting + change.running).of("execution")) will continue")
      let look: Badge.Look =
        change.change == "deleted" ? .warning : change.change == "unchanged" ? .quiet : .running
      table.add(
        change.kind + change.name,
        [Badge.html(change.change.uppercased(), look), "\(change.kind) \(change.name)", remarks])
    }
    let rest: HTML = "<p>And \((notable.count - 200).grouped) more.</p>"
    return table.html(ifEmpty: "No changes to jobs, schedules or listeners.")
      + (notable.count > 200 ? rest : "")
  }
}
