import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

extension SingleNode {
  /// With a worker and the job `a`, whose payloads have their key at `/k`.
  static func deduplicating(
    _ conflict: Deduplication.Conflict, _ change: (inout Job) -> Void = { _ in }
  )
    -> SingleNode
  {
    var node = SingleNode.retaining()
    var job = Job(name: "a", handler: "run")
    var rule = Deduplication(conflict: conflict, keyPointer: "/k")
    if rule.hasWindow { rule.window = .seconds(60) }
    job.deduplication = rule
    change(&job)
    #expect(node.send(.updateJob, UpdateJobRequest(job: job)).failure == nil)
    _ = node.session("requests")
    return node
  }

  static func keyed(_ value: String, key: Int = 0) -> EnqueueRequest {
    EnqueueRequest(job: "a", payload: Bytes(#"{"k":\#(key),"v":"\#(value)"}"#.utf8))
  }

  @discardableResult
  mutating func ask(_ value: String, key: Int = 0, by principal: String = "ann") throws
    -> EnqueueResponse
  {
    let outcome = send(.enqueue, Self.keyed(value, key: key), principal: principal)
    try checkRequests()
    return outcome.message(EnqueueResponse.self) ?? EnqueueResponse()
  }

  mutating func checkRequests(sourceLocation: SourceLocation = #_sourceLocation) throws {
    #expect(machine.requestViolations == [], sourceLocation: sourceLocation)
    try continueReloaded(sourceLocation: sourceLocation)
  }

  /// Runs all that can run. Returns the value of each payload, as its worker got it.
  mutating func runValues() throws -> [String] {
    var values: [String] = []
    while case let grants = startAll(), !grants.isEmpty {
      for grant in grants {
        let payload = try JSON(parsing: flowLease(grant).payload)
        values.append((payload["payload"] ?? payload)["v"]?.text ?? "")
        complete(grant)
      }
      try checkRequests()
    }
    return values
  }

  func storedExecution(_ id: String) -> Execution {
    query(.getExecution, GetExecutionRequest(execution: id)).message(Execution.self) ?? Execution()
  }

  func executionIDs(where filter: String) -> [String]? {
    query(.listExecutions, ListExecutionsRequest(filter: filter))
      .message(ListExecutionsResponse.self)?.executions.map(\.id)
  }

  @discardableResult
  mutating func approve(_ id: String, by principal: String = "bob", revision: UInt64 = 0) -> Reason?
  {
    let request = ApproveExecutionRequest(execution: id, note: "fine", revision: revision)
    return send(.approveExecution, request, principal: principal).reason
  }
}
