import Testing
import Units

@testable import Gateway

/// Runs the limit in virtual time, in front of a server that ends four requests per millisecond.
@Suite struct NewWorkLimitTests {
  private struct Outcome {
    var served = 0
    var maxWait = 0
    var lastRejection: Int?
  }

  /// - Parameter arrivals: gives the number of new requests from the time and the number in progress.
  private func run(
    connections: Int = 20_000, stall: Range<Int> = 0..<0, arrivals: (Int, Int) -> Int
  ) -> Outcome {
    var limits = GatewayLimits()
    limits.connections = connections
    var (limit, outcome) = (NewWorkLimit(limits), Outcome())
    var queue: ArraySlice<(start: Int, ticket: NewWorkLimit.Ticket)> = []
    for time in 0..<12_000 {
      let now = Monotonic.zero + .milliseconds(Int64(time))
      for _ in 0..<arrivals(time, queue.count) {
        if limit.rejectsRequest(at: now) {
          outcome.lastRejection = time
        } else {
          queue.append((time, limit.begin(at: now)))
        }
      }
      for _ in 0..<4 where !stall.contains(time) {
        guard let request = queue.popFirst() else { break }
        limit.end(request.ticket, at: now)
        outcome.served += 1
        outcome.maxWait = max(outcome.maxWait, time - request.start)
      }
    }
    return outcome
  }

  @Test(arguments: [5, 8])
  func anOverloadKeepsTheFullRateAndShortWaits(_ perMillisecond: Int) {
    let outcome = run { _, _ in perMillisecond }
    #expect(outcome.served == 48_000)
    #expect(outcome.maxWait < 1_000)
  }

  @Test(arguments: [(3_500, false), (4_500, true)])
  func rejectsOnlyIfServingAllConnectionsTakesOverASecond(_ connections: Int, _ rejects: Bool) {
    let outcome = run(connections: connections) { _, open in min(8, connections - open) }
    #expect((outcome.lastRejection != nil) == rejects)
  }

  @Test func rejectionsEndWithTheOverload() throws {
    let last = try #require(run { time, _ in time < 5_000 ? 8 : 3 }.lastRejection)
    #expect(last < 5_100)
  }

  @Test func aStallABurstAndShortQueuesCauseNoRejection() {
    #expect(run(stall: 1_050..<3_000) { _, _ in 2 }.lastRejection == nil)
    #expect(run { time, _ in time == 1_000 ? 3_000 : 1 }.lastRejection == nil)
    #expect(run(stall: 1_000..<3_000) { _, open in 256 - open }.lastRejection == nil)
    #expect(run { _, open in 900 - open }.lastRejection == nil)
  }
}
