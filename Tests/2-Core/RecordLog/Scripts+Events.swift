import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// Event types, consumers, hooks, delayed events and the options of listeners.
extension Scripts {
  /// Events with three keys, and a payload that counts from 0.
  static func events(_ name: String, _ count: Int) -> PublishEventsRequest {
    PublishEventsRequest(
      events: (0..<count).map {
        EventDraft(name: name, payload: json(#"{"n":\#($0)}"#), key: "k\($0 % 3)")
      })
  }

  static func eventTypes(_ leader: inout Leader) {
    var full = EventType(name: "vm.*", description: "d", schema: json("{}"), owner: "ops")
    (full.retention, full.labels) = (.init(age: .hours(1), count: 2), [Label("a", "b")])
    lifeCycle(
      &leader, "vm.*", [.createEventType, .updateEventType, .deleteEventType],
      EventType(name: "vm.*"), full,
      paths: "description schema retention.age retention.count retention owner labels",
      create: CreateEventTypeRequest.init, update: UpdateEventTypeRequest.init,
      delete: DeleteEventTypeRequest.init)
    var capped = EventType(name: "big", hardCapBytes: 1, consumersWin: true)
    leader.expect("badHardCap", .createEventType, CreateEventTypeRequest(eventType: capped))
    leader.expect(
      "builtInEventType", .deleteEventType, DeleteEventTypeRequest(eventType: "job.created"))
    // A type also counts the events that were published before it.
    leader.expectAccepted(.publishEvents, events("vm.up", 5))
    capped.hardCapBytes = 1_024
    for type in [capped, full, EventType(name: "job.*", retention: .init(bytes: 2_000))] {
      leader.expectAccepted(.createEventType, CreateEventTypeRequest(eventType: type))
    }
    let big = PublishEventsRequest(events: [EventDraft(name: "big", payload: bytes(2_000))])
    let slow = Consumer(name: "slow", filter: EventFilter(names: ["big"]))
    leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: slow))
    leader.expectAccepted(.publishEvents, big)
    leader.clean()
    leader.expect("eventTypeFull", .publishEvents, big)
    leader.expectAccepted(.deleteConsumer, DeleteConsumerRequest(consumer: "slow"))
    set(&leader, Settings(eventsMustBeDeclared: true), "events_must_be_declared")
    leader.expect("undeclaredEvent", .publishEvents, events("other", 1))
    set(&leader, Settings(), "events_must_be_declared")

    func emitter(_ module: String, _ keys: String) -> ApplyModuleRequest {
      apply(manifest(module, emitters: #"{"event":"disk.full",\#(keys)}"#))
    }
    leader.expectAccepted(.applyModule, emitter("one", #""schema":{},"retention":{"count":9}"#))
    leader.expect("emitterConflict", .applyModule, emitter("two", #""schema":{"type":"object"}"#))
    leader.expectAccepted(.applyModule, emitter("two", #""owner":"storage""#))
    leader.expect(
      "eventTypeInUse", .deleteEventType, DeleteEventTypeRequest(eventType: "disk.full"))
    for name in ["one", "two"] { leader.expectAccepted(.applyModule, apply(manifest(name))) }
    leader.expectAccepted(.deleteEventType, DeleteEventTypeRequest(eventType: "vm.*"))
    leader.clean()
  }

  static func consumers(_ leader: inout Leader) {
    let filter = EventFilter(names: ["vm.*"], predicate: "payload.n < 5")
    var full = Consumer(name: "c", filter: filter, maxInFlight: 4, maxDeliveries: 2)
    (full.acknowledgeTimeout, full.backoff) = (.seconds(5), RetryPolicy(delay: .seconds(2)))
    (full.description, full.labels) = ("d", [Label("a", "b")])
    lifeCycle(
      &leader, "c", [.createConsumer, .updateConsumer, .deleteConsumer], Consumer(name: "c"), full,
      paths: "filter max_in_flight max_deliveries acknowledge_timeout backoff description labels",
      create: CreateConsumerRequest.init, update: UpdateConsumerRequest.init,
      delete: DeleteConsumerRequest.init)
    for (rule, consumer) in [
      ("needsSetting", Consumer(name: "c", mode: .free, coalesce: true)),
      ("badFilter", Consumer(name: "c", filter: EventFilter(predicate: "payload.n <"))),
      ("offsetOutOfRange", Consumer(name: "c", start: .startOffset(1 << 40))),
      ("unknownReference", Consumer(name: "c", job: "nobody")),
    ] {
      leader.expect(rule, .createConsumer, CreateConsumerRequest(consumer: consumer))
    }
    let modes: [(Consumer.Mode, Bool)] = [(.strict, false), (.free, false), (.keyed, true)]
    for (mode, coalesce) in modes + [(.keyed, false)] {
      (full.mode, full.coalesce) = (mode, coalesce)
      leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: full))
      leader.expectAccepted(.publishEvents, events("vm.up", 6))
      leader.leadConsumers()
      deliveries(&leader, isStrict: mode == .strict)
      leader.expectAccepted(.deleteConsumer, DeleteConsumerRequest(consumer: "c"))
      leader.finishSteps()
    }

    let own = EventFilter(source: "carillon", key: "c", includeSystem: true)
    let history = Consumer(name: "history", filter: own, start: .startOffset(1))
    leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: history))
    leader.fetch("history")
    leader.expectAccepted(
      .seekConsumer, SeekConsumerRequest(consumer: "history", to: .offset(1), expectedVersion: 1))

    // Retention cuts events that a consumer has not seen.
    leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: full))
    leader.expectAccepted(.publishEvents, events("vm.up", 6))
    leader.fetch("c", count: 1)
    leader.pass(.hours(24 * 100))
    leader.clean()
    leader.fetch("c")
    set(&leader, Settings(consumers: 1), "consumers")
    leader.expect(
      "quota.consumer", .createConsumer, CreateConsumerRequest(consumer: .init(name: "d")))
    set(&leader, Settings(), "consumers")
  }

  private static func deliveries(_ leader: inout Leader, isStrict: Bool) {
    guard let first = leader.fetch("c").first else { return leader.check(false) }
    let unknown = DeliveryMark(offset: 1 << 40, token: first.token)
    leader.expect("notDelivered", .acknowledge, AcknowledgeRequest(consumer: "c", marks: [unknown]))
    leader.send(.acknowledge, AcknowledgeRequest(consumer: "c", upToOffset: first.offset))
    leader.expectAccepted(.acknowledge, AcknowledgeRequest(consumer: "c", marks: [first]))
    // The other deliveries time out, are rejected, and become dead letters.
    for round in 0..<3 {
      leader.pass(.seconds(6))
      let marks = leader.fetch("c")
      let delay: TimeSpan? = round == 1 ? .seconds(1) : nil
      leader.send(
        .reject,
        RejectRequest(consumer: "c", marks: marks, delay: delay, reason: "no", final: round == 2))
    }
    let until = isStrict ? leader.clock + .seconds(3) : nil
    leader.expectAccepted(
      .pauseConsumer, PauseConsumerRequest(consumer: "c", note: "later", untilTime: until))
    leader.run(try? OperationSpec(.requeueEvents, consumer: "c", Selection(filter: "reason:*")))
    leader.pass(.seconds(6))
    leader.expectAccepted(.resumeConsumer, ResumeConsumerRequest(consumer: "c"))
    let marks = leader.fetch("c")
    leader.send(.reject, RejectRequest(consumer: "c", marks: marks, final: true))
    let offsets = Selection(ids: marks.map { "\($0.offset)" })
    leader.run(try? OperationSpec(.discardEvents, consumer: "c", offsets))
    leader.run(try? OperationSpec(replay: .init(firstOffset: first.offset, into: .consumer("c"))))
    leader.send(.acknowledge, AcknowledgeRequest(consumer: "c", marks: leader.fetch("c")))
    leader.expectAccepted(
      .seekConsumer, SeekConsumerRequest(consumer: "c", to: .offset(first.offset)))
    leader.fetch("c")
  }

  static func consumerJobs(_ leader: inout Leader) {
    leader.worker(on: "h1")
    leader.job("sink") { $0.retry = RetryPolicy(retries: 0) }
    let consumer = Consumer(
      name: "jobs", filter: EventFilter(names: ["order.*"]), maxDeliveries: 2, job: "sink",
      reenter: 1)
    leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: consumer))
    leader.expect(
      "consumerHasJob", .acknowledge, AcknowledgeRequest(consumer: "jobs", upToOffset: 1))
    leader.expectAccepted(.publishEvents, events("order.placed", 4))
    for _ in 0..<4 {
      leader.leadConsumers()
      for (index, grant) in leader.dispatch().enumerated() {
        if index == 1 {
          leader.fail(grant)
        } else {
          leader.complete(grant) { $0.events = [EventDraft(name: "order.seen")] }
        }
      }
      leader.pass(.seconds(3))
    }
    var replay = ReplayEventsRequest(range: TimeRange(startTime: leader.clock + .seconds(-60)))
    (replay.filter, replay.into) = (EventFilter(names: ["order.placed"]), .job("sink"))
    replay.rate = RateLimit(permits: 100)
    leader.run(try? OperationSpec(replay: replay))
    leader.pass(.seconds(1))
    leader.expectAccepted(.publishEvents, events("order.placed", 2))
    leader.leadConsumers()
    leader.send(.deleteJob, DeleteJobRequest(job: "sink", liveExecutions: .cancel))
    for id in leader.machine.operations.running { leader.proceed(id) }
    leader.leadConsumers()
  }

  static func hooks(_ leader: inout Leader) {
    let manifest = """
      {"name":"oncall","capabilities":{"routes":[{"name":"plain","event":"alert.up"},
      {"name":"once","event":"alert.up","key":"/k","dedup":{"by":["/k"],"window":"1m"}},
      {"name":"signed","event":"alert.up","secret":"hook","signatureHeader":"X-Sig","dedup":{}}],
      "events":{"listeners":[{"event":"alert.*","handler":"on.sh"}]}}}
      """
    leader.expectAccepted(.applyModule, apply(json(manifest), enable: false))
    var call = CallHookRequest(module: "oncall", route: "plain", payload: json(#"{"k":1}"#))
    leader.expect("routeDisabled", .callHook, call)
    leader.expectAccepted(.enableModule, EnableModuleRequest(module: "oncall"))
    leader.expect("notFound", .callHook, CallHookRequest(module: "oncall", route: "none"))
    for (route, key) in [("plain", "given"), ("once", ""), ("once", ""), ("once", "other")] {
      (call.route, call.key) = (route, key)
      leader.expectAccepted(.callHook, call)
    }
    leader.pass(.minutes(2))
    for isDryRun in [true, false] {
      call.validateOnly = isDryRun
      leader.expectAccepted(.callHook, call)
    }
    call.route = "signed"
    leader.expect("secret.unsigned", .callHook, call)
    leader.expectAccepted(.createSecret, CreateSecretRequest(secret: sealed("hook")))
    leader.principal = BuiltInPrincipal.signer("hook")
    leader.expect("exclusive", .callHook, call)
    call.key = ""
    leader.expectAccepted(.callHook, call)
    leader.principal = "ann"
    leader.work()
  }

  static func listenerOptions(_ leader: inout Leader) {
    let listeners = """
      {"event":"vm.*","handler":"filtered.sh","filter":"payload.n > 1"},
      {"event":"vm.up","handler":"coalesced.sh","coalesce":true,"retries":0},
      {"event":"again","name":"again","command":"true","reenter":1},
      {"event":"job.created","handler":"imitated.sh"}
      """
    leader.expectAccepted(.applyModule, apply(manifest("options", listeners: listeners)))
    for name in ["vm.up", "job.created", "again"] {
      leader.expectAccepted(.publishEvents, events(name, name == "vm.up" ? 7 : 1))
    }
    for _ in 0..<3 {
      for grant in leader.dispatch() {
        leader.complete(grant) {
          if grant.jobName == "again" { $0.events = [.init(name: "again")] }
        }
      }
    }
    leader.run(try? OperationSpec(replay: .init(firstOffset: 1, into: .job("filtered"))))

    var delayed = events("vm.up", 3)
    for index in 0..<3 { delayed.events[index].notBeforeTime = leader.clock + .minutes(1) }
    let answer = leader.expectAccepted(.publishEvents, delayed)
    let cancel = CancelEventRequest(
      event: (try? PublishEventsResponse(decoding: answer))?.items.first?.id ?? "")
    leader.expectAccepted(.cancelEvent, cancel)
    leader.expect("notFound", .cancelEvent, cancel)
    leader.pass(.minutes(1))
    leader.work(failing: ["coalesced"])
    leader.pass(.hours(24 * 100))
    leader.clean()
  }
}
