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

  @Test(arguments: RequeuePlan.Reason.allCases.dropFirst())
  func everyReasonIsExplained(reason: RequeuePlan.Reason) {
    #expect(!RequeuePlan().explanation(of: RequeuePlan.Part(reason: reason)).isEmpty)
  }

  @Test(
    arguments: [
      (.init(runs: true, reason: .notRun, runsOnFailure: true), "may run", "only after a failure"),
      (.init(runs: true, repeatsWork: true, condition: "a = 1"), "may repeat", "only if a = 1"),
      (.init(runs: true, reason: .cleansUpFirst, runsOnFailure: true), "run first", "is repeated"),
      (.init(reason: .kept, condition: "a = 1"), "keep", "is reused"),
      (.init(reason: .keptDespiteEdit), "keep", "edited"),
    ] as [(RequeuePlan.Part, String, String)])
  func planPromisesOnlyWhatCertainlyRuns(part: RequeuePlan.Part, action: String, ending: String) {
    #expect(part.action == action && RequeuePlan().explanation(of: part).hasSuffix(ending))
  }

  @Test(arguments: [
    ("check", "web2/check"), ("web1/check", nil), ("sub/inner", "'sub' starts over"), ("lint", nil),
  ])
  func planWarnsIfANamedStepRunsAgain(name: String, warning: String?) {
    let plan = RequeuePlan(parts: [
      .init(path: "web1/check", reason: .treatedAsDone),
      .init(path: "web2/check", runs: true, reason: .undone, cause: "web2/check"),
      .init(path: "lint", reason: .treatedAsDone), .init(path: "sub", runs: true),
      .init(path: "other/lint", runs: true), .init(path: "web3/check", runs: true, reason: .notRun),
    ])
    let warnings = plan.warnings(doneSteps: [name], from: "--from")
    #expect(warnings.map { $0.contains(warning ?? "") } == (warning == nil ? [] : [true]))
  }

  @Test(
    arguments: [
      ("a/#1/load", .kept, true), ("a/#1/load", .inputsMayChange, true), ("a/#2", .kept, false),
      ("a/#1/load", .follows, false),
    ] as [(String, RequeuePlan.Reason, Bool)])
  func planWarnsOfKeptWorkAfterUndoneWork(path: String, reason: RequeuePlan.Reason, warns: Bool) {
    let plan = RequeuePlan(parts: [
      .init(path: "a/#1/stage", runs: true, reason: .undone), .init(path: path, reason: reason),
    ])
    #expect(plan.warnings(doneSteps: [], from: "--from").count == (warns ? 1 : 0))
  }

  @Test func planWarnsOnceAboutStaleResultsAndApprovals() {
    let stale = (1...7).map { RequeuePlan.Part(path: "h\($0)/a", reason: .keptWithOldInputs) }
    let plan = RequeuePlan(
      parts: stale + [.init(path: "b", reason: .keptDespiteEdit)], approvals: ["gate"])
    let warnings = plan.warnings(doneSteps: [], from: "--from")
    let wanted = ["'h5/a' and 2 more", "edited: to repeat a step, name it in --from", "'gate'"]
    #expect(warnings.count == 3 && zip(warnings, wanted).allSatisfy { $0.contains($1) })
  }
}
