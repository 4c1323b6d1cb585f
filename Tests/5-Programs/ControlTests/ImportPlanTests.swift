import ArgumentParser
import Messages
import Testing
import Units

@testable import Control

@Suite struct ImportPlanTests {
  private struct Hosts {
    var stored: [String: AddHostRequest] = [:]
    var warnings: [String] = []
    var vanished: [String] = []
    var joined: [String] = []

    /// Each host as its name, its source and its groups other than `all`.
    var summary: String {
      stored.values.map { host in
        let groups = host.labels.filter { $0.key.hasPrefix("group.") }.map { $0.key.dropFirst(6) }
        return "\(host.host)@\(host.source):" + (host.hasLeft ? "left" : "")
          + groups.filter { $0 != "all" || host.hasLeft }.joined(separator: ",")
      }.sorted().joined(separator: " ")
    }

    /// Imports words such as `HOST:GROUP,GROUP` and `HOST:GROUP:ADDRESS`, and flags.
    mutating func load(_ line: String) throws {
      let words = line.split(separator: " ").map(String.init)
      let command = try HostImport.parse(["-"] + words.filter { $0.hasPrefix("--") })
      var (variables, groups) = ([JSON.Member](), [String: [JSON]]())
      for word in words where !word.hasPrefix("--") {
        let parts = word.split(separator: ":").map(String.init)
        let address = parts.dropFirst(2).map { JSON.Member("ansible_host", .string($0)) }
        variables.append(.init(parts[0], .object(address)))
        for group in parts[1].split(separator: ",") {
          groups[String(group), default: []].append(.string(parts[0]))
        }
      }
      let meta = JSON.Member("_meta", .object([.init("hostvars", .object(variables))]))
      let tree = JSON.object(
        [meta] + groups.map { JSON.Member($0.key, .object([.init("hosts", .array($0.value))])) })
      let plan = try ImportPlan(
        AnsibleInventory(Bytes(tree.encoded.utf8), file: "-"), file: "dir/i.json",
        source: command.source,
        isComplete: command.prune || command.source != nil, flags: command.flags, stored: stored)
      (warnings, vanished) = (plan.warnings, plan.vanishedGroups(of: stored))
      joined = plan.joinedGroups(of: stored)
      for host in plan.hosts + plan.left { stored[host.host] = host }
    }
  }

  @Test func anotherFileWithTheSameNamesDoesNotTakeOverTheMachines() throws {
    var hosts = Hosts()
    try hosts.load("a:web:p1 b:db:p2 --source=production")
    #expect(throws: Problem.self) { try hosts.load("a:web:s1 b:db:s2") }
    try hosts.load("a:web:p1 b:db:p3")
    try hosts.load("a:web:p4 b:db:p5 --source=production")
  }

  @Test(arguments: ["deploy", "", "other"])
  func aHandAddedHostTakesNoAccountFromItsSource(user: String) throws {
    var hosts = Hosts()
    try hosts.load("a:web b:web c:web --with=user=deploy")
    hosts.stored["c"]?.labels = []
    hosts.stored["c"]?.connection?.options = [Label]().setting([Label("user", user)])
    try hosts.load("a:web b:web c:web")
    #expect(hosts.warnings.count == (user == "other" ? 1 : 0))
    try hosts.load("a:web b:web c:web d:web")
    let users = ["c", "d"].map { hosts.stored[$0]?.connection?.options["user"] }
    #expect(users == [user == "other" ? "other" : "deploy", "deploy"])
    guard user == "other" else { return }
    #expect(hosts.warnings.first?.contains("--label import.user=ACCOUNT") == true)
    hosts.stored["c"]?.labels = [Label("import.user", "other")]
    try hosts.load("a:web b:web c:web d:web")
    #expect(hosts.warnings == [] && hosts.stored["c"]?.labels["group.web"] == "true")
    #expect(hosts.stored["c"]?.connection?.options["user"] == "other")
  }

  @Test func anImportWarnsBeforeItRemovesTheUserOfAHandAddedHost() throws {
    var hosts = Hosts()
    try hosts.load("a:web b:web")
    hosts.stored["b"]?.labels = []
    hosts.stored["b"]?.connection?.options = [Label("user", "admin")]
    try hosts.load("a:web b:web")
    #expect(hosts.warnings.count == 1 && hosts.warnings[0].contains("--label import.user=admin"))
  }

  @Test func aSecondSourceNamesTheJobsThatGetItsHosts() throws {
    var hosts = Hosts()
    try hosts.load("a:web b:db --source=staging")
    try hosts.load("c:web --source=production")
    let jobs = [
      "wipe": "group.web = true", "safe": "import.source = staging AND group.web = true",
      "db": "group.db = true",
    ]
    .map { Job(name: $0.key, placement: Placement(required: $0.value)) }
    let warnings = ImportPlan.warnings(vanished: [], removed: [], joined: hosts.joined, jobs: jobs)
    #expect(warnings.count == 1 && warnings[0].contains("both: wipe;"))
    try hosts.load("c:web d:web --source=production")
    #expect(hosts.joined == [])
  }

  @Test(arguments: [
    // Hosts leave, return, and are renamed.
    ("a:web b:web; a:web", "a@i:web b@i:left", "b: left the source 'i'"),
    ("a:web b:web; a:web; a:web", "a@i:web b@i:left", "b: left the source 'i'"),
    ("a:web b:web; a:web; a:web b:db", "a@i:web b@i:db", ""),
    (
      "a:web:ip; b:web:ip", "a@i:left b@i:web",
      "a: left the source 'i', which now has that address as 'b'"
    ),
    ("a:web; --prune", "a@i:left", "a: left"),
    // A skipped host has not left.
    ("a:web b:web; a:web b:web:{{x}} --prune", "a@i:web b@i:web", ""),
    ("a:web b:web,db; a:web b:db:{{x}}", "a@i:web b@i:db", ""),
    // An inventory with --limit takes nothing away, unless the user says that it is complete.
    ("a:web b:db c:db; a:web", "a@i:web b@i:db c@i:db", "b, c: not in this inventory, and kept"),
    ("a:web b:db --secret=k; a:web --secret=other", "a@i:web b@i:db", "b: not in this inventory"),
    ("a:web b:db c:db; a:web --source=i", "a@i:web b@i:left c@i:left", "b, c: left"),
    ("a:web b:web; c:db; a:web b:web c:db", "a@i:web b@i:web c@i:db", ""),
    // Other inventories are other sources.
    ("a:web; b:db --prune; a:web --prune", "a@i:web b@i-2:db", ""),
    ("a:web; a:web --source=p", "a@p:web", ""),
    (
      "a:web; b:web --prune", "a@i:web b@i-2:web",
      "a: not in this inventory, and kept in the source 'i'"
    ),
    (
      "a:web b:web c:web; a:web b:web --source=p --prune", "a@p:web b@p:web c@i:web",
      "c: not in this inventory, and kept in the source 'i'"
    ),
    (
      "a:web b:web c:web; a:web b:web --source=p; a:web b:web --source=i",
      "a@i:web b@i:web c@i:left", "c: left"
    ),
    (
      "a:web --source=p; a:mon b:mon --source=q", "a@p:web b@q:mon",
      "a: skipped, because the host belongs"
    ),
    ("a:web --source=p; a:web:ip --source=q", "a@p:web", "a: skipped, because the host belongs"),
    ("a:web; a:mon", "a@i:mon", "a: this inventory removes"),
    ("a:web --source=p; a:mon --source=p", "a@p:mon", ""),
  ])
  func importsKeepHostsInStep(imports: String, expected: String, warning: String) throws {
    var hosts = Hosts()
    for line in imports.split(separator: ";") { try hosts.load(String(line)) }
    #expect(hosts.summary == expected)
    #expect(hosts.warnings.count == (warning.isEmpty ? 0 : 1))
    #expect(hosts.warnings.allSatisfy { $0.hasPrefix(warning) }, "\(hosts.warnings)")
  }

  @Test func newHostGetsWhatTheHostsOfItsSourceShare() throws {
    var hosts = Hosts()
    try hosts.load("a:web b:web --with=become=pg --workers=gate --allow-user=root --secret=k")
    hosts.stored["a"]?.connection?.users.append("own")
    hosts.stored["a"]?.connection?.options.append(Label("host_key", "own"))
    try hosts.load("a:web b:web c:web")
    #expect(hosts.stored["c"]?.connection == hosts.stored["b"]?.connection)
    #expect(hosts.stored["c"]?.labels == hosts.stored["b"]?.labels)
    try hosts.load("d:db --source=other")
    #expect(hosts.stored["d"]?.connection == HostConnection(launcher: "ssh"))
  }

  @Test func hostWithoutASourceIsNamedButNeverLeaves() throws {
    var hosts = Hosts()
    hosts.stored["old"] = AddHostRequest(host: "old", labels: [Label("group.web", "true")])
    hosts.stored["own"] = AddHostRequest(host: "own")
    try hosts.load("a:web --prune")
    #expect(hosts.summary == "a@i:web old@:web own@:")
    #expect(hosts.warnings.map { $0.prefix(16) } == ["old: not in this"])
  }

  @Test(arguments: [false, true])
  func skippedHostOfTheSourceFollowsItsGroups(isAddedByHand: Bool) throws {
    var hosts = Hosts()
    try hosts.load("a:web b:web:old")
    if isAddedByHand { hosts.stored["b"]?.labels = [] }
    try hosts.load("a:web b:db:{{address}}")
    // The source's new hosts would otherwise get only the settings that this one shares.
    #expect(hosts.summary == (isAddedByHand ? "a@i:web b@:" : "a@i:web b@i:db"))
    #expect(hosts.stored["b"]?.connection?.options["host"] == "old")
  }

  @Test func hostWithTooManyGroupsIsSkippedAndStays() throws {
    var hosts = Hosts()
    try hosts.load("a:web b:web")
    try hosts.load("a:web --prune b:" + (1...63).map { "g\($0)" }.joined(separator: ","))
    #expect(hosts.summary == "a@i:web b@i:")
    #expect(hosts.warnings.map { $0.prefix(10) } == ["b: skipped"])
  }

  @Test func emptyInventoryDoesNotChooseAmongSources() throws {
    var hosts = Hosts()
    try hosts.load("a:web")
    try hosts.load("b:db")
    #expect(throws: Problem.self) { try hosts.load("--prune") }
  }

  @Test func jobsThatMentionAVanishedGroupOrARemovedHostAreNamed() throws {
    var hosts = Hosts()
    try hosts.load("a:web b:web,db")
    try hosts.load("a:web")
    let selectors = ["NOT group.db=true", "group.db2 = true", #"(host = "b")"#, "rack = b"]
    var jobs = selectors.enumerated().map { index, selector in
      var job = Job(name: "j\(index)")
      job.placement = Placement(required: selector)
      return job
    }
    jobs[3].steps = [FlowStep(on: "group.db != true")]
    jobs[1].steps = [FlowStep(on: "a,b")]
    let expected = [
      "no imported host has the label group.db any longer, so it selects and excludes nothing in these "
        + "jobs: j0, j3",
      "these jobs still name host 'b': j1, j2",
    ]
    #expect(ImportPlan.warnings(vanished: hosts.vanished, removed: ["b"], jobs: jobs) == expected)
  }
}
