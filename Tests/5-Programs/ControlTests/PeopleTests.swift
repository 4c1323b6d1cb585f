import Messages
import Testing

@testable import Control

@Suite struct PeopleTests {
  @Test(arguments: [1, 120, 121, 216])
  func userIsFoundInAResponse(subjectBytes: Int) {
    let user = "user:a/" + String(repeating: "x", count: subjectBytes)
    let list = ListTokensResponse(tokens: [Token(principal: user), Token(principal: "user:")])
    #expect(People.users(in: list.encoded()) == [user])
  }
}
