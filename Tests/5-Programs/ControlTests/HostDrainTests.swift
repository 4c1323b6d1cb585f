import Messages
import Testing
import Units

@testable import Control

@Suite struct HostDrainTests {
  private func verdict(_ host: Host, isLate: Bool? = nil, after seconds: Int64 = 60) -> String {
    var since = Instant.epoch
    do {
      return try HostDrain.isSafe(
        host, own: ["step", "flow"], isLate: isLate, at: Instant(seconds: seconds),
        unhindered: &since)
        ? "safe" : "wait"
    } catch {
      return error.status == .tryAgain ? "busy" : "ended"
    }
  }

  @Test func jobThatDrainsItsOwnHostWaitsOnlyForOtherWork() {
    var host = Host(name: "a")
    host.maintenance = Pause()
    host.work = ["flow", "step", "other"].map { Host.Work(execution: $0) }
    #expect(verdict(host) == "wait")
    host.work[2].obstacle = "approval"
    #expect(verdict(host) == "busy")
    host.work.removeLast()
    #expect(verdict(host) == "safe")
  }

  @Test func waitEndsOnlyWhenTheClusterSaysDrainedOrWaitingIsPointless() {
    var host = Host(name: "a")
    #expect(verdict(host) == "ended")
    host.maintenance = Pause()
    #expect([verdict(host), verdict(host, isLate: true)] == ["wait", "busy"])
    host.work = [Host.Work(obstacle: "approval")]
    #expect(
      [verdict(host, after: 5), verdict(host), verdict(host, isLate: false)] == [
        "wait", "busy", "wait",
      ])
    host.work.append(Host.Work())
    #expect(verdict(host) == "wait")
    (host.work, host.drained) = ([], true)
    #expect(verdict(host, isLate: true) == "safe")
  }
}
