import ArgumentParser
import Messages
import Testing

@testable import Control

@Suite struct RequestFlagTests {
  @Test func anExportAndAnUpdateKeepTheRole() async throws {
    let stored = Job(name: "j", approval: Approval(by: .admin))
    #expect(try StatedJob.job(StatedJob.values(of: stored)) == stored)
    let update = try await JobUpdate.asyncParse(["j", "--approval-not-self"]).request(for: stored)
    #expect(update.job?.approval == Approval(by: .admin, notSelf: true))
  }

  @Test func aChoiceKeepsTheRestOfItsRuleAndAnEmptyOneRemovesIt() async throws {
    let stored = Job(
      name: "j", deduplication: Deduplication(keyPointer: "/k"), approval: Approval(notSelf: true))
    func updated(_ role: String, _ conflict: String) async throws -> Job? {
      try await JobUpdate.asyncParse(["j", "--approval", role, "--on-duplicate", conflict])
        .request(for: stored).job
    }
    let changed = try await updated("admin", "after")
    #expect(changed?.approval == Approval(by: .admin, notSelf: true))
    #expect(changed?.deduplication == Deduplication(conflict: .after, keyPointer: "/k"))
    #expect(try await updated("", "") == Job(name: "j"))
    await #expect(throws: Problem.self) { try await updated("viewer", "") }
  }

  @Test func onlyAManualRunIsForced() async throws {
    let sent = try await ExecutionRun.asyncParse(["j", "--force"]).request()
    #expect(sent == .execute(ExecuteJobRequest(job: "j", force: true)))
    await #expect(throws: Problem.self) {
      try await ExecutionRun.asyncParse(["j", "--force", "--delay", "1s"]).request()
    }
  }
}
