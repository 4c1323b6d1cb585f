import Messages
import Testing

@testable import Services

struct BucketHandoverTests {
  /// Each word is a finding about a node. It is good unless it ends with an exclamation mark.
  @Test(
    arguments: [
      ("n1:bucket! n2:bucket n3:bucket", ["n2", "n3"]),
      ("n1:bucket n2:bucket n3:bucket", []),
      ("n1:bucket! n2:bucket! n3:bucket!", []),
      ("n1:bucket! n2:disk n3:disk", []),
      ("n1:bucket! n2:bucket n2:disk! n3:bucket n3:certificate!", ["n3"]),
      ("n1:bucket! n2:bucket n2:clock! n3:bucket n3:progress!", []),
      ("n1:bucket! n2:bucket n2:lag! n3:bucket n3:keyfile!", []),
    ] as [(String, [String])])
  func leaderYieldsOnlyToAHealthyNodeThatReachesTheBucket(survey: String, expected: [String]) {
    let findings = survey.split(separator: " ").map { word in
      DiagnoseResponse(
        node: String(word.prefix(2)), check: word.dropFirst(3).filter(\.isLetter).description,
        verdict: word.hasSuffix("!") ? .warning : .good)
    }
    #expect(Findings.standIns(for: "n1", in: findings).sorted() == expected)
  }
}
