internal import ArgumentParser
internal import Client
internal import Messages
internal import Units
internal import YAML

enum ModuleText {
  /// Returns the line that says who disabled a job or a module, and why.
  static func disabled(_ off: Pause) -> [String] {
    let time = off.startTime.map { TimeText.moment($0, now: TimeText.now()) } ?? ""
    return [
      "  disabled  \(time)" + (off.author.isEmpty ? "" : " by \(People.name(off.author))")
        + (off.note.isEmpty ? "" : ": \(off.note)") + (off.permanent ? " (permanent)" : "")
    ]
  }

  /// Formats an error in the manifest at `path`, with its line and column if they are known.
  static func line(_ problem: ValidateManifestResponse.Problem, in path: String) -> String {
    let place = problem.line == 0 ? path : "\(path):\(problem.line):\(problem.column)"
    let reason = problem.reason.isEmpty ? "" : "  (\(problem.reason))"
    return "\(place): \(problem.message)\(reason)"
  }

  static func line(_ listener: Module.Listener) -> String {
    let parts = [
      listener.event, listener.handler, listener.job.isEmpty ? "" : "job \(listener.job)",
      listener.predicate.isEmpty ? "" : "where \(listener.predicate)",
      listener.coalesce ? "coalesces by key" : "",
      listener.reenter > 0 ? "reenter \(listener.reenter)" : "",
    ]
    return "  listener  " + parts.filter { !$0.isEmpty }.joined(separator: "  ")
  }

  static func line(_ route: Module.Route, of module: String) -> String {
    let equal = route.dedupText
    let parts = [
      "POST /api/v1/modules/\(module)/hooks/\(route.route)", "publishes \(route.event)",
      route.secret.isEmpty
        ? "role \(ChoiceText.name(route.role))"
        : "signed with \(route.secret) in \(route.signatureHeader)",
      route.timestampHeader.isEmpty ? "" : "timestamp in \(route.timestampHeader)",
      route.headers.isEmpty ? "" : "keeps \(route.headers.joined(separator: ", "))",
      route.keyPointer.isEmpty ? "" : "key \(route.keyPointer)",
      route.dedupWindow.map { "deduplicates equal \(equal) for \(DurationText.exact($0))" } ?? "",
      route.description,
    ]
    return "  route     " + parts.filter { !$0.isEmpty }.joined(separator: "  ")
  }

  /// Returns the number of handlers, including those of listeners.
  static func handlerCount(_ module: Module) -> Int {
    module.handlers.count + module.listeners.count
  }

  /// Returns a summary such as `billing 1.2.0: 3 handlers, 2 schedules, 1 listener`.
  static func contents(_ module: Module) -> String {
    func count(_ number: Int, _ noun: String) -> String {
      "\(number) \(noun)\(number == 1 ? "" : "s")"
    }
    let schedules = module.handlers.filter { !$0.schedule.isEmpty }.count
    return "\(module.name)\(module.moduleVersion.isEmpty ? "" : " ")\(module.moduleVersion): "
      + [
        count(handlerCount(module), "handler"), count(schedules, "schedule"),
        count(module.listeners.count, "listener"),
      ].joined(separator: ", ")
  }

  /// Returns the summary of a deployed module, with a remark if it is disabled.
  static func summary(_ module: Module) -> String {
    contents(module) + (module.state == .disabled ? "  (disabled)" : "")
  }
}

struct ModuleList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List modules.",
    discussion: """
      Examples:
        clusterctl module list
        clusterctl module list -o json
      """, aliases: ["ls"])

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let modules = try await Listing<Module>(limit: listing.limit) { size, token in
      let page: ListModulesResponse = try await cluster.read(
        Methods.ModuleService.listModules, ListModulesRequest(pageSize: size, pageToken: token))
      return (page.modules, page.nextPageToken)
    }
    Printer(format: cluster.output).list(modules.items, names: \.name) { modules, wide in
      let now = TimeText.now()
      var table = Table(
        [
          .init("MODULE"), .init("VERSION"), .init("STATE"), .init("HANDLERS", .right),
          .init("LISTENERS", .right), .init("UPDATED"), .init("DESCRIPTION"),
        ] + (wide ? [.init("BUNDLE")] : []), width: wide ? nil : Terminal.width)
      for module in modules {
        table.add(
          [
            module.name, module.moduleVersion, module.state.protoName?.lowercased() ?? "",
            "\(ModuleText.handlerCount(module))", "\(module.listeners.count)",
            module.updateTime.map { TimeText.moment($0, now: now) } ?? "", module.description,
          ] + (wide ? [module.bundle] : []))
      }
      return table
    }
    modules.reportTruncation("-n")
  }
}

struct ModuleGet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "get",
    abstract: "Show a module's handlers, schedules, listeners and routes.",
    discussion: """
      Examples:
        clusterctl module get datacenter
        clusterctl module get datacenter -o json
      """, aliases: ["show"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the module.", completion: Completion.modules)
  var module: String

  func run(on cluster: Cluster) async throws {
    let module: Module = try await cluster.read(
      Methods.ModuleService.getModule, GetModuleRequest(module: module))
    Printer(format: cluster.output).object(module, name: module.name) {
      var lines = [ModuleText.summary(module)]
      if let off = module.disabled { lines += ModuleText.disabled(off) }
      for handler in module.handlers {
        let schedule = handler.schedule.isEmpty ? "" : "  (\(handler.schedule))"
        let path = handler.path.isEmpty ? "a command or steps" : handler.path
        lines.append("  handler   \(handler.name)  \(path)\(schedule)")
      }
      lines += module.listeners.map(ModuleText.line)
      lines += module.routes.map { ModuleText.line($0, of: module.name) }
      for emitter in module.emitters {
        lines.append("  emits     \(emitter.event)  \(emitter.description)")
      }
      for past in module.history {
        let time = past.applyTime.map { TimeText.moment($0, now: TimeText.now()) } ?? ""
        lines.append("  previous  \(past.version)  applied \(time) by \(People.name(past.author))")
      }
      return lines
    }
  }
}

struct ModuleEnable: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "enable", abstract: "Enable a module.",
    discussion: """
      Puts the module's jobs, schedules and listeners into service.

      Examples:
        clusterctl module enable datacenter
        clusterctl module enable datacenter -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the module.", completion: Completion.modules)
  var module: String

  func run(on cluster: Cluster) async throws {
    let module: Module = try await cluster.write(
      Methods.ModuleService.enableModule, EnableModuleRequest(module: module))
    Printer(format: cluster.output).object(module, name: module.name) {
      ModuleChanges(tense: .done).lines(module.changes) + ["module \(module.name) enabled"]
    }
  }
}

struct ModuleDisable: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "disable",
    abstract: "Disable a module.",
    discussion: """
      Takes the module's jobs, schedules and listeners out of service. Running executions are \
      allowed to finish. Waiting executions start when you enable the module again, which \
      restores everything as it was.

      Examples:
        clusterctl module disable datacenter
        clusterctl module disable datacenter --note 'until the audit is over'
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the module.", completion: Completion.modules)
  var module: String

  @Option(
    help: ArgumentHelp(
      "The reason for disabling the module, which 'module get' shows.", valueName: "text"))
  var note = ""
  @OptionGroup var stop: PermanenceOption

  func run(on cluster: Cluster) async throws {
    let module: Module = try await cluster.write(
      Methods.ModuleService.disableModule,
      DisableModuleRequest(module: module, note: note, permanent: stop.permanent))
    Printer(format: cluster.output).object(module, name: module.name) {
      // List only the jobs that still have unfinished executions.
      ModuleChanges(tense: .done).lines(module.changes.filter { $0.waiting + $0.running > 0 })
        + ["module \(module.name) disabled"]
    }
  }
}

struct ModuleRollback: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "rollback", abstract: "Roll a module back to an earlier version.",
    discussion: """
      Restores the manifest and the files of that version. Anything that you disabled, paused, \
      added or edited manually is preserved. 'clusterctl module get' lists the available \
      versions.

      Examples:
        clusterctl module rollback datacenter
        clusterctl module rollback datacenter 1.0.0 --dry-run
      """, aliases: ["undo"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the module.", completion: Completion.modules)
  var module: String
  @Argument(help: "The version to restore (default: the previous version).") var version = ""
  @Flag(help: "Show what would change, without changing anything.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let module: Module = try await cluster.write(
      Methods.ModuleService.rollbackModule,
      RollbackModuleRequest(module: module, moduleVersion: version, validateOnly: dryRun))
    Printer(format: cluster.output).object(module, name: module.name) {
      ModuleChanges(tense: dryRun ? .would : .done).lines(module.changes)
        + [ModuleText.summary(module)]
    }
  }
}

struct ModuleValidate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "validate",
    abstract: "Check a module for errors without deploying it.",
    discussion: """
      Checks the handler functions on this machine, and sends the manifest to the cluster to be checked. \
      No files are uploaded. To also check for name conflicts with existing jobs, use 'clusterctl module \
      apply --dry-run'.

      Examples:
        clusterctl module validate ./billing
        clusterctl module validate ./billing -o json
      """, aliases: ["check"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The directory that contains module.yaml or module.json.", completion: .directory)
  var directory: String

  func run(on cluster: Cluster) async throws {
    var manifest = try ModuleManifest(in: directory)
    manifest.checkFunctions()
    for warning in manifest.warnings { Terminal.printError("warning: \(warning)") }
    let path = manifest.path
    var answer: ValidateManifestResponse
    do {
      answer = try await cluster.read(
        Methods.ModuleService.validateManifest, ValidateManifestRequest(manifest: manifest.text))
    } catch {
      for report in manifest.reports { Terminal.printError(ModuleText.line(report, in: path)) }
      throw error
    }
    answer.problems = answer.problems.map(manifest.source.locating) + manifest.reports
    let mistakes = answer.problems.filter { !$0.warning }.count
    if mistakes > 0 {
      answer.module = nil
    } else {
      // The files are not uploaded, but check that they can be packed.
      if let notice = try ModuleFolder.read(directory).omissionNotice {
        Terminal.printError(notice)
      }
    }
    Printer(format: cluster.output).object(answer, name: answer.module?.name ?? "") {
      answer.problems.map { ModuleText.line($0, in: path) }
        + (answer.module.map { ["\(path) is valid", ModuleText.contents($0)] } ?? [])
    }
    if mistakes > 0 {
      throw Problem(
        "\(mistakes) \(mistakes == 1 ? "error" : "errors") in \(path)", status: .data)
    }
  }
}

struct ModuleDelete: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "delete", abstract: "Delete a module and all its jobs.",
    discussion: """
      The module must be disabled first. Its waiting executions are cancelled.

      Examples:
        clusterctl module delete datacenter
        clusterctl module delete billing --yes
      """, aliases: ["rm"])

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Argument(help: "The name or ID of the module.", completion: Completion.modules)
  var module: String

  func run(on cluster: Cluster) async throws {
    let (others, waiting) = try await losses(on: cluster)
    try confirmation.ask("delete module \(module) and everything it registered\(others)\(waiting)")
    let _: Empty = try await cluster.write(
      Methods.ModuleService.deleteModule, DeleteModuleRequest(module: module))
    Terminal.print("module \(module) deleted\(others)\(waiting)")
  }

  /// Returns sentence endings that name the attached jobs that are not in the manifest, and count
  /// the waiting executions that the deletion cancels.
  private func losses(on cluster: Cluster) async throws -> (others: String, waiting: String) {
    let found: Module = try await cluster.read(
      Methods.ModuleService.getModule, GetModuleRequest(module: module))
    let jobs = try await ModuleJobs(of: found, on: cluster)
    let count = jobs.all.flatMap(\.counts).filter { $0.name == "WAITING" }
      .reduce(0) { $0 + $1.count }
    let names = jobs.attached.map(\.name)
    let more = names.count > 5 ? " and \(names.count - 5) more" : ""
    let others =
      """
      , along with the \(names.count == 1 ? "job" : "jobs") \
      \(names.prefix(5).joined(separator: ", "))\(more)
      """
    let waiting =
      "; \(count) waiting \(count == 1 ? "execution is" : "executions are") cancelled"
    return (names.isEmpty ? "" : others, count == 0 ? "" : waiting)
  }
}
