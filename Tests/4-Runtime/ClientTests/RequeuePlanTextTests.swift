import Client
import Messages
import Testing

@Suite struct RequeuePlanTextTests {
  @Test(arguments: ["", "web1/"], [false, true])
  func planDoesNotClaimThatAFailedStepUndidWork(prefix: String, hasFailed: Bool) {
    let work = RequeuePlan.Part(path: prefix + "up", runs: true, reason: .undone, cause: "down")
    let cleanup = RequeuePlan.Part(
      path: prefix + "down", runs: true, reason: hasFailed ? .unfinished : .follows)
    let text = RequeuePlan(parts: [work, cleanup]).explanation(of: work)
    #expect(text.hasPrefix(hasFailed ? "'down' failed" : "'down' undid it"))
  }
}
