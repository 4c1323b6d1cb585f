import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Every job has the same defaults, whatever its `edition` says, and the removed keys are rejected.
@Suite struct DefaultsTests {
  private var node = SingleNode.withCommandJob()

  private static let flow = Job(
    name: "f",
    steps: [
      FlowStep(name: "one", command: "x"), FlowStep(name: "a", needs: ["one"]),
      FlowStep(name: "undo", command: "z", when: .failure, undoes: ["one"]),
    ])

  private func writes(_ job: Job) -> [Command] {
    [
      Command(.updateJob, UpdateJobRequest(job: job), by: "ann"),
      Command(.applyJobs, ApplyJobsRequest(jobs: [job]), by: "ann"),
      Command(.applyJobs, ApplyJobsRequest(jobs: [job], withSchedules: true), by: "ann"),
    ]
  }

  private func refusal(ofManifest top: String, _ job: String) -> Refusal? {
    let text = #"{"name":"m",\#(top)"capabilities":{"jobs":{"handlers":[\#(job)]}}}"#
    do { _ = try Manifest(parsing: Bytes(text.utf8)) } catch { return error }
    return nil
  }

  @Test(arguments: [nil, 0, 2027] as [UInt32?])
  mutating func aScriptStopsAtItsFirstFailedLine(edition: UInt32?) throws {
    var job = Job(name: "s", command: "false\ntrue")
    job.edition = edition
    let created = node.send(.createJob, CreateJobRequest(job: job)).message(Job.self)
    #expect(created?.version == 1 && created?.edition == 2027)
    _ = node.enqueue("s")
    let grant = try #require(node.dispatch([node.commandWorker(on: "db2")], credits: 1).first)
    #expect(try node.flowLease(grant).launch?.command == "set -e; false\ntrue")
  }

  @Test mutating func statingTheEditionChangesNothing() {
    node.send(.createJob, CreateJobRequest(job: Self.flow))
    for edition: UInt32? in [2027, 0, nil] {
      var job = Self.flow
      job.edition = edition
      let masked = UpdateJobRequest(job: job, updateMask: ["edition"])
      #expect(node.apply(writes(job)).allSatisfy { $0.isSuccess })
      #expect(node.send(.updateJob, masked).message(Job.self)?.version == 1)
      let dryRun = node.send(.applyJobs, ApplyJobsRequest(jobs: [job], validateOnly: true))
      let item = dryRun.message(ApplyJobsResponse.self)?.items.first
      // The clients of 0.6.0 report a difference if the response lacks an edition that they have sent.
      #expect(item?.change == .unchanged && item?.after?.edition == 2027)
    }
  }

  @Test(arguments: 0..<3) mutating func aReplacementRemovesTheKeysThatItOmits(way: Int) {
    var job = Self.flow
    (job.mayMove, job.steps[1].spread) = (true, true)
    node.send(.createJob, CreateJobRequest(job: job))
    #expect(node.apply([writes(Self.flow)[way]])[0].isSuccess)
    #expect(node.shownJob("f")?.mayMove == nil && node.shownJob("f")?.steps == Self.flow.steps)
  }

  private static let rejected: [(String, @Sendable (inout Job) -> Void)] = [
    ("edition", { $0.edition = 2026 }), ("steps[2].undoes", { $0.steps[2].undoes = [] }),
    ("inherit_values", { $0.inheritValues = true }),
    ("strict_outputs", { $0.strictOutputs = false }),
    ("repeat_on_change", { $0.repeatOnChange = false }),
    ("cleanup_scope", { $0.cleanupScope = .needs }),
    ("exact_integers", { $0.exactIntegers = false }),
    ("interruption_uses_retry", { $0.interruptionUsesRetry = true }),
    ("steps[1].retry_scope", { $0.steps[1].retryScope = .commands }),
  ]

  @Test(arguments: rejected)
  mutating func everyWayOfWritingAJobRejects(field: String, change: @Sendable (inout Job) -> Void) {
    node.send(.createJob, CreateJobRequest(job: Self.flow))
    var job = Self.flow
    change(&job)
    let create = Command(.createJob, CreateJobRequest(job: job), by: "ann")
    for outcome in node.apply(writes(job) + [create]) {
      #expect(outcome.failure?.violations.first?.field.hasSuffix(field) == true)
    }
  }

  @Test(
    arguments: [
      (#""edition":2027"#, nil), (#""edition":"none""#, .unknownEdition),
      (#""edition":2026"#, .unknownEdition), (#""inheritValues":true"#, .removedKey),
      (#""cleanupScope":"needs""#, .removedKey), (#""repeatOnChange":false"#, .removedKey),
      (#""steps":[{"name":"a","retryScope":"flow"}]"#, .removedKey),
      (#""steps":[{"name":"a","when":"always","undoesAll":true}]"#, .removedKey),
      (#""steps":[{"name":"a"},{"name":"b","job":"a","when":"always"}]"#, .cleanupWithoutUndoes),
    ] as [(String, LaunchRule?)])
  func aManifestFollowsTheSameRules(key: String, rule: LaunchRule?) {
    let command = key.contains("steps") ? "" : #""command":"x","#
    var found = [refusal(ofManifest: "", #"{"name":"j",\#(command)\#(key)}"#)]
    if key.contains("edition") { found.append(refusal(ofManifest: key + ",", "")) }
    for refusal in found {
      guard case .badLaunch(_, let broken, _) = refusal else {
        #expect(refusal == nil && rule == nil)
        continue
      }
      #expect(broken == rule)
    }
  }

  @Test mutating func aOneOffCommandAcceptsOnlyTheOneEdition() {
    let other = node.send(.runCommand, RunCommandRequest(command: "x", edition: 2026))
    #expect(other.failure?.violations.first?.field == "edition")
    #expect(node.send(.runCommand, RunCommandRequest(command: "x", edition: 2027)).isSuccess)
  }
}
