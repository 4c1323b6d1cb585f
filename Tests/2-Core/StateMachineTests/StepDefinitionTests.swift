import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Steps and targets in manifests and updates, and what a flow's definition reveals about other jobs.
@Suite struct StepDefinitionTests {
  private var node = SingleNode()

  private func manifest(_ keys: String) -> Bytes {
    Bytes(#"{"name":"m","capabilities":{"jobs":{"handlers":[{"name":"f",\#(keys)}]}}}"#.utf8)
  }

  private func places(_ keys: String, at version: UInt32 = StateMachine.newestVersion) -> [String] {
    ManifestCheck(manifest(keys), at: version).refusals.map {
      String(ManifestCheck.pointer($0).dropFirst("/capabilities/jobs/handlers/0/".count))
    }
  }

  private func job(_ name: String) -> Job? {
    node.query(.getJob, GetJobRequest(job: name)).message(Job.self)
  }

  @Test mutating func everyKeyOfAStepActs() throws {
    for host in ["h1", "lb"] { node.worker(on: host) }
    node.applyJob(
      """
      "placement":{"required":"host = h1"},"steps":[
      {"name":"try","command":"try","allowFailure":true,"on":"host = lb","timeout":"7s"},
      {"name":"each","command":"each","needs":["try"],"when":"success","forEach":"/payload","parallel":1},
      {"name":"fail","command":"fail","needs":["each"],"retries":1},
      {"name":"next","command":"next","needs":["fail"]},
      {"name":"undo","command":"undo","when":"failure","undoes":"all"},
      {"name":"tidy","command":"tidy","needs":["undo"],"when":"always","undoes":"all"}]
      """)
    let id = node.enqueue("f") { $0.payload = Bytes("[1,2]".utf8) }
    var rounds: [String] = []
    for _ in 0..<9 {
      try node.settleFlows()
      var runs: [String] = []
      for grant in node.dispatch(node.machine.allSessions.map(\.id)) {
        let lease = try node.flowLease(grant)
        let command = lease.launch?.command ?? ""
        let host = node.machine.session(grant.session)?.hostLabel ?? ""
        runs.append("\(command)\(String(decoding: lease.item, as: UTF8.self))@\(host)")
        #expect((lease.timeout == .seconds(7)) == (command == "try"))
        _ = ["try", "fail"].contains(command) ? node.fail(grant) : node.complete(grant)
      }
      if !runs.isEmpty { rounds.append(runs.joined(separator: "+")) }
      node.tick(after: .seconds(2))
    }
    #expect(
      rounds == ["try@lb", "each1@h1", "each2@h1", "fail@h1", "fail@h1", "undo@h1", "tidy@h1"])
    #expect(node.flowTop(id).failedPart?.path == "fail")
  }

  @Test mutating func jobWithStepCommandsHasTheSettingsOfACommand() {
    node.applyJob(
      #""steps":[{"name":"a","command":"x"}],"keepBackground":true,"successExitCodes":[24]"#)
    #expect(job("f")?.retry?.retries == 0 && job("f")?.timeouts == nil)
    #expect(places(#""steps":[{"name":"a"}],"keepBackground":true"#) == ["keepBackground"])
  }

  @Test(arguments: [
    ("steps", #""command":"x""#), ("steps", #""when":"success""#), ("steps", #""on":"a = b""#),
    ("steps", #""allowFailure":true"#), ("steps", #""forEach":"/payload""#),
    ("steps", #""parallel":0"#), ("steps", #""timeout":"1s""#), ("steps", #""retries":0"#),
    ("target", #""canary":1"#), ("target", #""wavePercent":5"#), ("target", #""wave":"5%""#),
  ])
  func manifestAcceptsTheKeysOfStepsAndTargets(object: String, member: String) {
    let keys =
      object == "steps"
      ? #""steps":[{"name":"a",\#(member)}]"# : #""command":"x","target":{\#(member)}"#
    #expect(places(keys) == [])
  }

  @Test(arguments: [
    (#""steps":[{"name":"a","comand":"x"},{"name":"b","needs":["a"]}]"#, ["steps/0/comand"]),
    (#""steps":[{"name":"a","handler":"x","when":"no"}]"#, ["steps/0/handler", "steps/0/when"]),
    (#""steps":[{"name":"a!"},{"name":"b","needs":["a!"]}]"#, ["steps/0/name"]),
    (#""steps":[{"command":"x"},7]"#, ["steps/1", "steps/0/name"]),
    (#""steps":[{"name":"a","command":""}]"#, ["steps/0/command"]),
    (#""steps":[{"name":"a","command":"x","job":"j"}]"#, ["steps/0/command"]),
    (#""steps":[{"name":"a","forEach":"list","parallel":2}]"#, ["steps/0/forEach"]),
    (#""steps":[{"name":"a","parallel":2}]"#, ["steps/0/forEach"]),
    (#""steps":[{"name":"a","forEach":"/payload/x","payload":{"x":1}}]"#, ["steps/0/forEach"]),
    (#""steps":[{"name":"a","on":"("}]"#, ["steps/0/on"]),
    (#""steps":[{"name":"a","needs":["a"]}],"priority":0"#, ["priority", "steps"]),
    (#""command":"x","target":{"wave":"0%"}"#, ["target/wave"]),
    (#""command":"x","target":{"wave":2,"wavePercent":5}"#, ["target/wavePercent"]),
    (#""command":"x","pools":[7,{"pool":"p","name":"q"}]"#, ["pools/0", "pools/1/name"]),
    (
      #""command":"x","schedules":[{"cron":"@daily","exclusions":[7]}]"#,
      ["schedules/0/exclusions/0"]
    ),
  ])
  func eachMistakeIsReportedOnce(keys: String, wanted: [String]) { #expect(places(keys) == wanted) }

  @Test mutating func waveHasOneSizeThroughUpdatesAndDeploys() {
    func size() -> [UInt32] { [job("f")?.target?.wave ?? 99, job("f")?.target?.wavePercent ?? 99] }
    let steps = #""steps":[{"name":"a","command":"x"}]"#
    node.applyJob(steps + #","target":{"wave":2}"#)
    for (path, target, wanted) in [
      ("target.wave_percent", Target(), [2, 0]),
      ("target.wave_percent", Target(wavePercent: 9), [0, 9]),
      ("target.wave", Target(wave: 3), [3, 0]),
      ("target.wave_percent", Target(wavePercent: 9), [0, 9]),
    ] as [(String, Target, [UInt32])] {
      node.send(
        .updateJob, UpdateJobRequest(job: Job(name: "f", target: target), updateMask: [path]))
      #expect(size() == wanted)
    }
    node.applyJob(steps + #","target":{"wave":2,"canary":1}"#)
    #expect(size() == [0, 9] && job("f")?.target?.canary == 1)
    node.send(
      .updateJob,
      UpdateJobRequest(
        job: Job(name: "f", target: Target(stopAfter: 7)), updateMask: ["target.stop_after"]))
    node.applyJob(steps + #","target":{"wave":4}"#)
    #expect(size() == [4, 0] && job("f")?.target?.stopAfter == 7)
    node.applyJob(steps + #","target":{"wave":"25%"}"#)
    #expect(size() == [0, 25])
  }

  @Test(arguments: [
    (Target(mode: .all, stopAfter: 1), ["target.stop_after"]),
    (Target(mode: .all, wave: 1, wavePause: .seconds(1), stopAfter: 1), []),
    (Target(mode: .all, stopAfter: 1, wavePercent: 99), []),
    (Target(mode: .all, wavePause: .seconds(1), wavePercent: 100), ["target.wave_pause"]),
    (Target(mode: .all, wavePause: .seconds(1), stopAfter: 1, canary: 1), ["target.stop_after"]),
    (Target(mode: .count, count: 2, wave: 2, stopAfter: 1), ["target.stop_after"]),
    (Target(mode: .count, count: 3, wave: 2, stopAfter: 1), []),
  ])
  mutating func fieldsThatNeedWavesAreReported(target: Target, idle: [String]) {
    _ = node.job("a")
    let made = node.send(.executeJob, ExecuteJobRequest(job: "a", target: target))
    #expect(made.message(Execution.self)?.warnings.map { String($0.prefix { $0 != " " }) } == idle)
  }

  @Test mutating func optionsThatReachNoStepAreReported() {
    _ = node.job("a")
    node.flowJob("jobs", ["a": []])
    node.flowJob("mixed", ["a": []]) { $0.steps.append(FlowStep(name: "b", command: "x")) }
    let idle = ["timeouts.attempt", "retry", "queue"]
    for (job, wanted) in [("jobs", idle), ("mixed", []), ("a", [])] {
      var request = EnqueueRequest(job: job)
      (request.queue, request.concurrencyKey, request.retry) = ("q", "k", RetryPolicy(retries: 0))
      request.timeouts = Timeouts(attempt: .seconds(1), startWithin: .seconds(9))
      let warnings = node.send(.enqueue, request).message(EnqueueResponse.self)?.warnings
      #expect(warnings?.map { String($0.prefix { $0 != " " }) } == wanted)
    }
  }

  @Test mutating func removingAJobNamesTheFlowsThatNeedIt() throws {
    func missing(_ warnings: [Warning]?) -> [String] {
      (warnings ?? []).filter { $0.code == .stepJobMissing }.flatMap(\.subjects)
    }
    node.applyJob(#""command":"x""#)
    node.send(.applyJobs, ApplyJobsRequest(jobs: [Job(name: "own", command: "x")], owner: "o"))
    node.flowJob("inner", ["f": [], "own": []])
    node.flowJob("outer", ["inner": []])
    let read = try #require(job("own"))
    #expect(read.usedBy == ["inner"] && job("outer")?.usedBy == [])
    node.send(.updateJob, UpdateJobRequest(job: read))
    #expect(Rendering.jobSource(node.machine, try node.machine.job("own", "")).usedBy == [])
    #expect(
      missing(job("inner")?.codedWarnings) == [] && missing(job("outer")?.codedWarnings) == [])

    let pruned = node.send(.applyJobs, ApplyJobsRequest(prune: true, owner: "o"))
    let before = pruned.message(ApplyJobsResponse.self)?.items.first?.before
    #expect(before?.warnings.last?.contains("the flow 'inner' cannot run") == true)
    let deploy = node.send(.applyModule, ApplyModuleRequest(manifest: Bytes(#"{"name":"m"}"#.utf8)))
    #expect(missing(deploy.message(ApplyModuleResponse.self)?.codedWarnings) == ["f"])
    #expect(missing(job("inner")?.codedWarnings) == ["f", "own"])
    #expect(missing(job("outer")?.codedWarnings) == ["inner"])
  }

  @Test mutating func hiddenJobsStayHiddenBehindAFlow() throws {
    node = .withTwoTeams()
    node.grant("oli", .viewer, Binding(names: ["ou*"]))
    node.worker(on: "h")
    node.singleTryJobs("secret")
    node.flowJob("hidden", ["secret": [], "ours": ["secret"]])
    node.flowJob("outer", ["hidden": []])
    let id = node.enqueue("outer")?.text ?? ""
    try node.runRound(failing: ["secret"])
    for (who, isShown) in [("ann", true), ("oli", false)] {
      let parts = [
        node.query(.getExecution, GetExecutionRequest(execution: id), by: who)
          .message(Execution.self),
        node.query(.listExecutions, ListExecutionsRequest(job: "outer"), by: who)
          .message(ListExecutionsResponse.self)?.executions.first,
        node.query(.getFlow, GetFlowRequest(execution: id), by: who)
          .message(GetFlowResponse.self)?.nodes.first?.execution,
      ].map { $0?.failedPart }
      for part in parts {
        #expect(isShown ? part?.error == "no" : part == FailedPart(path: "hidden", state: .failed))
      }
      let flow = node.query(.getJob, GetJobRequest(job: "outer"), by: who).message(Job.self)
      #expect(flow?.health?.cause == (isShown ? "no" : ""))
      let ours = node.query(.getJob, GetJobRequest(job: "ours"), by: who).message(Job.self)
      #expect(ours?.usedBy == (isShown ? ["hidden"] : []))
    }
  }

  @Test func setMayDefineTheJobOfAStepAfterItsFlow() {
    var node = SingleNode()
    let jobs = [
      Job(name: "outer", steps: [FlowStep(name: "inner")]),
      Job(name: "inner", steps: [FlowStep(name: "a")]), Job(name: "a").running("x"),
    ]
    let answer = node.send(.applyJobs, ApplyJobsRequest(jobs: jobs)).message(ApplyJobsResponse.self)
    #expect(answer?.items.map { $0.after?.hasWarning(.stepJobMissing) } == [false, false, false])
  }

  @Test(arguments: ["/payload/files", "/payload/payload/files"])
  func listenerFansOutOverAListInItsEvent(pointer: String) throws {
    var node = SingleNode.withCommandJob()
    let manifest = """
      {"name": "m", "capabilities": {"events": {"listeners": [{"event": "files.found", "name": "l",
      "steps": [{"name": "s", "command": "copy", "forEach": "\(pointer)"}]}]}}}
      """
    node.send(.applyModule, ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true))
    let event = EventDraft(name: "files.found", payload: Bytes(#"{"files": [1, 2]}"#.utf8))
    #expect(node.send(.publishEvents, PublishEventsRequest(events: [event])).isSuccess)
    #expect(try node.drainCommands() == ["copy", "copy"])
  }
}
