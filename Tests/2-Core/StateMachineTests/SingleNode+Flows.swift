import Messages
import Testing
import Units

@testable import Definitions
@testable import Queries
@testable import StateMachine

extension SingleNode {
  /// Creates jobs whose first failure is final.
  mutating func singleTryJobs(_ names: String..., change: (inout Job) -> Void = { _ in }) {
    for name in names {
      let outcome = job(name) {
        $0.retry = RetryPolicy(retries: 0)
        change(&$0)
      }
      #expect(outcome.isSuccess)
    }
  }

  @discardableResult
  mutating func flowJob(
    _ name: String, _ steps: KeyValuePairs<String, [String]>,
    _ change: (inout Job) -> Void = { _ in }
  ) -> CommandOutcome {
    let hasOrder = machine.version.follows(.listedOrder)
    return job(name) {
      ($0.handler, $0.steps) = ("", steps.map { FlowStep(name: $0.key, needs: $0.value) })
      if hasOrder, $0.steps.count > 1, !$0.steps.statesNeeds { $0.steps[0].needsNothing = true }
      change(&$0)
    }
  }

  /// Applies a module whose one job `f` has these members.
  mutating func applyJob(_ members: String) {
    let manifest = #"{"name":"m","capabilities":{"jobs":{"handlers":[{"name":"f",\#(members)}]}}}"#
    #expect(
      send(.applyModule, ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true)).failure
        == nil)
  }

  /// Lets flows do what is due, and goes on with a machine that is loaded from the store.
  mutating func settleFlows() throws {
    for _ in 0..<100 where machine.soonestFlowWork ?? .distantFuture <= clock + .milliseconds(5) {
      tick(after: .milliseconds(5))
    }
    #expect(machine.flowViolations == [])
    try continueReloaded()
  }

  /// Grants what may start and ends it. A run is named by its host, or else by its job.
  /// - Returns: the sorted names, each with the results in its lease.
  @discardableResult
  mutating func runRound(failing: Set<String> = []) throws -> [String] {
    try settleFlows()
    var runs: [String] = []
    for grant in dispatch(machine.allSessions.map(\.id)) {
      let host = machine.liveExecution(grant.execution)?.host ?? ""
      let name = host.isEmpty ? grant.jobName : host
      let results = try flowLease(grant).children.map {
        String(decoding: $0.result, as: UTF8.self) + $0.error
      }
      runs.append(results.isEmpty ? name : "\(name)(\(results.joined(separator: ",")))")
      if failing.contains(name) { fail(grant) } else { complete(grant, result: name) }
    }
    try settleFlows()
    return runs.sorted()
  }

  func flowLease(_ grant: Grant) throws -> Lease {
    try Lease(decoding: Rendering.lease(grant, grant.payloadReads.map { store[$0] }))
  }

  func flowNodes(_ id: RecordID?) -> [FlowNode] {
    query(.getFlow, GetFlowRequest(execution: id?.text ?? "")).message(GetFlowResponse.self)?.nodes
      ?? []
  }

  func flowTop(_ id: RecordID?) -> Execution { flowNodes(id).first?.execution ?? Execution() }

  mutating func repeatFlow(_ id: RecordID?) -> (id: RecordID?, reason: Reason?) {
    let read = query(.requeueSource, GetExecutionRequest(execution: id?.text ?? ""))
    guard case .success(let bytes) = read, let found = RequeueCandidate(bytes[...]) else {
      return (nil, read.reason)
    }
    let outcome = propose(.requeue, RequeueCommand(sources: [found.source]).encoded())
    let item = outcome.message(RequeueExecutionsResponse.self)?.items.first
    return (RecordID(text: item?.requeuedAs ?? ""), outcome.reason)
  }

  mutating func deleteEnded(_ id: String) {
    if case .success(let body) = query(.deletion, GetExecutionRequest(execution: id)) {
      propose(.deleteExecution, body)
    }
  }

  var flowRecordCount: Int {
    let kinds: [Keys.Kind] = [
      .flow, .flowProgress, .flowMember, .flowArchive, .flowResult, .resultStore, .resultHolder,
    ]
    return store.keys.count { key in kinds.contains { $0.rawValue == key[0] } }
  }
}

extension SingleNode {
  /// Creates a job from steps such as `stop:drain` or `undo:stop failure`. The words after a step are
  /// `failure`, `always`, `optional`, `job`, `on=SELECTOR`, `parallel=N` or a pointer to a list. Unless
  /// a step runs the job of its name, its command is its name.
  @discardableResult
  mutating func stepJob(_ name: String, _ steps: [String], _ change: (inout Job) -> Void = { _ in })
    -> CommandOutcome
  {
    var job = Job(name: name)
    job.steps = steps.map { text in
      let words = text.split(separator: " ").map(String.init)
      let names = words[0].split { ":,".contains($0) }.map(String.init)
      var step = FlowStep(name: names[0], needs: Array(names.dropFirst()), command: names[0])
      for word in words.dropFirst() {
        if word == "job" { step.command = "" }
        if word == "failure" { step.when = .failure }
        if word == "always" { step.when = .always }
        if word == "optional" { step.allowFailure = true }
        if word.hasPrefix("/") { step.forEach = word }
        if word.hasPrefix("on=") { step.on = String(word.dropFirst(3)) }
        if word.hasPrefix("parallel=") { step.parallel = UInt32(word.dropFirst(9)) ?? 0 }
      }
      return step
    }
    change(&job)
    for index in job.steps.indices
    where job.steps[index].lacksUndoes && machine.version.follows(.oneSetOfDefaults) {
      job.steps[index].undoesAll = true
    }
    // These tests describe graphs. `ListedOrderTests` covers the flows that have no needs at all.
    if !job.steps.isEmpty, !job.steps.statesNeeds, machine.version.follows(.listedOrder) {
      job.steps[0].needsNothing = true
    }
    return send(.createJob, CreateJobRequest(job: job))
  }

  /// Grants what may start. Each grant is named by what it runs, followed by `@HOST` and `=ITEM`.
  mutating func startParts() throws -> [(name: String, grant: Grant)] {
    try settleFlows()
    // A step that loses the race for its run's host starts in the next round.
    var all: [Grant] = []
    while case let more = dispatch(machine.allSessions.map(\.id)), !more.isEmpty { all += more }
    return try all.map { grant in
      let lease = try flowLease(grant)
      let command = lease.launch?.command ?? ""
      let name =
        (command.isEmpty ? lease.job : command) + (lease.host.isEmpty ? "" : "@\(lease.host)")
        + (lease.item.isEmpty ? "" : "=\(String(decoding: lease.item, as: UTF8.self))")
      return (name, grant)
    }.sorted { $0.name < $1.name }
  }

  /// Runs rounds until nothing starts. Returns the rounds, separated by ` | `.
  @discardableResult
  mutating func runToEnd(failing: Set<String> = [], result: String = "1") throws -> String {
    var rounds: [String] = []
    while case let parts = try startParts(), !parts.isEmpty {
      for (name, grant) in parts {
        if failing.contains(name) { fail(grant) } else { complete(grant, result: result) }
      }
      rounds.append(parts.map(\.name).joined(separator: " "))
    }
    return rounds.joined(separator: " | ")
  }

  mutating func edit(_ name: String, _ mask: String..., change: (inout Job) -> Void) {
    var job = Job(name: name)
    change(&job)
    #expect(send(.updateJob, UpdateJobRequest(job: job, updateMask: mask)).failure == nil)
  }

  mutating func cancel(_ id: RecordID?, reason: String = "", grace: TimeSpan? = nil) {
    let request = CancelExecutionRequest(execution: id?.text ?? "", reason: reason, grace: grace)
    #expect(send(.cancelExecution, request).failure == nil)
  }
}
