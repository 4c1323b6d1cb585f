import Foundation
import Sandbox
import TestKit
import Testing
import Units

/// What still has to work in a sandbox, and as another user.
@Suite(.serialized, .enabled(if: TestHost.hasSandbox, "needs root, namespaces and Landlock"))
struct ConfinedHandlerTests {
  @Test(arguments: TestHost.User.allCases)
  func sandboxKeepsStreamsEndsAndUsage(_ user: TestHost.User) throws {
    let node = try TestHost(user).node()
    let program = """
      import multiprocessing, os, socket, time
      data = b"x" * (40 << 20)
      while time.process_time() < 0.15: pass
      multiprocessing.Lock(), os.openpty(), socket.socketpair()
      server = socket.create_server(("127.0.0.1", 0))
      socket.create_connection(server.getsockname())
      """
    let script = "cat /dev/stdin > /tmp/a; cat /tmp/a > /dev/stdout; echo r > /dev/fd/3; echo e >&4"
    let end = try node.run("python3 -c '\(program)'; \(script); exit 137") {
      $0.place(sandbox: SandboxPolicy())
      $0.payload = Bytes("in".utf8)
    }
    #expect(HandlerStream.allCases.map { node.text(end.attempt, $0) } == ["in", "", "r\n", "e\n"])
    #expect(end.exitCode == 137 && end.cpu >= .milliseconds(140) && end.peakMemory > .mebibytes(40))
    #expect(try node.run("kill -USR2 $$") { $0.place(sandbox: SandboxPolicy()) }.signal == SIGUSR2)
    for (trap, grace, code) in [
      ("exit 7", TimeSpan.seconds(9), Int32(7)), ("", .milliseconds(20), -1),
    ] {
      let attempt = try node.start("trap '\(trap)' TERM; setsid sleep 600 & echo; wait") {
        $0.place(sandbox: SandboxPolicy())
      }
      _ = try node.firstOutput(of: attempt)
      try node.supervisor.send(.terminate(attempt: attempt, grace: grace))
      #expect(try node.end(of: attempt).exitCode == code)
    }
    let last = try node.start("sleep 600") { $0.place(sandbox: SandboxPolicy()) }
    let pid = try node.await { if case .started(last, let pid) = $0 { pid } else { nil } }
    #expect(SupervisorFixture.isAlive(pid))
    kill(node.supervisor.pid, SIGKILL)
    #expect(SupervisorFixture.waitUntilGone([pid]))
  }

  @Test(arguments: TestHost.User.allCases)
  func sandboxFindsInterpretersInTmp(_ user: TestHost.User) throws {
    let host = try TestHost(user)
    let root = host.temporary.path
    try host.prepare(
      "mkdir bin lib; echo true > lib/a; echo . \(root)/lib/a > bin/tool; chmod +x bin/*")
    let found = try host.node().succeeding([
      "tool", "touch \(root)/bin/new", "cat \(root)/nodes/n1/log",
    ]) {
      $0.place(sandbox: SandboxPolicy())
      $0.environment = ["PATH=\(root)/bin:\(root):/usr/bin:/bin"]
    }
    #expect(found == ["tool"])
  }

  @Test(arguments: [nil, SandboxPolicy()])
  func anotherUserReachesOnlyItsOwn(_ sandbox: SandboxPolicy?) throws {
    let host = try TestHost(.root)
    try host.prepare("chmod 700 nodes")
    let node = try host.node()
    let allowed = [
      "test \"$(id -u) $(id -G)\" = '4250 4251 4252'", "cat $PWD/../file ../../../bundles/1/file",
      "cat ../secrets/a/b /dev/fd/5 /dev/stdin", "echo > /dev/fd/3",
      "ln -s \(host.temporary.path)/nodes link",
    ]
    let found = try node.succeeding(allowed + ["cat /srv/nodes/n2/log", "touch /srv/out/new"]) {
      $0.place(sandbox: sandbox)
      ($0.user, $0.secretFiles, $0.descriptors) = (TestHost.guest, ["a/b": [1]], [5: [1]])
    }
    #expect(found == allowed)
    try ScratchSpace.remove("1", in: host.temporary.path + "/nodes/n1/worker/scratch")
    #expect(HostFiles.isFile(host.temporary.path + "/nodes/n2/log"))
    let end = try node.run("trap '' TERM; sleep 600") {
      $0.place(2, sandbox: sandbox)
      ($0.user, $0.deadline) = (TestHost.guest, BootClock.now + .milliseconds(50))
    }
    #expect(end.reason == .timedOut)
  }

  @Test func onlyRootBecomesAnotherUser() throws {
    let node = try TestHost(.plain).node()
    let attempt = try node.start("true") { $0.user = TestHost.guest }
    #expect(
      try node.refusal(of: attempt) == "only a worker that runs as root can run jobs as guest")
    #expect(HostUser.named("root")?.id == 0 && HostUser.named("root") == HostUser.current)
    #expect(HostUser.named("no such user") == nil && HostUser.named("root\0x") == nil)
  }

  @Test func onlyCommandsOutsideASandboxRunSetuidPrograms() throws {
    let setUp = "mount -t tmpfs none /srv/out && install -m 4755 /usr/bin/id /srv/out && umask 077"
    let node = try TestHost(.root, setUp: setUp).node()
    for (number, isCommand, sandbox, output) in [
      (1, true, nil, "0\n0022\n"), (2, false, nil, "4250\n0077\n"),
      (3, true, SandboxPolicy(), "4250\n0022\n"),
    ] {
      let end = try node.run("/srv/out/id -u; umask") {
        $0.place(number, sandbox: sandbox)
        ($0.user, $0.isCommand) = (TestHost.guest, isCommand)
      }
      #expect(node.text(end.attempt, .output) == output)
    }
  }

  @Test(arguments: TestHost.User.allCases, IsolationTests.Mode.allCases)
  func secretFilesStayInMemory(_ user: TestHost.User, _ mode: IsolationTests.Mode) throws {
    let host = try TestHost(user)
    let node = try host.node(isolates: mode != .off)
    let end = try node.run("cat ../secrets/db/key - <&9; stat -fc %T ../secrets/db/key") {
      $0.place(sandbox: mode == .sandbox ? SandboxPolicy() : nil)
      ($0.secretFiles, $0.descriptors) = (["db/key": Bytes("a\0b ".utf8)], [9: Bytes("c ".utf8)])
    }
    #expect(node.text(end.attempt, .output) == "a\0b c tmpfs\n")
    #expect(HostFiles.names(in: host.temporary.path + "/nodes/n1/worker/scratch/1/secrets").isEmpty)
  }
}
