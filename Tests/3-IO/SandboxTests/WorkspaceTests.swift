import Sandbox
import TestKit
import Testing
import Units

@Suite struct WorkspaceTests {
  private let temporary: TemporaryDirectory
  /// Every call gets a new instance, as after a restart of the worker.
  private var workspaces: Workspaces { Workspaces(in: temporary.path) }

  init() throws { temporary = try TemporaryDirectory() }

  private func open(_ id: String = "w", run: String = "1", creates: Bool = true) throws -> String? {
    try workspaces.open(id, run: run, creates: creates, for: nil, isMounted: true)
  }

  /// Returns whether the workspace remains.
  private func sweep(_ state: String, of run: String = "1", hours: Int64 = 0) throws -> Bool {
    try workspaces.sweep(
      "w", of: run, isLive: state == "live", isCompleted: state == "completed",
      now: HostFiles.wallClock() + .hours(hours))
    return !HostFiles.names(in: temporary.path + "/workspaces").isEmpty
  }

  @Test func workspaceOfAFailedRunIsKeptForADay() throws {
    _ = try open()
    #expect(try sweep("live", hours: 100))
    #expect(try [0, 24, 26].map { try sweep("failed", hours: $0) } == [true, true, false])
    #expect(try open(creates: false) == nil)
  }

  @Test func answerAboutAnEarlierRunDoesNotRemoveTheWorkspaceOfItsRequeue() throws {
    _ = try (open(), sweep("failed"), open(run: "2", creates: false))
    #expect(try sweep("completed"))
    #expect(workspaces.list() == ["w": "2"])
    #expect(try !sweep("completed", of: "2"))
  }

  @Test func linksAreNeverFollowed() throws {
    let (files, other) = (try #require(try open()), temporary.path + "/other")
    let script =
      "mkdir \(other) && touch \(other)/file && rmdir \(files) && ln -s \(other) \(files)"
    try #require(try ScratchTests.shell(script) == 0)
    for id in ["w", "../other", ""] { #expect(throws: HostFiles.Failure.self) { try open(id) } }
    #expect(try !sweep("completed"))
    #expect(HostFiles.names(in: other) == ["file"])
  }

  @Test(.enabled(if: TestHost.hasSandbox), arguments: [nil, SandboxPolicy()])
  func stepsOfDifferentUsersShareAWorkspaceThatOtherJobsCannotSee(sandbox: SandboxPolicy?) throws {
    let host = try TestHost(.root)
    let (node, shared) = (try host.node(), Workspaces(in: host.temporary.path + "/nodes/n1/worker"))
    let path = "/srv/nodes/n1/worker/workspaces/w/gate/files"
    let second = HostUser(name: "second", id: 4_260, group: 4_260)
    for (number, user, output) in [
      (1, TestHost.guest, "1\n"), (2, second, "1\n2\n"), (3, second, ""),
    ] {
      _ = try shared.open("w", run: "1", creates: true, for: user, isMounted: true)
      let end = try node.run("cd \(path) && echo \(number) > \(number) && cat *") {
        $0.place(number, sandbox: sandbox)
        ($0.user, $0.isCommand, $0.writable) = (user, true, number < 3 ? [path] : [])
      }
      #expect(node.text(end.attempt, .output) == output)
    }
  }
}
