import Definitions
import Messages
import StateMachine
import Units

/// The defaults of jobs, and fields such as expected versions, listeners and order groups.
extension Scripts {
  static let editions: [Change<Leader>] = [
    editionChanges, editionsInManifests, expectedVersions, jobListeners, orderGroups,
    manualEnqueues,
  ]

  private static func editionChanges(_ leader: inout Leader) {
    let make = FlowStep(name: "make", command: "make")
    let tidy = FlowStep(name: "tidy", command: "tidy", when: .always)
    let reads = FlowStep(name: "reads", command: "true", inputs: [Label("A", "item")])
    refuseJobs(
      &leader,
      [
        ("badLaunch.unknownEdition", { $0.edition = 2026 }),
        (
          "badLaunch.cleanupWithoutUndoes",
          { ($0.handler, $0.steps, $0.edition) = ("", [make, tidy], 2027) }
        ),
        ("badLaunch.rebootWithoutCommand", { $0.expectReboot = true }),
        (
          "badLaunch.rebootWithLauncher",
          { ($0.handler, $0.command, $0.launcher, $0.expectReboot) = ("", "reboot", "box", true) }
        ),
        ("flow.badInput", { ($0.handler, $0.steps) = ("", [reads]) }),
        ("badFilter", { ($0.event, $0.filter) = ("vm.up", "payload.n <") }),
      ])
    var job = Job(name: "builds", steps: [make, tidy])
    (job.stopOnError, job.mayMove, job.sshHosts) = (false, true, false)
    (job.steps[0].spread, job.steps[1].undoesAll) = (true, true)
    leader.expectAccepted(.createJob, CreateJobRequest(job: job))
    job.description = "updated"
    leader.expectAccepted(.updateJob, UpdateJobRequest(job: job))
    job.description = "applied"
    leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: [job]))
    leader.check(leader.storedJob("builds").steps.map(\.spread), is: [true, nil])
    leader.rollBack(job: "builds", to: 1)
    leader.check(leader.storedJob("builds").description, is: "")
    leader.check(leader.storedJob("builds").edition, is: 2027)

    leader.worker(on: "h1", boot: "1")
    leader.job("awaits") { $0.awaitWork = true }
    leader.enqueue("awaits")
    leader.expectAccepted(.runCommand, RunCommandRequest(command: "false\ntrue", edition: 2027))
    leader.check(leader.runSteps().count, is: 2)
  }

  private static func editionsInManifests(_ leader: inout Leader) {
    let handlers = """
      {"name":"current","command":"true","stopOnError":false,"event":"vm.up","orderGroup":"night"},\
      {"name":"plain","command":"true"}
      """
    for (edition, rule) in [("2026", "badLaunch.unknownEdition"), ("2027", nil)] {
      let text =
        #"{"name":"m","edition":"\#(edition)","capabilities":{"jobs":{"handlers":[\#(handlers)]}}}"#
      leader.expect(rule, .applyModule, bytes: apply(json(text)).encoded())
    }
    leader.check(["current", "plain"].map { leader.storedJob($0).edition }, is: [2027, 2027])
    leader.expectAccepted(.publishEvents, events("vm.up", 1))
    leader.check(leader.executions(of: "current").count, is: 1)
    leader.expectAccepted(.disableModule, DisableModuleRequest(module: "m"))
    leader.expectAccepted(.deleteModule, DeleteModuleRequest(module: "m"))
  }

  private static func expectedVersions(_ leader: inout Leader) {
    let cases: [([UInt64], String?)] = [
      ([0, 0], "outOfRange"), ([1], "versionMismatch"), ([0], nil), ([0], "versionMismatch"),
      ([1], nil),
    ]
    for (versions, rule) in cases {
      let request = ApplyJobsRequest(
        jobs: [Job(name: "checked", handler: "run")], expectedVersions: versions)
      leader.expect(rule, .applyJobs, bytes: request.encoded())
    }
  }

  private static func jobListeners(_ leader: inout Leader) {
    for host in ["h1", "h2"] { leader.worker(on: host, rack: "b", boot: "1") }
    leader.command("filtered") {
      ($0.event, $0.filter, $0.coalesce, $0.reenter) = ("vm.*", "payload.n > 1", true, 1)
    }
    leader.expectAccepted(.publishEvents, events("vm.up", 6))
    leader.check(leader.runSteps().count, is: 4)
    leader.edit("filtered", "event", "filter", "coalesce", "reenter") { _ in }
    leader.expectAccepted(.publishEvents, events("vm.up", 3))
    leader.check(leader.runSteps().count, is: 0)

    leader.command("fleet", on: "rack = b") { $0.target = Target(mode: .all) }
    for (name, includesParts) in [("whole", nil), ("parts", true)] {
      leader.command(name) {
        ($0.edition, $0.includeParts) = (2027, includesParts)
        ($0.event, $0.filter) = ("execution.completed", "payload.job = fleet")
      }
    }
    leader.enqueue("fleet")
    leader.finishRuns()
    leader.check(["whole", "parts"].map { leader.executions(of: $0).count }, is: [1, 3])
  }

  private static func orderGroups(_ leader: inout Leader) {
    var fires: [FireCommand] = []
    for name in ["dump", "upload"] {
      leader.command(name) {
        ($0.orderGroup, $0.notify) = ("night", NotifyPolicy(to: ["a@example.org"]))
      }
      let id = everyMinute(&leader, name) { $0.catchUp = .latest }
      let due = leader.nextDue(id)
      var fire = leader.fireCommand(id, due: due, through: due, count: 1)
      fire.next = due + .hours(24)
      fires.append(fire)
      leader.pass(.minutes(30))
    }
    leader.pass(.hours(1))
    for fire in fires { leader.propose(.fire, fire.encoded()) }
    leader.worker(on: "h1", boot: "1")
    for name in ["dump", "upload"] {
      leader.check(leader.startReady().map(\.jobName), is: [name])
      leader.pass(.minutes(20))
      leader.notify()
      leader.endAttempts()
    }
  }

  private static func manualEnqueues(_ leader: inout Leader) {
    leader.job("manual")
    let id = leader.enqueue("manual") { $0.manual = true }
    leader.check(leader.execution(id).origin, is: .manual)
    let child = EnqueueRequest(job: "manual", manual: true)
    leader.expect("meaningless", .enqueue, EnqueueRequest(job: "manual", children: [child]))
  }
}
