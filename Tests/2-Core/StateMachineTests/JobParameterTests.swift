import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct JobParameterTests {
  private static let schema = Bytes(#"{"properties":{"p":{"x-variable":true,"default":"d"}}}"#.utf8)

  private func payload(_ id: RecordID, _ node: SingleNode) -> String {
    let found = node.query(.getExecution, GetExecutionRequest(execution: id.text))
    return String(decoding: found.message(Execution.self)?.payload ?? [], as: UTF8.self)
  }

  @Test func marksGiveDefaultsAndNeedACapableWorker() throws {
    var node = SingleNode()
    let session = node.worker(on: "h") { $0.capabilities = Capabilities(features: ["commands"]) }
    var job = Job(name: "a", command: "true")
    job.payloadSchema = Self.schema
    node.send(.createJob, CreateJobRequest(job: job))
    node.machine = try node.reloaded()
    let id = try node.newExecution("a")
    #expect(payload(id, node) == #"{"p":"d"}"#)
    #expect(node.placeAll().isEmpty)
    node.send(
      .setCapabilities, Capabilities(features: ["commands", "parameters"]), session: session)
    #expect(node.placeAll() == ["a@h"])
    job.environment = [Label("p", "x")]
    #expect(!node.send(.updateJob, UpdateJobRequest(job: job)).isSuccess)
  }

  @Test func defaultCountsAsADeduplicationKey() throws {
    var node = SingleNode()
    _ = node.job("a") {
      ($0.payloadSchema, $0.deduplication) = (Self.schema, Deduplication(keyPointer: "/p"))
    }
    _ = node.enqueue("a") { $0.payload = Bytes(#"{"p":"d"}"#.utf8) }
    _ = node.enqueue("a")
    #expect(node.machine.counts.created == 1)
  }
}
