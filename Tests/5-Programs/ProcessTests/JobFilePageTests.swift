import TestKit
import Testing

/// Runs the `job export` and `job apply` commands of `docs/guides/job-files.md`.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct JobFilePageTests {
    @Test func commandsOfThePageSucceed() async throws {
      let directory = try TemporaryDirectory()
      let parts = try await ManualPage("guides/job-files").run(
        in: directory.path, ports: 2, within: .seconds(90))
      let expected = [
        [],
        [
          "5 created, 0 updated", "  - timeouts.attempt: 6h\n  + timeouts.attempt: 8h",
          "0 created, 1 updated, 0 deleted, 4 unchanged (dry run)",
        ],
        ["0 created, 0 updated, 0 deleted, 5 unchanged", "schedule backup/weekly created"],
        ["job cleanup deleted", "0 created, 0 updated, 1 deleted, 3 unchanged"],
      ]
      #expect(parts.count == expected.count + 1)
      for (part, texts) in zip(parts, expected) {
        for text in texts { #expect(part.contains(text)) }
      }
    }
  }
}
