import ArgumentParser
import Foundation
import Messages
import TestKit
import Testing
import Units

@testable import Control

/// The settings of `job create` and `job update`.
@Suite struct JobOptionsTests {
  private func request(_ flags: [String]) async throws -> UpdateJobRequest {
    var stored = Job(name: "report", version: 7)
    stored.retry = RetryPolicy(retries: 1)
    stored.retry?.backoff = .fixed
    stored.resources = ResourceLimits(memoryBytes: 9)
    return try await JobUpdate.asyncParse(["report"] + flags).request(for: stored)
  }

  @Test func updateChangesOnlyWhatIsGiven() async throws {
    let request = try await request([
      "--retries", "0", "--processes", "3", "--schedule", "", "--no-payload-schema",
      "--index-label", "rack", "--index-label", "who=/a=b/0",
    ])
    #expect(
      Set(request.updateMask) == [
        "retry.retries", "resources.processes", "schedule", "payload_schema", "indexed_labels",
      ])
    let job = try #require(request.job)
    #expect(job.retry?.retries == 0 && job.retry?.backoff == .fixed)
    #expect(job.resources == ResourceLimits(memoryBytes: 9, processes: 3))
    #expect(
      job.indexedLabels == [IndexedLabel(key: "rack"), IndexedLabel(key: "who", pointer: "/a=b/0")])
    #expect(request.expectedVersion == 7)
  }

  @Test func emptyValueRemovesOnlyItsField() async throws {
    let request = try await request(["--memory", "", "--retries", "", "--keep-last", "0"])
    #expect(
      request.updateMask == ["retry.retries", "resources.memory_bytes", "retention.keep_last"])
    #expect(request.job?.resources == nil && request.job?.retention == Retention(keepLast: 0))
    #expect(request.job?.retry == RetryPolicy(backoff: .fixed))
  }

  @Test(arguments: [
    (["--retries", "2", "--on-lost", "fail"], RetryPolicy(retries: 2, onLost: .fail)),
    (["--retry-delay", "2s"], RetryPolicy(delay: .seconds(2), jitterPercent: 20)),
    (["--backoff", "fixed"], RetryPolicy(backoff: .fixed, jitterPercent: 20)),
    (["--retry-jitter", "0"], RetryPolicy(backoff: .exponential)),
  ])
  func jitterStaysUnlessItIsNamed(_ flags: [String], _ policy: RetryPolicy) async throws {
    let created = try await JobCreate.asyncParse(["j", "--handler", "h"] + flags).definition()
    #expect(created.retry == policy)
    let stored = Job(name: "j", retry: RetryPolicy(retries: 3))
    let updated = try await JobUpdate.asyncParse(["j"] + flags).request(for: stored)
    #expect(updated.job?.retry == policy)
  }

  @Test func jitterThatWasSwitchedOffStaysOff() async throws {
    let request = try await request(["--retry-delay", "2s"])
    #expect(request.job?.retry == RetryPolicy(retries: 1, backoff: .fixed, delay: .seconds(2)))
    #expect(Set(request.updateMask) == Set(StatedJob.waits))
  }

  @Test func listSaysWhyAJobOfADisabledModuleIsOff() {
    var job = Job(name: "j", module: "m", enabled: true)
    job.codedWarnings = [Warning(.moduleDisabled, about: "m", message: "any wording")]
    let table = JobText.table([job], wide: false, now: .epoch)
    #expect(table.columns.last?.title == "DISABLED" && table.rows[0].last == "with module m")
    #expect(table.rows[0].contains("disabled"))
  }

  @Test(
    arguments: [
      (.jobDeleted, "any wording", false), (.moduleDisabled, "any wording", false),
      (.noWorker, "deleted; but only in words", true),
    ] as [(Warning.Code, String, Bool)])
  func codeDecidesWhetherAJobIsInService(_ code: Warning.Code, _ text: String, _ expected: Bool) {
    var job = Job(name: "j")
    job.codedWarnings = [Warning(code, message: text)]
    #expect(job.isInService == expected)
  }

  @Test(
    arguments: [
      ("--env A=2", "would remove B"), ("--env A=2 --env B=2", nil), ("--env A=2 --no-env", nil),
      ("--env A=2 --unset-env B", nil), ("--set-env A=2", nil), ("--no-env", nil),
      ("--label x=1", "would remove team"), ("--no-labels --label x=1", nil),
      ("--with image=new", "would remove volumes"), ("--via ssh --with host=a", nil),
      ("--with image=new --no-launcher-options", nil), ("--param mode=dry", "accepts more values"),
      ("--param mode=live|*dry", nil), ("--param mode=dry --unset-param mode", nil),
    ] as [(String, String?)])
  func anUpdateRemovesNothingUnasked(flags: String, error: String?) async throws {
    var stored = Job(name: "report", labels: [Label("team", "a")], command: "x")
    stored.environment = [Label("A", "1"), Label("B", "1")]
    stored.launcher = "podman"
    stored.launcherOptions = [Label("image", "old"), Label("volumes", "/srv")]
    stored.payloadSchema = try ParameterFlags.schema([], setting: ["mode=*live|dry"])
    let words = ["report"] + flags.split(separator: " ").map { String($0) }
    do {
      let job = try await JobUpdate.asyncParse(words).request(for: stored).job
      #expect(error == nil)
      if flags == "--env A=2 --no-env" { #expect(job?.environment == [Label("A", "2")]) }
    } catch let problem as Problem {
      #expect(problem.message.contains(error ?? "no error"), "\(problem.message)")
    }
  }

  @Test func labelsAreReplacedOrRemoved() async throws {
    let replaced = try await request(["--label", "team=a=b", "--label", "rack="])
    #expect(replaced.updateMask == ["labels"])
    #expect(replaced.job?.labels == [Label("rack", ""), Label("team", "a=b")])
    let removed = try await request(["--no-labels"])
    #expect(removed.updateMask == ["labels"] && removed.job?.labels == [])
  }

  @Test(arguments: [
    [], ["--dry-run"], ["--index-label", "a", "--no-index-labels"], ["--index-label", ""],
    ["--index-label", "a=b"], ["--index-label", "=/b"], ["--payload-schema", "{}"],
    ["--label", "a"], ["--label", "=b"],
    ["--retries", "x"], ["--retries", "4294967296"], ["--memory", "1GB"], ["--retry-delay", "5"],
    ["--on-lost", "never"],
  ])
  func updateRefuses(_ flags: [String]) async {
    let problem = await #expect(throws: Problem.self) { try await request(flags) }
    #expect(problem?.status == .usage)
  }

  @Test func schemaFilesAreReadAsPeopleSaveThem() throws {
    let directory = try TemporaryDirectory()
    let path = directory.path + "/schema.json"
    let text = "{\r\n  \"title\": \"Größe\"\r\n}\r\n"
    let utf16: [UInt8] = [0xFF, 0xFE] + text.utf16.flatMap { [UInt8($0 & 255), UInt8($0 >> 8)] }
    for bytes in [Array(text.utf8), [0xEF, 0xBB, 0xBF] + text.utf8, utf16] {
      try Data(bytes).write(to: URL(filePath: path))
      #expect(try JSON(parsing: JobOptions.schema(path))["title"]?.text == "Größe")
    }
    for wrong in ["", "{\"type\": }"] {
      try Data(wrong.utf8).write(to: URL(filePath: path))
      #expect(#expect(throws: Problem.self) { try JobOptions.schema(path) }?.status == .data)
    }
  }
}
