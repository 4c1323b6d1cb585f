import TestKit
import Testing

/// Runs the commands of `docs/guides/schedules.md`.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct SchedulePageTests {
    @Test func commandsOfThePageSucceed() async throws {
      let directory = try TemporaryDirectory()
      let page = try ManualPage("guides/schedules")
      let output = try await page.run(in: directory.path, ports: 1, within: .seconds(60)).joined()
      let expected = [
        "at 02:30 every day, Europe/Berlin", "every 90 minutes", "2037-01-05 09:00 EST", "paused",
        "skips the next run", "2037 Dec 2", "will not skip any runs",
        "from 2025-02-28T23:00:00Z until 2025-03-03T23:00:00Z", "3 of 3 scheduled runs backfilled",
        "RUNNING", "was cancelled",
      ]
      for text in expected + page.blocks(of: "text") { #expect(output.contains(text)) }
    }
  }
}
