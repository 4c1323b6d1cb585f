import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct SilenceTests {
  @Test(arguments: [false, true])
  func remainingProblemIsReportedWhenTheSilenceEnds(endsEarly: Bool) throws {
    var node = SingleNode.notifying()
    let id = node.addSilence(job: "a").id
    node.runOnce(succeeds: false)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    node.machine = try node.reloaded()
    node.idle(for: .minutes(58))
    #expect(node.listedNotifications().isEmpty && node.silenced() == ["a"])
    if endsEarly { node.send(.deleteSilence, DeleteSilenceRequest(silence: id)) }
    node.idle(for: .minutes(endsEarly ? 1 : 3))
    #expect(node.listedNotifications().map(\.kind) == [.failed])
    #expect(node.silenced().isEmpty && node.records(.silence).isEmpty)
  }

  @Test(arguments: [TimeSpan.minutes(10), .hours(5)])
  func newSilenceReplacesTheEarlierOne(duration: TimeSpan) {
    var node = SingleNode()
    _ = node.job("a")
    node.addSilence(job: "a")
    let end = node.addSilence(job: "a", for: duration).untilTime
    #expect(node.silenced() == ["a"] && node.machine.soonestWakeUp == end)
  }

  @Test func repeatedRequestDoesNotReviveAnEndedSilence() throws {
    var node = SingleNode()
    _ = node.job("a")
    let request = CreateSilenceRequest(
      silence: Silence(job: "a", untilTime: node.clock + .hours(1)))
    let first = try #require(node.send(.createSilence, request, key: "k").message(Silence.self))
    node.send(.deleteSilence, DeleteSilenceRequest(silence: first.id))
    node.send(.createSilence, request, key: "k")
    #expect(node.silenced().isEmpty)
  }

  @Test func invalidRequestsAndDryRunsStoreNothing() {
    var node = SingleNode()
    _ = node.job("a")
    node.join("db1")
    let end = node.clock + .hours(1)
    let rows: [(Silence, Reason?)] = [
      (Silence(job: "a"), .fieldInvalid), (Silence(untilTime: end), .fieldInvalid),
      (Silence(job: "a", host: "db1", untilTime: end), .fieldInvalid),
      (Silence(job: "a", untilTime: node.clock), .fieldInvalid),
      (Silence(job: "a", untilTime: end + .hours(24 * 366)), .fieldInvalid),
      (
        Silence(job: "a", untilTime: end, note: String(repeating: "x", count: 1_025)), .fieldInvalid
      ),
      (Silence(job: "b", untilTime: end), .notFound),
      (Silence(host: "db2", untilTime: end), .notFound),
      (Silence(host: "db1", untilTime: end), nil),
    ]
    for (silence, reason) in rows {
      let request = CreateSilenceRequest(silence: silence, validateOnly: reason == nil)
      #expect(node.send(.createSilence, request).reason == reason, "\(silence)")
    }
    #expect(node.records(.silence).isEmpty)
  }

  @Test func fullTableAcceptsOnlyReplacements() {
    var node = SingleNode()
    for name in ["a", "b"] { _ = node.job(name) }
    for number in 1..<SilenceTable.maxCount {
      let other = SilenceState(
        id: RecordID(UInt64(number)), host: "h\(number)", end: .distantFuture)
      node.machine.notificationState.silences.put(other, &node.output)
    }
    let reasons = ["a", "b", "a"].map { node.requestSilence(job: $0).reason }
    #expect(reasons == [nil, .quotaExceeded, nil])
  }

  @Test func silenceEndsWithItsJobOrHost() throws {
    var node = SingleNode()
    _ = node.job("a")
    node.disconnect(node.join("a"))
    node.addSilence(job: "a")
    node.addSilence(host: "a")
    #expect(node.silenced() == ["host a", "a"])
    node.send(.deleteJob, DeleteJobRequest(job: "a"))
    _ = node.job("a")
    #expect(node.silenced() == ["host a"])
    node.forget("a")
    #expect(node.records(.silence).isEmpty)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test(arguments: [false, true])
  func absenceIsReportedAfterASilenceUnlessTheHostIsForgotten(isForgotten: Bool) {
    var node = SingleNode()
    node.createChannel(NoticeChannel(name: "all", addresses: [SingleNode.ops], allJobs: true))
    node.disconnect(node.join("db1"))
    node.addSilence(host: "db1")
    let finding = ClusterFinding(
      check: "hosts", subject: "db1", isSevere: false, message: "away", nextStep: "")
    node.machine.raise(finding, &node.output)
    node.tick(after: .seconds(1))
    if isForgotten { node.forget("db1") }
    node.idle(for: .hours(2))
    #expect(node.listedNotifications().count == (isForgotten ? 0 : 1))
  }

  @Test func clockErrorDoesNotLengthenASilence() throws {
    var node = SingleNode()
    for name in ["before", "during"] { _ = node.job(name) }
    let dated = node.addSilence(job: "before", for: .hours(1_000))
    node.tick(after: .hours(720))
    node.addSilence(job: "during")
    try node.rewind(by: .hours(720))
    node.idle(for: .minutes(59))
    #expect(node.silenced() == ["during", "before"])
    node.idle(for: .minutes(2))
    #expect(
      node.machine.notificationState.silences.all.map { Optional($0.end) } == [dated.untilTime])
  }

  @Test(arguments: SingleNode.narrowings)
  func narrowedOperatorSilencesOnlyItsOwnJobs(narrowing: Binding) throws {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, narrowing)
    node.join("db1")
    let (theirs, host) = (node.addSilence(job: "theirs"), node.addSilence(host: "db1"))
    #expect(node.requestSilence(job: "theirs", by: "bob").reason == .notFound)
    #expect(node.requestSilence(host: "db1", by: "bob").reason == .permissionDenied)
    let ours = try #require(node.requestSilence(job: "ours", by: "bob").message(Silence.self))
    #expect(node.audited.map { "\($0.subject): \($0.note)" } == ["ours for=3600s: why"])
    #expect(node.silenced(by: "bob") == ["ours", "host db1"])
    let reasons = [theirs, host, ours].map {
      node.send(.deleteSilence, DeleteSilenceRequest(silence: $0.id), principal: "bob").reason
    }
    #expect(reasons == [.notFound, .permissionDenied, nil])
    #expect(node.audited.map(\.subject) == ["ours"])
  }
}

extension SingleNode {
  fileprivate mutating func requestSilence(
    job: String = "", host: String = "", for duration: TimeSpan = .hours(1),
    by principal: String = "ann"
  ) -> CommandOutcome {
    let silence = Silence(job: job, host: host, untilTime: clock + duration, note: "why")
    return send(.createSilence, CreateSilenceRequest(silence: silence), principal: principal)
  }

  @discardableResult
  fileprivate mutating func addSilence(
    job: String = "", host: String = "", for duration: TimeSpan = .hours(1)
  ) -> Silence {
    let outcome = requestSilence(job: job, host: host, for: duration)
    #expect(outcome.isSuccess)
    return outcome.message(Silence.self) ?? Silence()
  }

  fileprivate func silenced(by principal: String = "ann") -> [String] {
    let page = query(.listSilences, ListSilencesRequest(), by: principal)
    return (page.message(ListSilencesResponse.self)?.silences ?? [])
      .map { $0.host.isEmpty ? $0.job : "host \($0.host)" }
  }
}
