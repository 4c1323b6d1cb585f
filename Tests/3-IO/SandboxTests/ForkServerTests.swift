import Foundation
import TestKit
import Testing
import Units

@testable import Sandbox

extension SupervisorFixture {
  static let hasForkServer = !HostFiles.isFile("/etc/ld.so.preload")

  var forkServer: Int32? {
    ProcessTable.children(of: supervisor.pid).first {
      ProcessTable.name(of: $0) == "carillon-forks" && Self.isAlive($0)
    }
  }

  /// The supervisor's children other than its fork server.
  var children: [Int32] {
    ProcessTable.children(of: supervisor.pid).filter {
      ProcessTable.name(of: $0) != "carillon-forks"
    }
  }
}

@Suite(.enabled(if: SupervisorFixture.hasForkServer)) struct ForkServerTests {
  /// Starts an attempt that keeps running, and returns its number and its keeper.
  private func startSleeping(
    _ fixture: SupervisorFixture, _ change: (inout HandlerStart) -> Void = { _ in }
  ) throws -> (attempt: UInt64, keeper: Int32) {
    let attempt = try fixture.start("echo $PPID; exec sleep 600", change)
    return (attempt, try #require(SupervisorFixture.pids(fixture.firstOutput(of: attempt)).first))
  }

  private func isSmall(_ pid: Int32) -> Bool {
    let maps = String(decoding: Kernel.contents("/proc/\(pid)/maps") ?? [], as: UTF8.self)
    return maps.contains("libc.so") && !maps.contains("libstdc++") && !maps.contains("[heap]")
  }

  /// Returns the server once it can take no more requests.
  private func stoppedServer(of fixture: SupervisorFixture) throws -> Int32 {
    _ = try fixture.features()
    let server = try #require(fixture.forkServer)
    kill(server, SIGSTOP)
    try #require(
      SupervisorFixture.waitUntil { ProcessTable.entry(server)?.state == UInt8(ascii: "T") })
    return server
  }

  /// A measurement and a sandbox need complete forks, which take turns with the small ones.
  @Test(.enabled(if: TestHost.hasSandbox), arguments: TestHost.User.allCases)
  func keepersAreSmallAlsoAfterCompleteForks(_ user: TestHost.User) throws {
    let node = try TestHost(user).node()
    for sandbox in [nil, SandboxPolicy()] {
      let full = try node.run("head -c 2000000 /dev/urandom > $(mktemp -p .)") {
        $0.place(2, sandbox: sandbox)
        $0.limits.scratch = .mebibytes(1)
      }
      #expect(full.reason == .scratch)
      let keeper = try startSleeping(node) { $0.place() }.keeper
      #expect(isSmall(keeper))
      #expect(
        Kernel.contents("/proc/\(keeper)/oom_score_adj")
          == Kernel.contents("/proc/self/oom_score_adj"))
    }
  }

  @Test func aKilledServerIsReplacedAndRunningAttemptsContinue() throws {
    let fixture = try SupervisorFixture()
    let first = try startSleeping(fixture)
    let server = try #require(fixture.forkServer)
    kill(server, SIGKILL)
    #expect(SupervisorFixture.waitUntil { ProcessTable.entry(server) == nil })
    #expect(isSmall(try startSleeping(fixture).keeper))
    #expect(SupervisorFixture.isAlive(first.keeper))
    try fixture.supervisor.send(.terminate(attempt: first.attempt, grace: .seconds(60)))
    #expect(try fixture.end(of: first.attempt).signal == SIGTERM)
  }

  @Test func everyAttemptRunsOnceWhileServersAreKilled() throws {
    let fixture = try SupervisorFixture()
    _ = try fixture.features()
    let file = fixture.directory + "/runs"
    var kills = 0
    for _ in 0..<40 {
      let attempts = try (0..<5).map { _ in
        try fixture.start("echo $N >> \(file)") { $0.environment = ["N=\($0.attempt)"] }
      }
      if let server = fixture.forkServer, kill(server, SIGKILL) == 0 { kills += 1 }
      for attempt in attempts { #expect(try fixture.end(of: attempt).exitCode == 0) }
    }
    let runs = SupervisorFixture.pids(try String(contentsOfFile: file, encoding: .utf8))
    #expect(runs.sorted() == Array(1...200) && kills > 5)
  }

  /// There are more requests than the server's socket can hold.
  @Test func aStoppedServerOnlyDelaysItsRequests() throws {
    let fixture = try SupervisorFixture()
    let server = try stoppedServer(of: fixture)
    let attempts = try (0..<12).map { _ in
      try fixture.start("echo once") {
        $0.environment = ["A=" + String(repeating: "a", count: 60_000)]
      }
    }
    for attempt in attempts {
      #expect(
        try fixture.end(of: attempt).exitCode == 0 && fixture.text(attempt, .output) == "once\n")
    }
    #expect(SupervisorFixture.waitUntilGone([server]))
  }

  /// A new keeper has the server's socket until it has run for a moment.
  @Test(.enabled(if: getuid() == 0)) func requestsDoNotWaitForTheLastHolderOfTheServersSocket()
    throws
  {
    let (fixture, holder) = try (SupervisorFixture(), SupervisorFixture())
    let script = """
      import ctypes, os, signal
      pidfd_getfd, server = 438, os.pidfd_open(\(try stoppedServer(of: fixture)))
      print(ctypes.CDLL(None).syscall(pidfd_getfd, server, 0, 0) > 0, flush=True)
      signal.pause()
      """
    let attempt = try holder.start(["/usr/bin/python3", "-c", script]) { $0.isCommand = true }
    try #require(try holder.firstOutput(of: attempt).hasPrefix("True"))
    #expect(try fixture.run("exit 3").exitCode == 3)
    withExtendedLifetime(holder) {}
  }

  @Test(arguments: [false, true])
  func aRequestThatWaitsNeverRunsAfterItsAttemptHasEnded(losesLease: Bool) throws {
    let fixture = try SupervisorFixture()
    let server = try stoppedServer(of: fixture)
    // One write, so that the supervisor reads both commands before the request times out.
    let start = HandlerStart(
      attempt: 99, arguments: ["/usr/bin/touch", "ran"], environment: [],
      directory: fixture.directory,
      deadline: .distantFuture)
    let end: SupervisorCommand =
      losesLease ? .lease(until: .zero) : .terminate(attempt: 99, grace: .seconds(60))
    _ = Kernel.write(
      fixture.supervisor.commands, (SupervisorCommand.start(start).encoded + end.encoded)[...])
    #expect(try fixture.end(of: 99).reason == (losesLease ? .leaseLost : .terminated))
    // The server takes its requests in order.
    kill(server, SIGCONT)
    #expect(try fixture.run("true") { $0.ignoresLease = true }.exitCode == 0)
    #expect(SupervisorFixture.waitUntil { fixture.children.isEmpty })
    #expect(!HostFiles.isFile(fixture.directory + "/ran"))
  }

  @Test(arguments: [100_000, 125_000, 1_000_000])
  func aRequestOfAnySizeArrivesWhole(_ size: Int) throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("env | grep ^V | wc -c") {
      $0.environment += (1_000..<1_000 + size / 1_000).map {
        "V\($0)=" + String(repeating: "v", count: 993)
      }
    }
    #expect(fixture.text(end.attempt, .output) == "\(size)\n")
  }

  @Test(.enabled(if: getuid() == 0), arguments: [false, true])
  func aKeeperHasNoSecretsOfOtherAttempts(replacesServer: Bool) throws {
    let fixture = try SupervisorFixture()
    let (earlier, own) = ("earlier-\(UUID())", "own-\(UUID())")
    _ = try fixture.run("true") {
      $0.environment = [String(repeating: "A", count: 5_000) + "=" + earlier, "B=" + earlier]
    }
    if replacesServer, let server = fixture.forkServer {
      kill(server, SIGKILL)
      try #require(SupervisorFixture.waitUntil { ProcessTable.entry(server) == nil })
    }
    let keeper = try startSleeping(fixture) { $0.environment.append("C=" + own) }.keeper
    let script = """
      import sys
      memory = open("/proc/\(keeper)/mem", "rb", 0)
      found = b""
      for line in open("/proc/\(keeper)/maps"):
          start, end = (int(word, 16) for word in line.split()[0].split("-"))
          if line.split()[1][1] == "w":
              memory.seek(start)
              found += memory.read(end - start)
      sys.exit(2 * (b"\(earlier)" in found) + 4 * (b"\(own)" in found))
      """
    #expect(try ScratchTests.shell("python3 -c '\(script)'") == 4)
  }

  @Test(arguments: [SIGKILL, 0])
  func theServerEndsWithItsSupervisor(_ signal: Int32) throws {
    let fixture = try SupervisorFixture(controlGroups: false)
    let server = try stoppedServer(of: fixture)
    if signal == 0 { fixture.supervisor.close() } else { kill(fixture.supervisor.pid, signal) }
    #expect(SupervisorFixture.waitUntilGone([server]))
  }
}
