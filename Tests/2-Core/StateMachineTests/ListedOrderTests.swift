import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Steps run in the listed order unless one of them says what it needs.
@Suite struct ListedOrderTests {
  private var bench = FlowBench()
  private static let never = #"condition="backfill = true""#

  @Test(arguments: [
    (["a", "b", "c"], "a"), (["a", "b needs=none", "c"], "a b c"), (["a", "b:a", "c"], "a c"),
    (["a", "b", "c when=always undoes=all needs=none"], "a b"),
  ])
  mutating func onlyAFlowWithoutNeedsWaitsForItsFirstStep(steps: [String], started: String) throws {
    try #require(try bench.define("f", steps).isSuccess)
    bench.hanging = ["a", "b", "c"]
    _ = try bench.start()
    #expect(try bench.run() == started)
    try bench.node.expectSameAfterRestart()
  }

  @Test(arguments: [
    (["a", "b", "c"], "", "a b c", "completed"),
    (["a", "b", "c"], "b", "a b", "failed"),
    (["a allow-failure", "b"], "a", "a b", "completed"),
    (["a \(never)", "b", "c"], "", "b c", "completed"),
    (["a", "b \(never)", "c \(never)", "d"], "", "a d", "completed"),
    (["a", "b \(never)", "c"], "a", "a", "failed"),
    (
      ["stop", "copy", "start when=always undoes=stop", "check"], "", "stop copy start check",
      "completed"
    ),
    (
      ["stop", "copy", "start when=always undoes=stop", "check"], "copy", "stop copy start",
      "failed"
    ),
    (["a", "undo when=failure undoes=a", "b"], "", "a b", "completed"),
    (
      ["a", "undo when=failure undoes=a", "x when=always undoes=none", "b"], "a", "a undo x",
      "failed"
    ),
    (
      ["a", "undo when=failure undoes=a", "x when=always undoes=none", "b"], "", "a x b",
      "completed"
    ),
    (["a", "undo when=failure undoes=a", "b"], "b", "a b undo", "failed"),
    (["a", "x when=always undoes=none", "y when=failure undoes=none"], "a", "a x y", "failed"),
    (["a", "y when=failure undoes=none", "x when=always undoes=none"], "", "a x", "completed"),
  ])
  mutating func eachStepFollowsTheOnesAboveIt(
    steps: [String], failing: String, order: String, end: String
  ) throws {
    try #require(try bench.define("f", steps).isSuccess)
    bench.failing = [failing]
    let id = try bench.start()
    #expect(try bench.run() == order)
    #expect(bench.end(id).hasPrefix(end))
  }

  @Test mutating func aStepReadsEveryEarlierStepButNoLaterOne() throws {
    try #require(
      try bench.define("f", ["a", "b", #"c condition="outputs.a.rows > 0""#]).isSuccess)
    (bench.outputs, bench.results) = (["a": "rows=2"], ["a": "1", "b": "2"])
    _ = try bench.start()
    #expect(try bench.run() == "a b c")
    #expect(
      try bench.values("c") == "rows=2" && bench.lease("c").children.map(\.step) == ["a", "b"])
    #expect(try !bench.define("g", [#"a condition="outputs.b.rows > 0""#, "b"]).isSuccess)
    #expect(try !bench.define("g", ["a for-each=/results/b", "b"]).isSuccess)
    #expect(try !bench.define("g", ["a", "b:a needs=none"]).isSuccess)
  }

  @Test mutating func aRequeueContinuesAtTheFailedStep() throws {
    try bench.define("f", ["a", "b \(Self.never)", "c", "d"])
    bench.failing = ["c"]
    let id = try bench.start()
    #expect(try bench.run() == "a c")
    bench.failing = []
    let again = try bench.requeue(id).id
    #expect(try bench.run() == "c d" && bench.end(again) == "completed")
  }

  @Test(arguments: [nil, 2027] as [UInt32?])
  mutating func aFlowOfVersion12StaysParallel(edition: UInt32?) throws {
    bench.edition = nil
    try bench.define("f", ["a", "b"]) { $0.edition = edition }
    bench.hanging = ["a", "b"]
    func expectParallel(_ bench: inout FlowBench) throws {
      _ = try bench.start()
      #expect(try bench.run() == "a b")
    }
    try expectParallel(&bench)
    let (file, waiting) = (bench.node.shownJob("f"), try bench.start())
    #expect(bench.node.propose(.raiseVersion, RaiseVersionCommand(13).encoded()).isSuccess)
    #expect(try bench.run() == "a b", "\(waiting) was requested before the upgrade")
    #expect(bench.node.shownJob("f")?.steps.map(\.needsNothing) == [true, true])
    // The unchanged file would put the steps in order.
    #expect(try !bench.node.send(.applyJobs, ApplyJobsRequest(jobs: [#require(file)])).isSuccess)
    #expect(bench.node.rollBack("f", to: 1).isSuccess)
    bench.release()
    bench.hanging = ["a", "b"]
    try expectParallel(&bench)
    try bench.node.expectSameAfterRestart()
  }

  @Test mutating func aRollbackRestoresTheListedOrder() throws {
    try bench.define("f", ["a", "b"])
    bench.node.revise("f", "description") { $0.description = "edited" }
    #expect(bench.node.rollBack("f", to: 1).isSuccess)
    bench.hanging = ["a"]
    _ = try bench.start()
    #expect(try bench.run() == "a")
  }

  @Test(arguments: [("", 13, true), (#","needs":[]"#, 13, false), ("", 12, false)])
  func aManifestStartsAStepAtOnceWithAnEmptyList(needs: String, version: UInt32, isInOrder: Bool)
    throws
  {
    let steps = #"[{"name":"a","command":"a"},{"name":"b","command":"b"\#(needs)}]"#
    let text =
      #"{"name":"m","capabilities":{"jobs":{"handlers":[{"name":"f","steps":\#(steps)}]}}}"#
    let manifest = try Manifest(parsing: Bytes(text.utf8), at: version)
    #expect(manifest.handlers[0].definition.policy.flow?.value.isInOrder == isInOrder)
  }
}
