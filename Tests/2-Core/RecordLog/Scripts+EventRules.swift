import Messages
import Queries
import StateMachine
import Units

/// Edge cases of events.
extension Scripts {
  static let eventRules: [Change<Leader>] = [
    reentries, manyListeners, supersededRuns, partialHookIDs, expiredDeadLetters,
  ]

  private static func reentries(_ leader: inout Leader) {
    leader.worker(on: "h1")
    let listener =
      #"{"event":"page.next","name":"pages","command":"true","notify":{"to":["a@example.org"]}}"#
    leader.expectAccepted(.applyModule, apply(manifest("pages", listeners: listener)))
    leader.expectAccepted(.publishEvents, events("page.next", 1))
    guard let grant = leader.startOne() else { return }
    leader.complete(grant) { $0.events = [EventDraft(name: "page.next")] }
    leader.pass(.minutes(1))
    leader.check(leader.health(of: "pages").reason == .runsSkipped, is: true)
    leader.notify()
  }

  /// An event starts at most 16 listeners. Of these 19, only the last matches an event whose `n` is 0.
  private static func manyListeners(_ leader: inout Leader) {
    var delayed = events("disk.full", 2)
    for index in 0..<2 { delayed.events[index].notBeforeTime = leader.clock + .minutes(1) }
    leader.expectAccepted(.publishEvents, delayed)
    let listeners = (0..<19).map {
      #"{"event":"disk.full","name":"l\#($0)","command":"x","filter":"payload.n = \#($0 < 18 ? 1 : 0)"}"#
    }
    // Each module is within the limit.
    for (name, part) in [("first", listeners[..<10]), ("second", listeners[10...])] {
      leader.expectAccepted(
        .applyModule, apply(manifest(name, listeners: part.joined(separator: ","))))
    }
    leader.pass(.minutes(1))
    leader.check(leader.executions(of: "l18").count, is: 1)
    leader.check(leader.health(of: "l17").reason == .runsSkipped, is: true)
    leader.expect(nil, .publishEvents, bytes: events("disk.full", 1).encoded())
    leader.expect("tooManyListeners", .publishEvents, events("disk.full", 2))
    for name in ["first", "second"] {
      leader.expectAccepted(.disableModule, DisableModuleRequest(module: name))
      leader.expectAccepted(.deleteModule, DeleteModuleRequest(module: name))
    }
  }

  private static func supersededRuns(_ leader: inout Leader) {
    leader.worker(on: "h1")
    let listener = #"{"event":"vm.state","name":"mirrors","command":"true","coalesce":true}"#
    leader.expectAccepted(.applyModule, apply(manifest("mirrors", listeners: listener)))
    leader.expectAccepted(.publishEvents, events("vm.state", 1))
    guard let grant = leader.startOne() else { return }
    leader.fail(grant)
    leader.expectAccepted(.publishEvents, events("vm.state", 1))
    leader.runAgain(grant.execution, expecting: "superseded")
    leader.work()
  }

  private static func partialHookIDs(_ leader: inout Leader) {
    let route = #"{"name":"r","event":"order.paid","dedup":{"by":["/shop","/missing"]}}"#
    let listener = #"{"event":"order.paid","name":"ships","command":"true"}"#
    let text =
      #"{"name":"shop","capabilities":{"routes":[\#(route)],"events":{"listeners":[\#(listener)]}}}"#
    leader.expectAccepted(.applyModule, apply(json(text)))
    for order in [1, 2, 2] {
      let payload = json(#"{"shop":"a","order":\#(order)}"#)
      leader.expectAccepted(
        .callHook, CallHookRequest(module: "shop", route: "r", payload: payload))
    }
    leader.check(leader.executions(of: "ships").count, is: 2)
  }

  private static func expiredDeadLetters(_ leader: inout Leader) {
    let consumer = Consumer(name: "c", mode: .free, filter: EventFilter(names: ["mail.*"]))
    leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: consumer))
    leader.expectAccepted(.publishEvents, events("mail.sent", 2))
    leader.expectAccepted(
      .reject, RejectRequest(consumer: "c", marks: leader.fetch("c"), final: true))
    leader.review()
    leader.pass(.hours(24 * 100))
    leader.clean()
    leader.check(leader.consumer("c").expiredDeadLetters, is: 2)
    leader.review()
    leader.run(try? OperationSpec(.discardEvents, consumer: "c", Selection(filter: "reason:*")))
    leader.check(leader.consumer("c").expiredDeadLetters, is: 0)
    leader.review()
  }
}
