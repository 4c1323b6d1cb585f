import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct PromiseTests {
  @Test func repeatedCallGetsTheFirstAnswer() {
    var node = SingleNode()
    _ = node.job("a")
    let request = EnqueueRequest(job: "a")
    let first = node.send(.enqueue, request, key: "k")
    #expect(first.isSuccess)
    let again = node.send(.enqueue, request, key: "k")
    guard case .deferred(let deferred) = again else {
      Issue.record("not recognized as a repeat: \(again)")
      return
    }
    #expect(deferred.resolve(deferred.reads.map(node.read)) == first)
    let reused = node.send(.enqueue, EnqueueRequest(job: "a", priority: 1), key: "k")
    #expect(node.resolved(reused).reason == .idempotencyKeyReused)
    #expect(node.machine.counts.created == 1)
  }

  @Test func dueTimeIsDecidedOnceAndNeverByOutdatedInputs() throws {
    var node = SingleNode()
    _ = node.job("a") { $0.schedule = "* * * * *" }
    let schedule = try #require(node.machine.uncomputedSchedules().first)
    let next = node.clock + .seconds(60)
    func due(_ number: UInt64) -> Bytes {
      let item = NextDue(
        schedule: schedule.id, number: number, decided: schedule.decided, next: next)
      return NextDueCommand(zones: node.machine.zones.hash, items: [item]).encoded()
    }
    node.propose(.setNextDue, due(schedule.number + 1))
    #expect(node.machine.schedule(schedule.id)?.next == nil)
    node.propose(.setNextDue, due(schedule.number))
    #expect(node.machine.schedule(schedule.id)?.next == next)
    func fire(_ number: UInt64, _ zones: Hash128) -> Bytes {
      FireCommand(
        schedule: schedule.id, number: number, zones: zones, due: next, through: next, count: 1,
        next: next + .seconds(60)
      ).encoded()
    }
    node.propose(.fire, fire(schedule.number, .zero))
    #expect(node.machine.counts.created == 0, "fired before its time")
    node.tick(after: .seconds(61))
    node.propose(.fire, fire(schedule.number + 1, .zero))
    node.propose(.fire, fire(schedule.number, Hash128(high: 1, low: 1)))
    #expect(node.machine.counts.created == 0, "fired by old inputs")
    node.propose(.fire, fire(schedule.number, .zero))
    node.propose(.fire, fire(schedule.number, .zero))
    #expect(node.machine.counts.created == 1)
    #expect(node.machine.schedule(schedule.id)?.fired == 1)
  }

  @Test func staleTokenIsRefusedAndARepeatedCompletionAnswered() throws {
    var node = SingleNode()
    _ = node.job("a")
    _ = node.enqueue("a")
    let session = node.session()
    let grant = try #require(node.dispatch([session]).first)
    #expect(node.complete(grant).isSuccess)
    guard case .deferred(let repeated) = node.complete(grant) else {
      Issue.record("a repeated completion was applied")
      return
    }
    #expect(repeated.resolve(repeated.reads.map(node.read)).isSuccess)
    var stranger = grant
    stranger.token = RecordID(grant.token.rawValue + 1)
    guard case .deferred(let stale) = node.complete(stranger) else {
      Issue.record("a stale token was accepted")
      return
    }
    #expect(stale.resolve(stale.reads.map(node.read)).reason == .tokenStale)
  }

  @Test func hostileBytesNeverTrap() {
    var node = SingleNode()
    _ = node.job("a")
    _ = node.enqueue("a")
    var random = SeededGenerator(seed: 7)
    for kind in CommandKind.allCases {
      for _ in 0..<40 {
        let body = (0..<random.below(40)).map { _ in UInt8(truncatingIfNeeded: random.next()) }
        node.propose(kind, body)
      }
    }
    #expect(node.machine.counts.created >= 1)
  }

  @Test func contentHashIsSHA256() {
    #expect(
      ContentHash(of: Bytes("abc".utf8)).description
        == "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad")
    #expect(
      ContentHash(of: []).description
        == "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855")
  }

  @Test func completionPublishesEventsAndStartsListenersInOneEntry() throws {
    var node = SingleNode()
    let manifest =
      #"{"name":"m","capabilities":{"jobs":{"handlers":[{"name":"sync","handler":"s.py"}]},"#
      + #""events":{"listeners":[{"event":"vm.*","handler":"on.py"}]}}}"#
    let applied = node.send(
      .applyModule, ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true))
    #expect(applied.isSuccess, "\(applied)")
    _ = node.enqueue("sync")
    let grant = try #require(node.dispatch([node.session()]).first)
    let before = node.machine.counts.created
    let bad = node.complete(grant) {
      $0.events = [EventDraft(name: "vm.created"), EventDraft(name: "?")]
    }
    #expect(bad.reason == .nameInvalid)
    #expect(node.machine.counts.created == before && node.output.changes.isEmpty)
    #expect(node.complete(grant) { $0.events = [EventDraft(name: "vm.created")] }.isSuccess)
    #expect(node.machine.counts.created == before + 1)
    #expect(
      node.query(.listEvents, ListEventsRequest(name: "vm.*")).message(ListEventsResponse.self)?
        .events.count == 1)
    let listed = node.query(.listExecutions, ListExecutionsRequest(filter: "state = COMPLETED"))
    #expect(listed.message(ListExecutionsResponse.self)?.executions.count == 1)
    let got = node.query(.getExecution, GetExecutionRequest(execution: grant.execution.text))
    #expect(got.message(Execution.self)?.attempts.count == 1)
    let unknown = manifest.replacing(
      "\"handler\":\"s.py\"", with: "\"handler\":\"s.py\",\"cron\":\"x\"")
    let refused = node.send(.applyModule, ApplyModuleRequest(manifest: Bytes(unknown.utf8)))
    guard let failure = refused.failure else {
      Issue.record("an unknown member was accepted")
      return
    }
    #expect(failure.message.contains("/capabilities/jobs/handlers/0/cron"))
  }
}
