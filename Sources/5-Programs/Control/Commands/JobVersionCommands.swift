internal import ArgumentParser
internal import Masking
internal import Messages
internal import Units

struct JobHistoryList: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "history", abstract: "List a job's versions, and who changed what.",
    discussion: """
      The cluster keeps the last 20 versions, and older versions whose executions are still stored. To \
      list the job's runs instead, use 'clusterctl execution list --job JOB'.

      Examples:
        clusterctl job history backup
        clusterctl job history backup -n 3 -o wide
      """, aliases: ["versions"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the job.", completion: Completion.jobs) var job: String
  @Option(
    name: .limit, help: ArgumentHelp("The maximum number of versions to list.", valueName: "n"))
  var limit = 100

  func run(on cluster: Cluster) async throws {
    let versions = try await Listing<JobRevision>(limit: max(1, limit)) { size, token in
      let page: ListJobVersionsResponse = try await cluster.read(
        Methods.JobService.listJobVersions,
        ListJobVersionsRequest(job: job, pageSize: size, pageToken: token))
      return (page.versions, page.nextPageToken)
    }
    Printer(format: cluster.output).list(versions.items, names: { "\($0.version)" }) {
      items, wide in
      var table = Table(["VERSION", "TIME", "BY", "ACTION", "CHANGES"].map { .init($0) })
      for item in items {
        let changes =
          item.changes.map { ChangeText.line($0, wide: wide) }
          + (item.schedulesRecorded ? [] : ["(schedules not recorded)"])
        let time = item.createTime.map { TimeText.moment($0, now: TimeText.now()) } ?? "–"
        table.add([
          "\(item.version)", time, item.author.isEmpty ? "–" : People.name(item.author),
          item.action,
          changes.first ?? "",
        ])
        for change in changes.dropFirst() { table.add(["", "", "", "", change]) }
      }
      return table
    }
    versions.reportTruncation("-n")
  }
}

struct JobRollBack: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "rollback", abstract: "Restore an earlier version of a job.",
    discussion: """
      The definition and the schedules of that version become the job's newest version. What was \
      paused or disabled by hand stays so, and a module's job keeps the module's current files. \
      'clusterctl job history' lists the versions.

      Examples:
        clusterctl job rollback backup --to 3
        clusterctl job rollback backup --to 3 --dry-run
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the job.", completion: Completion.jobs) var job: String
  @Option(help: ArgumentHelp("The number of the version to restore.", valueName: "n")) var to:
    UInt64
  @Flag(help: "Show what would change, without changing anything.") var dryRun = false

  func validate() throws {
    if to == 0 { throw ValidationError("invalid version 0 for --to: versions are numbered from 1") }
  }

  func run(on cluster: Cluster) async throws {
    let before: Job = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: job))
    let old = try await definition(to, on: cluster)
    let current = try await definition(before.version, on: cluster)
    let after: Job = try await cluster.write(
      Methods.JobService.rollbackJob,
      RollbackJobRequest(
        job: job, version: to, expectedVersion: before.version, validateOnly: dryRun))
    let rollback = old.rollback(from: current)
    Terminal.warn(rollback.warnings)
    let changes = rollback.changes.map { Masker().mask($0) }
    Printer(format: cluster.output).object(after, name: before.name) {
      guard !changes.isEmpty else {
        return ["job \(before.name) already has the definition of version \(to)"]
      }
      let title =
        dryRun
        ? "job \(before.name) would be rolled back to version \(to)"
        : "job \(before.name) rolled back to version \(to), and is now at version \(after.version)"
      return [title] + changes.map { "  " + ChangeText.line($0, wide: cluster.output == .wide) }
    }
  }

  private func definition(_ version: UInt64, on cluster: Cluster) async throws -> JobRevision {
    try await cluster.read(
      Methods.JobService.getJobVersion, GetJobVersionRequest(job: job, version: version))
  }
}

struct JobRenameCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "rename", abstract: "Rename a job, and keep its schedules, versions and runs.",
    discussion: """
      Flows and consumers that run the job follow the rename. Programs and job files do not, so change \
      the name there afterwards.

      Examples:
        clusterctl job rename backup db-backup
        clusterctl job rename backup db-backup --dry-run
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the job.", completion: Completion.jobs) var job: String
  @Argument(help: "The new name.") var newName: String
  @Flag(help: "Show what the rename would affect, without changing anything.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let renamed: Job = try await cluster.write(
      Methods.JobService.renameJob,
      RenameJobRequest(job: job, newName: newName, validateOnly: dryRun))
    Printer(format: cluster.output).object(renamed, name: renamed.name) {
      ["job \(job) \(dryRun ? "would be " : "")renamed to \(renamed.name)"]
    }
  }
}
