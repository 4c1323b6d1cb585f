import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct HookTests {
  private static let routes = """
    {"name":"in","event":"vm.changed","key":"/vm"},
    {"name":"once","event":"vm.alerted","dedup":{"by":["/a","/b"],"window":"60s"}},
    {"name":"guarded","event":"vm.changed","role":"operator"}
    """
  private var node = SingleNode.withTwoTeams()

  init() { #expect(node.listen(routes: HookTests.routes).isSuccess) }

  @discardableResult
  private mutating func call(_ route: String, _ body: String = "{}", by principal: String = "ann")
    -> CommandOutcome
  {
    let request = CallHookRequest(module: "m", route: route, payload: Bytes(body.utf8))
    return node.send(.callHook, request, principal: principal)
  }

  private mutating func once(_ body: String) throws -> PublishEventsResponse.Item {
    let answer = call("once", body).message(PublishEventsResponse.self)
    return try #require(answer?.items.first)
  }

  @Test mutating func keyComesFromTheBody() throws {
    try node.continueReloaded()
    let long = String(repeating: "ü", count: 200)
    for value in [#""a\n""#, "17", "null", #""\u0000""#, #""\#(long)1""#, #""\#(long)2""#] {
      call("in", #"{"vm":\#(value)}"#)
    }
    let events = node.eventRecords(named: "vm.changed")
    #expect(events.prefix(4).map(\.key) == ["a\n", "17", "", #""\u0000""#])
    #expect(Set(events.map(\.key)).count == 6 && node.machine.counts.created == 6)
    #expect(events.allSatisfy { $0.key.utf8.count <= 256 && $0.source == "m/in" })
  }

  @Test mutating func repeatPublishesNothingUntilTheWindowEnds() throws {
    let first = try once(#"{"a":1,"b":null,"sent":1}"#)
    try node.continueReloaded()
    node.tick(after: .seconds(59))
    let second = try once(#"{"sent":2,"a":1,"b":null}"#)
    #expect(second == .init(id: first.id, offset: first.offset, duplicate: true))
    #expect(node.output.changes.isEmpty)
    let others = try [#"{"b":1}"#, #"{"a":2}"#, "[1]", "[2]", "[2]"].map { try once($0).duplicate }
    #expect(others == [false, false, false, false, true])
    node.tick(after: .seconds(1))
    #expect(try once(#"{"a":1,"b":null}"#).executions.count == 1)
    node.tick(after: .seconds(60))
    #expect(node.records(.hookCall).isEmpty)
    try node.expectSameAfterRestart()
  }

  @Test(arguments: ["null", "\"\""])
  mutating func blankValueIdentifiesNoCall(value: String) throws {
    #expect(node.listen(routes: HookTests.routes).isSuccess)
    let blank = try [1, 2, 2].map { try once(#"{"a":\#(value),"n":\#($0)}"#).duplicate }
    #expect(blank == [false, false, true])
    let identified = try [1, 2].map { try once(#"{"a":\#(value),"b":0,"n":\#($0)}"#).duplicate }
    #expect(identified == [false, true])
  }

  @Test mutating func misspelledPointerDropsNoCall() throws {
    #expect(node.listen(routes: HookTests.routes).isSuccess)
    let found = try [1, 2, 2].map { try once(#"{"a":"push","B":\#($0)}"#).duplicate }
    #expect(found == [false, false, true])
  }

  /// Calls the route `r` with one header, which is selected as the leader would select it.
  private mutating func isDuplicate(
    _ body: String, _ name: String, _ value: String, by who: String = "ann"
  ) -> Bool? {
    var headers = HookHeaders()
    headers.add(name, value)
    var request = CallHookRequest(module: "m", route: "r", payload: Bytes(body.utf8))
    request.headers = node.machine.keptHeaders(of: request, among: headers)
    return node.send(.callHook, request, principal: who).message(PublishEventsResponse.self)?.items
      .first?.duplicate
  }

  @Test(arguments: [("", true), (#""/missing","#, false)])
  mutating func headerIdentifiesACall(pointers: String, ignoresBody: Bool) throws {
    let route = #"{"name":"r","event":"e","dedup":{"by":[\#(pointers)"headers.X-Id"]}}"#
    #expect(node.listen(routes: route).isSuccess)
    try node.continueReloaded()
    let long = String(repeating: "x", count: 300)
    let calls = [("1", long), ("1", long), ("1", long + "y"), ("2", long), ("1", ""), ("2", "")]
    let found = calls.map { isDuplicate($0, "x-id", $1) }
    #expect(found == [false, true, false, ignoresBody, false, false])
    #expect(node.eventRecords(named: "e").allSatisfy { $0.headers.isEmpty })
  }

  @Test mutating func messageIDsCountAfterTheUpgradeAndEarlierCallsStayKnown() {
    node = SingleNode(version: 10)
    let value = SealedValue(key: KeyID(1), box: Bytes(repeating: 1, count: 40)).encoded()
    _ = node.send(.createSecret, CreateSecretRequest(secret: Secret(name: "s", value: value)))
    let start = #"{"name":"r","event":"e","secret":"s","#
    let rest = #""signatureScheme":"standard-webhooks","headers":["webhook-id"],"dedup":{}}"#
    #expect(node.listen(routes: start + rest).isSuccess)
    let before = ["a", "b"].map { isDuplicate("1", "webhook-id", $0, by: "signer:s") }
    node.raiseVersion(to: 12)
    let calls = [("1", "a"), ("2", "c"), ("2", "d"), ("3", "d")]
    let after = calls.map { isDuplicate($0, "webhook-id", $1, by: "signer:s") }
    #expect(before == [false, true] && after == [true, false, false, true])
  }

  @Test mutating func pingStartsNoJobOfAConsumerAndHidesNoPush() {
    _ = node.job("deploy")
    node.createConsumer { $0.job = "deploy" }
    for kind in ["ping", "push", "push"] {
      var request = CallHookRequest(module: "m", route: "once", payload: Bytes(#"{"a":1}"#.utf8))
      request.headers = [Label("x-github-event", kind)]
      _ = node.send(.callHook, request)
    }
    #expect(node.eventRecords(named: "vm.alerted").map(\.isPing) == [true, false])
    #expect(node.shownConsumer.lag == 1)
  }

  @Test mutating func fullTableRefusesOnlyWhatItWouldHaveToRemember() throws {
    _ = try once("1")
    var output = ApplyOutput(wantsAnswers: false)
    for number in 1..<UInt64(HookCalls.maxCount) {
      let call = HookCalls.Call(
        event: RecordID(1 << 40 + number), offset: 1, fingerprint: .zero, end: .distantFuture)
      node.machine.hookCalls.add(call, &output)
    }
    #expect(call("once", "2").failure?.code == .resourceExhausted)
    #expect(try once("1").duplicate)
    #expect(call("in").isSuccess)
  }

  @Test mutating func tokenIsNarrowedToTheHooksOfAModule() {
    node.grant("all", .publisher, Binding(modules: ["m"]))
    node.grant("one", .publisher, Binding(modules: ["m"], names: ["vm.alerted"]))
    node.grant("boss", .operator, Binding(modules: ["m"]))
    node.grant("other", .operator, Binding(modules: ["ours"]))
    let routes = ["in", "once", "guarded"]
    for (who, allowed) in ["all": ["in", "once"], "one": ["once"], "boss": routes, "other": []] {
      let called = routes.filter { call($0, by: who).isSuccess }
      #expect(called == allowed, "\(who)")
      let rights = node.machine.access.rights(of: who)
      let checked = routes.filter {
        node.machine.grant(of: rights, .publisher, for: .route, named: "m/\($0)") != nil
      }
      #expect(checked == allowed, "\(who)")
      let direct = PublishEventsRequest(events: [EventDraft(name: "vm.alerted")])
      #expect(node.send(.publishEvents, direct, principal: who).reason == .permissionDenied)
    }
    #expect(call("none", by: "other").reason == .permissionDenied)
  }

  @Test mutating func refusedCallsAndDryRunsPublishNothing() {
    let dry = CallHookRequest(module: "m", route: "once", validateOnly: true)
    #expect(node.send(.callHook, dry).isSuccess)
    #expect(call("none").reason == .notFound)
    #expect(call("once", String(repeating: "1", count: 300_000)).reason == .payloadTooLarge)
    node.send(.disableModule, DisableModuleRequest(module: "m"))
    #expect(call("once").failure?.code == .failedPrecondition)
    #expect(node.eventRecords(named: "vm.alerted").isEmpty && node.records(.hookCall).isEmpty)
  }

  @Test func eachMistakeOfARouteHasItsPlace() {
    let manifest = """
      {"name":"m","capabilities":{"routes":[{"event":"a"},{"name":"a","event":"a.*"},
      {"name":"b","event":"a","key":"id","role":"viewer","dedup":{"by":[1,"x"],"window":"25h"}},
      {"name":"b","event":"a"}]}}
      """
    let places = [
      "0/name", "1/event", "2/key", "2/role", "2/dedup/by/0", "2/dedup/by/1", "2/dedup/window",
      "3/name",
    ]
    let found = ManifestCheck(Bytes(manifest.utf8)).refusals.map(ManifestCheck.pointer)
    #expect(found == places.map { "/capabilities/routes/\($0)" })
  }
}
