import Certificates
import Messages
import Node
import NodeTestKit
import StateMachine
import Testing
import Units

@testable import Services

@Suite struct FindingsTests {
  /// A healthy cluster of three voters, as seen from n1.
  static var healthy: Facts {
    var facts = Facts(name: "n1", now: Instant(seconds: 1_000_000))
    facts.members = ["n1", "n2", "n3"].map {
      Facts.Member(
        name: $0, report: Facts.Report(release: "1.0", applied: 50_000, committed: 50_000))
    }
    facts.leader = "n2"
    (facts.machineVersion, facts.knownVersion, facts.zones) = (7, 7, "2025b")
    facts.workers = [
      Facts.Worker(
        name: "n1",
        isolation: [
          "the node's files hidden by mount namespace",
          "memory of the attempt by control group", "processes of the attempt by control group",
        ]),
      Facts.Worker(name: "python", isolation: []),
    ]
    let own = CertificateInUse(
      .node, subject: "CN=n1", start: facts.now - .hours(300 * 24), end: facts.now + .hours(90 * 24)
    )
    facts.certificate = Facts.Certificate(inUse: [own], acceptsPlaintext: false)
    facts.space = Facts.Space(free: .gibibytes(9), lowMark: .gibibytes(1))
    var host = HostFacts()
    host.syncs = [.milliseconds(1), .milliseconds(900), .milliseconds(2)]
    (host.openFiles, host.fileLimit, host.zones) = (100, 65_536, "2025b")
    facts.host = host
    return facts
  }

  /// Changes the healthy facts, and expects exactly these findings to be warnings or bad.
  private func expect(
    _ expected: [String], saying words: String = "",
    sourceLocation: SourceLocation = #_sourceLocation,
    _ change: (inout Facts) -> Void
  ) {
    var facts = FindingsTests.healthy
    change(&facts)
    let found = Findings(facts: facts).all.filter { $0.verdict != .good }
    #expect(
      found.map { "\($0.node)/\($0.check) \($0.verdict)" } == expected,
      sourceLocation: sourceLocation)
    #expect(found.allSatisfy { !$0.remedy.isEmpty }, sourceLocation: sourceLocation)
    let text = found.map { "\($0.finding) \($0.remedy)" }.joined()
    #expect(words.isEmpty || text.contains(words), "\(text)", sourceLocation: sourceLocation)
  }

  @Test func advisesASandboxForTheNodesSlots() {
    expect(["/isolation warning"], saying: "--workers 0") { $0.workers[0].isolation.removeFirst() }
    var facts = FindingsTests.healthy
    facts.workers[0].isolation.append("sandbox by namespaces and Landlock")
    #expect(Findings(facts: facts).isolation?.text.hasSuffix("--worker-isolation sandbox") == true)
    facts.workers[0].isolation.append("sandbox for every job")
    #expect(Findings(facts: facts).isolation?.text.hasPrefix("every handler") == true)
    facts.workers[0].name = "separate"
    #expect(Findings(facts: facts).isolation == nil)
  }

  @Test func healthyClusterPassesEveryCheck() {
    expect([]) { _ in }
    #expect(
      Set(Findings(facts: FindingsTests.healthy).all.map(\.check)) == [
        "quorum", "version", "cgroups", "isolation", "member", "clock", "lag", "sync", "disk",
        "files",
        "certificate",
        "zones", "progress",
      ])
  }

  @Test(
    arguments: [
      ("", true, nil, "warning"), ("", false, nil, "bad"), ("", false, 7, nil),
      ("", true, 9, "warning"),
      ("/mnt", true, nil, "bad"), ("/mnt", true, 1, nil), ("/mnt", true, 3, "bad"),
    ] as [(String, Bool, Int64?, String?)])
  func aRecentBackupMustExistAwayFromTheNodes(
    destination: String, takesBackups: Bool, days: Int64?, verdict: String?
  ) {
    expect(verdict.map { ["/backup \($0)"] } ?? []) { facts in
      (facts.backups.destination, facts.takesBackups) = (destination, takesBackups)
      facts.lastBackup = days.map { facts.now - .hours(24 * $0) } ?? .epoch
    }
  }

  @Test func anUpgradeClosesAClusterOnlyIfThatLocksNoMachineOut() {
    func obstacle(_ workers: [String] = [], _ change: (inout Facts.Member) -> Void = { _ in })
      -> String?
    {
      var members = FindingsTests.healthy.members
      change(&members[1])
      return UpgradeGate.obstacle(toClosing: members, workers)?.text
    }
    #expect(obstacle() == nil)
    #expect(obstacle(["db1"])?.hasSuffix("no credentials: db1") == true)
    #expect(obstacle { $0.report = nil }?.hasSuffix("do not respond: n2") == true)
    #expect(obstacle { $0.report?.isInsecure = true }?.hasSuffix("--insecure: n2") == true)
    for (address, isSafe) in [("127.0.0.1:1", true), ("10.0.0.1:1", false)] {
      let found = obstacle {
        $0.address = address
        $0.report?.acceptsPlaintext = true
      }
      #expect((found == nil) == isSafe)
    }
  }

  @Test func trialsOfTheNodesOwnWorker() {
    expect(["n1/trial bad"], saying: "no shell") { $0.trial.failure = "no shell" }
    expect(["n1/trial warning"], saying: "sandbox (hung)") {
      $0.trial.timedOut = ["sandbox (hung)"]
    }
  }

  @Test func operatorsAreNotifiedOfProblemsButNotOfAdvice() {
    var facts = FindingsTests.healthy
    func reported() -> [String] { SelfCheck.problems(in: Findings(facts: facts).all).map(\.key) }
    (facts.alerting, facts.certificate.acceptsPlaintext) = (Facts.Alerting(), true)
    facts.workers[0].isolation = ["nothing"]
    facts.host?.fileLimit = 1_024
    facts.host?.syncs = [.milliseconds(21)]
    #expect(Findings(facts: facts).all.count { $0.verdict == .warning } == 7)
    #expect(reported().isEmpty)
    facts.certificate.inUse[0].end = facts.now + .hours(720)
    facts.members[2].report = nil
    #expect(reported() == ["member/n3", "certificate/n1"])
  }

  @Test func quorum() {
    expect(["/quorum warning"], saying: "n3 impaired") { $0.members[2].isDiskFull = true }
    expect(["/quorum warning", "n3/member bad"], saying: "bring n3 back online") {
      $0.members[2].report = nil
    }
    expect(["/quorum warning", "n3/member bad"], saying: "receives no messages") {
      $0.members[2].isSilent = true
    }
    expect(["/quorum bad", "n2/member bad", "n3/member bad"], saying: "writes need 2") {
      for index in 1...2 { $0.members[index].report = nil }
    }
    expect(["n4/member bad"]) { $0.members.append(Facts.Member(name: "n4", isVoter: false)) }
    expect(["/quorum bad"], saying: "no leader") { $0.leader = nil }
    expect(["/quorum bad"], saying: "cluster check") { $0.isDisputed = true }
    expect(["/quorum warning"], saying: "third voter") { $0.members.removeLast() }
    expect([]) { $0.members.removeLast(2) }
    expect(["n1/quorum bad"], saying: "not joined a cluster") { $0.members = [] }
  }

  @Test func learnerThatIsCutOffReportsNoLostQuorum() {
    expect(["n1/quorum warning", "n2/member bad", "n3/member bad"], saying: "cannot confirm") {
      $0.members[0].isVoter = false
      for index in 1...2 { $0.members[index].report = nil }
    }
    // A new learner's configuration does not contain the learner itself yet.
    expect(["n1/quorum warning", "n2/member bad"], saying: "cannot confirm") {
      $0.members = [Facts.Member(name: "n2")]
    }
  }

  @Test func lateEntriesAreNotBlamedOnAnUnobservedCause() {
    expect(["/quorum warning", "n3/progress bad"], saying: "the cause is unknown") {
      $0.members[2].impairment = .replication
    }
  }

  @Test func impairedVotersAndStallsFailTheProgressCheck() {
    expect(["/quorum warning", "n3/progress bad"], saying: "check the disk of n3") {
      $0.members[2].impairment = .stateRead
    }
    expect(["/quorum warning", "n3/progress bad"], saying: "if n3 is catching up, wait") {
      $0.members[2].impairment = .stateWrite
    }
    expect(["/quorum bad", "n1/progress bad"], saying: "n1 cannot sync") {
      $0.members.removeLast(2)
      ($0.leader, $0.members[0].impairment) = ("n1", .logSync)
    }
    expect(["/quorum bad", "/progress bad"], saying: "n2 has completed no write for 9s") {
      $0.leaderStatus = ClusterStatus(leader: "n2", stallDuration: .seconds(9))
    }
  }

  @Test func clocks() {
    expect([]) { $0.members[2].report?.clockOffset = .milliseconds(100) }
    expect(["n3/clock warning"], saying: "101 ms ahead") {
      $0.members[2].report?.clockOffset = .milliseconds(101)
    }
    expect(["n3/clock bad"], saying: "2.0 s behind") {
      $0.members[2].report?.clockOffset = .seconds(-2)
    }
    // The measuring node is the one with the wrong clock.
    expect(["n1/clock bad"], saying: "behind") {
      for index in 1...2 { $0.members[index].report?.clockOffset = .seconds(2) }
    }
    // A slow response is not mistaken for a wrong clock.
    expect([]) {
      $0.members[2].report?.clockOffset = .milliseconds(900)
      $0.members[2].report?.clockError = .milliseconds(900)
    }
  }

  @Test func lagAndVersions() {
    expect([]) { $0.members[0].report?.applied = 49_000 }
    expect(["n1/lag warning"], saying: "1001 log entries") {
      $0.members[0].report?.applied = 48_999
    }
    expect(["n1/lag bad"]) { $0.members[0].report?.applied = 0 }
    expect(["/quorum warning", "n1/lag warning"], saying: "40% of a snapshot") {
      $0.members[0].report?.applied = 0
      $0.members[0].snapshotPercent = 40
    }
    expect(["/version warning"], saying: "0.9 on n3; 1.0 on n1, n2") {
      $0.members[2].report?.release = "0.9"
    }
    expect(["/version warning"], saying: "is at machine version 6") { $0.machineVersion = 6 }
  }

  @Test func machine() {
    expect(["n1/sync warning"]) { $0.host?.syncs = [.milliseconds(21)] }
    expect(["n1/sync warning"]) { $0.host?.syncs = [.milliseconds(1_500)] }
    expect(["n1/sync bad"], saying: "Input/output") { $0.host?.syncError = "Input/output error" }
    expect(["n1/sync bad"], saying: "did not finish") { $0.host = nil }
    expect(["n1/disk warning"]) { $0.space.free = .mebibytes(2_047) }
    expect(["n1/disk bad"]) { $0.space.level = .low }
    expect(["n1/disk bad"]) { $0.space.level = .critical }
    expect(["n1/files warning"], saying: "leaves only 640") { $0.host?.fileLimit = 1_024 }
    expect(["n1/files bad"]) { $0.host?.openFiles = 60_000 }
    expect(["n1/zones warning"], saying: "upgrade tzdata on the host") { $0.host?.zones = "2024a" }
    expect(["n1/zones warning"], saying: "zones update") { $0.host?.zones = "2026a" }
    expect(["n1/zones warning"], saying: "install tzdata") { $0.host?.zones = nil }
    expect(["n1/zones warning"], saying: "UTC only") { $0.zones = nil }
    expect(["/cgroups warning"], saying: "on n1:") { $0.workers[0].isolation.removeLast() }
  }

  @Test func certificates() {
    let now = FindingsTests.healthy.now
    expect(["n1/certificate warning"], saying: "in 30 days") {
      $0.certificate.inUse[0].end = now + .hours(720)
    }
    expect(["n1/certificate bad"], saying: "cert import") {
      $0.certificate.inUse[0].end = now + .hours(168)
    }
    expect(["n1/certificate bad"], saying: "expired on") { $0.certificate.inUse[0].end = now }
    expect(["n1/certificate warning"], saying: "no key") { $0.certificate.problem = "no key" }
    expect(["n1/certificate warning"], saying: "chmod") { $0.certificate.warnings = ["chmod"] }
    expect(["n1/certificate warning"]) { $0.certificate.acceptsPlaintext = true }
    expect([]) { $0.certificate = Facts.Certificate() }
    expect(["n1/certificate warning"]) { $0.certificate = Facts.Certificate(isLoopback: false) }
  }

  @Test(arguments: CertificateInUse.Use.allCases.filter { $0 != .node })
  func everyCertificateOfAPathCounts(use: CertificateInUse.Use) {
    let now = FindingsTests.healthy.now
    var other = CertificateInUse(
      use, subject: "CN=other", start: now - .hours(9_000), end: now + .hours(48))
    expect(["n1/certificate bad"], saying: "'CN=other' expires in 2 days") {
      $0.certificate.inUse.insert(other, at: 0)
    }
    // A short-lived certificate that was just issued is fine, but must not hide one that expires
    // later and is near the end of its own validity period.
    let short = CertificateInUse(use, subject: "CN=short", start: now, end: now + .hours(48))
    expect([]) { $0.certificate.inUse.insert(short, at: 0) }
    other.end = now + .hours(100)
    expect(["n1/certificate bad"], saying: "'CN=other' expires in 4 days") {
      $0.certificate.inUse.insert(contentsOf: [short, other], at: 0)
    }
  }

  @Test func consoleCountsAtANodeWithoutCertificates() {
    let now = FindingsTests.healthy.now
    let web = CertificateInUse(.console, subject: "CN=web", start: now - .hours(9), end: now)
    expect(["n1/certificate bad"], saying: "the console's certificate 'CN=web' expired on") {
      $0.certificate = Facts.Certificate(inUse: [web])
    }
  }
}

@Suite struct LogLevelRequestTests {
  @Test(
    arguments: [
      ("debug", "", nil, "4 parts for 3600s"), ("trace", "worker", 5, "1 parts for 5s"),
      ("", "", nil, "level: unknown value '': use one of trace, debug, info"),
      (
        "debug", "raft", nil,
        "label: unknown value 'raft': use one of node, worker, gateway, daemon"
      ),
      ("debug", "", -1, "expires_after: invalid duration"),
      ("debug", "", 604_801, "expires_after: invalid duration"),
    ] as [(String, String, Int64?, String)])
  func everyChangeIsBounded(_ level: String, _ label: String, _ seconds: Int64?, _ expected: String)
  {
    let request = SetLogLevelRequest(
      level: level, label: label, expiresAfter: seconds.map { .seconds($0) })
    do throws(Failure) {
      let change = try LogLevelChanges.change(request)
      #expect("\(change.parts.count) parts for \(change.span)" == expected)
    } catch { #expect(error.message.hasPrefix(expected)) }
  }
}
