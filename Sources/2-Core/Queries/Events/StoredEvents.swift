import Definitions
import Messages
public import StateMachine
public import Units

/// The result of `QueryKind.storedEvents`: for each offset in a consecutive range, the event or the
/// reason why it is missing. Events are passed on in their stored form, and the reader decodes them
/// one at a time, on any thread.
public struct StoredEvents: Sequence, IteratorProtocol, Sendable {
  public enum Item: Hashable, Sendable {
    indirect case event(EventRecord)
    case missing(Range<UInt64>, Cause)

    public var offsets: Range<UInt64> {
      switch self {
      case .event(let event): event.offset..<event.offset + 1
      case .missing(let offsets, _): offsets
      }
    }
  }

  public enum Cause: UInt8, Hashable, Sendable {
    /// The offsets are before the first stored event.
    case trimmed = 1
    /// Retention has deleted these events but kept older events of other types.
    case hole
    /// The last hole in this result.
    case lastHole
    /// A restore or a recovery skipped these offsets.
    case unused
    case damaged
  }

  /// The offset after the items that have been read so far.
  public private(set) var position: UInt64
  /// The end of the log, or of the requested range if that ends earlier.
  public let end: UInt64
  private var reader: RecordReader

  private static let maxBytes = 256 << 10

  public static func query(from: UInt64, before end: UInt64 = .max, limit: Int) -> Query {
    var body = RecordWriter(capacity: 32)
    body.number(from)
    body.number(end)
    body.number(limit)
    return Query(.storedEvents, body.bytes)
  }

  public init(_ answer: Bytes) {
    reader = RecordReader(answer)
    position = reader.number()
    end = reader.number()
  }

  public var hasMore: Bool { position < end }

  public mutating func next() -> Item? {
    guard !reader.isAtEnd, !reader.isDamaged else { return nil }
    let offset = position
    if let cause = Cause(rawValue: reader.byte()) {
      position += reader.number()
      return .missing(offset..<position, cause)
    }
    position += 1
    return EventRecord(offset: offset, reader.blob()).map(Item.event)
      ?? .missing(offset..<position, .damaged)
  }

  static func read(_ body: Bytes, _ events: EventState) -> QueryStep {
    var request = RecordReader(body)
    let (from, end) = (request.number(), Swift.min(request.number(), events.next))
    var answer = StoredEventsWriter(from: from, end: end, unused: events.gaps)
    answer.add(.trimmed, before: Swift.min(events.first, end))
    guard answer.position < end else { return .answer(answer.bytes) }
    let keys = Keys.Range(lower: Keys.key(.event, answer.position), upper: Keys.key(.event, end))
    return .read(
      [.scan(keys, reversed: false, limit: request.count(), bytes: maxBytes)],
      QueryRun { [answer] found in
        var answer = answer
        for record in found[0] { answer.add(record) }
        // Only an empty scan proves that no events follow.
        if found[0].isEmpty { answer.addMissing(before: end) }
        return .answer(answer.bytes)
      })
  }
}

private struct StoredEventsWriter: Sendable {
  private(set) var position: UInt64
  private let unused: [ClosedRange<UInt64>]
  private var record = RecordWriter()
  /// The byte position at which the cause of the last hole is written.
  private var lastHole: Int?

  init(from: UInt64, end: UInt64, unused: [ClosedRange<UInt64>]) {
    position = from
    self.unused = unused
    record.number(from)
    record.number(end)
  }

  var bytes: Bytes {
    var bytes = record.bytes
    if let lastHole { bytes[lastHole] = StoredEvents.Cause.lastHole.rawValue }
    return bytes
  }

  mutating func add(_ event: StoreRecord) {
    guard let offset = Keys.number(event.key) else { return }
    if offset > position { addMissing(before: offset) }
    record.byte(0)
    record.blob(event.value)
    position += 1
  }

  mutating func addMissing(before end: UInt64) {
    for gap in unused where gap.lowerBound < end {
      add(.hole, before: gap.lowerBound)
      add(.unused, before: min(gap.upperBound + 1, end))
    }
    add(.hole, before: end)
  }

  mutating func add(_ cause: StoredEvents.Cause, before end: UInt64) {
    guard end > position else { return }
    if cause == .hole { lastHole = record.count }
    record.byte(cause.rawValue)
    record.number(end - position)
    position = end
  }
}
