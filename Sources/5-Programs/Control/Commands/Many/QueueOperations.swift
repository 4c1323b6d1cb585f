internal import ArgumentParser
internal import Messages

struct QueuePurge: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "purge", abstract: "Cancel the executions that are waiting in a queue.",
    discussion: """
      A flow that has begun continues, and so do its waiting steps and hosts.

      Examples:
        clusterctl queue purge nightly --dry-run
        clusterctl queue purge default --job ingest --until 1h --yes
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the queue.", completion: Completion.queues) var queue: String
  @OptionGroup(title: "Selection") var selection: ExecutionSelection
  @OptionGroup var options: OperationOptions

  func run(on cluster: Cluster) async throws {
    let filter = try await selection.operationFilter(on: cluster)
    try await options.perform(on: cluster, Selection(filter: filter)) {
      "cancel \($0) waiting in queue \(queue)"
    } start: { selection, validateOnly in
      try await cluster.write(
        Methods.QueueService.purgeQueue,
        PurgeQueueRequest(queue: queue, filter: selection?.filter ?? "", validateOnly: validateOnly)
      )
    }
  }
}

struct QueueReprioritize: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "reprioritize",
    abstract: "Change the priority of the executions that are waiting in a queue.",
    discussion: """
      Examples:
        clusterctl queue reprioritize default --job report --priority 1
        clusterctl queue reprioritize nightly --label customer=acme --priority 9 --yes
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the queue.", completion: Completion.queues) var queue: String
  @Option(help: ArgumentHelp("The new priority, from 1 (highest) to 9.", valueName: "n"))
  var priority: UInt32
  @OptionGroup(title: "Selection") var selection: ExecutionSelection
  @OptionGroup var options: OperationOptions

  func run(on cluster: Cluster) async throws {
    guard (1...9).contains(priority) else {
      throw Problem(
        "invalid priority \(priority)", hint: "use a number from 1 (highest) to 9", status: .usage)
    }
    let filter = try await selection.operationFilter(on: cluster)
    try await options.perform(on: cluster, Selection(filter: filter)) {
      "give priority \(priority) to \($0) waiting in queue \(queue)"
    } start: { selection, validateOnly in
      try await cluster.write(
        Methods.QueueService.reprioritizeQueue,
        ReprioritizeQueueRequest(
          queue: queue, filter: selection?.filter ?? "", priority: priority,
          validateOnly: validateOnly))
    }
  }
}
