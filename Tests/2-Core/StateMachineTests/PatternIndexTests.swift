import TestKit
import Testing
import Units

@testable import StateMachine

/// The index of patterns finds the same as a comparison of each pattern with the name.
@Suite struct PatternIndexTests {
  static func text(_ random: inout SeededGenerator, _ parts: [String]) -> String {
    (0...random.below(3)).map { _ in parts[Int(random.below(UInt64(parts.count)))] }
      .joined(separator: ".")
  }

  @Test func indexFindsWhatComparingEachPatternFinds() {
    for seed in Sample.oneIn(5, of: UInt64(1)...300) {
      var random = SeededGenerator(seed: seed)
      var index = PatternIndex<Int>()
      var patterns: [Int: String] = [:]
      for item in 0..<30 {
        let pattern = PatternIndexTests.text(&random, ["a", "b", "", "*", "**"])
        patterns[item] = pattern
        index.insert(item, under: pattern)
        if random.below(4) == 0, let (old, pattern) = patterns.randomElement(using: &random) {
          index.remove(old, under: pattern)
          patterns[old] = nil
        }
      }
      for _ in 0..<30 {
        let name = PatternIndexTests.text(&random, ["a", "b", "c", ""])
        let wanted = patterns.filter { EventPattern.matches($0.value, name) }.keys.sorted()
        #expect(index.items(for: name).sorted() == wanted, "\(name) of \(patterns)")
      }
      for (item, pattern) in patterns { index.remove(item, under: pattern) }
      #expect(index.isEmpty)
    }
  }

  @Test func patternLongerThanAnyNameMatchesNothing() {
    var index = PatternIndex<Int>()
    let long = Array(repeating: "a", count: 1_000_000).joined(separator: ".")
    index.insert(1, under: long)
    #expect(index.isEmpty && index.items(for: long).isEmpty)
    index.remove(1, under: long)
  }
}
