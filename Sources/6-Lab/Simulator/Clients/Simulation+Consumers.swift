import Checkers
import Messages
import Queries
import Replica
import StateMachine
import Units
import Workload

/// Publishes events, and consumes them as `Services` does for its clients. Members plan their
/// deliveries independently and at any node, so plans overlap and arrive late.
extension Simulation {
  func handle(_ event: ConsumerGroups.Event) {
    switch event {
    case .begin: beginConsumers()
    case .publish: publishForConsumers()
    case .fetch(let member): fetch(member)
    case .reply(let member, let reply, let marks): send(reply, marks, by: member)
    case .operate(let member): operate(member)
    }
  }

  func received(_ bytes: Bytes, for call: ConsumerGroups.Call, by member: ConsumerGroups.Member) {
    do {
      switch call {
      case .create:
        for number in 1...2 {
          schedule(.fetch(.init(group: member.group, number: number)), in: 1...50)
        }
        schedule(.operate(member), in: 0...UInt64(mix.duration.milliseconds))
      case .plan:
        guard let plan = DeliveryPlan(bytes) else { return fetchLater(member) }
        record(.fetching, by: member)
        ask(
          .command(Command(CommandHeader(.deliver), body: plan.command)), .deliver(plan), by: member
        )
      case .deliver(let plan): work(on: plan.response(to: bytes), member)
      case .reply(let reply, let marks):
        let unknown =
          switch reply {
          case .acknowledge: try AcknowledgeResponse(decoding: bytes).unknown
          case .reject, .final: try RejectResponse(decoding: bytes).unknown
          case .release: try ReleaseDeliveriesResponse(decoding: bytes).unknown
          case .extend: try ExtendDeliveriesResponse(decoding: bytes).unknown
          }
        for mark in marks where !unknown.contains(mark) {
          record(.confirmed(reply, offset: mark.offset, token: mark.token), by: member)
        }
      case .countReplay:
        let command = ClientCommands.keyed(.startReplay, "replay \(member.group)", bytes)
        ask(.command(command), .startReplay, by: member)
      case .startReplay, .getReplay: saw(try Operation(decoding: bytes), member)
      case .getConsumer: saw(try Consumer(decoding: bytes), member)
      case .listDeadLetters: saw(try ListDeadLettersResponse(decoding: bytes), member)
      }
    } catch {
      fail("invalid response to \(call) of \(member): \(bytes)")
    }
  }

  func schedule(_ event: ConsumerGroups.Event, in milliseconds: ClosedRange<UInt64>) {
    let pause = TimeSpan.milliseconds(Int64(random.consumers.draw(milliseconds)))
    queue.add(.client(.consumers(event)), at: now + pause)
  }

  func ask(_ request: Ask.Request, _ call: ConsumerGroups.Call, by member: ConsumerGroups.Member) {
    ask(Ask(request: request, owner: .consumer(member, call), target: leader, asked: now))
  }

  func record(_ observation: ConsumerObservation, by member: ConsumerGroups.Member) {
    clients.recording.record(
      .consumer(group(of: member).name, observation), process: member.process, at: timestamp)
    report.statistics.consumers.add(observation)
  }

  func group(of member: ConsumerGroups.Member) -> ConsumerGroups.Group {
    clients.consumers.groups[member.group]
  }

  // MARK: The publisher

  /// Publishes a few events. Some have a name or marker that the filter excludes, and some have no
  /// key.
  private func publishForConsumers() {
    guard !clients.isClosing else { return }
    let drafts = (0..<random.consumers.draw(1...6)).map { _ in
      clients.consumers.published += 1
      let base = ConsumerGroups.minMarker / (random.consumers.happens(250) ? 2 : 1)
      var draft = EventDraft(
        name: random.consumers.happens(100) ? "order.viewed" : ConsumerGroups.event,
        payload: Marker.payload(base + clients.consumers.published))
      draft.key = random.consumers.pick(["a", "a", "b", "c", ""]) ?? ""
      return draft
    }
    clients.consumers.isPublishing = true
    let body = PublishEventsRequest(events: drafts).encoded()
    ask(
      ClientCommands.keyed(.publishEvents, "orders \(clients.consumers.published)", body),
      .publisher)
  }

  func published(_ bytes: Bytes) {
    guard let last = (try? PublishEventsResponse(decoding: bytes))?.items.last else {
      return fail("invalid response to the publisher: \(bytes)")
    }
    clients.consumers.lastOffset = last.offset
    clients.consumers.isPublishing = false
    schedule(.publish, in: 20...1_500)
  }

  // MARK: Members

  func fetchLater(_ member: ConsumerGroups.Member) { schedule(.fetch(member), in: 50...600) }

  private func fetch(_ member: ConsumerGroups.Member) {
    guard !group(of: member).isDrained else { return }
    let request = FetchRequest(
      consumer: group(of: member).name, count: UInt32(random.consumers.draw(1...4)))
    ask(.query(Query(.deliveryPlan, request.encoded()), .stale), .plan, by: member)
  }

  private func work(on response: FetchResponse, _ member: ConsumerGroups.Member) {
    if let gap = response.gap { record(ConsumerObservation(gap), by: member) }
    // Simulate a response that is lost on its way from the node.
    if random.consumers.happens(30) { return fetchLater(member) }
    var done: [DeliveryMark] = []
    for delivery in response.deliveries {
      let mark = DeliveryMark(offset: delivery.event?.offset ?? 0, token: delivery.token)
      record(
        ConsumerObservation(delivery, marker: Marker.read(delivery.event?.payload ?? [])),
        by: member)
      clients.consumers.groups[member.group].received.append(mark.offset)
      // An event that has failed once is likely to fail again, so that some events exhaust their
      // deliveries.
      switch random.consumers.below(delivery.count > 1 ? 40 : 100) {
      case 0..<4: break
      case 4..<8: schedule(.reply(member, .acknowledge, [mark]), in: 200...700)
      case 8..<18: schedule(.reply(member, .reject, [mark]), in: 1...20)
      case 18..<20: schedule(.reply(member, .final, [mark]), in: 1...20)
      case 20..<25:
        schedule(.reply(member, .release, [mark]), in: 1...20)
      case 25..<27:
        schedule(.reply(member, .extend, [mark]), in: 1...300)
        schedule(.reply(member, .acknowledge, [mark]), in: 200...700)
      default: done.append(mark)
      }
    }
    if !done.isEmpty { schedule(.reply(member, .acknowledge, done), in: 1...20) }
    schedule(.fetch(member), in: 20...120)
  }

  /// Sends a reply without an idempotency key, so that it is applied twice if its response is lost.
  private func send(
    _ reply: ConsumerObservation.Reply, _ marks: [DeliveryMark], by member: ConsumerGroups.Member
  ) {
    for mark in marks {
      record(.replying(reply, offset: mark.offset, token: mark.token), by: member)
    }
    let name = group(of: member).name
    func submit(_ kind: CommandKind, _ request: some WireMessage) {
      let command = Command(CommandHeader(kind, principal: "test"), body: request.encoded())
      ask(.command(command), .reply(reply, marks), by: member)
    }
    switch reply {
    case .acknowledge: submit(.acknowledge, AcknowledgeRequest(consumer: name, marks: marks))
    case .reject, .final:
      submit(.reject, RejectRequest(consumer: name, marks: marks, final: reply == .final))
    case .release:
      submit(.releaseDeliveries, ReleaseDeliveriesRequest(consumer: name, marks: marks))
    case .extend:
      submit(
        .extendDeliveries,
        ExtendDeliveriesRequest(consumer: name, marks: marks, duration: ConsumerGroups.timeout * 2))
    }
  }
}
