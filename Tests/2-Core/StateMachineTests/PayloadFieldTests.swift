import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// A job's payload schema and indexed labels.
@Suite struct PayloadFieldTests {
  private static let schema = Bytes(#"{"type":"object"}"#.utf8)
  private static let labels = [
    IndexedLabel(key: "tenant", pointer: "/a~1b/0"), IndexedLabel(key: "b"),
  ]

  private static func module(_ keys: String) -> ApplyModuleRequest {
    let handler = #"{"name":"a","handler":"a.sh"\#(keys)}"#
    let manifest = #"{"name":"m","capabilities":{"jobs":{"handlers":[\#(handler)]}}}"#
    return ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true)
  }

  private func job(_ node: SingleNode) -> Job? {
    node.query(.getJob, GetJobRequest(job: "a")).message(Job.self)
  }

  @Test func areStoredUpdatedByMaskAndCompared() throws {
    var node = SingleNode()
    var job = Job(name: "a", handler: "run")
    node.send(.createJob, CreateJobRequest(job: job))
    (job.payloadSchema, job.indexedLabels) = (Self.schema, Self.labels)
    node.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["payload_schema"]))
    #expect(self.job(node)?.payloadSchema == Self.schema && self.job(node)?.indexedLabels == [])
    let applied = node.send(.applyJobs, ApplyJobsRequest(jobs: [job])).message(
      ApplyJobsResponse.self)
    #expect(applied?.items.first?.changedFields == ["indexed_labels"])
    // What only the cluster sets is no change.
    job.lastSuccess = EndedExecution(execution: "x")
    job.lastFailure = job.lastSuccess
    node.send(.updateJob, UpdateJobRequest(job: job))
    node.machine = try node.reloaded()
    #expect(self.job(node)?.indexedLabels == Self.labels && self.job(node)?.version == 3)
  }

  @Test func areBounded() {
    var node = SingleNode()
    func field(_ labels: [IndexedLabel]) -> String? {
      node.job("a") { $0.indexedLabels = labels }.failure?.violations.first?.field
    }
    #expect(field((1...5).map { IndexedLabel(key: "k\($0)") }) == "job.indexed_labels")
    #expect(field([IndexedLabel()]) == "job.indexed_labels[0].key")
    #expect(field(Self.labels + [IndexedLabel(key: "b")]) == "job.indexed_labels[2].key")
    for pointer in ["a", "/~", "/~2", "/" + String(repeating: "a", count: 256)] {
      #expect(field([IndexedLabel(key: "k", pointer: pointer)]) == "job.indexed_labels[0].pointer")
    }
    let large = Bytes(repeating: 0x20, count: JobValidation.maxSchemaBytes + 1)
    #expect(node.job("a") { $0.payloadSchema = large }.reason == .payloadTooLarge)
  }

  @Test func manifestDecidesOnlyWhatItChanged() {
    var node = SingleNode()
    let labels = #","indexedLabels":[{"key":"tenant","pointer":"/a~1b/0"},{"key":"b"}]"#
    node.send(.applyModule, Self.module(labels + #","payloadSchema":{"type": "object"}"#))
    #expect(job(node)?.payloadSchema == Self.schema && job(node)?.indexedLabels == Self.labels)
    node.send(.updateJob, UpdateJobRequest(job: Job(name: "a"), updateMask: ["indexed_labels"]))
    let second = node.send(.applyModule, Self.module(labels + #","payloadSchema":true"#))
    let change = second.message(ApplyModuleResponse.self)?.changes.first
    #expect(change?.changedFields == ["payload_schema"] && change?.keptFields == ["indexed_labels"])
    #expect(job(node)?.payloadSchema == Bytes("true".utf8) && job(node)?.indexedLabels == [])

    let wrong = Self.module(#","indexedLabels":[{},{"key":"k","pointer":"x"},{"key":"k"}]"#)
    #expect(
      ManifestCheck(wrong.manifest).refusals.map { ManifestCheck.pointer($0).suffix(9) }
        == ["els/0/key", "1/pointer", "els/2/key"])
  }
}
