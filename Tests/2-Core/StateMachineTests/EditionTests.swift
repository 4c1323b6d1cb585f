import Messages
import Testing
import Units

@testable import StateMachine

/// A job keeps its edition unless a change names another, and an upgrade keeps its behaviour.
@Suite struct EditionTests {
  private var node = SingleNode.withCommandJob()

  private static let plain = Job(
    name: "f",
    steps: [
      FlowStep(name: "one", command: "x\ny"), FlowStep(name: "a", needs: ["one"], retries: 1),
      FlowStep(name: "undo", command: "z", when: .failure),
    ])

  /// The flow as a client of an earlier release cannot see it.
  private static var full: Job {
    var job = plain.upgraded(to: .of2027)
    (job.steps[1].inputs, job.steps[1].repeatOnChange) = ([Label("v", "outputs.one.v")], true)
    (job.steps[1].shareWorkspace, job.event) = (false, "vm.created")
    return job
  }

  private func stored(_ name: String = "f") -> Job? {
    node.machine.jobs.slot(named: name).map {
      node.machine.jobs[version: node.machine.jobs[job: $0].current].definition.message
    }
  }

  private func replacements(_ job: Job) -> [Command] {
    [
      Command(.updateJob, UpdateJobRequest(job: job), by: "ann"),
      Command(.applyJobs, ApplyJobsRequest(jobs: [job]), by: "ann"),
      Command(.applyJobs, ApplyJobsRequest(jobs: [job], withSchedules: true), by: "ann"),
    ]
  }

  private mutating func deploy(_ top: String, _ jobs: String, listeners: String = "") -> Refusal? {
    let manifest = Bytes(
      """
      {"name":"m",\(top)"capabilities":{"jobs":{"handlers":[\(jobs)]},
      "events":{"listeners":[\(listeners)]}}}
      """.utf8)
    do { _ = try Manifest(parsing: manifest) } catch { return error }
    #expect(node.send(.applyModule, ApplyModuleRequest(manifest: manifest, enable: true)).isSuccess)
    return nil
  }

  @Test mutating func aChangeWithoutAnEditionKeepsWhatItsClientCannotSee() {
    #expect(node.send(.createJob, CreateJobRequest(job: Self.full)).isSuccess)
    let masked = Command(
      .updateJob, UpdateJobRequest(job: Self.plain, updateMask: ["steps"]), by: "ann")
    for command in replacements(Self.plain) + [masked] {
      #expect(node.apply([command])[0].isSuccess)
      #expect(stored() == Self.full && node.shownJob("f")?.version == 1)
    }
    node.revise("f", "may_move") { _ in }
    #expect(stored()?.mayMove == nil && stored()?.edition == 2027)
  }

  @Test(arguments: 0..<3) mutating func editionZeroRemovesEverythingAndIsNotStored(way: Int) {
    node.send(.createJob, CreateJobRequest(job: Self.full))
    #expect(node.shownJob("f")?.statedEdition == 2027)
    var job = Self.plain
    job.edition = 0
    let outcome = node.apply([replacements(job)[way]])[0]
    #expect(stored() == Self.plain && node.shownJob("f")?.statedEdition == nil)
    if way > 0 {
      let after = outcome.message(ApplyJobsResponse.self)?.items.first?.after
      #expect(after?.hasWarning(.editionRemoved) == true)
    }
    #expect(node.apply([replacements(job)[way]])[0].isSuccess && node.shownJob("f")?.version == 2)
    job.steps[1].spread = false
    #expect(node.apply([replacements(job)[way]])[0].isSuccess && stored()?.statedEdition == 0)
  }

  @Test mutating func unknownEditionsAndUnstatedUndoesAreRejectedOnEveryPath() {
    node.send(.createJob, CreateJobRequest(job: Self.plain))
    for (edition, suffix) in [(2026, "edition"), (2027, "steps[2].undoes")] as [(UInt32, String)] {
      var job = Self.plain
      job.edition = edition
      let others = [
        Command(.createJob, CreateJobRequest(job: job), by: "ann"),
        Command(.updateJob, UpdateJobRequest(job: job, updateMask: ["edition"]), by: "ann"),
      ]
      for outcome in node.apply(replacements(job) + others) {
        #expect(outcome.failure?.violations.first?.field.hasSuffix(suffix) == true)
      }
    }
    let oneOff = node.send(.runCommand, RunCommandRequest(command: "x", edition: 2026))
    #expect(oneOff.failure?.violations.first?.field == "edition")
    let first = "manifest/capabilities/jobs/handlers/0"
    #expect(
      deploy(#""edition":2026,"#, "")
        == .badLaunch("manifest/edition", rule: .unknownEdition, text: "2026"))
    #expect(
      deploy("", #"{"name":"j","command":"x","edition":"new"}"#)
        == .badLaunch(first + "/edition", rule: .unknownEdition, text: "new"))
    let steps = #"{"name":"j","steps":[{"name":"a"},{"name":"b","job":"a","when":"always"}]}"#
    #expect(
      deploy(#""edition":2027,"#, steps)
        == .badLaunch(first + "/steps/1/undoes", rule: .cleanupWithoutUndoes, text: "b"))
  }

  @Test mutating func aManifestNamesItsEditionOnceAndHasNoneWithoutIt() {
    let jobs = #"{"name":"j","command":"x"},{"name":"old","command":"x","edition":"none"}"#
    let listener = #"{"name":"l","event":"e","command":"x"}"#
    #expect(deploy(#""edition":2027,"#, jobs, listeners: listener) == nil)
    #expect(["j", "old", "l"].map { stored($0)?.edition } == [2027, nil, 2027])
    #expect(deploy("", jobs, listeners: listener) == nil)
    #expect(["j", "old", "l"].map { stored($0)?.edition } == [nil, nil, nil])
    node.revise("j", "edition") { $0.edition = 2027 }
    let steps = #"{"name":"j","steps":[{"name":"a"},{"name":"b","job":"a","when":"always"}]}"#
    #expect(deploy("", steps) == nil)
    #expect(stored("j")?.edition == 2027 && stored("j")?.steps.last?.undoesAll == true)
  }

  @Test(arguments: Edition.allCases) mutating func aRollbackKeepsTheEdition(first: Edition) throws {
    var old = Self.plain
    (old.edition, old.steps[2].undoes) = (first.stored, ["one"])
    node.send(.createJob, CreateJobRequest(job: old))
    let other: Edition = first == .none ? .of2027 : .none
    node.revise("f", "edition") { $0.edition = other.stored }
    let shown = node.query(.getJobVersion, GetJobVersionRequest(job: "f", version: 1))
      .message(JobRevision.self)?.rollbackChanges
    let before = try #require(stored())
    #expect(node.rollBack("f", to: 1).isSuccess)
    let after = try #require(stored())
    #expect(after.knownEdition == other && Self.behaviour(after) == Self.behaviour(old))
    #expect(Self.behaviour(before) != Self.behaviour(old))
    #expect(shown?.map(\.field) == after.changes(since: before).map(\.field))
  }

  /// Converts random jobs to the other edition. The keys that the engine reads must stay the same.
  @Test func aConversionKeepsTheBehaviourOfRandomJobs() throws {
    var random = SeededGenerator(seed: 94)
    func pick<Value>(_ values: Value...) -> Value {
      values[Int(random.below(UInt64(values.count)))]
    }
    func flag() -> Bool? { pick(nil, nil, true, false) }
    for _ in 0..<500 {
      var job = Job(name: "f", workspace: pick(true, false), edition: pick(nil, 2027))
      (job.stopOnError, job.mayMove, job.inheritValues) = (flag(), flag(), flag())
      (job.strictOutputs, job.repeatOnChange) = (flag(), flag())
      (job.cleanupScope, job.event) = (
        pick(.unspecified, .run, .needs), pick("", "a", "execution.*")
      )
      for index in 0..<pick(0, 1, 2, 4) {
        var step = FlowStep(name: "s\(index)", command: pick("", "", "x", "x\ny"))
        if step.runsJob { step.job = pick("a", "placed", "sub") }
        (step.when, step.forEach) = (pick(.unspecified, .failure, .always), pick("", "/payload"))
        (step.on, step.retries) = (pick("", "", "a = b"), pick(nil, 1))
        (step.spread, step.shareWorkspace) = (flag(), flag())
        step.condition = pick("", "params.p = a")
        step.undoesNothing = step.isCleanup && (job.edition != nil || pick(true, false))
        job.steps.append(step)
      }
      if job.steps.isEmpty { job.command = pick("x", "x\ny", "") }
      if job.steps.isEmpty, !job.isCommand { job.handler = pick("a.ts", "a.js#f", "a.py#f") }
      (job.module, job.exactIntegers, job.awaitWork) = (pick("", "m"), flag(), flag())
      (job.sshHosts, job.interruptionUsesRetry, job.launcher) = (flag(), flag(), pick("", "http"))
      job.placement = pick(nil, Placement(required: "a = b"), Placement(required: "a != b"))
      (job.target, job.retry) = (
        pick(nil, Target(mode: .all)), pick(nil, RetryPolicy(onLost: .repeat))
      )
      let other: Edition = job.edition == nil ? .of2027 : .none
      let converted = job.upgraded(to: other) { Self.jobs[$0] }
      #expect(converted.knownEdition == other && converted.upgraded(to: other) == converted)
      #expect(Self.behaviour(converted) == Self.behaviour(job), "\(job.json)")
      #expect(other == .none || !converted.steps.contains(where: \.lacksUndoes))
    }
  }

  private static let jobs = [
    "a": Job(command: "x"), "placed": Job(placement: Placement(required: "a = b"), command: "x"),
    "sub": Job(steps: [FlowStep(name: "a")], workspace: true),
  ]

  /// Decides every key that can matter as docs/reference/editions.md describes it, and clears the rest.
  private static func behaviour(_ given: Job) -> Job {
    var job = given.withEditionDefaults
    job.edition = nil
    if !(job.steps.map(\.command) + [job.command]).contains("x\ny") || job.launcher == "http" {
      job.stopOnError = nil
    }
    if job.target == nil, job.placement?.required != "a != b" { job.sshHosts = nil }
    if job.launcher.isEmpty { job.interruptionUsesRetry = nil }
    if job.handler.isEmpty { job.awaitWork = nil } else { job.sshHosts = nil }
    if job.module.isEmpty || !["a.ts", "a.js#f"].contains(job.handler) { job.exactIntegers = nil }
    if !job.steps.contains(where: {
      $0.when == .failure || $0.when == .always && $0.condition != ""
    }) {
      job.cleanupScope = .unspecified
    }
    if job.steps.isEmpty {
      (job.mayMove, job.inheritValues, job.strictOutputs, job.repeatOnChange) = (nil, nil, nil, nil)
    }
    for (index, step) in job.steps.enumerated() {
      let other = step.runsJob ? jobs[step.jobName] : nil
      let isFlow = other?.steps.isEmpty == false
      job.steps[index].spread = !step.on.isEmpty || step.spread ?? (other?.placement != nil)
      job.steps[index].shareWorkspace =
        step.shareWorkspace ?? !(isFlow || step.spread ?? (other?.placement != nil))
        || !job.workspace || !step.runsJob
      if !isFlow || step.retries == nil || step.retryScope == .unspecified {
        job.steps[index].retryScope = .flow
      }
    }
    return job
  }
}
