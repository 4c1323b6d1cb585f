import Messages
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// Random changes of modules, their attached jobs and workers' runtimes.
@Suite struct RandomModuleTests {
  private var node = SingleNode()

  @Test(arguments: Sample.oneIn(4, of: 1...UInt64(8)))
  mutating func jobsAgreeWithTheirModulesAndGrantsWithTheirWorkers(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let sessions = [node.session("a", capacity: 3), node.session("b", capacity: 3)]
    var grants: [Grant] = []
    var granted = 0
    for step in 0..<400 {
      change(sessions, &grants, &random)
      let planned = node.machine.readyWork(
        for: sessions.map { FreeSession(session: $0, credits: 100) })
      if random.below(3) == 0 {
        let new = node.dispatch(sessions)
        #expect(new.count == planned.count, "step \(step): apply and matching disagree")
        new.forEach(check)
        grants += new
        granted += new.count
      }
      checkJobs(step)
      if step % 20 == 0 { try node.expectSameAfterRestart() }
    }
    #expect(granted > 5)
  }

  private mutating func change(
    _ sessions: [RecordID], _ grants: inout [Grant], _ random: inout SeededGenerator
  ) {
    func pick<Item>(_ items: [Item]) -> Item { items[Int(random.below(UInt64(items.count)))] }
    let (module, name) = (pick(["m", "n"]), pick(["a", "b", "c"]))
    let job = Job(
      name: name, module: pick([module, module, ""]), handler: pick(["x.ts", "x.py#f", "x.sh"]),
      schedule: pick(["", "@daily"]))
    switch random.below(16) {
    case 0, 1:
      node.deploy(module, files: "v\(random.below(9))", scripts: pick([nil, [], ["x.ts"]]))
    case 2: node.send(.disableModule, DisableModuleRequest(module: module))
    case 3: node.send(.enableModule, EnableModuleRequest(module: module))
    case 4: node.send(.deleteModule, DeleteModuleRequest(module: module))
    case 5: node.send(.createJob, CreateJobRequest(job: job))
    case 6: node.send(.updateJob, UpdateJobRequest(job: job))
    case 7:
      node.send(.applyJobs, ApplyJobsRequest(jobs: [job], prune: pick([false, true]), owner: "o"))
    case 8:
      node.send(.deleteJob, DeleteJobRequest(job: name, liveExecutions: pick([.cancel, .orphan])))
    case 9:
      let runtimes = pick([[], ["python"], ["typescript", "python"]])
      node.send(.setCapabilities, Capabilities(runtimes: runtimes), session: pick(sessions))
    case 10, 11, 12: if let grant = grants.popLast() { node.complete(grant) }
    default: _ = node.enqueue(name)
    }
  }

  private func check(_ grant: Grant) {
    let runtime = (try? Job(decoding: grant.resource))?.runtime ?? ""
    #expect(
      runtime.isEmpty || node.machine.session(grant.session)?.runtimes.contains(runtime) == true)
    #expect(grant.bundle == .zero || node.machine.modules.bundle(grant.bundle) != nil)
  }

  private func checkJobs(_ step: Int) {
    let machine = node.machine
    for slot in machine.jobs.order where machine.jobs[job: slot].isEditable {
      let job = machine.jobs[job: slot]
      let definition = machine.jobs[version: job.current].definition
      let module = machine.modules.modules.first { $0.name == definition.module }
      #expect((module == nil) == definition.module.isEmpty, "step \(step)")
      #expect(
        job.module == module?.id ?? .none && job.isAttached == (module != nil), "step \(step)")
      #expect(definition.bundle == module?.bundle ?? .zero, "step \(step)")
      #expect(job.isSuspended == (module?.isEnabled == false), "step \(step)")
      let isFunction = definition.handler == "x.ts" && module?.scripts == []
      #expect((definition.runtime == .typescript) == isFunction, "step \(step)")
    }
  }
}
