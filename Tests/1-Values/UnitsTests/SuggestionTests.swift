import Testing

@testable import Units

struct SuggestionTests {
  @Test(
    arguments: [
      ("creat", "create"), ("craete", "create"), ("LIST", "list"), ("lst", "list"),
      ("dataDir", "data_dir"), ("data-dri", "data_dir"), ("gist", "list"), ("let", "get"),
      ("frobnicate", nil), ("", nil),
    ] as [(String, String?)])
  func suggestsTheNearestWord(_ word: String, _ expected: String?) {
    let known = ["set", "create", "delete", "get", "list", "data_dir"]
    #expect(Suggestion.nearest(to: word, in: known) == expected)
  }

  @Test(arguments: [("craete", "create", 1), ("", "abc", 3), ("kitten", "sitting", 3)])
  func countsEditsAndAdjacentSwaps(_ left: String, _ right: String, _ expected: Int) {
    #expect(Suggestion.distance(left, right) == expected)
  }
}
