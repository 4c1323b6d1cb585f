import Foundation
import TestKit
import Testing
import Units

@testable import Sandbox

/// Runs each command as it is, and again with a comment, which makes the real shell run it.
@Suite(
  .enabled(
    if: TestHost.isPossible && SupervisorFixture.hasForkServer
      && HostFiles.resolved("/bin/sh")?.hasSuffix("/dash") == true))
struct PlainCommandTests {
  private static let programs = #"""
    mkdir 'bin' 'odd dir'; ln -s 'odd dir' link; cd bin
    program() { printf '#!/usr/bin/python3\nfrom os import *\nimport signal, sys\n%s\n' "$2" > $1; }
    program look '
    import io
    text = lambda name: io.open("/proc/self/" + name).read()
    print(sys.argv, sorted(one for one in text("environ").split("\0") if not one.startswith("CARILLON")))
    print([one for one in text("status").splitlines() if one.startswith(
      ("Sig", "Cap", "Uid", "Gid", "Groups", "Umask", "NoNew", "Seccomp")) and not one.startswith("SigQ")])
    print(getcwd(), listdir("/proc/self/fd"), text("limits"), text("oom_score_adj"), sys.stdin.read())
    print(getpgrp() == getppid(), getsid(0) == getppid(), access("/srv/nodes/n1/log", R_OK))
    print(text(f"../{getppid()}/cmdline").replace("\0", " ").replace("#", "").split())
    setsid()'
    program die 'n = int(sys.argv[1]); n == 9 or signal.signal(n, signal.SIG_DFL); kill(getpid(), n)'
    program die-together 'n = int(sys.argv[1]); n == 9 or signal.signal(n, signal.SIG_DFL); kill(0, n)'
    program outlive 'signal.signal(2, signal.SIG_IGN); kill(0, 2); print("still here")'
    program quit 'sys.exit(int(sys.argv[1]))'
    program parent 'import io; print(io.open(f"/proc/{getppid()}/comm").read(), end="")'
    echo 'echo "$0" "$@"; exit 3' > no-line
    echo '#!/bin/missing' > no-interpreter
    printf '\177ELF\0\0\0' > broken
    chmod 755 *; cp quit not-executable; cp quit others-only; chmod 644 not-executable; chmod 055 others-only
    """#

  private static let commands =
    [
      "/srv/bin/look", " /srv/bin/look\t-a  b=c %d,e:f@g+h \n", "../bin/look",
      "/srv/bin/no-line a b",
      "/srv/bin/missing", "/srv/bin/no-interpreter", "/srv/bin/broken", "/srv/bin/not-executable",
      "/srv/bin",
      "/srv/bin/others-only 4", "/usr/bin/setsid /srv/bin/quit 7", "/srv/bin/outlive",
      "/srv/bin/look " + String(repeating: "x", count: 900),
      "/srv/bin/look " + String(repeating: "x", count: 9_000),
    ] + [0, 1, 126, 127, 143, 255].map { "/srv/bin/quit \($0)" }
    + [SIGHUP, SIGINT, SIGABRT, SIGKILL, SIGPIPE, SIGTERM, SIGXFSZ, 40].map { "/srv/bin/die \($0)" }
    + [SIGINT, SIGKILL, SIGTERM].map { "/srv/bin/die-together \($0)" }

  enum Setting: CaseIterable { case root, otherUser, plainUser, keepsBackground, withoutGroups }

  private struct Runner {
    let setting: Setting
    let node: SupervisorFixture

    init(_ setting: Setting) throws {
      let host = try TestHost([.plainUser, .keepsBackground].contains(setting) ? .plain : .root)
      try host.prepare(PlainCommandTests.programs)
      (self.setting, node) = (setting, try host.node(controlGroups: setting != .withoutGroups))
    }

    func start(_ command: String, _ variables: [String] = []) throws -> UInt64 {
      try node.start(command) {
        $0.place()
        ($0.isCommand, $0.directory, $0.payload) = (true, "/srv/link", Bytes("input".utf8))
        $0.environment += ["EMPTY=", "TEXT=a=b $c\nd", "PS1=x", "SHLVL=4"] + variables
        $0.user = setting == .otherUser ? TestHost.guest : nil
        $0.keepsBackground = setting == .keepsBackground
        ($0.limits.finishing, $0.limits.processes) = (.seconds(60), 0)
      }
    }

    func result(_ attempt: UInt64) throws -> [String] {
      let end = try node.end(of: attempt)
      return [
        "\(end.reason) \(end.exitCode) \(end.signal) \(end.survivorsKilled)",
        node.text(attempt, .output),
        node.text(attempt, .error),
      ]
    }
  }

  @Test(arguments: Setting.allCases)
  func aPlainCommandBehavesAsUnderTheShell(_ setting: Setting) throws {
    let runner = try Runner(setting)
    #expect(try runner.result(runner.start("/srv/bin/parent"))[1] == "carillon-parent\n")
    #expect(try runner.result(runner.start("/srv/bin/parent #"))[1] == "sh\n")
    #expect(try runner.result(runner.start("/srv/bin/look"))[0] == "exited 0 0 0")
    for command in Self.commands {
      let (plain, shell) = try (runner.start(command), runner.start(command + " #"))
      let results = try (plain: runner.result(plain), shell: runner.result(shell))
      #expect(results.plain == results.shell, "\(command)")
    }
  }

  @Test func variablesArriveAsUnderTheShell() throws {
    let runner = try Runner(.root)
    let names = "_ ENV IFS LINENO MAIL OLDPWD OPTIND PS2 PS4 PWD RANDOM a-b 1a é PATH".split(
      separator: " ")
    for variable in names.map({ "\($0)=2" }) + ["PWD=/srv/link", "=1", "NOTHING"] {
      let results = try ["", " #"].map {
        try runner.result(runner.start("/srv/bin/look" + $0, [variable]))
      }
      #expect(results[0] == results[1], "\(variable)")
    }
  }

  @Test func aJobCannotReadItsParentsMemory() throws {
    let runner = try Runner(.plainUser)
    let script = "exec < /proc/$PPID/mem"
    try script.write(
      toFile: runner.node.temporary.path + "/peek", atomically: true, encoding: .utf8)
    #expect(try runner.result(runner.start("/bin/sh /srv/peek"))[2].contains("Permission denied"))
  }

  /// Bash replaces itself with the program, and adds variables.
  @Test func anotherShellIsAlwaysStarted() throws {
    let host = try TestHost(.root, setUp: "mount --bind /bin/bash /bin/sh")
    let node = try host.node()
    let end = try node.run("/usr/bin/env") {
      $0.place()
      $0.isCommand = true
    }
    #expect(node.text(end.attempt, .output).contains("SHLVL="))
  }

  @Test(arguments: [
    "", "true", "echo a", "bin/a", "A=/b /c", "-x/a", "/a *", "/a ?", "/a [b]", "/a ~", "/a $B",
    "/a `b`",
    "/a 'b'", "/a \"b\"", "/a \\b", "/a; /b", "/a\n/b", "/a &", "/a | /b", "/a > b", "/a < b",
    "/a (b)",
    "/a {b,c}", "/a #", "/a !", "/a é", "/a\r\n",
  ])
  func anythingElseNeedsTheShell(_ command: String) {
    #expect(PlainCommand.words(of: ["/bin/sh", "-c", command], environment: []) == nil)
    #expect(PlainCommand.words(of: ["/bin/bash", "-c", "/a"], environment: []) == nil)
  }
}
