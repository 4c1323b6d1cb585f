import ArgumentParser
import Messages
import Testing
import Units

@testable import Console
@testable import Control

@Suite struct LimitFlagTests {
  @Test(arguments: [
    ("100/1m30s", RateLimit(permits: 100, period: .seconds(90), burst: 3, keyPointer: "/a")),
    ("2/h", RateLimit(permits: 2, period: .hours(1), burst: 3, keyPointer: "/a")), ("", nil),
  ])
  func flagAndFormChangeARateAlike(_ text: String, _ expected: RateLimit?) async throws {
    let stored = Job(
      name: "j", handler: "h", rate: RateLimit(permits: 1, burst: 3, keyPointer: "/a"))
    let request = try await JobUpdate.asyncParse(["j", "--rate", text]).request(for: stored)
    #expect(request.updateMask == ["rate"] && request.job?.rate == expected)
    let job = try JobEditor.read(
      FormValues(posting: ["rate": text], to: JobEditor.fields(stored)), into: stored)
    #expect(job.rate == expected)
    #expect(JobEditor.fields(job).first { $0.name == "rate" }?.initial == text)
    let file = try FileObject(file: "j.json", text: Bytes(PortableJob(job, []).file().utf8))
    #expect(try JobFile.jobs(in: file).map(\.job.rate) == [expected])
  }

  @Test(arguments: ["", "=1", "db=", "db=0", "db=-1", "db=4294967296"])
  func malformedClaimIsNotRead(_ text: String) { #expect(PoolClaim(text: text) == nil) }
}
