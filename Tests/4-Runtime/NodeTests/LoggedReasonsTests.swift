import Testing
import Units

@testable import Node

struct LoggedReasonsTests {
  let start = Monotonic(nanoseconds: 1)

  @Test func eachReasonIsLoggedOnceWhateverItsNumbers() {
    var reasons = LoggedReasons()
    for why in ["no leader", "heard of 1.2 s ago"] {
      #expect(reasons.isDue(why, at: start, repeats: false))
      reasons.add(why, at: start)
    }
    // Two addresses are asked in turn.
    for why in ["no leader", "heard of 34.5 s ago"] {
      #expect(!reasons.isDue(why, at: start + .hours(1), repeats: false))
    }
  }

  @Test func mistakeIsLoggedEveryMinute() {
    var reasons = LoggedReasons()
    reasons.add("only accepts TLS", at: start)
    #expect(!reasons.isDue("only accepts TLS", at: start + .seconds(59), repeats: true))
    #expect(reasons.isDue("only accepts TLS", at: start + .seconds(60), repeats: true))
    reasons.add("only accepts TLS", at: start + .seconds(60))
    #expect(!reasons.isDue("only accepts TLS", at: start + .seconds(61), repeats: true))
  }

  @Test func noMoreReasonsAreKeptThanTheLimit() {
    var reasons = LoggedReasons()
    for count in 1...LoggedReasons.limit {
      reasons.add(String(repeating: "a", count: count), at: start)
    }
    #expect(!reasons.isDue("a", at: start, repeats: false))
    reasons.add("one more", at: start)
    #expect(reasons.isDue("a", at: start, repeats: false))
    #expect(!reasons.isDue("one more", at: start, repeats: false))
  }
}
