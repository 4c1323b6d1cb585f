import Messages
import Testing
import Units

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
    job(name) {
      ($0.handler, $0.steps) = ("", steps.map { FlowStep(name: $0.key, needs: $0.value) })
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
