import Messages
import Testing
import Units

@testable import Worker

@Suite struct FollowUpTests {
  @Test(arguments: ["QUEUE_FULL", "PAYLOAD_TOO_LARGE"])
  func reportThatCanNeverFitIsNotRepeated(reason: String) {
    let refusal = WorkerInput.Refusal(code: 8, reason: reason, message: "")
    #expect(refusal.isTransient == (reason == "QUEUE_FULL"))
  }

  @Test func payloadIsExactOrTheCallFails() throws {
    let attempt = InProcessAttempt(
      Lease(), Grant(Lease()), secrets: ["key": Bytes("s3cret-value".utf8)], workerHost: ""
    ) { _ in }
    let plain = EnqueueRequest(job: "a", payload: Bytes(#"{"password": "caf\u00e9"}"#.utf8))
    let secret = EnqueueRequest(job: "a", payload: Bytes(#"["a s3cret-value"]"#.utf8))
    try attempt.enqueue(plain)
    let keyed = EnqueueRequest(job: "a", dedupKey: "s3cret-value")
    for request in [secret, keyed, EnqueueRequest(job: "a", children: [secret])] {
      #expect(throws: HandlerLine.Problem.self) { try attempt.enqueue(request) }
    }
    #expect(attempt.take(closing: true)?.followUps == [plain])
  }
}
