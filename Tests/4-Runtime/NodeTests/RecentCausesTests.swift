import Testing
import Units

@testable import Node

@Suite struct RecentCausesTests {
  @Test("old entries are forgotten, except those of executions that still run")
  func bounded() {
    var causes = RecentCauses(generation: 4)
    for number in 1...100 as ClosedRange<UInt64> {
      causes.set(RecordID(number), RecentCauses.Entry(token: number)) { $0 == RecordID(2) }
      #expect(causes.count <= 9)
    }
    #expect(causes[RecordID(1)] == nil && causes[RecordID(2)]?.token == 2)
    #expect(causes[RecordID(97)]?.token == 97 && causes[RecordID(90)] == nil)
  }
}
