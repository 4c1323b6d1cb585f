internal import ArgumentParser
internal import Messages
internal import Units

struct WorkerCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "worker", abstract: "List, add and drain workers, the processes that run jobs.",
    subcommands: [WorkerList.self, WorkerGet.self, WorkerJoin.self, WorkerDrain.self],
    defaultSubcommand: WorkerList.self,
    aliases: ["workers"])
}

struct WorkerList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List workers with their load and queues.",
    discussion: """
      Hosts that are away are listed below the table. Other output formats list only the \
      workers.

      Examples:
        clusterctl worker list
        clusterctl worker list -o wide
        clusterctl worker list -o json
      """, aliases: ["ls"])

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Option(help: "Show only workers that match this filter, such as 'labels.rack = b4'.")
  var filter = ""

  func run(on cluster: Cluster) async throws {
    let workers = try await Listing<Worker>(limit: listing.limit, filter: filter) { size, token in
      let page: ListWorkersResponse = try await cluster.read(
        Methods.WorkerService.listWorkers,
        ListWorkersRequest(pageSize: size, pageToken: token, filter: filter))
      return (page.workers, page.nextPageToken)
    }
    let absent = try await HostList.absentLines(on: cluster)
    Printer(format: cluster.output).list(workers.items, names: \.name, footer: absent) {
      workers, isWide in
      let now = TimeText.now()
      let hasNotes = workers.contains { !$0.note.isEmpty }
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
        let idle = worker.seenTime.map { "not polling for \(TimeText.duration(now - $0))" }
        let capabilities = worker.capabilities ?? Capabilities()
        var cells: [String] = [
          worker.name, worker.problem.isEmpty ? idle ?? worker.stateText : worker.stateText,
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
        if hasNotes { cells.append(worker.note) }
        if hasBuilds { cells.append(WorkerList.builds(of: worker)) }
        table.add(cells)
      }
      return table
    }
    workers.reportTruncation("-n")
  }

  /// Returns the first few handlers for which the worker has reported a version or a bundle.
  private static func builds(of worker: Worker) -> String {
    let builds = worker.handlers.filter { !$0.version.isEmpty || !$0.bundle.isEmpty }
    let shown = builds.prefix(3).map {
      [$0.name, $0.version, $0.bundle.prefix(bytes: 12)].filter { !$0.isEmpty }.joined(
        separator: " ")
    }
    return shown.joined(separator: ", ") + (builds.count > 3 ? ", …" : "")
  }
}
