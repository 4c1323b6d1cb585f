import Messages
import Testing

@testable import Services

@Suite struct SyncWarningTests {
  @Test(arguments: [
    ("queue", true), ("retry", true), ("retry.retries", true), ("handler", true),
    ("placement.required", true), ("retry.delay", false), ("notify.to", false),
  ])
  func jobFromCodeWarnsOnlyAboutFieldsThatTheCodeSets(_ path: String, _ warns: Bool) {
    var job = Job(name: "a", owner: "shop")
    #expect(job.syncWarnings(changing: [path]).count == 1)
    job.labels = [
      Label("set-by-code-2", "eue,retry.retries"), Label("set-by-code", "placement,qu"),
    ]
    #expect(
      job.syncWarnings(changing: [path]).map { $0.message.contains(path) } == (warns ? [true] : []))
  }
}
