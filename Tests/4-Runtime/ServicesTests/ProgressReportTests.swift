import Messages
import Testing
import Units

@testable import Services

@Suite struct ProgressReportTests {
  /// Changes the status of three healthy voters, and returns what a client would receive.
  private func status(_ change: (inout ClusterStatus) -> Void) -> ClusterStatus {
    var status = ClusterStatus(leader: "n1", node: "n2")
    status.members = (1...3).map { id in
      ClusterMember(
        name: "n\(id)", id: id, role: id == 1 ? .leader : .follower, voter: true, up: true,
        applied: 10, committed: 10, persisted: 10, match: 10)
    }
    change(&status)
    return ProgressReport(status: ClusterService.withTotals(status)).annotatedStatus(
      withAlerts: true)
  }

  @Test func voterThatStoresNoEntriesGivesNoRedundancy() {
    let found = [
      status { $0.members[2].disk = .low }, status { $0.members[2].disk = .critical },
      status { $0.members[2].snapshotPercent = 28 },
    ]
    #expect(found.map(\.tolerates) == [1, 0, 0])
  }

  @Test func leaderThatCannotReplicateIsReportedWithItsFollowersLag() {
    let found = status {
      ($0.members[0].persisted, $0.members[0].match) = (14, 14)
      $0.stallDuration = .seconds(9)
    }
    #expect(found.members.map(\.lag) == [0, 4, 4])
    #expect(found.tolerates == 0 && found.alerts.map(\.kind) == [.noProgress])
    #expect(found.alerts.first?.message.hasSuffix("not yet on disk at n2, n3.") == true)
    #expect(found.codedWarnings.map(\.code) == [.noProgress])
  }

  @Test func impairedVoterIsUpButGivesNoRedundancy() {
    let found = status { $0.members[2].impairment = .stateRead }
    #expect(found.votersUp == 3 && found.tolerates == 0)
    #expect(found.alerts.map(\.message) == ["n3 cannot read its state from disk in time."])
  }

  @Test func deadMemberIsNotCalledImpaired() {
    let found = status { ($0.members[2].up, $0.members[2].impairment) = (false, .replication) }
    #expect(found.alerts.isEmpty && found.warnings.isEmpty)
  }

  @Test func leaderThatDoesNotRespondIsAnAlert() {
    let found = status { $0.members[0].up = false }
    #expect(found.alerts.map(\.message) == ["The leader n1 does not respond to n2."])
  }

  @Test func slowSyncsAreOnlyAWarning() {
    let found = status { for index in 0..<3 { $0.members[index].syncDuration = .seconds(1) } }
    #expect(found.tolerates == 1 && found.alerts.isEmpty)
    #expect(found.codedWarnings.map(\.subjects) == [["n1", "n2", "n3"]])
  }

  @Test(arguments: [([0], "although n2 can reach 2 of 3"), ([0, 2], "bring n1, n3 back online")])
  func missingLeaderIsExplained(down: [Int], words: String) {
    let found = status {
      $0.leader = ""
      for index in down { $0.members[index].up = false }
    }
    #expect(found.warnings.first?.contains(words) == true)
  }
}
