import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Compares the shorter paths of decision 0081 with the general ones.
@Suite struct PlainPathTests {
  private static let edits: [(field: String, job: Job)] = [
    ("priority", Job(priority: 2)),
    ("approval", Job(approval: Approval(by: .admin))),
    ("deduplication", Job(deduplication: Deduplication(conflict: .keep, keyPointer: "/k"))),
    ("concurrency", Job(concurrency: Concurrency(limitPerKey: 3, keyPointer: "/k"))),
    ("steps", Job(steps: [FlowStep(name: "s", command: "true")])),
  ]

  private func payload(_ random: inout SeededGenerator) -> Bytes {
    let size = [0, 1, 1, 2, 2, 200, 200, 4_500, 6_000][Int(random.below(9))]
    return size == 0 ? [] : Bytes(#"{"k":"\#(String(repeating: "x", count: size))"}"#.utf8)
  }

  private func command(_ grants: inout [Grant], _ random: inout SeededGenerator) -> Command {
    let name = ["a", "a", "a", "a", "a", "ours", "b", "missing"][Int(random.below(8))]
    var header = CommandHeader(.enqueue, principal: "ann")
    var body = EnqueueRequest(job: name, payload: payload(&random)).encoded()
    switch random.below(30) {
    case 0:
      var (field, job) = Self.edits[Int(random.below(UInt64(Self.edits.count)))]
      job.name = name
      (header.kind, body) = (.updateJob, UpdateJobRequest(job: job, updateMask: [field]).encoded())
    case 1, 2:
      let fields = random.below(2) == 0 ? ["priority", "concurrency"] : Self.edits.map(\.field)
      let reset = UpdateJobRequest(job: Job(name: name), updateMask: fields)
      (header.kind, body) = (.updateJob, reset.encoded())
    case 3 where name == "b":
      let deletion = DeleteJobRequest(job: name, liveExecutions: .orphan)
      (header.kind, body) = (.deleteJob, deletion.encoded())
    case 4: header.principal = "runner"
    case 5: header.principal = "stranger"
    case 6: header.trace = "trace"
    case 7..<19 where !grants.isEmpty:
      let grant = random.below(8) == 0 ? grants[0] : grants.removeFirst()
      let complete = Complete(
        execution: grant.execution.text, token: grant.token.rawValue, result: payload(&random),
        report: random.below(2) == 0 ? nil : AttemptReport(duration: .seconds(1)))
      (header.kind, body) = (.complete, CompleteExecutionRequest(complete: complete).encoded())
      header.session = random.below(20) == 0 ? .none : grant.session
    default: break
    }
    if random.below(4) == 0 {
      header.idempotency = .init(
        principal: header.principal, method: "m", key: "\(random.below(200))", body: body)
    }
    return Command(header, body: body)
  }

  /// Adds a field with its default value, which only the full decoder accepts.
  private func general(_ command: Command) -> Command {
    var command = command
    guard [.enqueue, .complete].contains(command.header.kind) else { return command }
    command.body.appendField(command.header.kind == .enqueue ? 5 : 2, varint: 0)
    #expect(PlainEnqueue(command.body[...]) == nil)
    #expect(PlainCompletion(command.body[...]) == nil)
    return command
  }

  @Test(arguments: 1...4)
  func plainRequestsAndLeasesEqualGeneralOnes(seed: Int) {
    var random = SeededGenerator(seed: UInt64(seed))
    var node = seed % 2 == 0 ? SingleNode.withTwoTeams() : SingleNode(version: seed == 1 ? 12 : 13)
    node.grant("runner", .runner)
    for name in ["a", "b"] { _ = node.job(name) }
    let sessions = [node.session("v", capacity: 100), node.session("w", capacity: 100)]
    node.machine.settings.payloadLimit = 5_000
    var other = node
    other.output.wantsGrants = false
    var (grants, encoder) = ([Grant](), LeaseEncoder())
    var (plainEntries, leases) = (0, 0)
    for round in 0..<40 {
      // A queue that stayed full would send every enqueue down the general path.
      node.machine.settings.queueDepth = round % 2 == 0 ? 20 : 1_000
      other.machine.settings.queueDepth = node.machine.settings.queueDepth
      let commands = (0..<20).map { _ in command(&grants, &random) }
      let outcomes = (plain: node.apply(commands), general: other.apply(commands.map(general)))
      for (plain, general) in zip(outcomes.plain, outcomes.general) {
        // A possible repeat contains the bytes of its command.
        if case .deferred(.possibleRepeat) = plain, case .deferred(.possibleRepeat) = general {
          continue
        }
        #expect(plain == general)
      }
      #expect(Array(node.output.changes) == Array(other.output.changes))
      #expect(node.output.leaderEffects == other.output.leaderEffects)
      if node.machine.entry.plainJob.nextCommand > 0 { plainEntries += 1 }
      guard random.below(2) == 0 else { continue }
      let granted = node.dispatch(sessions)
      other.dispatch(sessions)
      #expect(other.output.omittedGrants == granted.count)
      for grant in granted {
        let values = grant.payloadReads.map { node.store[$0] }
        guard let lease = encoder.lease(grant, ifComplete: values[0] ?? []) else { continue }
        #expect(lease == Rendering.lease(grant, values))
        leases += 1
      }
      grants += granted
    }
    #expect(node.store == other.store)
    #expect(plainEntries >= 5)
    #expect(leases >= 20)
  }

  @Test func leaseTemplateServesTheOtherExecutionsOfABatch() throws {
    var node = SingleNode()
    _ = node.job("a")
    try node.batch(["1", "", "[2]"].map { EnqueueRequest(job: "a", payload: Bytes($0.utf8)) })
    let grants = node.dispatch([node.session()])
    try #require(grants.count == 3)
    for first in grants {
      let bytes = try #require(node.store[first.creationKey])
      let record = try #require(NewExecutionRecord(job: first.job, id: first.execution, bytes))
      let template = LeaseEncoder.Template(record, Rendering.lease(first, [bytes]))
      for grant in grants {
        let creation = try #require(node.store[grant.creationKey])
        let lease = template?.lease(grant.execution, token: grant.token, creation)
        #expect(lease == Rendering.lease(grant, [creation]))
      }
    }
  }
}
