import Messages
import Testing
import Units

@testable import Leader
@testable import StateMachine

/// The rule "Values".
@Suite struct ValueRuleTests {
  private var bench = FlowBench()

  /// The ways of writing the step `use`, which must all receive the same values.
  @Test(
    arguments: ["use", "use=bare", "use=declaring", "x=sub", "x=declaringSub"],
    [
      ("", "env=prod mode=safe tag=v2"), (#"{"mode":"own"}"#, "env=prod mode=own tag=v2"),
      ("input.mode=outputs.first.tag", "env=prod mode=v1 tag=v2"),
    ])
  mutating func aStepGetsTheRunsValuesThenOutputsThenItsOwn(step: String, own: (String, String))
    throws
  {
    let params = ["env=dev", "mode=slow", "tag="]
    try bench.define("bare")
    try bench.define("declaring", params: params)
    try bench.define("sub", ["use=bare"])
    try bench.define("declaringSub", ["use"], params: params)
    try bench.define("f", ["first", "second:first", "\(step):second \(own.0)"], params: params)
    bench.outputs = ["first": "tag=v1 mode=safe", "second": "tag=v2"]
    _ = try bench.start(#"{"env":"prod"}"#)
    try bench.run()
    #expect(bench.values("use") == own.1)
  }

  @Test mutating func withoutAnEditionAnOutputOnlyFillsAParameterWithoutAValue() throws {
    bench.edition = nil
    try bench.define("bare")
    try bench.define("sub", ["inner"])
    try bench.define(
      "f", ["first", "x=sub:first", "use:x", "job=bare:x"],
      params: ["mode=slow", "tag=", "env=dev"])
    bench.outputs = ["first": "tag=v1 mode=safe dir=outer", "inner": "dir=inner new=1"]
    _ = try bench.start()
    try bench.run()
    #expect(bench.values("use") == "dir=outer env=dev mode=slow new=1 tag=v1")
    #expect(bench.values("job") == "dir=outer mode=safe new=1 tag=v1")
  }

  @Test(arguments: [("ann", true), ("ci", false)], ["use=deploy", #"use=deploy {"mode":"fast"}"#])
  func anEventsUndeclaredValueReachesAJobOnlyIfItsSenderMayRunThatJob(
    sender: (String, Bool), step: String
  ) throws {
    var bench = FlowBench(.withTwoTeams())
    bench.node.grant("ci", .publisher)
    try bench.define("deploy", params: ["env=dev", "mode=fast"])
    #expect(try bench.define("f", [step]) { $0.event = "cut" }.isSuccess)
    let event = PublishEventsRequest(events: [
      EventDraft(name: "cut", payload: Bytes(#"{"env":"prod"}"#.utf8))
    ])
    #expect(bench.node.send(.publishEvents, event, principal: sender.0).isSuccess)
    try bench.run()
    #expect(bench.values("use") == (sender.1 ? "env=prod mode=fast" : ""))
  }

  @Test(arguments: [("", "failed OUTPUT_DENIED"), ("input.env=outputs.x.env", "completed")])
  func anotherJobsOutputSetsAParameterOnlyThroughAnInput(option: String, end: String) throws {
    var bench = FlowBench(.withTwoTeams())
    try bench.define("sub", ["inner"])
    try bench.define("f", ["x=sub", "use:x \(option)"], params: ["env=dev"])
    bench.outputs = ["inner": "env=prod"]
    let id = try bench.start()
    try bench.run()
    #expect(bench.end(id) == end)
  }

  @Test(arguments: [
    (["use:users,orders"], "orders", "failed OUTPUT_AMBIGUOUS", ""),
    (["use:users,orders"], "users", "completed", "file=users"),
    (
      ["use:users,orders input.u=outputs.users.file", "last:use"], "orders", "completed", "u=users"
    ),
    (
      ["use:users,orders input.u=outputs.users.file -- cat $file"], "orders",
      "failed OUTPUT_AMBIGUOUS", ""
    ),
    (
      ["third:users,orders input.u=outputs.users.file", "use:third"], "orders", "completed",
      "file=third"
    ),
    (["use when=always undoes=users"], "orders", "completed", "file=users"),
    (["use when=always undoes=none"], "orders", "completed", ""),
  ])
  mutating func unorderedWritersMustAgree(
    steps: [String], second: String, end: String, values: String
  ) throws {
    try bench.define("f", ["users", "orders needs=none"] + steps)
    bench.outputs = ["users": "file=users", "orders": "file=\(second)", "third": "file=third"]
    let id = try bench.start()
    try bench.run()
    #expect([bench.end(id), bench.values("use")] == [end, values])
    if end != "completed" { #expect(bench.node.flowTop(id).error.contains("'users' and 'orders'")) }
  }

  @Test(arguments: [
    #"use {"t":"own"}"#, #"use=bare {"t":"own"}"#, #"x=sub {"t":"own"}"#, "use for-each=/payload/l",
    "use=bare for-each=/payload/l",
  ])
  mutating func aPayloadArrivesAsVariables(step: String) throws {
    try bench.define("bare")
    try bench.define("sub", ["use"])
    try bench.define("f", [step])
    _ = try bench.start(#"{"l":[{"t":"own"}]}"#)
    try bench.run()
    #expect(bench.values("use") == "t=own")
  }

  @Test mutating func theConditionsAndListsOfASubFlowSeeItsInputs() throws {
    try bench.define("sub", [#"prod condition="payload.env = prod""#, "each for-each=/payload/l"])
    try bench.define("f", ["a", "x=sub:a input.env=outputs.a.e input.l=outputs.a.m"])
    bench.outputs = ["a": "e=test m=[3]"]
    _ = try bench.start(#"{"env":"prod","l":[1,2]}"#)
    #expect(try bench.run() == "a each")
  }

  @Test(arguments: [
    ("undoes=mk", "", "first mk"), ("undoes=mk", "dir=inner", "first mk rm"),
    ("undoes=none", "", "first mk rm"),
  ])
  mutating func aCleanupStepNeverRemovesWhatItsOwnStepHasNotNamed(
    undoes: String, output: String, steps: String
  ) throws {
    try bench.define(
      "sub",
      [#"mk -- echo dir=x >> "$CARILLON_OUTPUT""#, "rm when=always \(undoes) -- rm -r /data/$dir"])
    try bench.define("f", ["first", "x=sub:first"])
    (bench.outputs, bench.failing) = (["first": "dir=outer", "mk": output], ["mk"])
    _ = try bench.start()
    #expect(try bench.run() == steps)
  }

  @Test(arguments: [
    ("true", "completed"), ("echo $n", "failed OUTPUT_AMBIGUOUS"),
    ("echo $TAG", "failed OUTPUT_RENAMED"),
  ])
  mutating func theOutputsOfParallelRunsOfOneJobFailOnlyAStepThatUsesThem(
    command: String, end: String
  ) throws {
    try bench.define("count")
    try bench.define("f", ["a=count", "b=count", "use:a,b -- \(command)"])
    bench.outputs = ["a": "n=1 TAG=v", "b": "n=2"]
    let id = try bench.start()
    try bench.run()
    #expect(bench.end(id) == end)
  }

  @Test mutating func theOutputOfSeveralItemsCannotBeComparedWithOneValue() throws {
    let (each, use) = (
      #"each for-each=/payload/l {"l":[1,2]}"#, #"use:each condition="outputs.each.errors = 0""#
    )
    #expect(try bench.define("f", [each, use]).failure?.code == .invalidArgument)
    try bench.define("sub", [each])
    try bench.define("f", ["each=sub", use])
    bench.outputs = ["each": "errors=0"]
    let id = try bench.start()
    try bench.run()
    #expect(bench.end(id) == "failed OUTPUT_MISSING")
  }

  @Test(arguments: ["b=sub:a", "b=sub:first", "b=sub:a for-each=/payload/l"])
  mutating func aSubFlowDoesNotGetTheOutputsOfItsEarlierRun(second: String) throws {
    try bench.define("sub", [#"find condition="payload.t = a""#, "other", "use:find,other"])
    try bench.define("f", ["first", #"a=sub:first {"t":"a"}"#, second])
    bench.outputs = ["first": "dir=outer", "find": "file=a dir=inner"]
    _ = try bench.start(#"{"l":[1]}"#)
    try bench.run()
    #expect(
      Set(bench.values("use").split(separator: " | ")) == ["dir=inner file=a t=a", "dir=outer"])
  }

  @Test(arguments: [(["cursor=0"], "b=sub:a", "cursor=0"), ([], "b=sub when=always undoes=a", "")])
  mutating func aSubFlowCanAskForTheOutputOfItsEarlierRun(
    params: [String], second: String, first: String
  )
    throws
  {
    try bench.define("sub", ["use"], params: params)
    try bench.define("f", ["a=sub", second])
    bench.outputs = ["use": "cursor=1"]
    _ = try bench.start()
    try bench.run()
    #expect(bench.values("use") == "\(first) | cursor=1")
  }

  @Test mutating func withoutAnEditionASubFlowsOutputLeavesADefaultAlone() throws {
    bench.edition = nil
    try bench.define("sub", ["inner"])
    try bench.define("publish", params: ["table=orders", "file"])
    try bench.define("f", ["x=sub", "use=publish:x"])
    bench.outputs = ["inner": "table=scratch file=f"]
    _ = try bench.start()
    try bench.run()
    #expect(bench.values("use") == "file=f table=orders")
  }

  @Test mutating func eachItemHasALineInEveryOutput() throws {
    try bench.define("sub", ["name", #"export:name condition="outputs.name.table = t2""#])
    try bench.define("f", ["each=sub for-each=/payload/l", "use:each"])
    bench.outputs = ["name": "table=tITEM", "export": "file=fITEM"]
    _ = try bench.start(#"{"l":[1,2,3]}"#)
    try bench.run()
    #expect(bench.values("use") == "file=\nf2\n table=t1\nt2\nt3")
  }

  @Test(arguments: [("each", "failed OUTPUT_AMBIGUOUS"), ("x=sub", "completed")])
  mutating func aScriptDoesNotSilentlyLackTheOversizedOutputOfItems(step: String, end: String)
    throws
  {
    try bench.define("sub", ["each"])
    try bench.define(
      "f", ["\(step) for-each=/payload/l", "use:\(step.prefix { $0 != "=" }) -- ./script"])
    bench.outputs = ["each": "f=" + String(repeating: "x", count: 4_000)]
    let id = try bench.start(#"{"l":\#(Array(1...20))}"#)
    try bench.run()
    #expect(bench.end(id) == end)
  }

  @Test mutating func subFlowsAndItemsReturnTheirOutputs() throws {
    try bench.define("sub", ["one", "two:one"])
    try bench.define("load", params: ["table", "n:integer"])
    try bench.define(
      "f",
      [
        "x=sub", #"each for-each=/outputs/x/list condition="outputs.x.n = 2""#,
        "use=load for-each=/outputs/each/name input.table=item", "last:use",
      ])
    bench.outputs = ["one": #"n=1 list=["p","q"]"#, "two": "n=2", "each": "name=t_ITEM"]
    let id = try bench.start()
    #expect(try [bench.run(), bench.end(id)] == ["one two each each use use last", "completed"])
    let shared = "list=[\"p\",\"q\"] n=2 name=t_p\nt_q"
    #expect(bench.values("use") == "\(shared) table=t_p | \(shared) table=t_q")
  }

  @Test(arguments: [
    ("outputs.a.v = params.v", "a b"), ("outputs.a.v != params.v", "a"),
    ("outputs.a.short = params.v", "a"),
    ("outputs.a.n > params.n", "a b"), ("params.n >= outputs.a.n", "a"),
    ("outputs.a.n = results.a.n", "a b"),
    ("results.a.tags:payload.tag", "a b"), ("payload.none != params.v", "a"),
    (#"params.v = "params.v""#, "a"),
    ("outputs.a.none = params.v", "fails"), ("params.v != results.a.none", "fails"),
    ("payload.tag < outputs.a.n", "fails"), ("results.a.chnaged = true", "fails"),
    ("results.a.chnaged:*", "a"),
    ("params.v = $v", "rejected"), ("params.v = params.w", "rejected"),
    ("params.v = outputs.b.v", "rejected"),
  ])
  mutating func aConditionComparesTwoValues(condition: String, expected: String) throws {
    let outcome = try bench.define("f", ["a", "b:a"], params: ["v=1.10", "n:integer=9"]) {
      $0.steps[1].condition = condition
    }
    #expect(outcome.isSuccess == (expected != "rejected"))
    guard outcome.isSuccess else { return }
    (bench.outputs["a"], bench.results["a"]) = ("v=1.10 short=1.1 n=010", #"{"n":10,"tags":["x"]}"#)
    let id = try bench.start(#"{"tag":"x"}"#)
    let steps = try bench.run()
    #expect((bench.end(id) == "failed OUTPUT_MISSING" ? "fails" : steps) == expected)
  }

  @Test(arguments: [
    ("rm -r \"$dir/\"", false), ("echo dir=${dir}", false), ("echo ${dir:-none} $dir", true),
    ("[ -n \"$dir\" ] && rm -r \"$dir\"", true), ("dir=/tmp; ls $dir", true),
    ("for dir in a; do ls $dir; done", true),
    ("echo $HOME \\$dir", true),
  ])
  mutating func aStepDoesNotRunWithTheEmptyOutputOfASkippedStep(command: String, runs: Bool) throws
  {
    try bench.define("writer") { $0.command = #"echo "dir=$(mktemp -d)" >> "$CARILLON_OUTPUT""# }
    try bench.define("f", [#"a=writer condition="payload.x:*""#, "b", "use:a,b -- \(command)"])
    let id = try bench.start()
    try bench.run()
    #expect(bench.end(id) == (runs ? "completed" : "failed OUTPUT_MISSING"))
  }

  @Test(
    arguments: [
      ("rm -r /data/$part", false), ("rm -r \"/data/${part}\"", false),
      ("rm -r /data/${part:-none}", true),
      ("jq '1 as $part | $part'", true), (". ./env; echo $part", true),
      ("IFS= read -r part; echo $part", true), ("export A=1 $(cat env); echo $part", true),
      ("if [ -f env ]; then export $(cat env); fi; echo $part", true),
      ("echo $PART $1 $no_proxy", true), ("echo \"$(awk \"a\" '{print $part}')\"", true),
    ], ["use:mk", "use when=always undoes=mk"])
  mutating func aStepDoesNotRunWithoutTheOutputOfAScript(
    command: (text: String, runs: Bool), step: String
  )
    throws
  {
    try bench.define("f", ["mk -- ./make", "\(step) -- \(command.text)"])
    if step != "use:mk" { bench.failing = ["mk"] }
    _ = try bench.start()
    #expect(try bench.run() == (command.runs ? "mk use" : "mk"))
    bench.outputs = ["mk": "part=1"]
    _ = try bench.start()
    #expect(try bench.run() == "mk use")
  }

  @Test mutating func aLogLineIsNotAnOutput() throws {
    let create = #"create -- echo "table=$table"; echo id=1 >> "$CARILLON_OUTPUT""#
    try bench.define(
      "f", [create, "drop when=always undoes=create -- drop $table"], params: ["table=t"])
    bench.outputs = ["create": "id=1"]
    _ = try bench.start()
    #expect(try bench.run() == "create drop")
  }

  @Test(
    arguments: ["[]", "[1]", "[1,2]"],
    [
      ["first", "each:first for-each=/payload/l -- echo files=1 >>$CARILLON_OUTPUT"],
      ["each=sub"], ["first", "each=items:first"],
    ])
  mutating func itemsWithoutAValueHideAnEarlierOne(list: String, steps: [String]) throws {
    try bench.define("items", ["each for-each=/payload/l -- echo files=1 >>$CARILLON_OUTPUT"])
    try bench.define(
      "sub", ["first", "each:first for-each=/payload/l -- echo files=1 >>$CARILLON_OUTPUT"])
    try bench.define("f", steps + ["use:each input.copy=outputs.each.files -- load $files"])
    bench.outputs = ["first": "files=all"]
    let id = try bench.start(#"{"l":\#(list)}"#)
    try bench.run()
    #expect([bench.values("use"), bench.end(id)] == ["copy= files=", "completed"])
  }

  @Test(arguments: [
    ("use:each -- echo $rows", "first use"), ("use:each input.n=outputs.each.rows", "first use"),
    (#"use:each condition="outputs.each.rows:1""#, "first"),
  ])
  mutating func anEmptyListFailsNoLaterStep(step: String, steps: String) throws {
    try bench.define("f", ["first", "each:first for-each=/payload/l -- ./script", step])
    let id = try bench.start(#"{"l":[]}"#)
    #expect(try [bench.run(), bench.end(id)] == [steps, "completed"])
  }

  @Test mutating func itemsWithoutAValueYieldToAParallelStep() throws {
    let each = "each for-each=/payload/l -- echo files=1 >>$CARILLON_OUTPUT"
    try bench.define("f", [each, "other", "use:each,other"])
    bench.outputs = ["other": "files=a"]
    _ = try bench.start(#"{"l":[1]}"#)
    try bench.run()
    #expect(bench.values("use") == "files=a")
  }

  @Test mutating func itemsThatOnlyWorkDoNotExcuseAMissingValue() throws {
    try bench.define("f", ["each for-each=/payload/l", "mk:each", "use:mk -- rm -r /srv/$dir"])
    _ = try bench.start(#"{"l":[1]}"#)
    #expect(try bench.run() == "each mk")
  }

  @Test mutating func linesWithObjectsAreObjects() throws {
    try bench.define(
      "f", ["list for-each=/payload/l", "use for-each=/outputs/list/row input.n=item.number"])
    bench.outputs = ["list": #"row={"number":ITEM}"#]
    _ = try bench.start(#"{"l":[1,2]}"#)
    try bench.run()
    #expect(bench.values("use").contains("n=1") && bench.values("use").contains("n=2"))
  }

  @Test(arguments: [("[1]", 2), ("[1,2]", 4)])
  mutating func theListsOfAnyNumberOfItemsAreJoined(list: String, count: Int) throws {
    try bench.define("f", ["list for-each=/payload/l", "use for-each=/outputs/list/files"])
    bench.outputs = ["list": #"files=["ITEM/a","ITEM/b"]"#]
    _ = try bench.start(#"{"l":\#(list)}"#)
    #expect(try bench.run().split(separator: " ").count { $0 == "use" } == count)
  }

  @Test(arguments: [
    "input.x=item", "input.x=results.a.y", "input.x=outputs.a", "input.x=outputs.b.y",
    "input.x=params.y", "input.x=y",
  ])
  mutating func anInputNeedsASourceThatExists(option: String) throws {
    #expect(try bench.define("f", ["a", "b:a \(option)"]).failure?.code == .invalidArgument)
  }
}
