internal import ArgumentParser
internal import Messages
internal import Units

struct ConsumerFetch: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "fetch", abstract: "Fetch the next events of a consumer.",
    discussion: """
      Each line starts with a delivery mark, OFFSET:TOKEN, which you pass to 'consumer ack' or \
      'consumer reject'. Use -o name to print only the marks. A fetch counts as a delivery: an \
      event that is not acknowledged in time is delivered again, and eventually becomes a dead \
      letter.

      Examples:
        clusterctl consumer fetch cmdb -n 1 --wait 30s -o json
        clusterctl consumer fetch cmdb --ack
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the consumer.", completion: Consumer.completion) var consumer:
    String
  @Option(
    name: .count,
    help: ArgumentHelp("The maximum number of events to fetch, from 1 to 1,000.", valueName: "n"))
  var count: UInt32 = 10
  @Option(help: .init("How long to wait for the first event, up to 5m.", valueName: "duration"))
  var wait: String?
  @Flag(help: "Acknowledge the events after they are printed.") var ack = false

  func run(on cluster: Cluster) async throws {
    try Problem.check(rows: Int(count))
    let reader = ConsumerReader(consumer: consumer, cluster: cluster)
    let deliveries = try await reader.fetch(
      count, wait: wait.map { try DurationText.read($0, "--wait") })
    try await reader.print(deliveries)
    if ack { try await reader.acknowledge(deliveries) }
    if deliveries.isEmpty, Terminal.isErrorTerminal,
      let stored = try? await Consumer.get(consumer, on: cluster)
    {
      Terminal.printError(
        "nothing to deliver: lag \(stored.lag), \(stored.inFlight) in flight, \(stored.state)")
    }
  }
}

struct ConsumerAcknowledge: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "ack",
    abstract: "Acknowledge deliveries, so that their events are not delivered again.",
    discussion: """
      Examples:
        clusterctl consumer ack cmdb 40211:17 40212:18
        clusterctl consumer ack ledger --up-to 40212
      """, aliases: ["acknowledge"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the consumer.", completion: Consumer.completion) var consumer:
    String
  @Argument(help: "The delivery marks (OFFSET:TOKEN) that 'consumer fetch' printed.") var marks:
    [String] = []
  @Option(
    help: .init(
      "Acknowledge all events up to and including this offset. Only for a consumer in strict mode.",
      valueName: "offset"))
  var upTo: UInt64?

  func run(on cluster: Cluster) async throws {
    guard marks.isEmpty != (upTo == nil) else {
      throw Problem(
        "give either delivery marks or --up-to",
        hint: "'clusterctl consumer fetch' prints each mark as OFFSET:TOKEN", status: .usage)
    }
    let answer: AcknowledgeResponse = try await cluster.write(
      Methods.ConsumerService.acknowledge,
      AcknowledgeRequest(
        consumer: consumer, marks: try marks.map(DeliveryMark.init(text:)), upToOffset: upTo ?? 0))
    DeliveryMark.warn(unknown: answer.unknown)
    Printer(format: cluster.output).object(answer, name: consumer) {
      let count = NumberText.count(UInt64(clamping: marks.count - answer.unknown.count), "event")
      return [upTo.map { "acknowledged up to #\($0)" } ?? "\(count) acknowledged"]
    }
  }
}

struct ConsumerRelease: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "release", abstract: "Hand back deliveries that you have not begun to process.",
    discussion: """
      The deliveries do not count toward the consumer's limit, and their events can be fetched \
      again at once.

      Examples:
        clusterctl consumer release cmdb 40211:17 40212:18
        clusterctl consumer release cmdb 40213:19 -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the consumer.", completion: Consumer.completion)
  var consumer: String
  @Argument(help: "The delivery marks (OFFSET:TOKEN) that 'consumer fetch' printed.")
  var marks: [String]

  func run(on cluster: Cluster) async throws {
    let answer = try await ConsumerReader(consumer: consumer, cluster: cluster)
      .release(marks.map(DeliveryMark.init(text:)))
    DeliveryMark.warn(unknown: answer.unknown, because: "no longer in flight")
    Printer(format: cluster.output).object(answer, name: consumer) {
      let count = UInt64(clamping: marks.count - answer.unknown.count)
      return ["\(NumberText.count(count, "event")) released"]
    }
  }
}

struct ConsumerExtend: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "extend", abstract: "Allow more time to acknowledge deliveries.",
    discussion: """
      Examples:
        clusterctl consumer extend cmdb 40211:17 40212:18
        clusterctl consumer extend cmdb 40211:17 --for 10m
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the consumer.", completion: Consumer.completion)
  var consumer: String
  @Argument(help: "The delivery marks (OFFSET:TOKEN) that 'consumer fetch' printed.")
  var marks: [String]
  @Option(
    name: .customLong("for"),
    help: .init(
      "The time from now until the new deadline. Default: the consumer's acknowledgement timeout.",
      valueName: "duration"))
  var duration: String?

  func run(on cluster: Cluster) async throws {
    let answer = try await ConsumerReader(consumer: consumer, cluster: cluster)
      .extend(
        marks.map(DeliveryMark.init(text:)), by: duration.map { try DurationText.read($0, "--for") }
      )
    DeliveryMark.warn(unknown: answer.unknown, because: "no longer in flight")
    Printer(format: cluster.output).object(answer, name: consumer) {
      let count = UInt64(clamping: marks.count - answer.unknown.count)
      return ["extended the deadline of \(NumberText.count(count, "event"))"]
    }
  }
}

struct ConsumerReject: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "reject",
    abstract: "Reject deliveries, so that their events are retried or become dead letters.",
    discussion: """
      Examples:
        clusterctl consumer reject cmdb 40211:17 --reason 'the database is down' --delay 5m
        clusterctl consumer reject cmdb 40212:18 --reason 'no such rack' --final
      """, aliases: ["nack"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the consumer.", completion: Consumer.completion) var consumer:
    String
  @Argument(help: "The delivery marks (OFFSET:TOKEN) that 'consumer fetch' printed.") var marks:
    [String]
  @Option(
    name: .reason,
    help: ArgumentHelp(
      "The reason for the rejection, which is stored with the dead letter.", valueName: "text"))
  var reason =
    ""
  @Option(
    help: .init("Retry after this delay instead of the consumer's backoff.", valueName: "duration"))
  var delay: String?
  @Flag(name: .customLong("final"), help: "Make the events dead letters immediately.") var isFinal =
    false

  func run(on cluster: Cluster) async throws {
    guard delay == nil || !isFinal else {
      throw Problem("--delay and --final cannot be used together", status: .usage)
    }
    let answer: RejectResponse = try await cluster.write(
      Methods.ConsumerService.reject,
      RejectRequest(
        consumer: consumer, marks: try marks.map(DeliveryMark.init(text:)),
        delay: try delay.map { try DurationText.read($0, "--delay") }, reason: reason,
        final: isFinal))
    DeliveryMark.warn(unknown: answer.unknown)
    Printer(format: cluster.output).object(answer, name: consumer) {
      let count = UInt64(clamping: marks.count - answer.unknown.count)
      return ["\(NumberText.count(count, "event")) rejected"]
    }
  }
}
