internal import ArgumentParser
internal import Messages
internal import Units

struct OperationCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "operation",
    abstract: "Follow and stop bulk operations on executions and events.",
    subcommands: [OperationList.self, OperationGet.self, OperationWait.self, OperationCancel.self],
    defaultSubcommand: OperationList.self, aliases: ["operations", "op"])
}

struct OperationList: WatchableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List operations, newest first, with their progress.",
    discussion: """
      Examples:
        clusterctl operation list --state running
        clusterctl operation list --kind backfill --filter 'creator = "alice"'
      """, aliases: ["ls"])

  @OptionGroup var watching: WatchOption
  @OptionGroup var global: GlobalOptions
  @Option(
    help:
      "Show only operations in this state: running, succeeded, failed or cancelled. Can be repeated."
  ) var state: [String] =
    []
  @Option(
    help: """
      Show only operations of this kind: requeue, discard, cancel, purge, reprioritize, \
      backfill or replay. Can be repeated.
      """)
  var kind: [String] = []
  @Option(help: "Show only operations that match this filter.") var filter = ""
  @Option(
    name: .limit, help: ArgumentHelp("The maximum number of operations to list.", valueName: "n"))
  var limit = 50

  func run(on cluster: Cluster) async throws {
    try Problem.check(rows: limit)
    let states: [Operation.State] = try ChoiceText.split(state).map {
      try ChoiceText.read($0, "state", among: [.running, .succeeded, .failed, .cancelled])
    }
    let kinds: [Operation.Kind] = try ChoiceText.split(kind).map {
      try ChoiceText.read(
        $0, "kind", among: [.requeue, .discard, .cancel, .purge, .reprioritize, .backfill, .replay])
    }
    let filter = FilterText.all([
      filter, FilterText.any("state", states.compactMap(\.protoName)),
      FilterText.any("kind", kinds.compactMap(\.protoName)),
    ])
    let operations = try await OperationID.list(filter: filter, limit: limit, on: cluster)
    Printer(format: cluster.output).list(operations.items, names: \.id) {
      OperationText.table($0, wide: $1)
    }
    operations.reportTruncation("-n")
  }
}

struct OperationGet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "get", abstract: "Show an operation and its first errors.",
    discussion: """
      Examples:
        clusterctl operation get 0000000D80001
        clusterctl operation get D80001 -o json
      """, aliases: ["show"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: OperationID.help, completion: Completion.operations) var operation: String

  func run(on cluster: Cluster) async throws {
    let found = try await OperationID.find(operation, on: cluster)
    Printer(format: cluster.output).object(found, name: found.id) {
      OperationText.lines(found, now: TimeText.now())
    }
  }
}

struct OperationWait: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "wait",
    abstract: "Show an operation's progress until it finishes.",
    discussion: """
      The exit status is 1 if the operation fails, is cancelled, or fails for any item.

      Examples:
        clusterctl operation wait 0000000D80001
        clusterctl operation wait D80001 --timeout 10m -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: OperationID.help, completion: Completion.operations) var operation: String

  func run(on cluster: Cluster) async throws {
    try await OperationWaiter.finish(OperationID.find(operation, on: cluster), on: cluster)
  }
}

struct OperationCancel: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "cancel",
    abstract: "Stop an operation, without undoing the changes that it has made.",
    discussion: """
      Examples:
        clusterctl operation cancel 0000000D80001
        clusterctl operation cancel D80001 -o json
      """, aliases: ["stop"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: OperationID.help, completion: Completion.operations) var operation: String

  func run(on cluster: Cluster) async throws {
    let id = try await OperationID.find(operation, on: cluster).id
    let stopped: Operation = try await cluster.write(
      Methods.OperationService.cancelOperation, CancelOperationRequest(operation: id))
    Printer(format: cluster.output).object(stopped, name: id) { OperationText.summary(stopped) }
  }
}

/// Resolves an operation's id, or the end of an id.
enum OperationID {
  static let help = ArgumentHelp("The ID of the operation, or the end of its ID.")

  static func find(_ text: String, on cluster: Cluster) async throws -> Operation {
    // Operations have no names, and the prefix rules out that meaning.
    let reading = ExecutionID.Reading(
      text.hasPrefix("…") || text.hasPrefix("...") ? text : "…" + text)
    if let id = reading.id {
      return try await cluster.read(
        Methods.OperationService.getOperation, GetOperationRequest(operation: id))
    }
    guard let end = reading.end else {
      throw Problem(
        "invalid operation ID '\(text)'",
        hint: "use the 13-character ID, or at least its last 3 characters", status: .usage)
    }
    let matches = try await list(limit: 10_000, on: cluster).items.filter { $0.id.hasSuffix(end) }
    guard let first = matches.first else {
      throw Problem(
        "no operation ID ends with '\(end)'", hint: "see 'clusterctl operation list'",
        status: .missing)
    }
    guard matches.count == 1 else {
      throw Problem(
        "'\(end)' is ambiguous: \(matches.count) ids end with it",
        hint: """
          use more characters; the matches include \
          \(matches.prefix(3).map(\.id).joined(separator: ", "))
          """,
        status: .usage)
    }
    return first
  }

  static func list(
    filter: String = "", limit: Int, on cluster: Cluster
  ) async throws -> Listing<Operation> {
    try await Listing<Operation>(limit: limit) { size, token in
      let page: ListOperationsResponse = try await cluster.read(
        Methods.OperationService.listOperations,
        ListOperationsRequest(pageSize: size, pageToken: token, filter: filter))
      return (page.operations, page.nextPageToken)
    }
  }
}
