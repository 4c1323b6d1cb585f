import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// The ways in which a run has parts that are executions of its own job.
enum OwnParts: CaseIterable, Sendable {
  case hosts, commandSteps, hostByHost, items

  /// Makes the job run two such parts, one after the other.
  func define(_ job: inout Job) {
    let steps = [
      FlowStep(name: "one", command: "true"),
      FlowStep(name: "two", needs: ["one"], command: "true"),
    ]
    if self != .hosts { (job.handler, job.steps) = ("", steps) }
    if self == .hostByHost { job.steps.removeLast() }
    if self == .hosts || self == .hostByHost { job.target = Target(mode: .all, wave: 1) }
    guard self == .items else { return }
    job.steps = [
      FlowStep(
        name: "one", payload: Bytes(#"{"l":[1,2]}"#.utf8), command: "true", forEach: "/payload/l",
        parallel: 1)
    ]
  }
}

extension SingleNode {
  /// A node with an open ledger, the hosts `h1` and `h2`, and the job `f`, which is not retried.
  static func rollingOut(_ parts: OwnParts, _ change: (inout Job) -> Void = { _ in }) -> SingleNode
  {
    var node = SingleNode()
    node.clean()
    for host in ["h1", "h2"] { node.worker(on: host) }
    node.singleTryJobs("f") {
      parts.define(&$0)
      change(&$0)
    }
    return node
  }

  /// Grants the only part that can start.
  mutating func startPart(sourceLocation: SourceLocation = #_sourceLocation) throws -> Grant {
    try settleFlows()
    let grants = startAll()
    #expect(grants.count == 1, sourceLocation: sourceLocation)
    return try #require(grants.first, sourceLocation: sourceLocation)
  }

  /// Runs `f` to its end. Its first part completes.
  mutating func rollOut(failsLast: Bool = false) throws -> RecordID {
    let id = try newExecution("f")
    complete(try startPart())
    let last = try startPart()
    if failsLast { fail(last) } else { complete(last) }
    try settleFlows()
    return id
  }

  /// The job `f` with its health at the current time.
  var rolloutJob: Job {
    guard
      case .answer(let bytes) = machine.begin(
        Query(.getJob, GetJobRequest(job: "f").encoded()), now: clock)
    else { return Job() }
    return (try? Job(decoding: bytes)) ?? Job()
  }
}
