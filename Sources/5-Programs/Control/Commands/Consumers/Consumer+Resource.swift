internal import Messages
internal import Units

extension Consumer: NamedResource {
  typealias Flags = ConsumerOptions

  static let help = ResourceHelp(
    noun: "consumer", details: "lag and dead letters",
    deletion: "its position and its dead letters will be lost", exampleName: "cmdb",
    exampleFilter: "lag > 1000",
    exampleUpdates: [
      "--ack-timeout 5m --max-deliveries 3", "--events 'vm.*' --events 'host.*' --filter ''",
    ])

  var lines: [String] {
    let now = TimeText.now()
    func moment(_ time: Instant?) -> String { time.map { TimeText.moment($0, now: now) } ?? "" }
    func count(_ number: UInt64, _ rest: String = "") -> String {
      number == 0 ? "" : NumberText.grouped(number) + rest
    }
    let worded = ["name", "description"] + EventFilterOptions.rows.map(\.path)
    return ["\(name)   version \(version)   id \(id)"]
      + FieldLine.all([
        "description": description, "events": EventText.selection(filter), "state": state,
        "lag": "\(lagText), \(NumberText.grouped(UInt64(inFlight))) in flight",
        "oldest": moment(oldestPendingTime), "delivered": moment(lastDeliveryTime),
        "position":
          "acknowledged up to #\(acknowledgedOffset)"
          + (deliveredOffset > acknowledgedOffset ? ", delivered up to #\(deliveredOffset)" : ""),
        "done": count(acknowledged, " acknowledged"), "redelivered": count(redeliveries),
        "coalesced": count(coalesced),
        "dead": count(deadLetters, "; see 'clusterctl consumer dead-letters list \(name)'"),
        "lost": count(lost, ", removed by retention before they were acknowledged"),
        "retention": cutTime == nil
          ? "" : "will remove the oldest pending event at \(moment(cutTime))",
      ]) + FieldValues(of: self).lines(of: Flags.type, except: Set(worded))
  }

  private var lagText: String { NumberText.grouped(lag) + (counting ? "+" : "") }

  var state: String {
    if lagging { return waiting.isEmpty ? "lagging" : "lagging, \(waiting)" }
    guard let pause else { return waiting.isEmpty ? "active" : waiting }
    let end = pause.untilTime.map { " until \(TimeText.moment($0, now: TimeText.now()))" } ?? ""
    let author = pause.author.isEmpty ? "" : " by \(People.name(pause.author))"
    return "paused\(author)\(end)" + (pause.note.isEmpty ? "" : ": \(pause.note)")
  }

  static func table(_ consumers: [Consumer], wide: Bool) -> Table {
    let now = TimeText.now()
    var table = Table(
      [
        .init("CONSUMER"), .init("MODE"), .init("LAG", .right), .init("IN FLIGHT", .right),
        .init("DEAD", .right), .init("LOST", .right), .init("OLDEST", .right), .init("JOB"),
        .init("STATE"), .init("EVENTS"),
      ], width: wide ? nil : Terminal.width)
    for one in consumers {
      table.add([
        one.name, ChoiceText.name(one.mode), one.lagText, NumberText.grouped(UInt64(one.inFlight)),
        NumberText.grouped(one.deadLetters), NumberText.grouped(one.lost),
        one.oldestPendingTime.map { TimeText.duration(max(.zero, now - $0)) } ?? "–",
        one.job.isEmpty ? "–" : one.job, one.state, EventText.selection(one.filter),
      ])
    }
    return table
  }

  static func get(_ name: String, on cluster: Cluster) async throws -> Consumer {
    try await cluster.read(Methods.ConsumerService.getConsumer, GetConsumerRequest(consumer: name))
  }

  static func page(_ size: UInt32, _ token: String, filter: String, on cluster: Cluster)
    async throws -> (items: [Consumer], next: String)
  {
    let page: ListConsumersResponse = try await cluster.read(
      Methods.ConsumerService.listConsumers,
      ListConsumersRequest(pageSize: size, pageToken: token, filter: filter))
    return (page.consumers, page.nextPageToken)
  }

  func update(_ mask: [String], version: UInt64, isDryRun: Bool, on cluster: Cluster) async throws
    -> Consumer
  {
    try await Problem.showing(filter: filter?.predicate) {
      try await cluster.write(
        Methods.ConsumerService.updateConsumer,
        UpdateConsumerRequest(
          consumer: self, updateMask: mask, expectedVersion: version, validateOnly: isDryRun))
    }
  }

  func delete(isDryRun: Bool, on cluster: Cluster) async throws {
    let _: Empty = try await cluster.write(
      Methods.ConsumerService.deleteConsumer,
      DeleteConsumerRequest(consumer: name, expectedVersion: version, validateOnly: isDryRun))
  }
}
