import Messages
import Testing
import Units

/// Programs that were written for the library of release 0.3.0 use these names.
@Suite struct EarlierNamesTests {
  @Test func earlierNamesKeepTheirValues() {
    let counts = [
      FieldCount.mostInMessage, FieldCount.mostInRequest, ReportRules.mostEvents,
      ReportRules.longestEventName, ReportRules.longestEventKey, ReportRules.longestProgressMessage,
    ]
    #expect(counts == [32_768, 500_000, 1_000, 128, 256, 512])
    let durations: [Timeout] = [ReportRules.longestDelay, ReportRules.shortestSnooze]
    #expect(durations == [.hours(744), .seconds(1)])
    let request = EnqueueRequest(labels: [Label("a", "1"), Label("b", "2")]).encoded()
    let found = EnqueueRequest.rules.oversizedMap(request, most: 1)
    #expect(found == OversizedMap(path: "labels", count: 2))
  }
}
