import ArgumentParser
import Messages
import Testing
import Units

@testable import Control

@Suite struct TeamCommandTests {
  private static let stored = Team(
    name: "t", operators: ["alice", "group:corp/devs"], hosts: ["db1"],
    labels: [Label("a", "1"), Label("b", "2")])

  private func edited(_ flags: String) async throws -> Team {
    let words = flags.split(separator: " ").map { String($0) }
    return try await TeamUpdate.asyncParse(["t"] + words).edited(Self.stored)
  }

  @Test func everyFieldHasAFlagAndIsShown() throws {
    let leaves = EveryField.leaves(of: Team.self).filter { $0.path != "name" }
    #expect(leaves.map(\.path).sorted() == TeamOptions.rows.map(\.path).sorted())
    for row in TeamOptions.lists {
      let values: FieldValues = [row.path: .texts(["seven"])]
      let team: Team = try values.message()
      #expect(team.lines.contains { $0.hasSuffix(" seven") }, "'team get' lacks \(row.path)")
    }
  }

  @Test(arguments: [
    ("--operators group:corp/cn=a,dc=b", "alice group:corp/devs group:corp/cn=a,dc=b"),
    ("--operators alice", "alice group:corp/devs"), ("--remove-operators group:devs", "alice"),
    ("--remove-operators alice --operators bob", "group:corp/devs bob"),
    ("--host db2,db3", "db1 db2 db3"), ("--remove-host db1", ""),
    ("--label b=3 --remove-label a", "b=3"), ("--label c=3", "a=1 b=2 c=3"), ("--no-labels", ""),
  ])
  func updateAddsAndRemovesEntries(_ flags: String, _ expected: String) async throws {
    let team = try await edited(flags)
    let labels: [String] =
      flags.contains("label") ? team.labels.map { "\($0.key)=\($0.value)" } : []
    let all: [String] = team.operators + team.hosts + labels
    #expect(all.joined(separator: " ") == expected)
  }

  @Test(arguments: ["--remove-operators alcie", "--remove-viewers alice"])
  func removingAnAbsentEntryIsAnError(_ flags: String) async {
    await #expect(throws: Problem.self) { try await edited(flags) }
  }

  /// The columns are the stored module and queue, the file's keys, the node's choice, and the changes.
  @Test(
    arguments: [
      ("t t", "", "t t", []), ("t.x t", ", queue: default", "t.x t", []),
      ("t t", ", priority: 1", "t t", ["priority"]), ("t t.fast", "", "t t", ["queue"]),
      ("t default", ", module: t", "t t", ["queue"]), ("t t", ", module: t.x", "t.x t", ["module"]),
      ("m q", ", module: m", "m default", ["queue"]),
    ] as [(String, String, String, [String])])
  func whatTheNodeFillsInIsNoChange(
    _ stored: String, _ keys: String, _ placed: String, _ expected: [String]
  ) throws {
    func job(_ text: String) -> Job {
      var job = Job(name: "j", handler: "h")
      let words = text.split(separator: " ")
      (job.module, job.queue) = (String(words[0]), String(words[1]))
      return job
    }
    let text = Bytes("{name: j, handler: h\(keys)}".utf8)
    let wanted = try WantedJob(FileObject.documents(file: "j.yaml", text: text)[0])
    var plan = try JobPlan(wanted, in: StoredJobs(jobs: ["j": job(stored)]))
    plan.useDefaults(of: job(placed))
    #expect(plan.change.paths == expected)
    #expect(plan.hasChanges != expected.isEmpty)
  }

  @Test func recordedErrorBeginsWithItsFileAndFitsTheLimits() {
    let long = String(repeating: "é", count: 5_000)
    let problem = Problem("t/a.yaml, line 3: \(long)", hint: "fix it", status: .data)
    let result = TeamSync.result(problem, commit: long)
    #expect(result.error.hasPrefix("t/a.yaml, line 3: é"))
    #expect(result.error.utf8.count <= 4_096 && result.commit.utf8.count <= 128)
    #expect(TeamSync.result(nil, commit: "c") == Team.Sync(commit: "c"))
  }

  /// Bindings are written as `NAME=TEAM`.
  @Test(
    arguments: [
      ([], [], "="), (["--team=t"], [], "w-worker=t"), (["--team=t"], ["w-worker="], "w-worker=t"),
      ([], ["own=t"], "own=t"), (["--team=u"], ["own=t"], "own=u"),
      (["--team=t"], ["other="], "refused"),
    ] as [([String], [String], String)])
  func joinLeavesATeamsWorkerNoWiderRole(_ flags: [String], _ held: [String], _ expected: String)
    async throws
  {
    let existing = held.map { text -> Binding in
      let parts = text.split(separator: "=", omittingEmptySubsequences: false)
      return Binding(name: String(parts[0]), role: .worker, team: String(parts[1]))
    }
    let command = try await WorkerJoin.asyncParse(["h"] + flags)
    let made = try? command.binding(for: "w", beside: existing)
    let text = made.map { "\($0.name)=\($0.team)" } ?? "refused"
    #expect(text == expected)
  }

  @Test func scopeNamesTheTeam() {
    let bindings = [
      Binding(role: .syncer, owner: "team/t", team: "t"),
      Binding(role: .runner, names: ["a*"], team: "t"),
    ]
    let texts = bindings.map { AccessText.role($0) }
    #expect(texts == ["syncer of team t", "runner of names a*, in team t"])
  }

  @Test func revocationNamesTheRolesThatGroupsStillGive() {
    let bindings = [
      Binding(principal: "user:c/1", role: .admin),
      Binding(principal: "group:c/devs", role: .operator, team: "t"),
    ]
    let lines = AccessText.lines(afterRevoking: Person(principal: "user:c/1", bindings: bindings))
    #expect(lines.count == 3 && lines[1] == "  operator of team t, through group:c/devs")
    #expect(lines.last?.contains("access lock user:c/1") == true)
  }

  @Test func approvalNamesItsApproversAndTheEditor() {
    var state = ApprovalState()
    (state.decision, state.role) = (.waiting, .operator)
    (state.approvers, state.notEditor, state.editors) = (["group:c/leads"], true, ["bob"])
    #expect(
      state.summary == "required from group:c/leads, except the last editor (bob)"
    )
  }
}
