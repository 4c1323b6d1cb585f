import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// Deciding what a job runs takes the right to apply its module.
@Suite struct CodePermissionTests {
  private static let plain = Job(name: "our-job", module: "ours", handler: "a.sh", queue: "ours")

  private static func job(_ change: (inout Job) -> Void) -> Job {
    var job = plain
    change(&job)
    return job
  }

  /// Whether `bob` may make the change: by a mask, by a whole job, and by a set.
  private func outcomes(_ old: Job, _ narrowing: Binding, _ change: (inout Job) -> Void) -> Set<
    Bool
  > {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, narrowing)
    #expect(node.send(.createJob, CreateJobRequest(job: old)).isSuccess)
    var new = old
    change(&new)
    let mask = FieldTable.job.leaves.filter { !$0.isSame(old, new) }.map(\.path)
    let commands = [
      Command(.updateJob, UpdateJobRequest(job: new, updateMask: mask), by: "bob"),
      Command(.updateJob, UpdateJobRequest(job: new), by: "bob"),
      Command(.applyJobs, ApplyJobsRequest(jobs: [new]), by: "bob"),
    ]
    return Set(
      commands.map { command in
        var copy = node
        let outcome = copy.apply([command])[0]
        #expect(outcome.isSuccess || outcome.failure?.code == .permissionDenied)
        return outcome.isSuccess
      })
  }

  @Test(arguments: SingleNode.narrowings)
  func onlyWhoMayApplyTheModuleChangesWhatRuns(narrowing: Binding) {
    let command = Self.job { ($0.handler, $0.command) = ("", "caf\u{E9}") }
    let boxed = Self.job {
      ($0.isolation, $0.masking) = (.sandbox, MaskingPolicy(defaults: true, rules: ["a"]))
    }
    func flow(_ step: FlowStep) -> Job { Self.job { ($0.handler, $0.steps) = ("", [step]) } }
    let (own, other) = (flow(FlowStep(name: "s", command: "x")), flow(FlowStep(name: "ours")))
    let launched = Self.job { ($0.handler, $0.command, $0.launcher) = ("", "x", "ssh") }
    let secret = [SecretReference(name: "s")]
    func schema(_ rules: String) -> Bytes {
      Bytes(#"{"properties":{"p":{"x-variable":true\#(rules)}}}"#.utf8)
    }
    let marked = Self.job { $0.payloadSchema = schema(#","enum":[1]"#) }
    #expect(outcomes(marked, narrowing) { $0.payloadSchema.append(0x0A) } == [true])
    let guarded: [(Job, (inout Job) -> Void)] = [
      (Self.plain, { $0 = marked }), (marked, { $0.payloadSchema = [] }),
      (marked, { $0.payloadSchema = schema("") }),
      (Self.plain, { $0 = command }), (Self.plain, { $0.environment = [Label("LD_PRELOAD", "x")] }),
      (Self.plain, { $0.user = "root" }), (Self.plain, { $0.directory = "/" }),
      (Self.plain, { $0.secrets = secret }),
      (Self.plain, { $0.masking = MaskingPolicy(defaults: false) }),
      (command, { $0.command = "cafe\u{301}" }), (command, { $0.shell = "/x" }),
      (command, { $0.input = "x" }),
      (command, { $0.placement = Placement(required: "host = h") }),
      (Self.job { $0.secrets = secret }, { $0.handler = "b.sh" }),
      (Self.job { $0.user = "root" }, { $0.handler = "b.sh" }),
      (boxed, { $0.isolation = .unspecified }), (boxed, { $0.writablePaths = ["/etc"] }),
      (boxed, { $0.resources = ResourceLimits(network: true) }),
      (boxed, { $0.masking?.rules = ["b"] }),
      (boxed, { $0.masking?.defaults = nil }), (command, { $0.keepBackground = true }),
      (Self.job { $0.handler = "a.py#run" }, { $0.reuse = true }),
      (launched, { $0.launcher = "" }), (launched, { $0.launcherOptions = [Label("host", "h")] }),
      (other, { $0 = own }), (other, { $0.steps[0].on = "host = h" }),
      (own, { $0.steps[0].command = "y" }), (own, { $0.steps[0].forEach = "/payload" }),
      (own, { $0.target = Target(mode: .all) }),
      (own, { $0.steps[0].secrets = secret }), (own, { $0.steps[0].user = "root" }),
      (own, { $0.steps[0].launcher = "ssh" }),
      (own, { $0.steps[0].environment = [Label("A", "b")] }),
      (own, { $0.steps[0].condition = "backfill = true" }), (own, { $0.workspace = true }),
      (own, { $0.placement = Placement(required: "host = h") }),
      (command, { $0.stopOnError = true }),
      (own, { $0.mayMove = false }),
      (own, { $0.steps[0].repeatOnChange = true }),
      (other, { $0.steps[0].inputs = [Label("mode", "payload.mode")] }),
    ]
    for (index, (old, change)) in guarded.enumerated() {
      #expect(outcomes(old, narrowing, change) == [!narrowing.modules.isEmpty], "case \(index)")
    }
    for module in ["", "theirs"] {
      #expect(outcomes(command, narrowing) { $0.module = module } == [false])
    }
    #expect(
      outcomes(command, narrowing) { ($0.schedule, $0.enabled) = ("@daily", false) } == [true])
    #expect(outcomes(own, narrowing) { $0.priority = 1 } == [true])
    #expect(outcomes(command, narrowing) { $0.edition = 2027 } == [true])
    #expect(outcomes(other, narrowing) { $0.steps[0].allowFailure = true } == [true])
    #expect(outcomes(Self.plain, narrowing) { $0 = boxed } == [true])
    #expect(outcomes(Self.plain, narrowing) { $0.handler = "b.sh" } == [true])
  }

  @Test(arguments: SingleNode.narrowings + [Binding()])
  func commandWithoutAModuleNeedsTheWholeCluster(narrowing: Binding) {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, narrowing)
    let job = Job(name: "our-job", queue: "ours", command: "x")
    let outcomes = node.apply([
      Command(.createJob, CreateJobRequest(job: job), by: "bob"),
      Command(.applyJobs, ApplyJobsRequest(jobs: [job]), by: "bob"),
    ])
    #expect(outcomes.allSatisfy { $0.isSuccess == (narrowing == Binding()) })
  }
}
