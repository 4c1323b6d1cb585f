import Testing

@testable import Control

@Suite struct PlacementFlagsTests {
  @Test(arguments: [
    (["host=db1"], #"host = "db1""#), (["rack!=b4"], "rack!=b4"),
    (["db1"], #"host = "db1""#), (["a.example,b-2"], #"host = "a.example" OR host = "b-2""#),
    (["a", "disk=ssd", "host=b"], #"(host = "a" OR host = "b") AND disk = "ssd""#),
    (["host=a", "disk=ssd", "host=b"], #"(host = "a" OR host = "b") AND disk = "ssd""#),
    (["zone/é=a:b"], #"zone/é = "a:b""#), (["a==b"], "a==b"), (["=b"], "=b"),
    (["a=1 OR b=2", "c=3"], #"(a=1 OR b=2) AND c = "3""#),
  ])
  func flagsBecomeOneSelector(texts: [String], selector: String) throws {
    #expect(try PlacementFlags.selector(texts, "on") == selector)
  }

  /// As `--on host=$HOST` is when the variable is not set.
  @Test func labelWithoutAValueIsRefused() {
    #expect(throws: Problem.self) { try PlacementFlags.selector(["host="], "on") }
  }
}
