import Messages
import Node
import Testing
import Units

@Suite struct TextBoundTests {
  private static let long = String(repeating: "x", count: TextBound.maxBytes + 1)

  private func refusedField(_ method: Messages.Method, _ request: some WireMessage) -> String? {
    do throws(Failure) { try TextBound.check(request.encoded(), of: method) } catch {
      return error.violations.first?.field
    }
    return nil
  }

  @Test func textsAreBoundedAtEveryDepth() {
    let long = TextBoundTests.long
    #expect(refusedField(Methods.JobService.getJob, GetJobRequest(job: long)) == "job")
    #expect(
      refusedField(Methods.JobService.getJob, GetJobRequest(job: "\(long.dropFirst())")) == nil)
    let update = Methods.JobService.updateJob
    #expect(refusedField(update, UpdateJobRequest(updateMask: ["a", long])) == "update_mask.paths")
    let item = EnqueueRequest(job: "a", labels: [Label(long, "v")])
    let batch = EnqueueBatchRequest(requests: [EnqueueRequest(job: "a"), item])
    #expect(refusedField(Methods.ExecutionService.enqueueBatch, batch) == "requests.labels.key")
  }

  @Test func bytesAndTextsThatAreCutPass() {
    let long = TextBoundTests.long
    let enqueue = EnqueueRequest(job: "a", payload: Bytes(long.utf8))
    #expect(refusedField(Methods.ExecutionService.enqueue, enqueue) == nil)
    let fail = Fail(error: long, report: AttemptReport(unenforced: [long]), reason: long)
    #expect(refusedField(Methods.WorkerService.work, WorkRequest(message: .fail(fail))) == nil)
  }
}
