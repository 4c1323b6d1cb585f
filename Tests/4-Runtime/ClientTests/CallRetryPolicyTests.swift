import GRPC
import Messages
import Testing
import Units

@testable import Client

@Suite struct CallRetryPolicyTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var name: String
    var outcome: CallRetryPolicy.Outcome
    var attempt = 1
    var elapsed = TimeSpan.seconds(3)
    var isRepeatable = false
    var left = TimeSpan.seconds(10)
    var decision: CallRetryPolicy.Decision

    var testDescription: String { name }
  }

  static let first = TimeSpan.microseconds(20_000)

  static let overloaded = CallRetryPolicy.Outcome(
    code: .resourceExhausted, reason: .overloaded, retryAfter: .milliseconds(500))

  static let cases: [Case] = [
    Case(
      name: "overload is retried beyond the limit of attempts, with jitter", outcome: overloaded,
      attempt: 9, decision: .sameAddress(after: .milliseconds(625))),
    Case(
      name: "overload is reported if a retry could not complete", outcome: overloaded,
      left: .seconds(1), decision: .giveUp),
    Case(
      name: "a call that never left goes elsewhere at once, whatever it is",
      outcome: .init(code: .unavailable, wasNotProcessed: true, isFromServer: false),
      decision: .nextAddress(after: .zero)),
    Case(
      name: "the second time it waits",
      outcome: .init(code: .unavailable, wasNotProcessed: true, isFromServer: false), attempt: 2,
      decision: .nextAddress(after: .microseconds(32_000))),
    Case(
      name: "a write without a key whose connection broke may have happened",
      outcome: .init(code: .unavailable, isFromServer: false), decision: .giveUp),
    Case(
      name: "with a key it is sent again",
      outcome: .init(code: .unavailable, isFromServer: false), isRepeatable: true,
      decision: .nextAddress(after: first)),
    Case(
      name: "no leader: certainly not proposed",
      outcome: .init(code: .unavailable, reason: .noLeader), decision: .nextAddress(after: first)),
    Case(
      name: "the server's delay counts, not ours",
      outcome: .init(code: .unavailable, reason: .noLeader, retryAfter: .milliseconds(7)),
      decision: .nextAddress(after: .milliseconds(7))),
    Case(
      name: "outcome unknown, no key",
      outcome: .init(code: .unavailable, reason: .leaderChanged, isOutcomeUnknown: true),
      decision: .giveUp),
    Case(
      name: "even under a reason that sounds harmless",
      outcome: .init(code: .unavailable, reason: .notReady, isOutcomeUnknown: true),
      decision: .giveUp),
    Case(
      name: "outcome unknown with a key",
      outcome: .init(code: .unavailable, reason: .leaderChanged, isOutcomeUnknown: true),
      isRepeatable: true, decision: .nextAddress(after: first)),
    Case(
      name: "full: again where the server says when",
      outcome: .init(code: .resourceExhausted, retryAfter: .milliseconds(50)),
      decision: .sameAddress(after: .milliseconds(50))),
    Case(
      name: "full without a hint is an answer",
      outcome: .init(code: .resourceExhausted), isRepeatable: true, decision: .giveUp),
    Case(
      name: "a refusal is an answer", outcome: .init(code: .invalidArgument), isRepeatable: true,
      decision: .giveUp),
    Case(
      name: "a server's own INTERNAL is an answer", outcome: .init(code: .internal),
      isRepeatable: true, decision: .giveUp),
    Case(
      name: "the fifth try was the last",
      outcome: .init(code: .unavailable, wasNotProcessed: true, isFromServer: false), attempt: 5,
      decision: .giveUp),
    Case(
      name: "not within the first two seconds: nobody had begun it",
      outcome: .init(code: .unavailable, wasNotProcessed: true, isFromServer: false), attempt: 20,
      elapsed: .milliseconds(1_900), decision: .nextAddress(after: .milliseconds(200))),
    Case(
      name: "nor where a server has said so",
      outcome: .init(code: .unavailable, reason: .shuttingDown), attempt: 5,
      elapsed: .milliseconds(300), decision: .nextAddress(after: .microseconds(131_072))),
    Case(
      name: "what may have been begun is tried five times, however soon",
      outcome: .init(code: .unavailable, isFromServer: false), attempt: 5,
      elapsed: .milliseconds(300), isRepeatable: true, decision: .giveUp),
    Case(
      name: "no time left for the wait",
      outcome: .init(code: .unavailable, reason: .noLeader, retryAfter: .seconds(11)),
      decision: .giveUp),
  ]

  @Test(arguments: cases) func retriesOnlyIfItIsSafe(_ test: Case) {
    let decision = CallRetryPolicy().decide(
      test.outcome, attempt: test.attempt, elapsed: test.elapsed,
      isRepeatable: test.isRepeatable, left: test.left, jitter: 500)
    #expect(decision == test.decision)
  }

  @Test func backoffGrowsWithinItsLimits() {
    var policy = CallRetryPolicy()
    policy.attempts = 100
    var last = TimeSpan.zero
    for attempt in 1...40 {
      for jitter in [Int64(0), 500, 1_000] {
        let decision = policy.decide(
          .init(code: .unavailable, isFromServer: false), attempt: attempt, elapsed: .zero,
          isRepeatable: true, left: .hours(1), jitter: jitter)
        guard case .nextAddress(let wait) = decision else {
          Issue.record("try \(attempt) gave up")
          return
        }
        #expect(wait > .zero && wait <= .milliseconds(2_400))
        if jitter == 500 {
          #expect(wait >= last)
          last = wait
        }
      }
    }
    #expect(last == policy.maxBackoff)
  }
}
