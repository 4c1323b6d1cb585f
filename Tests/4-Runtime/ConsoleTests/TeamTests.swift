import Messages
import Testing
import Units

@testable import Console

@Suite struct TeamTests {
  @Test(
    arguments: [
      // Jobs belong to a team only through their module.
      ("billing", "default", "invoice", true), ("billing.tax", "other", "invoice", true),
      ("billing2", "billing", "billing", false), ("", "billing", "billing.invoice", false),
      ("web", nil, nil, false), ("billing", nil, nil, true),
      // Queues, events and the cluster itself.
      ("", "billing.slow", "", true), ("", "default", "", false), ("", "", "billing.paid", true),
      ("", "", "web.deployed", false), ("", "", "", false),
      // Records that are about to be named.
      ("", "", nil, true), (nil, "", "", true),
    ] as [(String?, String?, String?, Bool)])
  func aTeamsBindingCoversOnlyWhatTheTeamOwns(
    _ module: String?, _ queue: String?, _ name: String?, _ isCovered: Bool
  ) {
    #expect(Binding(team: "billing").covers(module: module, queue: queue, name: name) == isCovered)
  }

  @Test(arguments: [
    ("jobs/a/delete", true), ("modules/a/delete", true), ("cluster/secrets/-/new", true),
    ("cluster/secrets/rotate/set", true), ("cluster/secrets/-/rotate", false),
    ("cluster/access/grant", false), ("teams/a/edit", false), ("teams/-/new", false),
  ])
  func aTeamsOperatorsGetOnlySomeFormsOfAdmins(_ text: String, _ isOpen: Bool) {
    let path = text.split(separator: "/").map(String.init)
    let expected: Access.Role = isOpen ? .operator : .admin
    #expect(Routes.find(path)?.names != nil)
    #expect(Routes.role(forFormAt: path, manager: .admin) == .admin)
    #expect(Routes.role(forFormAt: path, manager: .operator) == expected)
  }

  @Test func onlyUsersOfTheWholeClusterShareRefreshedPages() {
    func key(_ principal: String, team: String) -> String {
      let binding = Binding(principal: principal, role: .viewer, team: team)
      return WhoAmIResponse(
        principal: principal, role: .viewer, bindings: [binding], accessEnabled: true
      ).rightsKey
    }
    #expect(key("ann", team: "") == key("bob", team: ""))
    #expect(key("ann", team: "billing") != key("ann", team: "web"))
    #expect(key("ann", team: "billing") != key("bob", team: ""))
  }

  @Test func theCommandForAnEditAddsAndRemovesItems() throws {
    let stored = Team(name: "billing", operators: ["ann", "bob"], hosts: ["db1"])
    let rows = Team.rows(for: stored)
    let values = FormTests.posted(
      shown: rows.map { $0.field(stored) }, typed: ["operators": "bob\n cy ", "hosts": ""])
    #expect(
      rows.command(CLICommand("team update", "billing"), values).text
        == "clusterctl team update billing --operators cy --remove-operators ann --remove-host db1")
    let edited = try rows.read(values, into: stored)
    #expect(edited == Team(name: "billing", operators: ["bob", "cy"]))
  }

  @Test func aHostKeepsItsOwnersUnlessTheUserChangesThem() {
    let fields = HostTeams.fields(HostOwners(teams: ["billing", "web"]), among: [])
    let untouched = FormTests.posted(shown: fields, typed: [:])
    let cleared = FormTests.posted(shown: fields, typed: ["owners.teams": ""])
    #expect(HostTeams.changedOwners(in: untouched) == nil)
    #expect(HostTeams.changedOwners(in: cleared) == HostOwners())
  }

  @Test func aScopeNamesItsTeam() {
    let expected: HTML = "team <code>billing</code>"
    #expect(AccessPages.scope(Binding(team: "billing")) == expected)
  }

  @Test func theKeyOfAHostIsNotDescribedAsAHooksSecret() {
    let secret = Secret(name: "key", modules: ["billing"], noJobs: true)
    let (ofHost, other) = (SecretPages.audience(secret, ["key"]), SecretPages.audience(secret, []))
    #expect(String(decoding: ofHost.bytes, as: UTF8.self).hasPrefix("SSH connections"))
    #expect(String(decoding: other.bytes, as: UTF8.self).hasPrefix("hooks of"))
  }

  @Test func changingTheApprovingRoleKeepsTheRestOfTheRule() throws {
    var job = Job(name: "pay")
    job.approval = Approval(by: .operator, notSelf: true, approvers: ["ann"], notEditor: true)
    let values = FormTests.posted(shown: JobEditor.fields(job), typed: ["approval": "ADMIN"])
    let sent = try JobEditor.read(values, into: JobDraft.keptFields(of: job))
    #expect(JobEditor.mask(values) == ["approval"])
    #expect(
      sent.approval == Approval(by: .admin, notSelf: true, approvers: ["ann"], notEditor: true))
  }
}
