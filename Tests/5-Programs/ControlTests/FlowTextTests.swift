import ArgumentParser
import Messages
import Testing
import Units

@testable import Console
@testable import Control

/// Targets and steps as they are typed, and flows as they are shown.
@Suite struct FlowTextTests {
  private func host(_ name: String, _ state: Execution.State, wave: UInt32, error: String = "")
    -> FlowNode
  {
    let execution = Execution(
      id: state == .blocked ? "" : "0000000D80001", state: state, error: error)
    return FlowNode(
      execution: execution, parent: "P", depth: 1, host: name, wave: wave, away: name == "gone")
  }

  @Test(arguments: ["a", "a=b", "a:b,c", #"a=b:c {"x": "y:z=, "}"#])
  func stepIsShownAsItIsTyped(text: String) { #expect(FlowStep(text: text)?.text == text) }

  @Test(arguments: ["", "a:", "=b", "a:b,,c", "a:b:c", "a=b=c", "a:b, c", "a {"])
  func malformedStepIsRefused(text: String) { #expect(FlowStep(text: text) == nil) }

  @Test(
    arguments: [
      ("all", Target(mode: .all, wave: 2)), ("7", Target(mode: .count, count: 7, wave: 2)),
      ("", nil),
    ] as [(String, Target?)])
  func flagAndFormChangeTheHostsAlike(text: String, wanted: Target?) async throws {
    let stored = Job(name: "j", target: Target(mode: .count, count: 3, wave: 2))
    let update = try await JobUpdate.asyncParse(["j", "--target", text]).request(for: stored)
    #expect(update.job?.target == wanted && update.updateMask == ["target"])
    let values = FormValues(posting: ["target": text], to: JobEditor.fields(stored))
    #expect(try JobEditor.read(values, into: stored).target == wanted)
  }

  @Test func omittedHostsAreNamedWithTheirReason() {
    let omitted = [OmittedHosts(reason: .sshHost, hosts: ["db1", "db2"], hostCount: 2)]
    let (sentence, run) = (omitted[0].inWords, Execution(id: "P", omittedHosts: omitted))
    let nodes = [FlowNode(execution: run), host("a", .completed, wave: 1)]
    var progress = FlowProgress()
    #expect(progress.update(nodes).lines.map(\.text) == [" " + sentence, " wave 1 of 1  ✓ a"])
    #expect(progress.update(nodes).lines.isEmpty)
    #expect(FlowText.summary(nodes) == "1 of 1 COMPLETED; 2 more left out")
    #expect(FlowText.relatives(of: run).contains("omitted  " + sentence))
    let plan = RunPlan(parts: [RunPlan.Part(omittedHosts: omitted)])
    #expect(PlanText.lines(plan, PlanDetails()).contains { $0.hasSuffix(sentence) })
    #expect(String(decoding: plan.html().bytes, as: UTF8.self).contains("db2"))
  }

  @Test func aRebootIsReportedOnceAndIsNoLostWorker() {
    var rebooting = host("a", .running, wave: 1)
    rebooting.execution = Execution(id: "A", state: .running, awaitingReboot: true)
    rebooting.execution?.workerHost = "a"
    rebooting.execution?.workerLostTime = .epoch
    let nodes = [FlowNode(execution: Execution(id: "P", state: .blocked)), rebooting]
    var progress = FlowProgress()
    let first = progress.update(nodes)
    #expect(first.lines.map(\.text) == [" waiting for a to reboot"])
    #expect(first.current.contains("▸ a rebooting") && progress.update(nodes).lines.isEmpty)
    #expect(rebooting.execution.map(ExecutionText.reason) == "waiting for a to reboot")
    #expect(rebooting.why == "Waiting for the host to reboot")
  }

  @Test func aOneOffCommandCanExpectAReboot() async throws {
    let run = try await RunShortcut.asyncParse(["--expect-reboot", "--", "reboot"])
    #expect(try await run.oneOff.request(with: run.command).expectReboot)
    #expect(throws: Problem.self) { try run.oneOff.checkUnused() }
  }

  @Test func eachWaveIsPrintedOnceWhenItHasEnded() {
    var progress = FlowProgress()
    var nodes = [
      FlowNode(execution: Execution(id: "P", state: .blocked)), host("a", .running, wave: 1),
      host("b", .completed, wave: 1), host("gone", .blocked, wave: 2),
    ]
    let first = progress.update(nodes)
    #expect(first.lines.map(\.text) == [" away: gone"] && first.current == "wave 1 of 2  ▸ a ✓ b")
    nodes[1] = host("a", .failed, wave: 1, error: "full")
    let second = progress.update(nodes)
    #expect(second.lines.map(\.text) == [" wave 1 of 2  ✗ a full  ✓ b"])
    nodes[3] = host("gone", .expired, wave: 2)
    nodes[0].execution?.state = .failed
    let third = progress.update(nodes)
    #expect(third.lines.map(\.text) == [" wave 2 of 2  ? gone away"] && third.current.isEmpty)
    #expect(
      FlowText.summary(nodes)
        == "1 of 3 COMPLETED, 1 FAILED: a, 1 AWAY: gone      "
        + "to run those again: clusterctl execution requeue P --failed"
    )
  }

  @Test func cleanupThatWasNotNeededAndAllowedFailureAreNotRunAgain() {
    var lint = FlowNode(execution: Execution(id: "L", state: .failed), depth: 1, step: "lint")
    var undo = FlowNode(depth: 1, step: "undo", needs: ["lint"], skipped: true)
    (lint.allowFailure, undo.runsOnFailure) = (true, true)
    let top = FlowNode(execution: Execution(id: "P", state: .completed))
    #expect(
      FlowText.summary([top, lint, undo]) == "0 of 2 COMPLETED, 1 FAILED_ALLOWED: lint, 1 SKIPPED")
  }

  @Test func aRejectedStepSaysWhoRejectedItAndWhy() {
    var gate = FlowNode(execution: Execution(id: "G", state: .cancelled), depth: 1, step: "gate")
    gate.execution?.approval = ApprovalState(decision: .refused, by: "alice", note: "no")
    #expect(FlowText.item(gate) == "– gate rejected by alice: no ")
  }

  @Test func aThousandHostsFitALineAndAPage() {
    let nodes = (0..<1_000).map { (place: UInt32) in
      host(
        "hv\(place).fra.example.org", place == 7 ? .failed : .completed, wave: place / 5 + 1,
        error: "full")
    }
    #expect(FlowText.hosts(nodes) == "✓ 999 completed  ✗ hv7.fra.example.org full ")
    let page = String(decoding: HostGrid(parent: "P", nodes: nodes).html.bytes, as: UTF8.self)
    #expect(page.utf8.count < 100 << 10)
    #expect(page.contains(#"title="hv999 Completed""#) && page.contains(">hv7.fra.example.org<"))
    #expect(HostGrid.commonDomain(["10.0.0.1", "11.0.0.1"]).isEmpty)
  }

  @Test func stepsStandAfterAllThatTheyNeed() {
    let steps = [("d", ["a", "c"]), ("c", ["a"]), ("b", ["a"]), ("a", [])]
    let graph = FlowGraph(
      steps.map { FlowGraph.Box(key: $0, needs: $1, title: $0, about: "", link: .jobs) })
    #expect(graph.cells.mapValues(\.column) == ["a": 0, "b": 1, "c": 1, "d": 2])
    #expect(Set(graph.cells.values).count == 4)
    #expect(graph.arrows.map { $0.from + $0.to } == ["ac", "ab", "cd"])
  }
}
