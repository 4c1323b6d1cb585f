import ArgumentParser
import Messages
import Testing
import Units

@testable import Control

@Suite struct FreezeCommandTests {
  /// 2027-01-15T08:00:00Z.
  private let now = Instant(seconds: 1_800_000_000)

  private func request(_ arguments: [String]) throws -> FreezeRequest {
    try FreezeCommand.parse(arguments).request(MomentText(direction: .future, now: now, wall: now))
  }

  @Test(arguments: [
    (["--for", "2h"], 2), (["--until", "06:00Z"], 22),
    (["--until", "2027-01-15T12:00:00+01:00"], 3),
  ])
  func endIsRead(arguments: [String], hours: Int) throws {
    #expect(try request(arguments).untilTime == now + .hours(Int64(hours)))
  }

  @Test(arguments: [
    ["--for", "06:00"], ["--for", "0s"], ["--until", "six"], ["--scope", "hosts"],
    ["--for", "1h", "--until", "06:00"],
  ])
  func badFlagsAreRefused(arguments: [String]) {
    #expect(throws: Problem.self) { try request(arguments) }
  }

  @Test func statusBeginsWithTheFreeze() {
    var status = ClusterStatus()
    status.freezes = [
      FreezeRecord(id: "F", scope: .queues, pause: Pause(note: "new\narray", author: "ann"))
    ]
    #expect(
      StatusText.lines(status)[0] == "FROZEN   queues until further notice, by ann: new array   (F)"
    )
  }
}
