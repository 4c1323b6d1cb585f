internal import ArgumentParser
internal import Messages
internal import Units

struct ConsumerFetch: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "fetch", abstract: "Take the next events of a consumer.",
    discussion: """
      Each line begins with a mark, OFFSET:TOKEN, for 'consumer ack' or 'consumer reject'; -o name prints
      only the marks. A fetch counts as a delivery: an event that is not acknowledged in time comes
      again, and at last becomes a dead letter.

      Examples:
        clusterctl consumer fetch cmdb -n 1 --wait 30s -o json
        clusterctl consumer fetch cmdb --ack
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Name or id.", completion: Consumer.completion) var consumer: String
  @Option(name: [.customShort("n"), .long], help: "The most events to take, 1 to 1,000.")
  var count: UInt32 = 10
  @Option(help: .init("How long to wait for the first event, up to 5m.", valueName: "span"))
  var wait: String?
  @Flag(help: "Acknowledge the events after they are printed.") var ack = false

  func run(on cluster: Cluster) async throws {
    try Problem.check(rows: Int(count))
    let reader = ConsumerReader(consumer: consumer, cluster: cluster)
    let deliveries = try await reader.fetch(
      count, wait: wait.map { try DurationText.read($0, "--wait") })
    try reader.print(deliveries)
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
    commandName: "ack", abstract: "Acknowledge deliveries, so that their events do not come again.",
    discussion: """
      Examples:
        clusterctl consumer ack cmdb 40211:17 40212:18
        clusterctl consumer ack ledger --up-to 40212
      """, aliases: ["acknowledge"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Name or id.", completion: Consumer.completion) var consumer: String
  @Argument(help: "OFFSET:TOKEN, as 'consumer fetch' prints it.") var marks: [String] = []
  @Option(
    help: .init("Of a strict consumer: all up to and including this offset.", valueName: "offset"))
  var upTo: UInt64?

  func run(on cluster: Cluster) async throws {
    guard marks.isEmpty != (upTo == nil) else {
      throw Problem("give either marks or --up-to", hint: "a mark is OFFSET:TOKEN", status: .usage)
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

struct ConsumerReject: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "reject",
    abstract: "Reject deliveries: their events come again later, or become dead letters.",
    discussion: """
      Examples:
        clusterctl consumer reject cmdb 40211:17 --reason 'the database is down' --delay 5m
        clusterctl consumer reject cmdb 40212:18 --reason 'no such rack' --final
      """, aliases: ["nack"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Name or id.", completion: Consumer.completion) var consumer: String
  @Argument(help: "OFFSET:TOKEN, as 'consumer fetch' prints it.") var marks: [String]
  @Option(help: "Why; a dead letter shows it.") var reason = ""
  @Option(help: .init("Wait this long, instead of the consumer's backoff.", valueName: "span"))
  var delay: String?
  @Flag(name: .customLong("final"), help: "Make them dead letters at once.") var isFinal = false

  func run(on cluster: Cluster) async throws {
    guard delay == nil || !isFinal else {
      throw Problem("give one of --delay and --final, not both", status: .usage)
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
