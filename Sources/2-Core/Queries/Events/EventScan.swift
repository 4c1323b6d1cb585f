import Definitions
package import StateMachine
import Units

/// One bounded search for matching events in a range of offsets.
package struct EventScan: Sendable {
  package typealias Test = @Sendable (EventRecord, _ work: inout Int) -> Bool

  private(set) var matches: [EventRecord] = []
  /// The offsets that have not been examined.
  private(set) var rest: Range<UInt64>
  /// A lower bound on the times of the events in `rest`.
  private(set) var time = Instant.epoch
  private let maxMatches: Int
  private var bytesLeft: Int
  private let test: Test
  private var work = 0

  package static let pageSize = 1_000
  private static let maxPages = 4

  /// - Parameter maxBytes: The match that exceeds this limit is the last one included.
  init(_ range: Range<UInt64>, maxMatches: Int, maxBytes: Int = 1 << 20, where test: @escaping Test)
  {
    rest = range
    self.maxMatches = maxMatches
    bytesLeft = maxBytes
    self.test = test
  }

  package static func read(_ range: Range<UInt64>, limit: Int = pageSize) -> StoreRead {
    .events(range, limit: limit, bytes: 1 << 20)
  }

  func run(page: Int = 0, then: @escaping @Sendable (EventScan) -> QueryStep) -> QueryStep {
    guard !rest.isEmpty, !isFull, page < EventScan.maxPages else { return then(self) }
    // Often all events match, so the first page is only slightly larger than the number of matches
    // wanted.
    let limit = page == 0 ? min(maxMatches, EventScan.pageSize) + 1 : EventScan.pageSize
    return .read(
      [EventScan.read(rest, limit: limit)],
      QueryRun { found in
        var scan = self
        scan.examine(found[0])
        return scan.run(page: page + 1, then: then)
      })
  }

  private var isFull: Bool {
    matches.count >= maxMatches || bytesLeft <= 0 || work >= Filter.maxWorkElsewhere
  }

  private mutating func examine(_ records: [StoreRecord]) {
    if records.isEmpty { rest = rest.upperBound..<rest.upperBound }
    for record in records {
      guard let offset = Keys.number(record.key) else { continue }
      if let event = EventRecord(offset: offset, record.value) {
        time = event.time
        if isFull { return }
        if test(event, &work) {
          matches.append(event)
          bytesLeft -= record.value.count
        }
      }
      rest = offset + 1..<rest.upperBound
    }
  }
}
