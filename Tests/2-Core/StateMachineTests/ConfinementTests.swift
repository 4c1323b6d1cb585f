import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// The setting `confine_roles`. `bob` operates the module `ours`.
@Suite struct ConfinementTests {
  private func cluster(confines: Bool = true) -> SingleNode {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, Binding(modules: ["ours"]))
    node.send(.updateSettings, UpdateSettingsRequest(settings: Settings(confineRoles: confines)))
    return node
  }

  private func module(_ capabilities: String) -> ApplyModuleRequest {
    ApplyModuleRequest(
      manifest: Bytes(#"{"name":"ours","capabilities":{\#(capabilities)}}"#.utf8), enable: true)
  }

  private func isDenied(_ outcome: CommandOutcome) -> Bool {
    outcome.failure?.code == .permissionDenied
  }

  @Test(arguments: [
    #""events":{"listeners":[{"event":"theirs.**","handler":"l.sh"}]}"#,
    #""jobs":{"handlers":[{"name":"h","event":"theirs.**","handler":"l.sh"}]}"#,
    #""events":{"emitters":[{"event":"theirs.done"}]}"#,
    #""routes":[{"name":"r","event":"theirs.done"}]"#,
    #""jobs":{"handlers":[{"name":"h","handler":"h.sh","queue":"theirs"}]}"#,
  ])
  func manifestNeedsRights(capabilities: String) {
    var (open, node, approved) = (cluster(confines: false), cluster(), cluster())
    let request = module(capabilities)
    #expect(open.send(.applyModule, request, principal: "bob").isSuccess)
    #expect(isDenied(node.send(.applyModule, request, principal: "bob")))
    #expect(
      node.send(
        .applyModule, module(capabilities.replacing("theirs", with: "ours")), principal: "bob"
      ).isSuccess)
    for var binding in [
      Binding(name: "e", names: ["theirs.*"]), Binding(name: "q", queues: ["theirs"]),
    ] {
      (binding.principal, binding.role) = ("bob", .operator)
      node.send(.createBinding, CreateBindingRequest(binding: binding))
    }
    #expect(node.send(.applyModule, request, principal: "bob").isSuccess)
    approved.send(.applyModule, request)
    #expect(approved.send(.applyModule, module(capabilities + " "), principal: "bob").isSuccess)
  }

  @Test(arguments: ["**", "*.done", "execution.failed", "oursx.done", "theirs.done"])
  func listenerCannotBeWidened(pattern: String) {
    var node = cluster()
    let narrow =
      #""events":{"listeners":[{"event":"theirs.done","filter":"payload.n = 1","handler":"l.sh"}]}"#
    #expect(node.send(.applyModule, module(narrow)).isSuccess)
    let wide = module(#""events":{"listeners":[{"event":"\#(pattern)","handler":"l.sh"}]}"#)
    #expect(isDenied(node.send(.applyModule, wide, principal: "bob")))
  }

  @Test(arguments: ["theirs", "new", "ours", "default"], [true, false])
  func everyWayIntoAQueue(queue: String, confines: Bool) {
    var job = Job(name: "more", handler: "run")
    (job.module, job.queue) = ("ours", queue)
    let enqueue = EnqueueRequest(job: "ours", queue: queue)
    let commands = [
      Command(.createJob, CreateJobRequest(job: job), by: "bob"),
      Command(.applyJobs, ApplyJobsRequest(jobs: [job]), by: "bob"),
      Command(.enqueue, enqueue, by: "bob"),
      Command(.enqueueBatch, EnqueueBatchRequest(requests: [enqueue]), by: "bob"),
      Command(.executeJob, ExecuteJobRequest(job: "ours", queue: queue), by: "bob"),
      Command(
        .updateJob, UpdateJobRequest(job: Job(name: "ours", queue: queue), updateMask: ["queue"]),
        by: "bob"),
    ]
    var node = cluster(confines: confines)
    let isForeign = confines && ["theirs", "new"].contains(queue)
    #expect(node.apply(commands).map(isDenied) == commands.map { _ in isForeign })
  }

  @Test(arguments: ["ours.done", "theirs.done", "execution.failed"], [true, false])
  func jobNeedsTheRightsOfAManifestToListen(event: String, confines: Bool) {
    let job = Job(name: "more", module: "ours", handler: "run", event: event)
    let update = UpdateJobRequest(job: Job(name: "ours", event: event), updateMask: ["event"])
    let commands = [
      Command(.createJob, CreateJobRequest(job: job), by: "bob"),
      Command(.applyJobs, ApplyJobsRequest(jobs: [job]), by: "bob"),
      Command(.updateJob, update, by: "bob"),
    ]
    var node = cluster(confines: confines)
    let isForeign = confines && event != "ours.done"
    #expect(node.apply(commands).map(isDenied) == commands.map { _ in isForeign })
    // An operator of one job cannot apply its module, and so can neither add nor widen a listener.
    node.grant("eve", .operator, Binding(names: ["ours"]))
    node.edit("ours", "event", "filter") { ($0.event, $0.filter) = ("a", "key = a") }
    let wide = UpdateJobRequest(job: Job(name: "ours"), updateMask: ["filter"])
    for request in [update, wide] {
      #expect(isDenied(node.send(.updateJob, request, principal: "eve")))
    }
  }

  @Test func roleOverNamesCannotJoinAModule() {
    var node = cluster()
    node.grant("eve", .operator, Binding(names: ["eve-*"]))
    var job = Job(name: "eve-1", handler: "theirs.sh")
    job.module = "theirs"
    #expect(isDenied(node.send(.createJob, CreateJobRequest(job: job), principal: "eve")))
  }

  @Test func handlerEmitsOnlyTheEventsOfItsModule() throws {
    var node = cluster()
    node.send(
      .applyModule,
      module(
        #""jobs":{"handlers":[{"name":"j","handler":"j.sh"}]},"events":{"emitters":[{"event":"vm.up"}]}"#
      ))
    _ = node.enqueue("j")
    let session = node.session()
    let grants = node.dispatch([session])
    let grant = try #require(grants.first)
    let own = [EventDraft(name: "ours.done"), EventDraft(name: "vm.up")]
    let refused = node.complete(grant) { $0.events = own + [EventDraft(name: "vm.down")] }
    #expect(refused == .refused(.foreignEvent("events[2].name", name: "vm.down")))
    #expect(node.complete(grant) { $0.events = own }.isSuccess)
  }

  @Test func settingsSurviveARestart() throws {
    var node = SingleNode()
    let settings = Settings(redactionRules: ["a"], noDefaultMasking: true, confineRoles: true)
    node.send(.updateSettings, UpdateSettingsRequest(settings: settings))
    let loaded = try node.reloaded().settings
    #expect(loaded.confineRoles == 1)
    #expect(loaded.masking(with: nil) == MaskingPolicy(defaults: false, rules: ["a"]))
    #expect(
      loaded.masking(with: MaskingPolicy(defaults: true, rules: ["b"]))
        == MaskingPolicy(defaults: true, rules: ["b", "a"]))
  }
}
