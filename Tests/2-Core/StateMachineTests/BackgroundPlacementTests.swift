import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// A worker that would ignore `keep_background`, `reuse` or `success_exit_codes` gets no job with them.
@Suite struct BackgroundPlacementTests {
  @Test(arguments: [WorkerFeature.keepBackground, .successExitCodes, .reuse])
  func jobWaitsForAWorkerWithTheFeature(_ feature: WorkerFeature) throws {
    var node = SingleNode()
    let session = node.worker(on: "h") {
      $0.capabilities = Capabilities(features: ["commands"])
      $0.handlers.append(HandlerName(name: "a.mjs"))
    }
    var job = Job(name: "a", command: "true")
    if feature == .keepBackground { job.keepBackground = true } else { job.successExitCodes = [1] }
    if feature == .reuse { job = Job(name: "a", handler: "a.mjs", reuse: true) }
    node.send(.createJob, CreateJobRequest(job: job))
    let id = try node.newExecution("a")
    #expect(node.placeAll().isEmpty)
    #expect(
      node.machine.liveExecution(id)?.waiting?.detail.contains("only clusterd's workers") == true)
    node.send(
      .setCapabilities, Capabilities(features: ["commands", feature.rawValue]), session: session)
    #expect(node.placeAll() == ["a@h"])
  }
}
