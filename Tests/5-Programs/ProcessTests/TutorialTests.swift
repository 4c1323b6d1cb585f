import TestKit
import Testing

/// Runs the commands of `docs/start/tutorial.md`, and checks what its text says about their output.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct TutorialTests {
    @Test func commandsOfThePageSucceed() async throws {
      let directory = try TemporaryDirectory()
      let parts = try await ManualPage("start/tutorial").run(
        in: directory.path, ports: 3, within: .seconds(90), isSecure: true)
      try #require(parts.count == 8)
      #expect(parts[0].contains(/n1 .* leader/))
      #expect(parts[1].contains("at 02:30 every day, Europe/Berlin"))
      #expect(parts[2].matches(of: /attempt [12] .* FAILED .*orders\.csv: No such file/).count == 2)
      #expect(parts[2].contains(/count-orders +FAILED/), "there is no dead letter")
      #expect(parts[3].contains(/\s3\n/))
      #expect(!parts[3].contains(/count-orders +FAILED/), "a dead letter is left")
      #expect(parts[4].matches(of: /follower/).count == 2)
      #expect(parts[5].contains("2 of 3 voters up"))
      // The columns RUNS, SKIPS and MISSED.
      #expect(parts[5].contains(/\noften .* 6 +0 +0\s/))
      #expect(parts[5].matches(of: /\n[0-9A-Z]{13} +count-orders\s/).count == 6)
      #expect(parts[6].contains("all 3 members"))
    }
  }
}
