import Definitions
import StateMachine
public import Units

/// Finds events by time. `Rewinds.ordered` times never decrease as offsets increase,
/// so no index is needed.
enum EventSeek {
  /// The number of reads per round. Searching a billion events takes ten rounds.
  private static let probes: UInt64 = 8

  /// Finds the offset that splits the range so that exactly the events before it are older than
  /// `time`, and passes the offset to `then`.
  static func offset(
    at time: Instant, in range: Range<UInt64>, _ rewinds: Rewinds,
    then: @escaping @Sendable (UInt64) -> QueryStep
  ) -> QueryStep {
    guard !range.isEmpty else { return then(range.lowerBound) }
    let spacing = (range.upperBound - range.lowerBound - 1) / probes + 1
    let starts = Array(stride(from: range.lowerBound, to: range.upperBound, by: Int(spacing)))
    return .read(
      starts.map { EventScan.read($0..<range.upperBound, limit: 1) },
      QueryRun { found in
        var lower = range.lowerBound
        for (start, records) in zip(starts, found) {
          guard let event = records.first.flatMap(EventReads.event),
            rewinds.ordered(event.time, offset: event.offset) < time
          else {
            return offset(at: time, in: lower..<max(lower, start), rewinds, then: then)
          }
          lower = event.offset + 1
        }
        return offset(at: time, in: lower..<range.upperBound, rewinds, then: then)
      })
  }

  static func offsets(
    at times: [Instant], in range: Range<UInt64>, _ rewinds: Rewinds,
    then: @escaping @Sendable ([UInt64]) -> QueryStep
  ) -> QueryStep {
    guard let last = times.last else { return then([]) }
    return offsets(at: times.dropLast(), in: range, rewinds) { earlier in
      offset(at: last, in: range, rewinds) { then(earlier + [$0]) }
    }
  }
}

/// The body of `QueryKind.eventOffsets`.
public struct EventSeekRequest: Sendable {
  private let times: [Instant]

  public init(_ times: [Instant]) { self.times = times }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.number(times.count)
    for time in times { record.time(time) }
    return record.bytes
  }

  public static func offsets(_ answer: Bytes) -> [UInt64] {
    var record = RecordReader(answer)
    return record.numbers()
  }
}

extension StateMachine {
  func eventOffsets(_ body: Bytes) -> QueryStep {
    var record = RecordReader(body)
    let times = (0..<record.items()).map { _ in record.time() }
    return EventSeek.offsets(at: times, in: events.first..<events.next, clock.rewinds) { offsets in
      var answer = RecordWriter()
      answer.numbers(offsets)
      return .answer(answer.bytes)
    }
  }
}
