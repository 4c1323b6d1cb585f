internal import ArgumentParser
internal import Messages
internal import Units

struct JobExport: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "export", abstract: "Print jobs with their schedules, as JSON for 'job apply'.",
    discussion: """
      Defaults are left out. So are the jobs that a module's manifest defines, unless they are named:
      'module apply' brings those into a cluster.

      Examples:
        clusterctl job export > jobs.json
        clusterctl job export report cleanup | clusterctl job apply -f - --endpoint 10.0.1.1:7600
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Names or ids (default: all).", completion: Completion.jobs) var jobs: [String] =
    []

  func validate() throws {
    if global.output == .yaml { throw ValidationError("'job apply' reads JSON: leave -o yaml out") }
  }

  func run(on cluster: Cluster) async throws {
    let stored = try await StoredJobs.read(jobs.isEmpty ? nil : jobs, on: cluster)
    let (chosen, notes) = try JobExport.choose(jobs, from: stored)
    let file = JobSpec.file(of: chosen.map(stored.spec))
    if cluster.output == .name {
      for job in chosen { Terminal.print(job.name) }
    } else if Terminal.isOutputTerminal {
      Terminal.print(String(decoding: file.dropLast(), as: UTF8.self))
    } else {
      try Terminal.printData(file)
    }
    for note in notes { Terminal.printError(note) }
  }

  /// The jobs to export, by name, and what a reader of the file would miss.
  static func choose(_ names: [String], from stored: StoredJobs) throws -> ([Job], notes: [String])
  {
    var chosen = stored.jobs.values.sorted { $0.name < $1.name }
    var notes: [String] = []
    if names.isEmpty {
      let declared = chosen.filter { stored.declared.contains($0.name) }
      for (module, jobs) in Dictionary(grouping: declared, by: \.module).sorted(by: {
        $0.key < $1.key
      }) {
        notes.append(
          "left out: \(NumberText.count(UInt64(jobs.count), "job")) that the manifest of module "
            + "\(module) defines")
      }
      chosen.removeAll { stored.declared.contains($0.name) }
    } else {
      let known = Set(chosen.flatMap { [$0.name, $0.id] })
      if let unknown = names.first(where: { !known.contains($0) }) {
        throw Problem.noJob(unknown, "there is no job '\(unknown)'")
      }
      let named = Set(names)
      chosen.removeAll { !named.contains($0.name) && !named.contains($0.id) }
    }
    for job in chosen where !job.isInService {
      let why = "job \(job.name) is out of service, and shows no schedules"
      guard names.isEmpty else { throw Problem(why, hint: job.warnings.first, status: .data) }
      notes.append("left out: \(why)")
    }
    chosen.removeAll { !$0.isInService }
    for schedule in chosen.flatMap({ stored.schedules[$0.name] ?? [] }) where schedule.pause != nil
    {
      notes.append(
        "warning: schedule \(schedule.job)/\(schedule.name) is paused, which a file does not say")
    }
    return (chosen, notes)
  }
}

struct JobApply: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "apply", abstract: "Make jobs and their schedules what a file says.",
    discussion: """
      A field that the file leaves out gets its default, and a schedule that it leaves out is deleted.
      What is disabled stays so, unless the file says "enabled": true. A job that a module's manifest
      defines is changed as by 'job update': the next deploy that changes the same field wins. It gets
      no owner, and is never pruned.

      Examples:
        clusterctl job apply -f jobs.json --dry-run
        clusterctl job apply -f jobs/ --owner billing --prune --yes
      """)

  @OptionGroup var global: GlobalOptions
  @Option(
    name: [.short, .long],
    help:
      "A file as 'job export' writes it, a folder of such, or - for standard input; may be repeated.",
    completion: .file())
  var file: [String]
  @Option(help: ArgumentHelp("Mark the jobs as belonging to this set.", valueName: "name"))
  var owner = ""
  @Flag(help: "Delete the jobs of --owner that the files lack.") var prune = false
  @Flag(help: "Print the differences, and change nothing.") var dryRun = false
  @OptionGroup var confirmation: Confirmation

  func validate() throws {
    if prune, owner.isEmpty {
      throw ValidationError("--prune deletes the jobs of one owner: name it with --owner")
    }
  }

  func run(on cluster: Cluster) async throws {
    let wanted = try JobFile.read(file)
    guard !prune || wanted.count <= JobApplier.maxPruningJobs else {
      throw Problem(
        "--prune takes at most \(JobApplier.maxPruningJobs) jobs, not \(wanted.count)",
        hint: "split them among several owners", status: .data)
    }
    let stored = try await StoredJobs.read(wanted.map(\.job.name), on: cluster)
    let plans = try wanted.map { try JobPlan($0, in: stored) }
    var applier = JobApplier(plans: plans, owner: owner, cluster: cluster)
    try await applier.check()
    let pruned = prune ? try await applier.pruned() : []
    let changes = applier.plans.flatMap(\.changes) + pruned.map(DefinitionChange.init(deleting:))
    for plan in plans
    where plan.isDeclared && plan.changes.contains(where: { $0.action != .unchanged }) {
      Terminal.printError(
        "note: the manifest of module \(plan.stored?.module ?? "") defines job \(plan.job.name); these "
          + "changes stay until a deploy changes the same fields")
    }
    guard !dryRun else { return show(changes, on: cluster) }
    let deleted = changes.filter { $0.action == .deleted }.map { "\($0.kind) \($0.name)" }
    if !deleted.isEmpty {
      let more = deleted.count > 10 ? " and \(deleted.count - 10) more" : ""
      try confirmation.ask("delete \(deleted.prefix(10).joined(separator: ", "))\(more)")
    }
    var done: [DefinitionChange] = []
    do {
      try await applier.run(deleting: pruned) { done.append($0) }
    } catch {
      let made = done.filter { $0.action != .unchanged }
      if !made.isEmpty { show(made, on: cluster) }
      Terminal.printError("the files are not applied completely; another apply does the rest")
      throw error
    }
    show(changes, on: cluster)
  }

  private func show(_ changes: [DefinitionChange], on cluster: Cluster) {
    Printer(format: cluster.output).trees(changes.map { ($0.json, $0.name) }) { isWide in
      let actions: [DefinitionChange.Action] = [.created, .updated, .deleted, .unchanged]
      let counts = actions.map { action in "\(changes.count { $0.action == action }) \(action)" }
      return changes.filter { isWide || $0.action != .unchanged }
        .flatMap { $0.lines(isDryRun: dryRun) }
        + [counts.joined(separator: ", ") + (dryRun ? " (dry run)" : "")]
    }
  }
}
