import Checkers
import Messages
import Queries
import Replica
import StateMachine
import Units

/// Creates the consumers, replays into each of them once, and waits until they are drained.
extension Simulation {
  func beginConsumers() {
    guard !clients.isClosing else { return }
    for (index, mode) in ConsumerObservation.Mode.allCases.enumerated() {
      clients.consumers.groups.append(ConsumerGroups.Group(mode: mode))
      let member = ConsumerGroups.Member(group: index)
      let definition = ConsumerObservation.Definition(
        mode: mode, event: ConsumerGroups.event, minMarker: ConsumerGroups.minMarker,
        firstOffset: 1,
        maxDeliveries: random.consumers.draw(2...4), timeout: ConsumerGroups.timeout)
      record(.created(definition), by: member)
      let body = definition.request(name: group(of: member).name, markerAt: "marker").encoded()
      ask(
        .command(ClientCommands.keyed(.createConsumer, "consumer \(index)", body)), .create,
        by: member)
    }
    schedule(.publish, in: 0...20)
  }

  /// Extends the run for consumers that are behind, because a STRICT consumer needs two entries for
  /// each event.
  func drainConsumers() {
    let deadline = now + .seconds(20) + .milliseconds(500) * Int64(clients.consumers.published)
    while violation == nil, let group = clients.consumers.groups.first(where: { !$0.isDrained }) {
      guard now < deadline else {
        return fail("consumer \(group.name) is still not drained long after the faults ended")
      }
      advance(until: now + .milliseconds(500))
    }
  }

  func operate(_ member: ConsumerGroups.Member) {
    let group = group(of: member)
    if let id = group.replay {
      read(.getOperation, GetOperationRequest(operation: id).encoded(), .getReplay, member)
    } else if !group.hasReplayed, group.received.count >= 4 {
      replay(member)
    } else if clients.isClosing, !clients.consumers.isPublishing {
      read(.getConsumer, GetConsumerRequest(consumer: group.name).encoded(), .getConsumer, member)
    } else {
      schedule(.operate(member), in: 300...600)
    }
  }

  /// Replays the newest events, some of which are still pending. The replay is slow, so that faults
  /// occur between its steps.
  private func replay(_ member: ConsumerGroups.Member) {
    let offsets = group(of: member).received.suffix(8)
    var request = ReplayEventsRequest(
      firstOffset: offsets.min() ?? 0, lastOffset: offsets.max() ?? 0)
    request.into = .consumer(group(of: member).name)
    request.rate = RateLimit(permits: random.consumers.pick([4, 10, 1_000]) ?? 1)
    record(.replaying(first: request.firstOffset, last: request.lastOffset), by: member)
    clients.consumers.groups[member.group].hasReplayed = true
    do {
      let start = StartOperationCommand(try OperationSpec(replay: request))
      read(.operationCount, start.encoded(), .countReplay, member)
    } catch {
      fail("the replay of \(member) was rejected: \(error)")
    }
  }

  func saw(_ replay: Operation, _ member: ConsumerGroups.Member) {
    clients.consumers.groups[member.group].replay = replay.state == .running ? replay.id : nil
    switch replay.state {
    case .running: break
    case .succeeded: record(.replayed(done: replay.done, skipped: replay.skipped), by: member)
    default: fail("the replay into \(replay.subject) ended in state \(replay.state)")
    }
    schedule(.operate(member), in: 300...600)
  }

  func saw(_ consumer: Consumer, _ member: ConsumerGroups.Member) {
    guard consumer.lost == 0 else {
      return fail("consumer \(consumer.name) has lost events, although all are stored")
    }
    guard consumer.lag == 0, !consumer.counting else {
      return schedule(.operate(member), in: 300...600)
    }
    record(
      .drained(offset: clients.consumers.lastOffset, acknowledged: consumer.acknowledged, lost: 0),
      by: member)
    listDeadLetters(after: "", member)
  }

  func saw(_ page: ListDeadLettersResponse, _ member: ConsumerGroups.Member) {
    for letter in page.deadLetters { record(ConsumerObservation(letter), by: member) }
    guard page.nextPageToken.isEmpty else {
      return listDeadLetters(after: page.nextPageToken, member)
    }
    clients.consumers.groups[member.group].isDrained = true
  }

  private func listDeadLetters(after token: String, _ member: ConsumerGroups.Member) {
    let request = ListDeadLettersRequest(
      pageSize: 2, pageToken: token, consumer: group(of: member).name)
    read(.listDeadEvents, request.encoded(), .listDeadLetters, member)
  }

  private func read(
    _ kind: QueryKind, _ body: Bytes, _ call: ConsumerGroups.Call, _ member: ConsumerGroups.Member
  ) {
    ask(.query(Query(kind, body), .linearizable), call, by: member)
  }
}
