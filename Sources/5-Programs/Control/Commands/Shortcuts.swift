internal import ArgumentParser

// The most common commands also appear below `job` and at the top level. Each needs a type of its own,
// because ArgumentParser identifies a command's position in the tree by its type.

struct RunShortcut: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "run", abstract: "Run a job, or a one-off command on some hosts.",
    discussion: """
      With a job, this is the same as 'clusterctl execution run'.

      With a command after --, it runs that command without creating a job, waits, and prints the \
      output. A one-off command also accepts --on, --prefer, --target, the flags for waves, --queue, \
      --priority, --label, --attempt-timeout and --dry-run.

      Examples:
        clusterctl run backup --wait
        clusterctl run backup --on db2
        clusterctl run restart service=db
        clusterctl run report --payload '{"month":"2027-03"}' --delay 2h
        clusterctl run --on role=web --target all -- uptime
        clusterctl run --on db1 -- 'df -h | tail -n 3'
      """)

  @OptionGroup var command: ExecutionRun
  @OptionGroup var oneOff: OneOffOptions

  var global: GlobalOptions { command.global }

  func run(on cluster: Cluster) async throws {
    guard oneOff.words.isEmpty else { return try await oneOff.run(with: command, on: cluster) }
    try oneOff.checkUnused()
    try await command.run(on: cluster)
  }
}

struct JobRun: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "run", abstract: "Run a job, now or later.",
    discussion: """
      This is the same as 'clusterctl execution run'.

      Examples:
        clusterctl job run backup --wait
        clusterctl job run backup --on db2
        clusterctl job run restart service=db
      """)

  @OptionGroup var command: ExecutionRun

  var global: GlobalOptions { command.global }

  func run(on cluster: Cluster) async throws { try await command.run(on: cluster) }
}

struct LogsShortcut: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "logs", abstract: "Print the log of an execution, or of a job's latest run.",
    discussion: """
      This is the same as 'clusterctl execution logs'.

      Examples:
        clusterctl logs backup
        clusterctl logs 0000000D80001 --follow
        clusterctl logs backup --search 'disk full' --all-runs
      """)

  @OptionGroup var command: ExecutionLogs

  var global: GlobalOptions { command.global }

  func run(on cluster: Cluster) async throws { try await command.run(on: cluster) }
}

struct JobLogs: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "logs", abstract: "Print the log of a job's latest run.",
    discussion: """
      This is the same as 'clusterctl execution logs'.

      Examples:
        clusterctl job logs backup
        clusterctl job logs backup --tail 20
      """, aliases: ["log"])

  @OptionGroup var command: ExecutionLogs

  var global: GlobalOptions { command.global }

  func run(on cluster: Cluster) async throws { try await command.run(on: cluster) }
}
