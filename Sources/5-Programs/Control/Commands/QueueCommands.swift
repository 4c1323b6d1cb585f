internal import ArgumentParser
internal import Messages
internal import Units

struct QueueCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "queue", abstract: "List, limit, pause, resume and purge queues.",
    subcommands: [
      QueueList.self, QueueGet.self, QueueUpdate.self, QueuePause.self, QueueResume.self,
      QueuePurge.self,
      QueueReprioritize.self,
    ],
    defaultSubcommand: QueueList.self, aliases: ["queues"])
}

struct QueueList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List queues with their waiting and running executions.",
    discussion: """
      Examples:
        clusterctl queue list
        clusterctl queue list -o json
      """, aliases: ["ls"])

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Option(help: "Show only queues that match this filter, such as 'paused = true'.") var filter = ""

  func run(on cluster: Cluster) async throws {
    let queues = try await Listing<Queue>(limit: listing.limit, filter: filter) { size, token in
      let page: ListQueuesResponse = try await cluster.read(
        Methods.QueueService.listQueues,
        ListQueuesRequest(pageSize: size, pageToken: token, filter: filter))
      return (page.queues, page.nextPageToken)
    }
    Printer(format: cluster.output).list(queues.items, names: \.name) { queues, _ in
      var table = Table([
        .init("QUEUE"), .init("PENDING", .right), .init("RUNNING", .right),
        .init("DELAYED", .right), .init("BLOCKED", .right), .init("LIMIT", .right),
        .init("WAITING FOR"), .init("PAUSED"),
      ])
      for queue in queues {
        table.add([
          queue.name, NumberText.grouped(queue.pending), NumberText.grouped(queue.running),
          NumberText.grouped(queue.delayed), NumberText.grouped(queue.blocked),
          queue.concurrency == 0 ? "–" : "\(queue.concurrency)",
          queue.depths.map(\.text).joined(separator: ", "), queue.pauseText,
        ])
      }
      return table
    }
    queues.reportTruncation("-n")
  }
}

enum QueueOptions: FlagTable {
  static let type = MessageType(Queue.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "concurrency", "concurrency",
      "The maximum number of executions that run concurrently; 0 means no limit."),
    FlagRow(
      "depth_limit", "depth-limit",
      """
      The maximum number of executions in the queue, beyond which new ones are rejected; 0 \
      means 10,000,000.
      """),
    JobOptions.row("rate"), JobOptions.row("rate.burst"),
    FlagRow(
      "concurrency_per_key", "concurrency-per-key",
      "The maximum number of concurrent executions for each fairness key."),
    FlagRow(
      "depth_limit_per_key", "depth-limit-per-key",
      "The maximum number of executions in the queue for each fairness key; 0 means no limit."),
    LimitFlags.weights,
    .windows("windows", "window", "A time window in which no execution starts"),
    FlagRow("description", "description", "A description of the queue."),
    FlagRow("labels", "label", "A label for the queue. Can be repeated.", clearFlag: "no-labels"),
  ]
}

struct QueueUpdate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "update",
    abstract: "Change the given settings of a queue.",
    discussion: """
      If the queue does not exist, it is created, so you can set its limits before any job uses \
      it.

      Examples:
        clusterctl queue update nightly --concurrency 4 --description 'reads from the array'
        clusterctl queue update default --depth-limit 100000 --dry-run
        clusterctl queue update mail --rate 100/m --concurrency-per-key 2 --weight acme=3
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the queue.", completion: Completion.queues) var queue: String
  @OptionGroup var settings: FieldFlags<Updating<QueueOptions>>
  @Flag(help: "Validate the change without applying it.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let request = try await request()
    let stored = try await stored(on: cluster)
    let changed: Queue = try await cluster.write(Methods.QueueService.updateQueue, request)
    let fields = settings.given.paths.joined(separator: ", ")
    Printer(format: cluster.output).object(changed, name: changed.name) {
      let name = "queue \(changed.name)"
      // Saying "created" reveals a misspelled name.
      guard let stored else { return ["\(name) \(dryRun ? "would be " : "")created: \(fields)"] }
      if dryRun { return ["\(name) would be updated: \(fields)"] }
      return changed.version == stored.version
        ? ["\(name) unchanged"] : ["\(name) updated to version \(changed.version): \(fields)"]
    }
  }

  func request() async throws -> UpdateQueueRequest {
    // Changing the rate keeps the burst, and removing the rate removes the burst too.
    let mask = settings.given.paths.flatMap {
      $0 == "rate" && settings.given[$0] != "" ? ["rate.permits", "rate.period"] : [$0]
    }
    // An empty mask would replace all settings.
    guard !mask.isEmpty else {
      throw Problem(
        "no settings to change were given",
        hint: "run 'clusterctl queue update --help' to see the settings", status: .usage)
    }
    let changed: Queue = try await settings.given.message(["name": .text(queue)])
    return UpdateQueueRequest(queue: changed, updateMask: mask, validateOnly: dryRun)
  }

  private func stored(on cluster: Cluster) async throws -> Queue? {
    do {
      return try await cluster.read(
        Methods.QueueService.getQueue, GetQueueRequest(queue: queue), as: Queue.self)
    } catch let problem as Problem where problem.status == .missing {
      return nil
    }
  }
}

struct QueuePause: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "pause",
    abstract: "Pause a queue. Running executions continue, but no new ones start.",
    discussion: """
      Examples:
        clusterctl queue pause nightly --note 'the array is being replaced'
        clusterctl queue pause default --for 2h
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the queue.", completion: Completion.queues) var queue: String
  @OptionGroup var pause: PauseOptions
  @OptionGroup var stop: PermanenceOption

  func run(on cluster: Cluster) async throws {
    let paused: Queue = try await cluster.write(
      Methods.QueueService.pauseQueue,
      PauseQueueRequest(
        queue: queue, note: pause.note, untilTime: try pause.end(), permanent: stop.permanent))
    Printer(format: cluster.output).object(paused, name: paused.name) {
      ["queue \(paused.name) paused\(paused.pauseEndText)"]
    }
  }
}

struct QueueResume: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "resume", abstract: "Resume a paused queue.",
    discussion: """
      Examples:
        clusterctl queue resume nightly
        clusterctl queue resume default
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the queue.", completion: Completion.queues) var queue: String

  func run(on cluster: Cluster) async throws {
    let resumed: Queue = try await cluster.write(
      Methods.QueueService.resumeQueue, ResumeQueueRequest(queue: queue))
    Printer(format: cluster.output).object(resumed, name: resumed.name) {
      ["queue \(resumed.name) resumed"]
    }
  }
}
