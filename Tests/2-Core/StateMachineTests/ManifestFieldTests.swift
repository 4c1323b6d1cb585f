import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// A manifest reaches the fields that the API has, and a deploy merges each of them.
@Suite struct ManifestFieldTests {
  private static let everything = #"""
    ,"labels":{"team":"db","env":"prod"},"startWithin":"10m","withoutContact":"2h","retries":0,
    "retry":{"backoff":"fixed","delay":"5s","maxDelay":"1m","jitterPercent":7,"onLost":"fail"},
    "resources":{"memoryBytes":1000000,"strict":true},"timezone":"Europe/Berlin",
    "retention":{"keepLast":2,"failed":{"age":"720h","count":50}},
    "schedules":[{"cron":"0 2 * * *","overlap":"buffer-one","jitter":"30s","payload":{"a":1}},
      {"name":"hourly","every":"1h","anchorTime":"2027-01-01T00:30:00Z","timezone":"UTC",
       "contentType":"text/plain","payload":"go","enabled":false}]
    """#

  @discardableResult
  private func deploy(_ node: inout SingleNode, _ keys: String) -> [ApplyModuleResponse.Change] {
    DeployTests.deploy(&node, "1", DeployTests.handler("a", keys))
  }

  private func update(_ node: inout SingleNode, _ mask: String, _ change: (inout Job) -> Void) {
    var job = Job(name: "a")
    change(&job)
    #expect(node.send(.updateJob, UpdateJobRequest(job: job, updateMask: [mask])).isSuccess)
  }

  private func backoff(_ node: SingleNode) throws -> Backoff {
    let slot = try #require(node.machine.jobs.slot(named: "a"))
    return node.machine.jobs[version: node.machine.jobs[job: slot].current].definition.backoff
  }

  @Test func manifestSetsPoliciesAndSchedules() throws {
    var node = SingleNode()
    deploy(&node, Self.everything)
    let job = try #require(DeployTests.job(node, "a"))
    #expect(job.labels == [Label("env", "prod"), Label("team", "db")])
    #expect(job.timeouts?.startWithin == .minutes(10) && job.timeouts?.withoutContact == .hours(2))
    #expect(
      job.retry
        == RetryPolicy(
          retries: 0, backoff: .fixed, delay: .seconds(5), maxDelay: .minutes(1), jitterPercent: 7,
          onLost: .fail))
    #expect(job.resources == ResourceLimits(memoryBytes: 1_000_000, strict: true))
    #expect(job.retention == Retention(failed: .init(age: .hours(720), count: 50), keepLast: 2))
    #expect(job.schedule == "0 2 * * *" && job.zone == "Europe/Berlin")
    let schedules = DeployTests.schedules(node, "a").sorted { $0.name < $1.name }
    try #require(schedules.map(\.name) == ["default", "hourly"])
    #expect(schedules[0].overlap == .bufferOne && schedules[0].payload == Bytes(#"{"a":1}"#.utf8))
    #expect(schedules[1].payload == Bytes("go".utf8) && schedules[1].enabled == false)
    let anchor = Instant(rfc3339: "2027-01-01T00:30:00Z")
    #expect(schedules[1].timing == .interval(Interval(every: 1, unit: .hour, anchorTime: anchor)))
    try node.expectSameAfterRestart()
    let again = DeployTests.deploy(&node, "2", DeployTests.handler("a", Self.everything))
    #expect(again.allSatisfy { $0.change == "unchanged" && $0.keptFields.isEmpty }, "\(again)")
    // A job that is left out keeps its declaration for its return.
    _ = DeployTests.deploy(&node, "3", DeployTests.handler("b"))
    try node.expectSameAfterRestart()
  }

  @Test func deployKeepsEachValueThatOnlyAnOperatorChanged() throws {
    var node = SingleNode()
    deploy(&node, #","retry":{"delay":"5s"},"resources":{"processes":9}"#)
    update(&node, "retry.max_delay") { $0.retry = RetryPolicy(maxDelay: .seconds(9)) }
    update(&node, "resources.open_files") { $0.resources = ResourceLimits(openFiles: 7) }
    let changes = deploy(&node, #","retry":{"delay":"6s"},"resources":{"processes":8}"#)
    #expect(changes.map(\.changedFields) == [["retry", "resources"]])
    #expect(changes.map(\.keptFields) == [["retry", "resources"]])
    let merged = try backoff(node)
    #expect((merged.initial, merged.cap, merged.jitterPercent) == (.seconds(6), .seconds(9), 20))
    #expect(DeployTests.job(node, "a")?.resources == ResourceLimits(processes: 8, openFiles: 7))
  }

  @Test func jitterIsOffOnlyIfSomebodySaysSo() throws {
    var node = SingleNode()
    deploy(&node, #","retry":{"jitterPercent":0}"#)
    #expect(try backoff(node).jitterPercent == 0)
    deploy(&node, #","retry":{"onLost":"fail"}"#)
    #expect(try backoff(node).jitterPercent == 20)
    update(&node, "retry.delay") { $0.retry = RetryPolicy(delay: .seconds(3)) }
    #expect(try backoff(node).jitterPercent == 20)
    update(&node, "retry.jitter_percent") { _ in }
    #expect(try backoff(node).jitterPercent == 0)
  }

  @Test func deployChangesAndDeletesOnlyItsOwnSchedules() throws {
    var node = SingleNode()
    deploy(&node, #","schedules":[{"name":"x","cron":"@daily"},{"name":"y","cron":"@daily"}]"#)
    let own = Schedule(name: "own", job: "a", timing: .cron("@hourly"))
    node.send(.createSchedule, CreateScheduleRequest(schedule: own))
    let edit = Schedule(name: "x", job: "a", overlap: .allow)
    node.send(.updateSchedule, UpdateScheduleRequest(schedule: edit, updateMask: ["overlap"]))
    let changes = deploy(&node, #","schedules":[{"name":"x","cron":"@weekly"}]"#)
    let changed = try #require(DeployTests.change(changes, "schedule", "a/x"))
    #expect(changed.changedFields == ["cron"] && changed.keptFields == ["overlap"])
    #expect(DeployTests.change(changes, "schedule", "a/y")?.change == "deleted")
    let schedules = DeployTests.schedules(node, "a").sorted { $0.name < $1.name }
    #expect(schedules.map(\.name) == ["own", "x"])
    #expect(schedules.last?.timing == .cron("@weekly") && schedules.last?.overlap == .allow)
  }

  @Test func defaultScheduleMovesBetweenItsTwoForms() throws {
    var node = SingleNode()
    deploy(&node, #","schedule":"@daily""#)
    let id = DeployTests.schedules(node, "a").map(\.id)
    deploy(&node, #","schedules":[{"cron":"@daily","overlap":"allow"}]"#)
    #expect(DeployTests.schedules(node, "a").map(\.overlap) == [.allow])
    deploy(&node, #","schedule":"@daily""#)
    #expect(DeployTests.schedules(node, "a").map(\.overlap) == [.skip])
    #expect(DeployTests.schedules(node, "a").map(\.id) == id)
  }

  @Test func zoneWaitsForASchedule() throws {
    var node = SingleNode()
    _ = node.job("a") { $0.zone = "Asia/Tokyo" }
    #expect(DeployTests.job(node, "a")?.zone == "Asia/Tokyo")
    update(&node, "schedule") { $0.schedule = "@daily" }
    #expect(DeployTests.schedules(node, "a").map(\.zone) == ["Asia/Tokyo"])
    update(&node, "schedule") { _ in }
    let schedule = Schedule(job: "a", timing: .cron("@daily"))
    node.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    #expect(DeployTests.schedules(node, "a").map(\.zone) == ["Asia/Tokyo"])
  }

  @Test(arguments: [
    (#""retry":{"onLost":"never"}"#, "retry/onLost"),
    (#""resources":{"fileBytes":"0KiB"}"#, "resources/fileBytes"),
    (#""resources":{"fileBytes":"1KB"}"#, "resources/fileBytes"),
    (#""resources":{"fileBytes":"1025TiB"}"#, "resources/fileBytes"),
    (#""resources":{"fileBytes":"16777217TiB"}"#, "resources/fileBytes"),
    (#""labels":{"a":1}"#, "labels/a"),
    (#""schedules":[{"name":"x"}]"#, "schedules/0"),
    (#""schedules":[{"cron":"@daily","every":"1h"}]"#, "schedules/0/every"),
    (#""schedules":[{"every":"1 hour"}]"#, "schedules/0/every"),
    (#""schedules":[{"every":"0s"}]"#, "schedules/0/every"),
    (#""schedules":[{"at":"tomorrow"}]"#, "schedules/0/at"),
    (#""schedules":[{"cron":""}]"#, "schedules/0/cron"),
    (
      #""schedules":[{"cron":"@daily","anchorTime":"2027-01-01T00:00:00Z"}]"#,
      "schedules/0/anchorTime"
    ),
    (#""schedule":"@daily","schedules":[{"cron":"@daily"}]"#, "schedules/0/name"),
    (#""schedules":[{"cron":"@daily","contentType":"a/b","payload":{}}]"#, "schedules/0/payload"),
  ])
  func mistakeIsNamedWithItsPlace(_ keys: String, _ place: String) {
    let manifest = ModuleTests.manifest("1", handlers: DeployTests.handler("a", ",\(keys)"))
    let places = ManifestCheck(manifest).refusals.map { ManifestCheck.pointer($0) }
    #expect(places == ["/capabilities/jobs/handlers/0/\(place)"])
  }

  @Test func manifestCheckAcceptsEveryKey() {
    let manifest = ModuleTests.manifest("1", handlers: DeployTests.handler("a", Self.everything))
    #expect(ManifestCheck(manifest).refusals.isEmpty)
  }

  @Test func sizesHaveUnits() {
    var node = SingleNode()
    let keys = #","resources":{"fileBytes":"100KiB"}"#
    deploy(&node, keys)
    #expect(DeployTests.job(node, "a")?.resources?.fileBytes == 102_400)
  }
}
