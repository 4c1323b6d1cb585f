import Foundation
import TestKit
import Testing
import Units

@testable import Sandbox

/// The kernel ends an attempt although neither its keeper nor its supervisor can act.
@Suite struct KillSwitchTests {
  private func pids(_ count: Int, of attempt: UInt64, _ fixture: SupervisorFixture) throws
    -> [Int32]
  {
    try fixture.await { _ -> [Int32]? in
      let pids = SupervisorFixture.pids(fixture.text(attempt, .output))
      return pids.count == count ? pids : nil
    }
  }

  private func keeper(_ fixture: SupervisorFixture) throws -> Int32 {
    let handler = try fixture.await { if case .started(_, let pid) = $0 { pid } else { nil } }
    return try #require(SupervisorFixture.parent(of: handler))
  }

  @Test(.enabled(if: TestHost.isPossible), arguments: TestHost.User.allCases, [false, true])
  func handlersGroupDiesWithItsKeeper(_ user: TestHost.User, _ keepsBackground: Bool) throws {
    let fixture = try TestHost(user).node(controlGroups: false)
    let attempt = try fixture.start("trap '' IO HUP TERM; env -i sleep 600 & echo $!; wait") {
      $0.place()
      ($0.keepsBackground, $0.user) = (keepsBackground, user == .root ? TestHost.guest : nil)
    }
    let (pids, keeper) = try (pids(1, of: attempt, fixture), keeper(fixture))
    kill(fixture.supervisor.pid, SIGSTOP)
    defer { kill(fixture.supervisor.pid, SIGCONT) }
    kill(keeper, SIGKILL)
    #expect(SupervisorFixture.waitUntilGone(pids))
  }

  @Test func otherGroupsDieWithTheSupervisor() throws {
    let fixture = try SupervisorFixture(controlGroups: false)
    let supervisor = fixture.supervisor.pid
    let script = "timeout 600 sh -c 'echo $$; exec sleep 600' &\n\(KillTests.processTree); wait"
    let (pids, keeper) = try (pids(6, of: fixture.start(script), fixture), keeper(fixture))
    // Three switches have two sockets each, and the fork server has one.
    let hasSampled = SupervisorFixture.waitUntil {
      Kernel.names(in: "/proc/\(supervisor)/fd").count {
        $0 != "2"
          && Kernel.target(ofLink: "/proc/\(supervisor)/fd/\($0)")?.hasPrefix("socket:") == true
      } == (SupervisorFixture.hasForkServer ? 7 : 6)
    }
    // After another attempt, the supervisor has certainly finished that sample.
    try #require(try fixture.run("true").exitCode == 0 && hasSampled)
    kill(supervisor, SIGSTOP)
    for pid in [keeper, supervisor] { kill(pid, SIGKILL) }
    #expect(SupervisorFixture.waitUntilGone(pids))
  }

  @Test func keptProcessesSurviveTheirDrainAndTheSupervisor() throws {
    let fixture = try SupervisorFixture(controlGroups: false)
    let daemon =
      #"sh -c 'while [ -d "$PWD" ] && [ ! -e go ]; do sleep 0.02; done; touch $$' & echo $!"#
    let end = try fixture.run("\(daemon); setsid \(daemon)") {
      ($0.keepsBackground, $0.limits.finishing) = (true, .seconds(1))
    }
    let pids = try pids(2, of: end.attempt, fixture)
    let parents = [fixture.supervisor.pid, try #require(SupervisorFixture.parent(of: pids[0]))]
    for pid in parents { kill(pid, SIGKILL) }
    try #require(SupervisorFixture.waitUntilGone(parents))
    try HostFiles.write([], to: fixture.directory + "/go", mode: 0o644)
    #expect(
      SupervisorFixture.waitUntil {
        pids.allSatisfy { HostFiles.isFile("\(fixture.directory)/\($0)") }
      })
  }
}
