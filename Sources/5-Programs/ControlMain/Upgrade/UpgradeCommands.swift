internal import ArgumentParser
internal import Control

struct UpgradeCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "upgrade", abstract: "Prepare the upgrade of a cluster to this release.",
    subcommands: [UpgradeCheck.self])
}

struct UpgradeCheck: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check", abstract: "List what the upgrade to this release will change.",
    discussion: """
      Use the new release to check the old cluster, or a backup of any release. \
      The command changes nothing. For each job, it lists the lines to set or remove in the job's \
      file, manifest or program, whether the next apply will be rejected, and what changes in any case.

      The exit status is 0 if there is nothing to do, and 1 if action is needed.

      Examples:
        clusterctl upgrade check
        clusterctl upgrade check --backup monday.carillon
        clusterctl upgrade check -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Option(
    help: ArgumentHelp(
      "Check this backup instead of the running cluster.",
      discussion: "The backup is unpacked in TMPDIR, and its state is loaded into memory.",
      valueName: "file"),
    completion: .file())
  var backup: String?

  func run() async throws {
    let report = UpgradeReport(try await input())
    Printer(format: global.outputFormat).tree(
      report.json, name: report.needsAction ? "action-needed" : "ready"
    ) { report.lines(wide: global.outputFormat == .wide) }
    if report.needsAction { throw ExitCode(ExitStatus.failed.rawValue) }
  }

  private func input() async throws -> UpgradeInput {
    guard backup != "-" else {
      throw Problem(
        "cannot check a backup from standard input, because it has to be read twice",
        hint: "save the backup to a file first; for a file named '-', use ./-", status: .usage)
    }
    if let backup { return try await UpgradeInput.read(backup: backup) }
    let cluster = try await Cluster.connect(global)
    do {
      let input = try await UpgradeInput.read(cluster)
      await cluster.close()
      return input
    } catch {
      await cluster.close()
      throw error
    }
  }
}
