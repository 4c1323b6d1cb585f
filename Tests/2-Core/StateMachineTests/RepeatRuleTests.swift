import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// The rules "Skips", "Cleanup" and "Repeats".
@Suite struct RepeatRuleTests {
  private var bench = FlowBench()
  private static let migration = [
    "lock", "change:lock", "rollback when=failure undoes=change", "unlock when=always undoes=lock",
  ]

  @Test(arguments: [
    (
      [
        #"lock condition="payload.x:*""#, "unlock:lock when=always undoes=lock", "next:lock,unlock",
      ], "", "", ""
    ),
    (["a", "undo:a when=failure undoes=a", "next:a,undo"], "", "a next", "a next"),
    (["a", "undo:a when=failure undoes=a", "next:undo"], "", "a next", "a"),
    (
      ["a", "undo:a when=failure undoes=a", "tidy:undo when=always undoes=none", "next:tidy"], "",
      "a tidy next", "a tidy next"
    ),
    (["a", "tidy:a when=always undoes=none", "next:tidy"], "a", "a tidy", "a tidy"),
    (["a", "undo:a when=failure undoes=a", "b:a"], "b", "a b undo", "a b"),
    (["a", "page:a when=failure undoes=none", "b:a"], "b", "a b", "a b"),
  ])
  func whatFollowsACleanupStepDependsOnWhatPrecededIt(
    steps: [String], failing: String, expected: String, withoutEdition: String
  ) throws {
    for (edition, expected) in [(UInt32?(2027), expected), (nil, withoutEdition)] {
      var bench = bench
      (bench.edition, bench.failing) = (edition, [failing])
      try bench.define("f", steps)
      _ = try bench.start()
      #expect(try bench.run() == expected)
    }
  }

  @Test(
    arguments: [2027, nil] as [UInt32?],
    [(true, true), (true, false), (false, true), (false, false)])
  mutating func interruptedWorkIsRolledBack(
    edition: UInt32?, how: (isNested: Bool, isCancelled: Bool)
  ) throws {
    (bench.edition, bench.hanging, bench.failing) = (edition, ["change"], ["other"])
    try bench.define("sub", Self.migration)
    try bench.define(
      "f", (how.isNested ? ["x=sub"] : Self.migration) + ["other retries=1 retry-delay=1m"]
    ) { $0.steps[0].needsNothing = edition != nil }
    let id = try bench.start()
    try bench.run()
    if how.isCancelled { bench.node.cancel(id) } else { bench.node.tick(after: .minutes(2)) }
    #expect(try bench.run() == (how.isCancelled ? "" : "other ") + "rollback unlock")
    #expect(try bench.lease("rollback").runOutcome == (how.isCancelled ? .cancelled : .failed))
    #expect(bench.node.flowTop(id).state == (how.isCancelled ? .cancelled : .failed))
  }

  @Test mutating func aParentThatIsCancelledDuringItsChildsRollbackFails() throws {
    try bench.define("f", Self.migration)
    try bench.define("parent")
    (bench.failing, bench.hanging) = (["change"], ["rollback"])
    let id = try #require(bench.node.enqueue("parent") { $0.children = [EnqueueRequest(job: "f")] })
    try bench.run()
    bench.node.cancel(id)
    #expect(bench.node.machine.flows[id]?.progress.stop?.state == .failed)
  }

  @Test(
    arguments: [
      (2027, "vm=2", "address:inputsMayChange", "create address test destroy"),
      (2027, "vm=1", "address:inputsMayChange", "create test destroy"),
      (nil, "vm=2", "address:keptWithOldInputs", "create test destroy"),
    ] as [(UInt32?, String, String, String)])
  mutating func aKeptStepIsRepeatedIfItsInputsDiffer(
    edition: UInt32?, output: String, plan: String, steps: String
  ) throws {
    bench.edition = edition
    try bench.define(
      "f", ["create", "address:create", "test:address", "destroy when=always undoes=create"])
    (bench.outputs, bench.failing) = (["create": "vm=1", "address": "url=1"], ["test"])
    let id = try bench.start()
    try bench.run()
    // The comparison outlasts a requeue that does not reach it.
    (bench.outputs["create"], bench.failing) = ("", ["create"])
    let first = try bench.requeue(id)
    #expect(first.plan == "create:undone " + plan)
    try bench.run()
    (bench.outputs["create"], bench.failing) = (output, [])
    let requeue = try bench.requeue(first.id)
    #expect(try [bench.run(), bench.end(requeue.id)] == [steps, "completed"])
  }

  @Test(
    arguments: [
      (2027, "n=1", "a:changed"), (2027, "", "a:keptDespiteEdit"),
      (nil, "n=1", "a:keptDespiteEdit"),
    ] as [(UInt32?, String, String)])
  mutating func thePlanNoticesAnEditedCommand(edition: UInt32?, output: String, plan: String) throws
  {
    (bench.edition, bench.outputs, bench.failing) = (edition, ["a": output], ["b"])
    try bench.define("count")
    try bench.define("f", ["a=count", "b:a"])
    let id = try bench.start()
    try bench.run()
    bench.node.edit("count", "command") { $0.command = "fixed" }
    #expect(try bench.requeue(id).plan == plan)
  }

  @Test(arguments: [
    ("p:o", "inputs", "p q"), ("p=sub:o", "inputs", "inner q"), ("p:o", "environment", "p q"),
    ("p=count:o", "job's environment", "p q"), ("p:o", "flow's environment", "q"),
    ("p:o -- dump $DB", "flow's environment", "p q"),
    ("p:o -- dump ${DB:-dev}", "flow's environment", "p q"),
    ("p:o -- dump $MONGODB", "flow's environment", "q"),
  ])
  mutating func aRequeueRepeatsAStepWhoseValuesWereCorrected(
    step: String, edit: String, repeated: String
  ) throws {
    (bench.outputs, bench.failing) = (["o": "x=1 y=2", "p": "w=1", "inner": "w=1"], ["q"])
    try bench.define("count")
    try bench.define("sub", ["inner"])
    try bench.define("f", ["o", step, "q:p"]) { $0.steps[1].inputs = [Label("v", "outputs.o.x")] }
    let id = try bench.start()
    try bench.run()
    var steps = try #require(bench.node.machine.definition(ofJob: "f")).steps
    let variables = [Label("DB", "prod")]
    if edit == "inputs" { steps[1].inputs = [Label("v", "outputs.o.y")] }
    if edit == "environment" { steps[1].environment = variables }
    bench.node.edit("f", "steps") { $0.steps = steps }
    if edit.hasSuffix("'s environment") {
      bench.node.edit(edit.hasPrefix("job") ? "count" : "f", "environment") {
        $0.environment = variables
      }
    }
    #expect(try bench.requeue(id).plan.contains("p:keptDespiteEdit") == (repeated == "q"))
    #expect(try bench.run() == repeated)
  }

  @Test mutating func aJobDependsOnItsDateThroughItsStepsOrItsSchedule() throws {
    try bench.define("report") { $0.command = "report $CARILLON_DUE" }
    try bench.define("sub", ["x=report"])
    try bench.define("f", ["x=sub"])
    for (name, catchUp) in [("script", Schedule.CatchUp.each), ("backup", .latest)] {
      try bench.define(name)
      var schedule = Schedule(name: "s", job: name, timing: .cron("@daily"))
      schedule.catchUp = catchUp
      #expect(bench.node.send(.createSchedule, CreateScheduleRequest(schedule: schedule)).isSuccess)
    }
    let dated = ["report", "f", "script", "backup"].filter(bench.node.machine.dependsOnDate)
    #expect(dated == ["report", "f", "script"])
  }

  @Test(arguments: [true, false])
  mutating func failedCleanupRunsAgainBeforeItsWorkIsRepeated(succeeds: Bool) throws {
    try bench.define("f", ["create", "test:create", "destroy when=always undoes=create"])
    (bench.outputs, bench.failing) = (["create": "vm=1"], ["test", "destroy"])
    let id = try bench.start()
    try bench.run()
    (bench.outputs, bench.failing) = (["create": "vm=2"], succeeds ? [] : ["destroy"])
    let requeue = try bench.requeue(id)
    #expect(requeue.plan == "destroy:cleansUpFirst create:undone")
    #expect(try bench.run() == (succeeds ? "destroy create test destroy" : "destroy"))
    #expect(bench.values("destroy") == (succeeds ? "vm=1 | vm=2" : "vm=1"))
    #expect(bench.node.flowTop(requeue.id).state == (succeeds ? .completed : .failed))
  }

  @Test(arguments: [true, false])
  mutating func failedCleanupRunsFirstAlthoughOtherCleanupLacksAValue(isNested: Bool) throws {
    let (work, undoing) = (["lock", "make:lock"], " when=always undoes=lock,make")
    try bench.define("sub", ["unlock", "rm input.v=payload.missing"]) { $0.childPolicy = .continue }
    let flat = ["unlock\(undoing)", "rm\(undoing) input.v=payload.missing"]
    try bench.define("f", work + (isNested ? ["x=sub\(undoing)"] : flat))
    bench.failing = ["make", "unlock"]
    let id = try bench.start()
    #expect(try bench.run() == "lock make unlock")
    bench.failing = []
    _ = try bench.requeue(id)
    #expect(try bench.run() == "unlock lock make unlock")
  }

  @Test(arguments: [1, 2, 3])
  mutating func aStepsRetriesCoverItsSubFlow(failures: Int) throws {
    try bench.define("fetch")
    try bench.define(
      "sub", ["prepare", "lock:prepare", "get=fetch:lock", "unlock when=always undoes=lock"]
    ) { $0.workspace = true }
    try bench.define("f", ["x=sub retries=2 retry-delay=1m", "last:x"])
    let id = try bench.start()
    var rounds: [String] = []
    for round in 0..<4 {
      bench.failing = round < failures ? ["get"] : []
      rounds.append(try bench.run())
      bench.node.tick(after: .minutes(3))
    }
    let (again, last) = ("lock get unlock", "lock get unlock last")
    let expected = [[last, ""], [again, last], [again, again]][failures - 1]
    #expect(rounds == ["prepare " + again] + expected + [""])
    #expect(bench.node.flowTop(id).state == (failures < 3 ? .completed : .failed))
  }

  @Test(arguments: [true, false])
  mutating func aSubFlowIsRetriedAfterItsTimeoutButNotAfterACancellation(isCancelled: Bool) throws {
    try bench.define("sub", ["slow"])
    try bench.define("f", ["x=sub retries=1 timeout=1m"])
    bench.hanging = ["slow"]
    let id = try bench.start()
    try bench.run()
    bench.hanging = []
    bench.node.tick(after: .seconds(61))
    if isCancelled { bench.node.cancel(id) }
    try bench.run()
    bench.node.tick(after: .seconds(5))
    #expect(
      try [bench.run(), "\(bench.node.flowTop(id).state)"]
        == (isCancelled ? ["", "cancelled"] : ["slow", "completed"]))
  }

  @Test(arguments: ["create", "create=sub"])
  mutating func workThatWaitsForItsRetryIsRolledBackWithItsOutputs(step: String) throws {
    (bench.failing, bench.outputs["create"]) = (["create"], "vm=1")
    try bench.define("sub", ["create"])
    try bench.define(
      "f", ["\(step) retries=1 retry-delay=1m", "destroy when=failure undoes=create"])
    let id = try bench.start()
    try bench.run()
    bench.node.cancel(id)
    #expect(try [bench.run(), bench.values("destroy")] == ["destroy", "vm=1"])
  }

  @Test mutating func aStepAfterASkippedRollbackViolatesNoInvariant() throws {
    bench.hanging = ["last"]
    try bench.define("f", ["x", "undo when=failure undoes=x", "last:undo"])
    _ = try bench.start()
    #expect(try bench.run() == "x last")
    #expect(bench.node.machine.flowViolations == [])
  }

  @Test(arguments: ["create", "create=sub share-workspace"])
  mutating func aCleanupStepThatRunsFirstFindsTheFilesOfTheFailedWork(step: String) throws {
    try bench.define("sub", ["create"]) { $0.workspace = true }
    try bench.define("f", [step, "destroy when=failure undoes=create"]) { $0.workspace = true }
    bench.failing = ["create", "destroy"]
    let id = try bench.start()
    try bench.run()
    let workspace = try #require(bench.lease("create").launch?.sharedWorkspace?.id)
    bench.failing = []
    _ = try bench.requeue(id)
    #expect(try bench.run() == "destroy create")
    #expect(try bench.lease("destroy").launch?.sharedWorkspace?.id == workspace)
  }

  @Test(arguments: [(true, "lock pay ship unlock"), (false, "lock ship unlock")])
  mutating func aStepCanDecideWhetherItRepeatsOnChange(repeats: Bool, steps: String) throws {
    try bench.define("f", ["lock", "pay:lock", "ship:pay", "unlock when=always undoes=lock"]) {
      $0.steps[1].repeatOnChange = repeats
    }
    (bench.outputs, bench.failing) = (["lock": "token=1"], ["ship"])
    let id = try bench.start()
    try bench.run()
    (bench.outputs, bench.failing) = (["lock": "token=2"], [])
    _ = try bench.requeue(id)
    #expect(try bench.run() == steps)
  }

  @Test(arguments: [(2027, 1), (nil, 3)] as [(UInt32?, Int)])
  mutating func retriesApplyToASubFlowAsAWhole(edition: UInt32?, attempts: Int) throws {
    bench.edition = edition
    try bench.define("sub", ["one"])
    try bench.define("f", ["x=sub retries=2"])
    _ = try bench.start()
    try bench.run()
    #expect(try bench.lease("one").maxAttempts == attempts)
  }

  @Test(
    arguments: ["/results/fetch", "/outputs/fetch/list"], [("[1,2,3]", "2"), ("[3,4,2]", "4 2")])
  mutating func completedItemsAreKeptWhenTheirListIsWrittenAgain(
    pointer: String, list: (String, String)
  ) throws {
    try bench.define(
      "f",
      [
        "fetch", "send for-each=\(pointer) parallel=1 repeat-on-change=false",
        "tidy when=always undoes=fetch",
      ])
    (bench.results["fetch"], bench.outputs["fetch"], bench.failing) = (
      "[1,2,3]", "list=[1,2,3]", ["send=2"]
    )
    let id = try bench.start()
    try bench.run()
    (bench.results["fetch"], bench.outputs["fetch"], bench.failing) = (list.0, "list=\(list.0)", [])
    let requeue = try bench.requeue(id)
    try bench.run()
    let items = bench.attempts.map(\.lease.item).filter { !$0.isEmpty }.map {
      String(decoding: $0, as: UTF8.self)
    }
    #expect([items.joined(separator: " "), bench.end(requeue.id)] == [list.1, "completed"])
  }

  @Test(arguments: [([], "login find mail last logout"), (["x/mail"], "login find last logout")])
  mutating func changedInputsRepeatTheStepsOfASubFlowOneByOne(done: [String], steps: String) throws
  {
    try bench.define("sub", ["find", "charge:find repeat-on-change=false", "mail:charge"])
    try bench.define("f", ["login", "x=sub:login", "last:x", "logout when=always undoes=login"])
    (bench.outputs, bench.failing) = (["login": "session=1"], ["mail"])
    let id = try bench.start()
    try bench.run()
    (bench.outputs, bench.failing) = (["login": "session=2"], [])
    let requeue = try bench.requeue(id, done: done)
    #expect(
      requeue.plan.contains("x/find:inputsMayChange") && !requeue.plan.contains("x/charge:inputs"))
    #expect(try [bench.run(), bench.end(requeue.id)] == [steps, "completed"])
  }

  @Test mutating func thePlanWarnsAboutFilesThatARepeatedStepMayChange() throws {
    try bench.define(
      "f", ["fetch", "convert:fetch", "load:convert", "tidy when=always undoes=fetch"]
    ) { $0.workspace = true }
    bench.failing = ["load"]
    let id = try bench.start()
    try bench.run()
    #expect(try bench.requeue(id).plan == "fetch:undone convert:keptWithOldInputs")
  }

  private mutating func approve() {
    for node in bench.node.machine.flows.all.keys.flatMap(bench.node.flowNodes)
    where node.execution?.approval?.decision == .waiting {
      bench.node.send(
        .approveExecution, ApproveExecutionRequest(execution: node.execution?.id ?? ""))
    }
  }

  @Test mutating func repeatedWorkAfterAGateNeedsANewApproval() throws {
    try bench.define("approved") { $0.approval = Approval(by: .operator) }
    try bench.define("f", ["gate=approved", "process:gate"])
    let id = try bench.start()
    try bench.run()
    approve()
    #expect(try bench.run() == "gate process")
    #expect(try bench.requeue(id, from: "process").plan == "process:requested gate:approval")
    #expect(try bench.run() == "")
    approve()
    #expect(try bench.run() == "process")
  }

  @Test(arguments: [
    ("undoes=lock", "lock:undone check:treatedAsDone", "lock publish unlock"),
    ("undoes=all", "lock:possiblyUndone check:treatedAsDone", "lock publish unlock"),
    ("undoes=lock,check", "lock:undone check:undone", "lock check publish unlock"),
  ])
  mutating func aStepThatIsTreatedAsDoneRunsOnlyIfItWasUndone(
    undoes: String, plan: String, steps: String
  ) throws {
    try bench.define("f", ["lock", "check:lock", "publish:check", "unlock when=always \(undoes)"])
    bench.failing = ["check"]
    let id = try bench.start()
    try bench.run()
    bench.failing = []
    for name in ["lock", "publish", "none"] {
      #expect(try bench.request(requeue: id, done: [name]).failure?.code == .failedPrecondition)
    }
    let requeue = try bench.requeue(id, done: ["check"])
    #expect(try [requeue.plan, bench.run(), bench.end(requeue.id)] == [plan, steps, "completed"])
    let notes = bench.node.flowNodes(requeue.id).filter(\.treatedAsDone).map(\.doneNote)
    #expect(notes == (steps.contains("check") ? [] : ["ann: false alarm"]))
  }

  @Test(arguments: [("x/each/#2", "each last"), ("x/each", "last"), ("x", "last")])
  mutating func aNestedPartCanBeTreatedAsDone(path: String, steps: String) throws {
    try bench.define("sub", [#"each for-each=/payload/l {"l":[1,2,3]}"#])
    try bench.define("f", ["x=sub", "last:x"])
    bench.failing = ["each=2", "each=3"]
    let id = try bench.start()
    try bench.run()
    bench.failing = []
    let requeue = try bench.requeue(id, done: [path])
    #expect(try [bench.run(), bench.end(requeue.id)] == [steps, "completed"])
  }

  @Test(arguments: [
    ("use:check -- cp $file /srv", "OUTPUT_MISSING"),
    ("use:check input.x=outputs.check.file", "OUTPUT_MISSING"),
    (#"use:check condition="results.check.ok = true""#, "OUTPUT_MISSING"),
    ("use for-each=/results/check", "OUTPUT_MISSING"),
  ])
  mutating func aStepThatNeedsTheValueOfAStepThatIsTreatedAsDoneFails(step: String, reason: String)
    throws
  {
    (bench.edition, bench.failing) = (nil, ["check"])
    try bench.define("f", ["check -- test -e x && echo file=x >> $CARILLON_OUTPUT", step])
    let id = try bench.start()
    try bench.run()
    let requeue = try bench.requeue(id, done: ["check"])
    #expect(try [bench.run(), bench.end(requeue.id)] == ["", "failed \(reason)"])
  }

  @Test(arguments: ["x=approved:a", "x=sub:a", "x=approved:a input.v=outputs.a.none"])
  mutating func treatingAStepAsDoneBypassesNoApproval(step: String) throws {
    try bench.define("approved", params: ["v="]) {
      $0.approval = Approval(by: .operator, expiresAfter: .minutes(1))
    }
    try bench.define("sub", ["early", "gate=approved:early"])
    try bench.define("f", ["a", step, "deploy:x"])
    bench.failing = ["early"]
    let id = try bench.start()
    try bench.run()
    bench.node.tick(after: .minutes(2))
    try bench.run()
    #expect(
      try bench.request(requeue: id, done: ["x"])
        == .refused(.flow(FlowRefusal(.lacksApproval, "done_steps", names: ["x"]))))
  }
}
