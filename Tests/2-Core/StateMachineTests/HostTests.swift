import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct HostTests {
  @Test func hostStaysListedHoweverItLeftUntilItReturns() throws {
    var node = SingleNode()
    _ = node.job("long") { $0.timeouts = Timeouts(withoutContact: .hours(1)) }
    _ = node.enqueue("long")
    let silent = node.join("c")
    #expect(node.placeAll() == ["long@c"])
    let (stopped, dead) = (node.join("a"), node.join("b"))
    node.join("d")
    node.disconnect(stopped)
    let left = node.clock
    node.declareLost(dead)
    node.declareLost(silent)
    try node.continueReloaded()
    #expect(
      node.listedHosts() == ["a AWAY DISCONNECTED", "b AWAY LOST", "c AWAY SILENT", "d ONLINE"])
    #expect(node.listedHosts(where: "state = ONLINE") == ["d ONLINE"])
    #expect(node.machine.absentHosts.count == 3)
    let host = try #require(node.query(.getHost, GetHostRequest(host: "a")).message(Host.self))
    #expect(host.awayTime == left && host.workers == ["on-a"] && host.expireTime == nil)

    node.join("a")
    node.send(.endSilence, Empty(), session: silent)
    #expect(node.listedHosts(where: "state = AWAY") == ["b AWAY LOST"])
  }

  @Test func hostIsOnlineWhileAnyOfItsWorkersIs() {
    var node = SingleNode()
    let (first, second) = (node.join("a"), node.join("a"))
    node.declareLost(first)
    #expect(node.listedHosts() == ["a ONLINE"])
    node.disconnect(second)
    #expect(node.listedHosts() == ["a AWAY DISCONNECTED"])
  }

  @Test func shortLivedHostsLeaveTheListByThemselves() throws {
    var node = SingleNode()
    let old = node.join("old", isNamed: false)
    node.tick(after: .hours(30 * 24))
    let others = [
      node.join("named"), node.join("pod", isNamed: false),
      node.worker(on: "library", ["host": "library"]),
      node.worker(on: "marked", ["ephemeral": "true"]) { $0.capabilities?.bootId = "first" },
    ]
    #expect(node.listedHosts().count == 5)
    for session in others + [old] { node.declareLost(session) }
    #expect(node.listedHosts() == ["named AWAY LOST", "old AWAY LOST", "pod AWAY LOST"])
    try node.continueReloaded()
    #expect(node.machine.needsTick(at: node.clock + .hours(1)))
    node.tick(after: .hours(1))
    #expect(node.listedHosts() == ["named AWAY LOST", "old AWAY LOST"])
    node.tick(after: .hours(7 * 24))
    #expect(node.listedHosts() == ["named AWAY LOST"])
    #expect(node.machine.hosts.soonestExpiry == nil)
    try node.expectSameAfterRestart()
  }

  @Test func fullTableDropsShortLivedHostsBeforeNamedOnes() {
    var (table, output) = (HostTable(), ApplyOutput(wantsAnswers: false))
    for number in 0...HostTable.maxHosts {
      var record = HostRecord()
      record.seen = Instant(seconds: Int64(number))
      record.listing = .init(name: "\(number)", joined: .epoch, isPermanent: number == 0)
      table.put(record, named: "\(number)", &output)
    }
    #expect(table.records.count == HostTable.maxHosts && table["0"] != nil && table["1"] == nil)
  }

  @Test func pagesFollowTheOrderOfNames() throws {
    var node = SingleNode()
    for name in ["e", "b", "d", "a", "c"] { node.join(name) }
    var (request, names) = (ListHostsRequest(pageSize: 2), [String]())
    repeat {
      let page = try #require(node.query(.listHosts, request).message(ListHostsResponse.self))
      #expect(page.counts.map(\.count) == [5, 0])
      names += page.hosts.map(\.name)
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty && names.count < 9
    #expect(names == ["a", "b", "c", "d", "e"])
  }

  @Test func forgottenHostIsLeftOutOfFleetRunsAndKeepsItsBoots() throws {
    var node = SingleNode()
    _ = node.job("fleet") { $0.target = Target(mode: .all) }
    _ = node.job("boot") { ($0.atBoot, $0.placement) = (true, Placement(required: "host = a")) }
    node.disconnect(node.join("a"))
    let session = node.join("a", boot: "second")
    node.join("b")
    #expect(try node.runRound() == ["boot"])
    #expect(node.forget("a").hostRule == .hostOnline)
    node.declareLost(session)
    let answer = try #require(node.forget("a").message(ForgetHostResponse.self))
    #expect(answer.warnings.first?.contains(": boot.") == true)
    #expect(node.listedHosts() == ["b ONLINE"] && node.forget("a").reason == .notFound)

    let run = node.enqueue("fleet")
    #expect(try node.runRound() == ["b"])
    #expect(node.flowTop(run).state == .completed)
    node.join("a", boot: "second")
    #expect(node.listedHosts() == ["a ONLINE", "b ONLINE"] && node.placeAll() == [])
    node.join("a", boot: "third")
    #expect(node.placeAll() == ["boot@a"])
  }

  @Test func aFleetRunStopsWaitingForAHostThatIsForgotten() throws {
    var node = SingleNode()
    _ = node.job("fleet") { $0.target = Target(mode: .all) }
    node.declareLost(node.join("a"))
    node.join("b")
    let run = node.enqueue("fleet")
    #expect(try node.runRound() == ["b"] && node.forget("a").isSuccess)
    node.tick(after: .seconds(10))
    try node.settleFlows()
    #expect(node.flowTop(run).state == .failed)
  }

  @Test(arguments: ["drained", "lost"], [(nil, 6), (.minutes(10), 1)] as [(TimeSpan?, Int)])
  func aHostThatIsAwayDoesNotKeepTheOthersFromTheirScheduledRuns(
    way: String, wait: (limit: TimeSpan?, runs: Int)
  ) throws {
    var node = SingleNode()
    _ = node.job("fleet") {
      ($0.target, $0.schedule) = (Target(mode: .all, waitForHost: wait.limit), "* * * * *")
    }
    let session = node.join("a")
    node.join("b")
    if way == "lost" { node.declareLost(session) }
    if way == "drained" { #expect(node.send(.drainHost, DrainHostRequest(host: "a")).isSuccess) }
    var hosts: [String] = []
    for _ in 0..<6 {
      node.fireSchedule()
      hosts += try node.runRound()
      for _ in 0..<58 { node.tick(after: .seconds(1)) }
    }
    #expect(hosts == Array(repeating: "b", count: wait.runs))
  }

  @Test(arguments: [("drained", "clusterctl host resume a"), ("lost", "execution cancel")])
  func aFleetRunThatWaitsForAHostIsNotAdvisedToMoveItsJob(way: String, advice: String) throws {
    var node = SingleNode()
    _ = node.job("fleet") { $0.target = Target(mode: .all) }
    let session = node.join("a")
    node.join("b")
    if way == "lost" { node.declareLost(session) }
    if way == "drained" { #expect(node.send(.drainHost, DrainHostRequest(host: "a")).isSuccess) }
    _ = node.enqueue("fleet")
    #expect(try node.runRound() == ["b"])
    node.tick(after: .seconds(30))
    let health = try #require(node.shownJob("fleet")?.health)
    #expect(health.nextCommand == "clusterctl host get a" && health.nextStep.contains(advice))
  }

  @Test func hostNamesOnlyTheJobsThatTheCallerSees() {
    var node = SingleNode.withTwoTeams()
    for name in ["ours", "theirs"] {
      let job = Job(name: name, placement: Placement(required: "host = a OR host = b"))
      node.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["placement"]))
    }
    node.join("a")
    node.grant("vic", .operator, Binding(modules: ["ours"]))
    for (principal, jobs) in [("ann", ["ours", "theirs"]), ("vic", ["ours"])] {
      #expect(
        node.query(.getHost, GetHostRequest(host: "a"), by: principal).message(Host.self)?.jobs
          == jobs)
    }
    #expect(
      node.send(.forgetHost, ForgetHostRequest(host: "a"), principal: "vic").reason
        == .permissionDenied)
  }

  @Test func executionsAreFoundByTheHostAndWorkerOfTheirLastAttempt() throws {
    var node = SingleNode()
    _ = node.job("a")
    let workers = [node.join("x"), node.join("y")]
    var ids: [[String]] = [[], []]
    for round in 0..<6 {
      _ = node.enqueue("a")
      let grant = try #require(node.dispatch([workers[round % 2]]).first)
      ids[round % 2].insert(grant.execution.text, at: 0)
      if round < 4 { node.complete(grant) }
    }
    let waiting = node.enqueue("a")?.text ?? ""
    try node.continueReloaded()
    #expect(node.executionIDs(where: "host = x") == ids[0])
    #expect(node.executionIDs(where: #"worker = "on-y""#) == ids[1])
    #expect(node.executionIDs(where: "host = y AND state = RUNNING") == [ids[1][0]])
    #expect(node.executionIDs(where: "host = x OR host = y")?.count == 6)
    #expect(node.executionIDs(where: "host != x") == [waiting] + ids[1])
    #expect(ids[0].map { node.storedExecution($0).workerHost } == ["x", "x", "x"])
    #expect(node.records(.byLabel).count == 4)
    node.deleteEnded(ids[0][2])
    #expect(node.records(.byLabel).count == 3)
  }

  @Test func searchByHostDoesNotReadTheExecutionsOfOtherHosts() throws {
    var node = SingleNode()
    _ = node.job("a")
    let (rare, busy) = (node.join("rare"), node.join("busy"))
    for session in [rare, rare] + Array(repeating: busy, count: 30) {
      _ = node.enqueue("a")
      for grant in node.dispatch([session]) { node.complete(grant) }
    }
    var step = node.machine.begin(
      Query(.listExecutions, ListExecutionsRequest(filter: "host = rare").encoded()))
    var records = 0
    while case .read(let reads, let run) = step {
      let found = reads.map(node.read)
      records += found.joined().count
      step = run.resume(found)
    }
    #expect(node.executionIDs(where: "host = rare")?.count == 2 && records < 15)
  }
}
