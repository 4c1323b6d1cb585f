import Messages
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Retention among random operations, with each of its steps applied some entries after it was read.
@Suite struct RandomRetentionTests {
  private func retention(_ random: inout SeededGenerator) -> Retention {
    func rule() -> Retention.Rule {
      Retention.Rule(
        age: .seconds(Int64(random.below(3) * 20)), count: random.below(3) * 3,
        bytes: random.below(3) * 1_500)
    }
    return Retention(
      completed: rule(), failed: rule(), cancelled: rule(),
      keepLast: random.below(3) == 0 ? nil : UInt32(random.below(3)))
  }

  /// What `RandomTests` does not do.
  private func step(
    _ node: inout SingleNode, _ model: RandomTests.Model, _ random: inout SeededGenerator
  ) {
    func pick<Item>(_ items: [Item]) -> Item? {
      items.isEmpty ? nil : items[Int(random.below(UInt64(items.count)))]
    }
    switch random.below(8) {
    case 0: node.set(retention(&random), events: .init(bytes: random.below(2) * 5_000))
    case 1:
      let job = Job(name: "job\(random.below(4))", retention: retention(&random))
      node.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["retention"]))
    case 2:
      let request = GetExecutionRequest(execution: pick(node.history)?.text ?? "")
      if case .success(let body) = node.query(.deletion, request) {
        node.propose(.deleteExecution, body)
      }
    case 3:
      guard let id = pick(node.machine.deadLetters.sorted())?.id else { return }
      node.send(.discardExecutions, DiscardExecutionsRequest(selection: Selection(ids: [id.text])))
    default:
      if let grant = pick(model.leases.keys.sorted()).flatMap({ model.leases[$0] }) {
        node.append([Int(10 + random.below(100))], to: grant)
      }
    }
  }

  @Test(arguments: Sample.oneIn(3, of: UInt64(1)...6))
  func ledgerStaysExactAndARestartedNodeAgrees(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    var node = SingleNode(seed: seed)
    var other = SingleNode(wantsAnswers: false)
    var model = RandomTests.Model()
    var planner = RetentionPlanner()
    var pending: Command?
    for round in 0..<600 {
      let before = node.log.count
      switch random.below(10) {
      // The ledger opens late, so that it has executions to count.
      case 0 where round > 150:
        if let command = pending.take() {
          node.apply([command])
        } else {
          pending = node.plan(&planner).command
        }
      case 1, 2: step(&node, model, &random)
      default: RandomTests.step(&node, &model, &random)
      }
      guard node.log.count > before else { continue }
      model.update(with: node.output)
      for entry in node.log[before...] { other.apply(entry: entry) }
      if random.below(40) == 0 { other.machine = try other.reloaded() }
    }
    #expect(other.machine.digest == node.machine.digest && other.store == node.store)
    node.clean()
    try node.checkLedger()
    #expect(node.history.count < node.machine.counts.ended.reduce(0, +))
    var unprotected: Set<OutcomeGroup> = []
    for series in node.machine.ledger.series {
      let rule = node.machine.rule(of: series.id).rule
      #expect(!rule.removes(oldestOf: series.volume, ended: series.oldest, at: node.clock))
      if series.volume.count > rule.keepLast { unprotected.insert(series.id.group) }
    }
    for group in unprotected {
      let bound = node.machine.settings.bound(of: group)
      #expect(node.machine.ledger.totals[group.index].excess(over: bound).isZero)
    }
  }
}
