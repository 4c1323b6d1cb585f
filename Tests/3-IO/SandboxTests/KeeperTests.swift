import Foundation
import TestKit
import Testing
import Units

@testable import Sandbox

@Suite struct KeeperTests {
  enum Interruption: CaseIterable { case cancel, timeout, lostLease, workerDies, supervisorDies }

  /// A file lease on the program blocks `execve`, as a hanging file system does.
  @Test(arguments: Interruption.allCases, [false, true])
  func aBlockedStartDelaysNothingAndCanBeInterrupted(_ interruption: Interruption, asCommand: Bool)
    throws
  {
    let folder = try TemporaryDirectory()
    let program = folder.path + "/true"
    let holder = try SupervisorFixture(controlGroups: false, in: folder)
    let script = """
      import fcntl, os, shutil, signal
      signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGIO])
      file = os.open(shutil.copy("/bin/true", "\(program)"), os.O_RDONLY)
      fcntl.fcntl(file, fcntl.F_SETLEASE, fcntl.F_WRLCK)
      os.write(1, b"held")
      signal.sigwait([signal.SIGIO])
      os.write(2, b"blocked")
      signal.pause()
      """
    _ = try holder.firstOutput(of: holder.start(["/usr/bin/env", "python3", "-c", script]))
    defer { withExtendedLifetime(holder) {} }

    // A killed supervisor would leave its control groups behind.
    let fixture = try SupervisorFixture(controlGroups: interruption != .supervisorDies)
    let attempt = try fixture.start(asCommand ? ["/bin/sh", "-c", program] : [program]) {
      ($0.readable, $0.isCommand) = ([folder.path], asCommand)
    }
    _ = try holder.await { report -> Bool? in
      if case .output(_, .error, _, _, _) = report { true } else { nil }
    }
    let supervisor = fixture.supervisor
    let pids = fixture.children.flatMap { ProcessTable.tree(from: $0) }.map(\.pid)
    #expect(pids.count == (asCommand ? 3 : 2))
    #expect(try fixture.run("exit 3").exitCode == 3)

    switch interruption {
    case .cancel: try supervisor.send(.terminate(attempt: attempt, grace: .seconds(60)))
    case .timeout: try supervisor.send(.extend(attempt: attempt, deadline: BootClock.now))
    case .lostLease: try supervisor.send(.lease(until: BootClock.now))
    case .workerDies: supervisor.close()
    case .supervisorDies: kill(supervisor.pid, SIGKILL)
    }
    let reasons: [Interruption: HandlerEndReason] = [
      .cancel: .terminated, .timeout: .timedOut, .lostLease: .leaseLost,
    ]
    if let reason = reasons[interruption] { #expect(try fixture.end(of: attempt).reason == reason) }
    #expect(SupervisorFixture.waitUntilGone(pids))
  }

  @Test(.enabled(if: ScratchTests.mayMount, "needs the right to mount"), arguments: ["", "/work"])
  func removingAShallowDirectoryKeepsMountedData(_ place: String) throws {
    let folder = try TemporaryDirectory()
    let space = try ScratchSpace(root: folder.path + "/scratch")
    let target = try space.make(1) + place
    let script =
      "cd \(folder.path); mkdir -p data \(target); touch data/file; mount --bind data \(target)"
    try #require(try ScratchTests.shell(script) == 0)
    try space.remove(1)
    #expect(HostFiles.isFile(folder.path + "/data/file") && HostFiles.names(in: space.root).isEmpty)
  }
}
