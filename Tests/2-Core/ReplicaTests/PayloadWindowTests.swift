import Testing
import Units

@testable import Replica

@Suite struct PayloadWindowTests {
  /// A quiet cluster writes small entries for months, and they stay far below the limit in bytes.
  @Test func smallPayloadsDoNotAccumulate() {
    var window = PayloadWindow(next: LogIndex(1))
    for _ in 0..<20_000 { window.append([1], at: window.next) }
    window.evict(to: 32 << 20, upTo: LogIndex(100))
    #expect(window.first == LogIndex(101), "unapplied payloads stay")
    window.evict(to: 32 << 20, upTo: LogIndex(20_000))
    #expect(window.bytes == PayloadWindow.maxCount && window.next == LogIndex(20_001))
  }
}
