import TestKit
import Testing

/// Runs the searches and bulk operations of `docs/guides/executions.md`.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct ManyPageTests {
    @Test func commandsOfThePageSucceed() async throws {
      let directory = try TemporaryDirectory()
      let parts = try await ManualPage("guides/executions").run(
        in: directory.path, ports: 3, within: .seconds(90))
      let expected = [
        ["COMPLETED", "FAILED"],
        ["Disk quota exceeded"],
        [
          "/pages", "SCHEMA_MISMATCH", "team=/team, ticket",
          "labels, payload_schema, indexed_labels",
        ],
        [
          "this would requeue 2 executions", "2 of 2 executions requeued",
          "2 of 2 executions set to priority 1", "2 of 2 executions cancelled",
          "1 of 1 dead letter discarded", "REPRIORITIZE",
        ],
        ["until the disk is replaced", "USUALLY", "HOUR", "MINUTE"],
      ]
      #expect(parts.count == expected.count + 1)
      for (part, texts) in zip(parts, expected) {
        for text in texts { #expect(part.contains(text)) }
      }
      // The first and third lists show the two failed executions, and the second shows the other two.
      #expect(parts[1].matches(of: /invoice +FAILED/).count == 4)
      #expect(parts[1].matches(of: /invoice +COMPLETED/).count == 2)
      #expect(parts[1].matches(of: /\n[0-9A-Z]{13}(?=\n|$)/).count == 2)
    }
  }
}
