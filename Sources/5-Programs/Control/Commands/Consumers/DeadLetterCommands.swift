internal import ArgumentParser
internal import Messages
internal import Units

struct DeadLetterCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "dead-letters",
    abstract: "List, requeue and discard the events that a consumer failed to process.",
    subcommands: [DeadLetterList.self, DeadLetterRequeue.self, DeadLetterDiscard.self],
    defaultSubcommand: DeadLetterList.self, aliases: ["dead-letter", "dead"])
}

struct DeadLetterList: WatchableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List a consumer's dead letters, with the reason for each.",
    discussion: """
      Examples:
        clusterctl consumer dead-letters list cmdb
        clusterctl consumer dead-letters list cmdb --filter 'reason:"rack"' -o json
      """, aliases: ["ls"])

  @OptionGroup var watching: WatchOption
  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the consumer.", completion: Consumer.completion) var consumer:
    String
  @Option(help: DeadLetterSelection.filterHelp) var filter = ""
  @Option(
    name: .limit, help: ArgumentHelp("The maximum number of dead letters to list.", valueName: "n"))
  var limit = 50

  func run(on cluster: Cluster) async throws {
    try Problem.check(rows: limit)
    let found = try await Listing<DeadLetter>(limit: limit, filter: filter) { size, token in
      let page: ListDeadLettersResponse = try await cluster.read(
        Methods.ConsumerService.listDeadLetters,
        ListDeadLettersRequest(pageSize: size, pageToken: token, filter: filter, consumer: consumer)
      )
      return (page.deadLetters, page.nextPageToken)
    }
    Printer(format: cluster.output).list(
      found.items, names: { "\($0.event?.offset ?? 0)" }, table: DeadLetterList.table)
    found.reportTruncation("-n")
  }

  private static func table(_ letters: [DeadLetter], wide: Bool) -> Table {
    let now = TimeText.now()
    var table = Table(
      [
        .init("OFFSET", .right), .init("EVENT"), .init("KEY"), .init("DELIVERIES", .right),
        .init("SINCE"), .init("REASON"), .init("PAYLOAD"),
      ], width: wide ? nil : Terminal.width)
    for letter in letters {
      let event = letter.event ?? Event()
      // The offset has no leading #, which would start a comment when pasted into a shell.
      table.add([
        "\(event.offset)", event.name, event.key, "\(letter.deliveries)",
        letter.time.map { TimeText.moment($0, now: now) } ?? "", letter.reason,
        Table.cut(JSONLine.payload(event.payload), to: 80),
      ])
    }
    return table
  }
}

/// The arguments that select dead letters for an operation.
struct DeadLetterSelection: ParsableArguments {
  static let filterHelp = ArgumentHelp(
    """
    Select only dead letters that match this event filter, which may also use reason and \
    deliveries.
    """)

  @Argument(help: "The name or ID of the consumer.", completion: Consumer.completion) var consumer:
    String
  @Argument(help: "The offsets or IDs of the events.") var events: [String] = []
  @Option(help: DeadLetterSelection.filterHelp) var filter = ""
  @Flag(help: "Select all dead letters of the consumer.") var all = false
  @OptionGroup var options: OperationOptions

  func selection() throws(Problem) -> Selection {
    guard [!events.isEmpty, !filter.allSatisfy(\.isWhitespace), all].count(where: \.self) == 1
    else {
      throw Problem(
        "select dead letters with exactly one of offsets, --filter and --all",
        hint: "see 'clusterctl consumer dead-letters list \(consumer)'", status: .usage)
    }
    return Selection(
      filter: all ? "name:*" : filter, ids: events.map { String($0.trimmingPrefix("#")) })
  }

  func perform(
    _ verb: String, on cluster: Cluster,
    start: (Selection, _ validateOnly: Bool) async throws -> Operation
  ) async throws {
    let chosen = try selection()
    try await options.perform(on: cluster, chosen.ids.isEmpty ? nil : chosen) {
      "\(verb) \($0) of consumer \(consumer)"
    } start: { _, validateOnly in
      try await Problem.showing(filter: filter) { try await start(chosen, validateOnly) }
    }
  }
}

struct DeadLetterRequeue: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "requeue", abstract: "Deliver dead letters to their consumer again.",
    discussion: """
      Examples:
        clusterctl consumer dead-letters requeue cmdb 40212
        clusterctl consumer dead-letters requeue cmdb --all --yes
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var letters: DeadLetterSelection

  func run(on cluster: Cluster) async throws {
    try await letters.perform("requeue", on: cluster) {
      try await cluster.write(
        Methods.ConsumerService.requeueDeadLetters,
        RequeueDeadLettersRequest(consumer: letters.consumer, selection: $0, validateOnly: $1))
    }
  }
}

struct DeadLetterDiscard: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "discard", abstract: "Remove dead letters without delivering them.",
    discussion: """
      Examples:
        clusterctl consumer dead-letters discard cmdb 40212
        clusterctl consumer dead-letters discard cmdb --filter 'payload.rack = "b4"' --dry-run
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var letters: DeadLetterSelection

  func run(on cluster: Cluster) async throws {
    try await letters.perform("discard", on: cluster) { selection, validateOnly in
      var operation: Operation = try await cluster.write(
        Methods.ConsumerService.discardDeadLetters,
        DiscardDeadLettersRequest(
          consumer: letters.consumer, selection: selection, validateOnly: validateOnly))
      // Expired dead letters count too, because only a discard ends the alert about them.
      if validateOnly, letters.all {
        let consumer: Consumer = try await cluster.read(
          Methods.ConsumerService.getConsumer, GetConsumerRequest(consumer: letters.consumer))
        operation.total += consumer.expiredDeadLetters
      }
      return operation
    }
  }
}
