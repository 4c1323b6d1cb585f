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

struct QueueList: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List all queues: what waits, what runs, what is paused.",
    discussion: """
      Examples:
        clusterctl queue list
        clusterctl queue list -o json
      """, aliases: ["ls"])

  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let queues = try await Listing<Queue> { size, token in
      let page: ListQueuesResponse = try await cluster.read(
        Methods.QueueService.listQueues, ListQueuesRequest(pageSize: size, pageToken: token))
      return (page.queues, page.nextPageToken)
    }
    Printer(format: cluster.output).list(queues.items, names: \.name) { queues, _ in
      var table = Table([
        .init("QUEUE"), .init("PENDING", .right), .init("RUNNING", .right),
        .init("DELAYED", .right), .init("BLOCKED", .right), .init("LIMIT", .right),
        .init("WHY THEY WAIT"), .init("PAUSED"),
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
    queues.reportTruncation()
  }
}

enum QueueOptions: FlagTable {
  static let type = MessageType(Queue.self)

  static let rows: [FlagRow] = [
    FlagRow("concurrency", "concurrency", "The most executions that run at a time; 0 is no limit."),
    FlagRow(
      "depth_limit", "depth-limit",
      "The most executions that it holds; more are refused. 0 is 10,000,000."),
    JobOptions.row("rate"), JobOptions.row("rate.burst"),
    FlagRow(
      "concurrency_per_key", "concurrency-per-key", "Like --concurrency, for each fairness key."),
    FlagRow(
      "depth_limit_per_key", "depth-limit-per-key",
      "Like --depth-limit, for each fairness key; 0 is no limit."),
    LimitFlags.weights,
    .windows("windows", "window", "A time in which nothing starts"),
    FlagRow("description", "description", "What it is for."),
    FlagRow("labels", "label", "A label of the queue; may be repeated.", clearFlag: "no-labels"),
  ]
}

struct QueueUpdate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "update",
    abstract: "Change the settings of a queue that are given; the others stay.",
    discussion: """
      A queue that does not exist is created, so that it can have its limits before its first job.

      Examples:
        clusterctl queue update nightly --concurrency 4 --description 'reads from the array'
        clusterctl queue update default --depth-limit 100000 --dry-run
        clusterctl queue update mail --rate 100/m --concurrency-per-key 2 --weight acme=3
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Its name.", completion: Completion.queues) var queue: String
  @OptionGroup var settings: FieldFlags<Updating<QueueOptions>>
  @Flag(help: "Check the settings, and change nothing.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let request = try await request()
    let stored = try await stored(on: cluster)
    let changed: Queue = try await cluster.write(Methods.QueueService.updateQueue, request)
    let fields = settings.given.paths.joined(separator: ", ")
    Printer(format: cluster.output).object(changed, name: changed.name) {
      let name = "queue \(changed.name)"
      // A misspelled name shows as a creation.
      guard let stored else { return ["\(name) \(dryRun ? "would be " : "")created: \(fields)"] }
      if dryRun { return ["\(name) would be updated: \(fields)"] }
      return changed.version == stored.version
        ? ["\(name) unchanged"] : ["\(name) updated to version \(changed.version): \(fields)"]
    }
  }

  func request() async throws -> UpdateQueueRequest {
    // Another rate keeps the burst, and none removes it.
    let mask = settings.given.paths.flatMap {
      $0 == "rate" && settings.given[$0] != "" ? ["rate.permits", "rate.period"] : [$0]
    }
    // An empty mask would replace all settings.
    guard !mask.isEmpty else {
      throw Problem(
        "no setting is given", hint: "see clusterctl queue update --help", status: .usage)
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
    commandName: "pause", abstract: "Pause a queue: running executions continue, no others start.",
    discussion: """
      Examples:
        clusterctl queue pause nightly --note 'the array is being replaced'
        clusterctl queue pause default --for 2h
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Its name.", completion: Completion.queues) var queue: String
  @Option(help: "Why, for whoever finds it stopped.") var note = ""
  @Option(
    help: ArgumentHelp(
      "When it resumes: the next 06:00 on this machine, or as 2027-03-27T06:00:00Z.",
      valueName: "time"))
  var until: String?
  @Option(name: .customLong("for"), help: "How long it pauses, as 90m or 2h.") var span: String?

  func request(_ moments: MomentText) throws(Problem) -> PauseQueueRequest {
    guard until == nil || span == nil else {
      throw Problem("give one of --until and --for, not both", status: .usage)
    }
    var request = PauseQueueRequest(queue: queue, note: note)
    if let until { request.untilTime = try moments.read(until, "--until").local }
    if let span {
      request.untilTime = try moments.read(DurationText.read(span, "--for").exactText, "--for")
        .local
    }
    return request
  }

  func run(on cluster: Cluster) async throws {
    let paused: Queue = try await cluster.write(
      Methods.QueueService.pauseQueue, try request(.local(.future)))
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
  @Argument(help: "Its name.", completion: Completion.queues) var queue: String

  func run(on cluster: Cluster) async throws {
    let resumed: Queue = try await cluster.write(
      Methods.QueueService.resumeQueue, ResumeQueueRequest(queue: queue))
    Printer(format: cluster.output).object(resumed, name: resumed.name) {
      ["queue \(resumed.name) resumed"]
    }
  }
}

struct WorkerCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "worker", abstract: "List, add and drain workers, which run the handlers.",
    subcommands: [WorkerList.self, WorkerGet.self, WorkerJoin.self, WorkerDrain.self],
    defaultSubcommand: WorkerList.self,
    aliases: ["workers"])
}

struct WorkerList: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List all workers, with their load and their queues.",
    discussion: """
      The hosts that are away follow the table. Other output formats list only the workers.

      Examples:
        clusterctl worker list
        clusterctl worker list -o wide
        clusterctl worker list -o json
      """, aliases: ["ls"])

  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let workers = try await Listing<Worker> { size, token in
      let page: ListWorkersResponse = try await cluster.read(
        Methods.WorkerService.listWorkers, ListWorkersRequest(pageSize: size, pageToken: token))
      return (page.workers, page.nextPageToken)
    }
    let absent = try await HostList.absentLines(on: cluster)
    Printer(format: cluster.output).list(workers.items, names: \.name, footer: absent) {
      workers, isWide in
      let now = TimeText.now()
      let hasNotes = workers.contains { $0.drain?.note.isEmpty == false }
      let hasBuilds = workers.contains { !WorkerList.builds(of: $0).isEmpty }
      var columns: [Table.Column] = [
        .init("WORKER"), .init("STATE"), .init("BUSY", .right), .init("QUEUES"), .init("SINCE"),
        .init("VERSION"), .init("SESSION"), .init("HOST"), .init("USERS"), .init("RUNTIMES"),
      ]
      if isWide { columns += [.init("FEATURES"), .init("LABELS")] }
      if hasNotes { columns.append(.init("NOTE")) }
      if hasBuilds { columns.append(.init("HANDLERS")) }
      var table = Table(columns)
      for worker in workers {
        let idle = worker.seenTime.map { "takes nothing for \(TimeText.duration(now - $0))" }
        let capabilities = worker.capabilities ?? Capabilities()
        var cells: [String] = [
          worker.name, idle ?? worker.state.protoName?.lowercased() ?? "",
          "\(worker.busy)/\(worker.capacity)",
          worker.queues.isEmpty ? "all" : worker.queues.joined(separator: ","),
          worker.createTime.map { TimeText.moment($0, now: now) } ?? "", worker.softwareVersion,
          worker.id, worker.hostLabel, capabilities.userNames.joined(separator: ","),
          capabilities.runtimes.joined(separator: ","),
        ]
        if isWide {
          cells.append(capabilities.features.joined(separator: ","))
          cells.append(worker.labels.map { "\($0.key)=\($0.value)" }.joined(separator: ","))
        }
        if hasNotes { cells.append(worker.drain?.note ?? "") }
        if hasBuilds { cells.append(WorkerList.builds(of: worker)) }
        table.add(cells)
      }
      return table
    }
    workers.reportTruncation()
  }

  /// The first handlers that the worker has named with a version or a bundle.
  private static func builds(of worker: Worker) -> String {
    let builds = worker.handlers.filter { !$0.version.isEmpty || !$0.bundle.isEmpty }
    let shown = builds.prefix(3).map {
      [$0.name, $0.version, $0.bundle.prefix(bytes: 12)].filter { !$0.isEmpty }.joined(
        separator: " ")
    }
    return shown.joined(separator: ", ") + (builds.count > 3 ? ", …" : "")
  }
}
