internal import ArgumentParser
internal import Masking
internal import Messages
internal import Sandbox
internal import Units

struct JobExport: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "export", abstract: "Export jobs and their schedules as JSON or YAML.",
    discussion: """
      Prints a file that 'clusterctl job apply' can read. Fields that have their default value \
      are omitted. Jobs that are defined by a module's manifest are omitted unless you name \
      them, because they are deployed with 'clusterctl module apply'.

      Examples:
        clusterctl job export > jobs.json
        clusterctl job export -o yaml > jobs.yaml
        clusterctl job export report cleanup | clusterctl job apply -f - \\
          --endpoint 10.0.1.1:7600
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "The names or IDs of the jobs to export (default: all jobs).", completion: Completion.jobs
  )
  var jobs: [String] = []

  func run(on cluster: Cluster) async throws {
    let stored = try await StoredJobs.read(jobs.isEmpty ? nil : jobs, on: cluster)
    let (chosen, notes) = try JobExport.choose(jobs, from: stored)
    let specs = chosen.map(stored.spec)
    var file = cluster.output == .yaml ? try JobSpec.yaml(of: specs) : JobSpec.file(of: specs)
    if try await JobExport.hasHiddenPasswords(Array(zip(chosen, specs)), on: cluster) {
      let note = "Replace each \(Masker.marker) and delete this line, or export as an operator"
      let text = String(decoding: file, as: UTF8.self)
      file = Bytes(JobSpec.marking(text, asYAML: cluster.output == .yaml, note: note).utf8)
    }
    if cluster.output == .name {
      for job in chosen { Terminal.print(job.name) }
    } else if Terminal.isOutputTerminal {
      Terminal.print(String(decoding: file.dropLast(), as: UTF8.self))
    } else {
      try Terminal.printData(file)
    }
    for note in notes { Terminal.printError(note) }
  }

  /// The node hides the passwords of the jobs that the caller may not change.
  private static func hasHiddenPasswords(_ jobs: [(Job, JobSpec)], on cluster: Cluster) async throws
    -> Bool
  {
    for (job, spec) in jobs
    where String(decoding: JobSpec.file(of: [spec]), as: UTF8.self).contains(Masker.marker) {
      let answer: CheckAccessResponse = try await cluster.read(
        Methods.AccessService.checkAccess,
        CheckAccessRequest(method: "UpdateJob", resource: job.name))
      if !answer.allowed { return true }
    }
    return false
  }

  /// Returns the jobs to export, sorted by name, and notes about anything that the file omits.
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
          """
          skipped \(NumberText.count(UInt64(jobs.count), "job")) defined by the manifest of \
          module \(module)
          """)
      }
      chosen.removeAll { stored.declared.contains($0.name) }
    } else {
      let known = Set(chosen.flatMap { [$0.name, $0.id] })
      if let unknown = names.first(where: { !known.contains($0) }) {
        throw Problem.noJob(unknown, "job '\(unknown)' not found")
      }
      let named = Set(names)
      chosen.removeAll { !named.contains($0.name) && !named.contains($0.id) }
    }
    for job in chosen where !job.isInService {
      let why = "job \(job.name) is out of service, so its schedules cannot be exported"
      guard names.isEmpty else { throw Problem(why, hint: job.warnings.first, status: .data) }
      notes.append("skipped: \(why)")
    }
    chosen.removeAll { !$0.isInService }
    for schedule in chosen.flatMap({ stored.schedules[$0.name] ?? [] }) where schedule.pause != nil
    {
      notes.append(
        """
        warning: schedule \(schedule.job)/\(schedule.name) is paused, but the export does not \
        record pauses
        """)
    }
    return (chosen, notes)
  }
}

struct JobApply: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "apply", abstract: "Create or update jobs and their schedules from files.",
    discussion: """
      Makes each job match its definition in the files: an omitted field is reset to its \
      default, and an omitted schedule is deleted. All changes are made together, or none is. Jobs \
      and schedules that were disabled by hand stay disabled unless the file sets "enabled": true.

      If a job is defined by a module's manifest, the change works like 'clusterctl job \
      update': it lasts until a deployment changes the same field. --owner and --prune do not affect \
      such a job.

      Examples:
        clusterctl job apply -f jobs.yaml --dry-run
        clusterctl job apply -f jobs/ --owner billing --prune --check
        clusterctl job apply -f jobs/ --owner billing --prune --max-prune 50% --yes
      """)

  @OptionGroup var global: GlobalOptions
  @Option(
    name: [.short, .long],
    help:
      """
      A YAML or JSON file in the format of 'job export', a directory of such files, which is read \
      with its subdirectories, or - for standard input. Can be repeated.
      """,
    completion: .file())
  var file: [String]
  @Option(
    help: ArgumentHelp(
      "Record this owner on the jobs, so that --prune can find them later.", valueName: "name"))
  var owner = ""
  @Flag(
    help: "Delete the jobs that belong to the owner given with --owner and are not in the files.")
  var prune = false
  @Option(
    help: ArgumentHelp(
      """
      Change nothing if --prune would delete more than this number or percentage of the owner's \
      jobs, such as 5 or 50%.
      """, valueName: "limit"))
  var maxPrune: PruneLimit?
  @Flag(help: "Let --prune delete a job whose waiting executions need an application's handler.")
  var orphan = false
  @Option(
    help: ArgumentHelp("Record this commit in the history of each changed job.", valueName: "hash"))
  var commit = ""
  @Flag(help: "Show the differences without changing anything.") var dryRun = false
  @Flag(help: "Like --dry-run, but exit with status 1 if the cluster differs from the files.")
  var check = false
  @OptionGroup var confirmation: Confirmation

  func validate() throws {
    if orphan, !prune { throw ValidationError("--orphan requires --prune") }
    if maxPrune != nil, !prune { throw ValidationError("--max-prune requires --prune") }
    if prune, owner.isEmpty {
      throw ValidationError("--prune requires --owner, which selects the jobs that may be deleted")
    }
  }

  func run(on cluster: Cluster) async throws {
    let wanted = try JobFile.read(file)
    let stored = try await StoredJobs.read(prune ? nil : wanted.map(\.job.name), on: cluster)
    try await apply(wanted, over: stored, on: cluster)
  }

  /// Files get `needs: []` before the upgrade, but machine version 12 rejects its field, and does not
  /// need it.
  private static func forVersion(of cluster: Cluster, _ wanted: [WantedJob]) async -> [WantedJob] {
    guard wanted.contains(where: { $0.job.steps.contains(where: \.needsNothing) }),
      let status: ClusterStatus = try? await cluster.read(
        Methods.ClusterService.getStatus, GetStatusRequest()),
      status.machineVersion < 13
    else { return wanted }
    return wanted.map { one in
      var one = one
      for index in one.job.steps.indices { one.job.steps[index].needsNothing = false }
      return one
    }
  }

  /// Returns whether the cluster was changed.
  @discardableResult
  func apply(_ wanted: [WantedJob], over known: StoredJobs, on cluster: Cluster) async throws
    -> Bool
  {
    guard !prune || wanted.count <= JobSetApplier.maxPruningJobs else {
      throw Problem(
        """
        --prune supports at most \(JobSetApplier.maxPruningJobs) jobs, but the files define \
        \(wanted.count)
        """,
        hint: "split the jobs among several owners", status: .data)
    }
    let names = wanted.map(\.job.name)
    var stored = known
    // The cluster restores a deleted job of this owner, which is listed only for its live executions.
    stored.jobs = stored.jobs.filter { owner.isEmpty || $1.owner != owner || !$1.isDeleted }
    let plans = try await Self.forVersion(of: cluster, wanted).map { try JobPlan($0, in: stored) }
    let surplus = stored.surplus(of: owner, besides: Set(names))
    let template = ApplyJobsRequest(
      prune: prune, owner: owner, commit: commit, compareOnly: check, orphan: orphan)
    var applier = JobSetApplier(plans: plans, template: template, cluster: cluster)
    try await applier.check(surplus: surplus)
    let (checked, pruned) = (applier.plans, applier.pruned)
    try checkPruning(pruned.map(\.name), kept: plans.count { $0.stored?.owner == owner })
    let changes =
      checked.flatMap(\.changes)
      + pruned.map { DefinitionChange("job", $0.name, from: [:], to: nil) }
    for plan in checked
    where plan.isDeclared && plan.hasChanges {
      Terminal.printError(
        """
        note: job \(plan.job.name) is defined by the manifest of module \
        \(plan.stored?.module ?? ""); these changes last until a deployment changes the same \
        fields
        """)
    }
    let disabled = checked.flatMap(\.disabledAgainstFile)
    Terminal.warn(
      disabled.map {
        "\($0) is disabled, although its file does not say so: enable it, or set 'enabled' in the file"
      })
    if !pruned.isEmpty {
      // The consumers are needed only for a warning, so a failure to list them must not stop the apply.
      let consumers = try? await Listing<Consumer>(limit: .max) { size, token in
        let page: ListConsumersResponse = try await cluster.read(
          Methods.ConsumerService.listConsumers,
          ListConsumersRequest(pageSize: size, pageToken: token))
        return (page.consumers, page.nextPageToken)
      }.items
      Terminal.warn(pruned.flatMap { Self.warnings(aboutPruning: $0, consumers: consumers ?? []) })
    }
    if isDryRun {
      show(changes, on: cluster)
      let hasChanges = changes.contains { $0.action != .unchanged }
      guard check, hasChanges || !disabled.isEmpty else { return false }
      throw Problem(
        "the cluster differs from the files",
        hint: hasChanges
          ? "run the command without --check to apply the files"
          : "an apply does not enable what was disabled by hand", status: .failed)
    }
    let deleted = changes.filter { $0.action == .deleted }.map { "\($0.kind) \($0.name)" }
    if !deleted.isEmpty {
      let more = deleted.count > 10 ? " and \(deleted.count - 10) more" : ""
      try confirmation.ask("delete \(deleted.prefix(10).joined(separator: ", "))\(more)")
    }
    var done: [DefinitionChange] = []
    do {
      try await applier.run { done.append($0) }
    } catch {
      let made = done.filter { $0.action != .unchanged }
      guard !made.isEmpty else { throw error }
      show(made, on: cluster)
      Terminal.printError("the files were only partly applied; run the command again to finish")
      throw error
    }
    show(changes, on: cluster)
    return changes.contains { $0.action != .unchanged }
  }

  /// Describes the work that depends on a job, which its file does not show.
  static func warnings(aboutPruning job: Job, consumers: [Consumer]) -> [String] {
    var warnings = consumers.filter { $0.job == job.name }.map {
      """
      consumer \($0.name) stops when job \(job.name) is deleted: give it a job with \
      'clusterctl consumer update \($0.name) --job JOB'
      """
    }
    if let orphaned = job.codedWarnings.first(where: { $0.code == .workOrphaned }) {
      warnings.append(orphaned.message)
    } else if job.counts.contains(where: { $0.name == "WAITING" && $0.count > 0 }) {
      warnings.append(
        """
        job \(job.name) has waiting executions, which may still run after it is deleted: \
        review them with 'clusterctl execution list --job \(job.name)'
        """)
    }
    return warnings
  }

  private func checkPruning(_ names: [String], kept: Int) throws {
    guard !names.isEmpty else { return }
    try maxPrune?.check(deleting: names, kept: kept, owner: owner)
    for path in file where HostFiles.isDirectory(path) {
      try JobFolder(path).checkSkippedModules(forPruned: Set(names))
    }
  }

  private var isDryRun: Bool { dryRun || check }

  private func show(_ changes: [DefinitionChange], on cluster: Cluster) {
    Printer(format: cluster.output).trees(changes.map { ($0.json, $0.name) }) { isWide in
      let actions: [DefinitionChange.Action] = [.created, .updated, .deleted, .unchanged]
      let counts = actions.map { action in "\(changes.count { $0.action == action }) \(action)" }
      return changes.filter { isWide || $0.action != .unchanged }
        .flatMap { $0.lines(isDryRun: isDryRun) }
        + [counts.joined(separator: ", ") + (isDryRun ? " (dry run)" : "")]
    }
  }
}
