import Raft
import Replica
import Testing
import Units

@testable import Node

/// What a node remembers of its log after the log was compacted: terms and configurations.
struct LogMemoryTests {
  /// Compares `TermRuns` with a plain list of (index, term), for 100 seeds.
  @Test(arguments: 0..<UInt64(100))
  func termRunsAgreeWithAPlainList(seed: UInt64) {
    var generator = SeededGenerator(seed: seed)
    var runs = TermRuns()
    var plain: [(index: UInt64, term: UInt64)] = []
    var term: UInt64 = 1
    var first: UInt64 = 1
    for _ in 0..<200 {
      let last = plain.last?.index ?? first - 1
      switch generator.below(10) {
      case 0 where !plain.isEmpty:
        let from = first + generator.below(last - first + 1)
        runs.truncate(from: LogIndex(from))
        plain.removeAll { $0.index >= from }
        term += 1
      case 1 where plain.count > 2:
        let upTo = first + generator.below(last - first)
        runs.compact(upTo: LogIndex(upTo))
        plain.removeAll { $0.index < upTo }
        first = upTo
      default:
        if generator.below(4) == 0 { term += 1 }
        runs.append(LogIndex(last + 1), Term(term))
        plain.append((last + 1, term))
      }
      for entry in plain {
        #expect(runs.term(at: LogIndex(entry.index)) == Term(entry.term), "at \(entry.index)")
      }
      let end = plain.last?.index ?? first - 1
      #expect(runs.term(at: LogIndex(end + 1)) == nil)
    }
  }

  static func placed(_ index: UInt64) -> PlacedConfiguration {
    PlacedConfiguration(
      index: LogIndex(index),
      configuration: Configuration(voters: [
        Member(id: NodeID(index), incarnation: Incarnation(index), address: "127.0.0.1:1")
      ]))
  }

  @Test func compactionKeepsTheConfigurationInForceAtTheBase() throws {
    var stored = StoredConfigurations([1, 5, 9].map(LogMemoryTests.placed))
    stored.compact(upTo: LogIndex(7))
    #expect(stored.list.map(\.index.rawValue) == [5, 9])
    #expect(stored.newest(at: LogIndex(8))?.index == LogIndex(5))
    stored.truncate(from: LogIndex(9))
    stored.append([LogMemoryTests.placed(12)])
    #expect(stored.list.map(\.index.rawValue) == [5, 12])
    let back = try #require(StoredConfigurations(decoding: stored.encoded(upTo: LogIndex(11))))
    #expect(back.list == [LogMemoryTests.placed(5)])
  }

  @Test func truncatedConfigurationsAreRejected() {
    let bytes = StoredConfigurations([1, 5].map(LogMemoryTests.placed)).encoded(upTo: LogIndex(9))
    for length in 0..<bytes.count {
      #expect(StoredConfigurations(decoding: Bytes(bytes[..<length])) == nil, "\(length) bytes")
    }
  }
}
