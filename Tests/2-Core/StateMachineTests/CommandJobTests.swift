import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Jobs that are a command, and the other fields that say how a process starts.
@Suite struct CommandJobTests {
  typealias Change = @Sendable (inout Job) -> Void

  private func manifest(_ keys: String) -> Bytes {
    Bytes(#"{"name":"m","capabilities":{"jobs":{"handlers":[{"name":"a",\#(keys)}]}}}"#.utf8)
  }

  private func deploy(_ keys: String, _ node: inout SingleNode) throws -> Job {
    let outcome = node.send(
      .applyModule, ApplyModuleRequest(manifest: manifest(keys), enable: true))
    try #require(outcome.isSuccess, "\(outcome)")
    return try #require(node.shownJob("a"))
  }

  @Test func commandHasNoTimeoutAndNoRetriesAlsoWhenItIsWrittenBack() throws {
    var node = SingleNode()
    let set = ApplyJobsRequest(
      jobs: [Job(name: "a", schedule: "@reboot", command: "x")], owner: "cron")
    let changes = (0..<2).map { _ in
      node.send(.applyJobs, set).message(ApplyJobsResponse.self)?.items.first?.change
    }
    #expect(changes == [.created, .unchanged])
    let read = try #require(node.shownJob("a"))
    #expect(read.atBoot && read.schedule.isEmpty && read.owner == "cron")
    let written = try #require(node.send(.updateJob, UpdateJobRequest(job: read)).message(Job.self))
    #expect(written.timeouts == nil && written.retry?.retries == 0)

    let (worker, id) = (node.worker(on: "h"), try node.newExecution("a"))
    let grant = try #require(node.dispatch([worker]).first)
    #expect(try Lease(decoding: Rendering.lease(grant, [])).launch == Launch(command: "x"))
    node.tick(after: .hours(24 * 400))
    try node.expectSameAfterRestart()
    _ = node.fail(grant)
    #expect(node.finished(id)?.state == .failed)
  }

  private static let scripts: [(String, Bool, Change)] = [
    ("a\nb", true, { _ in }), ("a\n\nb", true, { $0.shell = "/usr/bin/bash" }),
    ("# a\nb", false, { _ in }),
    ("a\nb", true, { $0.launcher = "ssh" }),
    ("a\nb", true, { ($0.edition, $0.stopOnError) = (nil, true) }),
    ("a\nb", false, { $0.edition = nil }), ("a\nb", false, { $0.stopOnError = false }),
    ("\na; b\n \t\n", true, { _ in }), ("/bin/a 'b; c'\n", false, { _ in }),
    ("#!/bin/sh\na\nb", false, { _ in }),
    ("a\nb", false, { $0.shell = "/usr/bin/fish" }), ("a\nb", false, { $0.launcher = "http" }),
  ]

  @Test(arguments: scripts)
  func severalStatementsForAPOSIXShellStopOnError(command: String, stops: Bool, change: Change) {
    var (job, lease) = (Job(steps: [FlowStep(name: "s", command: command)], edition: 2027), Lease())
    job.defaultsVersion = Job.currentDefaults
    change(&job)
    lease.describeProcess(of: job.running(step: "s"))
    #expect(lease.launch?.command == (stops ? "set -e; " : "") + command)
  }

  @Test(arguments: [("a; b", ""), ("a | b", ""), ("a | b\nc", "set -e; ")])
  func version12StopsOnlyACommandOfSeveralLines(command: String, prefix: String) {
    var lease = Lease()
    lease.describeProcess(of: Job(command: command, edition: 2027))
    #expect(lease.launch?.command == prefix + command)
  }

  @Test(arguments: ["", "/bin/dash", "/bin/bash"])
  func aPipelineKeepsItsLineNumbers(shell: String) throws {
    let text = Job(command: "a | b\nc", shell: shell).commandThatStopsOnError
    #expect(text.contains("pipefail") && text.split(separator: "\n").map(\.first).last == "c")
    #expect(text.count { $0 == "\n" } == 1)
  }

  @Test func commandAndHandlerReplaceEachOther() throws {
    var node = SingleNode()
    #expect(
      node.job("a") { $0.command = "x" } == .refused(.exclusive("job.command", other: "handler")))
    #expect(try deploy(#""handler":"a.sh""#, &node).timeouts?.attempt == .minutes(5))
    var job = try deploy(#""command":"x""#, &node)
    #expect(job.handler.isEmpty && job.timeouts == nil && job.retry?.retries == 0)
    node.send(
      .updateJob, UpdateJobRequest(job: Job(name: "a", handler: "b.sh"), updateMask: ["handler"]))
    job = try deploy(#""command":"x","priority":1"#, &node)
    #expect(job.handler == "b.sh" && job.command.isEmpty)
    job = try deploy(#""command":"y""#, &node)
    #expect(job.handler.isEmpty && job.command == "y")
  }

  @Test func manifestHasEveryKey() throws {
    var node = SingleNode()
    let job = try deploy(
      """
      "command":"x","shell":"/s","input":"i","environment":{"B":"2","A":"1"},"directory":"/d","user":"u",
      "waitForBackground":true,"schedule":"@reboot","isolation":"sandbox","writablePaths":["/w"],
      "masking":{"defaults":false,"rules":["r"]},"notify":{"to":["a@b.org"],"on":["did-not-start"]},
      "secrets":[{"name":"db/a"},{"name":"b","descriptor":5}],"placement":{"required":"host = h"}
      """, &node)
    let launch = Launch(
      command: "x", shell: "/s", input: "i", environment: [Label("A", "1"), Label("B", "2")],
      directory: "/d",
      user: "u", waitForBackground: true, isolation: .sandbox, writablePaths: ["/w"])
    #expect(job.launch == launch && job.atBoot && job.placement?.required == "host = h")
    #expect(job.masking == MaskingPolicy(defaults: false, rules: ["r"]))
    #expect(job.notify?.on == [.didNotStart] && job.secrets.map(\.text) == ["db/a", "b=fd:5"])
    let plain = try deploy(#""command":"x""#, &node)
    #expect(plain.launch == Launch(command: "x") && plain.masking == nil && !plain.atBoot)
  }

  @Test(arguments: [
    (#""input":"a\u0000""#, "input"), (#""environment":{"":"1"}"#, "environment"),
    (#""handler":"a.sh""#, "command"), (#""writablePaths":[1]"#, "writablePaths/0"),
    (#""secrets":[{"name":"a","file":"F","descriptor":5}]"#, "secrets/0/descriptor"),
    (#""keepBackground":true,"waitForBackground":true"#, "keepBackground"),
    (#""reuse":true"#, "reuse"),
    (#""notify":{"on":["never"]}"#, "notify/on"), (#""placement":{"required":"("}"#, "placement"),
  ])
  func mistakeOfAManifestIsReportedOnce(keys: String, place: String) {
    let found = ManifestCheck(manifest(#""command":"x","# + keys)).refusals.map(
      ManifestCheck.pointer)
    #expect(found == ["/capabilities/jobs/handlers/0/" + place])
  }

  @Test func contradictionsAreRefusedAlsoInAnUpdate() throws {
    var node = SingleNode()
    let job = try deploy(#""command":"x","keepBackground":true,"successExitCodes":[24]"#, &node)
    #expect(job.launch == Launch(command: "x", keepBackground: true, successExitCodes: [24]))
    let cases: [(Job, path: String, field: String)] = [
      (Job(waitForBackground: true), "wait_for_background", "keep_background"),
      (Job(isolation: .sandbox), "isolation", "keep_background"),
      (Job(handler: "a.sh"), "handler", "keep_background"),
      (
        Job(retry: RetryPolicy(finalExitCodes: [24])), "retry.final_exit_codes",
        "success_exit_codes"
      ),
      (Job(successExitCodes: [0]), "success_exit_codes", "success_exit_codes"),
    ]
    for (var change, path, field) in cases {
      change.name = "a"
      let outcome = node.send(.updateJob, UpdateJobRequest(job: change, updateMask: [path]))
      #expect(outcome.failure?.violations.first?.field == "job." + field)
    }
  }

  @Test func badValuesAreRefusedByTheirField() {
    func secrets(_ texts: String...) -> Change {
      { $0.secrets = texts.compactMap(SecretReference.init(text:)) }
    }
    let cases: [(String, Change)] = [
      ("command", { $0.command += "x" }), ("command", { $0.command = " \n" }),
      ("shell", { $0.shell = "bash" }),
      ("directory", { $0.directory = "~" }), ("user", { $0.user = "*" }),
      ("environment", { $0.environment = [Label("CARILLON_JOB", "")] }),
      ("environment", { $0.environment = [Label("A=B", "")] }),
      ("environment", { $0.environment = [Label("A", $0.command)] }),
      ("isolation", { $0.isolation = .unrecognized(7) }),
      ("writable_paths", { $0.writablePaths = ["/a/../b"] }),
      ("writable_paths", { $0.writablePaths = ["//"] }),
      ("secrets", secrets("../a")), ("secrets", secrets("a=TAKEN")),
      ("secrets", secrets("a=V", "b=file:V")),
      ("secrets", secrets("a=fd:5", "b=fd:5")), ("secrets", secrets("a", "a/b")),
      ("secrets", secrets("a=CARILLON_X")), ("secrets.descriptor", secrets("a=fd:4")),
    ]
    var node = SingleNode()
    let good = Job(
      name: "a", command: String(repeating: "x", count: 64 << 10), environment: [Label("TAKEN", "")]
    )
    for (field, change) in cases {
      var job = good
      change(&job)
      #expect(
        node.send(.createJob, CreateJobRequest(job: job)).failure?.violations.first?.field == "job."
          + field)
    }
    #expect(node.send(.createJob, CreateJobRequest(job: good)).isSuccess)
  }
}
