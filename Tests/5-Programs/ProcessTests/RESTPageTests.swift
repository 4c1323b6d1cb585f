import TestKit
import Testing

/// Runs the commands of `docs/reference/rest.md`.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct RESTPageTests {
    @Test func commandsOfThePageSucceed() async throws {
      let directory = try TemporaryDirectory()
      let parts = try await ManualPage("reference/rest").run(
        in: directory.path, ports: 1, within: .seconds(90))
      let expected = [
        [#""leader":"n1""#],
        [#""complete":true"#, "ENABLED"],
        [#""moduleId":"datacenter","timeout":60000,"retries":1"#],
        [#""status":"COMPLETED""#, "log lines: true"],
        [#""name":"deploy.finished","source":"ci","payload":{"version":7}"#],
        [
          #""schedule":"30 2 * * *","timezone":"Europe/Berlin","retry":{"retries":1,"#,
          #""backoff":"EXPONENTIAL","delay":"30s","jitterPercent":20}"#,
        ],
        [#"{"site":"west","team":"ops"}"#],
        [#""schedule":"30 2 * * *","timeouts":{"attempt":"90s"}"#],
        [#"rel="next""#],
        ["unchanged: 304", "first write: 200", "second write: 412"],
        ["executions: 1"],
        ["\ndata: ", "event: end", #""position":"#],
        [#""code":400"#, "retrys: Job has no such field"],
        ["without a token: 401", #""principal":"alice""#],
      ]
      #expect(parts.count == expected.count + 1)
      for (part, texts) in zip(parts, expected) {
        for text in texts { #expect(part.contains(text), "\(part.suffix(2_000))") }
      }
    }
  }
}
