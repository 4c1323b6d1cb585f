import Messages
import Testing

@testable import Console

struct RightsTests {
  @Test func aBindingOfAModuleCoversItsJobsButNoQueue() {
    let binding = Binding(modules: ["billing"])
    #expect(binding.covers(module: "billing", queue: "billing", name: "invoice"))
    #expect(binding.covers(module: nil, queue: nil, name: nil))
    #expect(!binding.covers(module: "", queue: "billing", name: ""))
  }

  @Test(arguments: [
    ("a", "a", true), ("a", "ab", false), ("a*", "a", true), ("a*a", "a", false),
    ("*b*c", "abcbc", true), ("*b*b", "ab", false), ("*", "", false),
  ])
  func aStarStandsForAnyText(pattern: String, name: String, matches: Bool) {
    #expect(Binding(names: [pattern]).covers(module: "", queue: "", name: name) == matches)
  }
}
