import Messages
import Testing

@testable import Control

/// What `member list --wait-voters` says when it gives up.
@Suite struct MissingVotersTests {
  /// - Parameter members: with `!` after the name if the member is down, and in brackets if it does
  ///   not vote.
  private static func status(_ members: [String], leader: String = "n1") -> ClusterStatus {
    var status = ClusterStatus()
    status.leader = leader
    for text in members {
      var member = ClusterMember()
      member.name = text.filter { !"()!".contains($0) }
      member.voter = !text.hasPrefix("(")
      member.up = !text.contains("!")
      status.members.append(member)
    }
    status.voters = UInt32(status.members.filter(\.voter).count)
    status.votersUp = UInt32(status.members.filter { $0.voter && $0.up }.count)
    return status
  }

  @Test(
    arguments: [
      (["n1", "n2", "n3!"], "2 of 3 voters are up after 30s: n3 is down"),
      (["n1", "n2!", "n3!"], "1 of 3 voters are up after 30s: n2, n3 are down"),
      (["n1", "n2", "(n3)"], "2 of 3 voters are up after 30s: n3 does not vote yet"),
      (["n1", "n2!"], "1 of 3 voters are up after 30s: n2 is down; the cluster has only 2 voters"),
    ] as [([String], String)])
  func problemNamesWhoIsMissing(_ members: [String], _ expected: String) {
    let status = MissingVotersTests.status(members)
    let problem = MissingVoters.problem(status, wanted: 3, after: "30s")
    #expect(problem.message == expected)
    #expect(problem.status == .tryAgain && problem.excerpt.isEmpty)
  }

  /// The newcomer is first a learner, and then a voter beside the member that it replaces.
  @Test(arguments: [false, true]) func waitLastsUntilAReplacedMemberHasLeft(isJoint: Bool) {
    var status = MissingVotersTests.status(
      isJoint ? ["n1", "n2", "n3!", "n4"] : ["n1", "n2", "n3", "(n4)"])
    status.members[2].id = 3
    if isJoint { status.members[2].role = .leaving } else { status.members[3].replaces = 3 }
    #expect(!MissingVoters.isSatisfied(status, wanted: 3))
    let problem = MissingVoters.problem(status, wanted: 3, after: "30s")
    #expect(problem.message.hasSuffix("n3 is still being replaced or removed"))
    #expect(MissingVoters.isSatisfied(MissingVotersTests.status(["n1", "n2", "n4"]), wanted: 3))
  }

  @Test func votersWithoutALeaderAreNotEnough() {
    let status = MissingVotersTests.status(["n1", "n2", "n3"], leader: "")
    #expect(
      MissingVoters.problem(status, wanted: 3, after: "1m").message
        == "3 of 3 voters are up after 1m: there is no leader")
  }

  @Test func problemGivesTheReasonsThatNodesReport() {
    var status = MissingVotersTests.status(["n1", "n2!", "n3!", "n30"])
    status.codedWarnings = [
      Warning(.memberUnreachable, about: "n3", message: "a"),
      Warning(.memberSilent, about: "n2", message: "b"),
      Warning(.memberUnreachable, about: "n30", message: "c"),
      Warning(.upgradeIncomplete, about: "n3", message: "d"),
    ]
    #expect(MissingVoters.problem(status, wanted: 4, after: "30s").excerpt == ["a", "b"])
  }
}
