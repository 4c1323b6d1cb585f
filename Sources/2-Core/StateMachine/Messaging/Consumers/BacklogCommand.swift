import Units

/// The events that match one consumer, among those that the leader has read.
struct ConsumerMatches: Hashable, Sendable {
  let consumer: RecordID
  let revision: UInt64
  private(set) var offsets: [UInt64] = []
  private(set) var firstTime = Instant.epoch

  /// The cost of a match in the log and in apply, in the units of `Filter.maxWork`.
  private static let work = 50

  init(_ consumer: borrowing ConsumerState) {
    self.consumer = consumer.id
    revision = consumer.progress.revision
  }

  mutating func add(_ event: borrowing EventRecord, work: inout Int) {
    if offsets.isEmpty { firstTime = event.time }
    offsets.append(event.offset)
    work += ConsumerMatches.work
  }

  func write(to record: inout RecordWriter) {
    record.id(consumer)
    record.number(revision)
    record.numbers(offsets)
    record.time(firstTime)
  }

  init(from record: inout RecordReader) {
    (consumer, revision) = (record.id(), record.number())
    (offsets, firstTime) = (record.numbers(), record.time())
  }
}

/// Counts the events that consumers have not read yet, so that their lag is known even when no
/// client is reading. The leader counts after the events are published, so the cost of publishing
/// does not depend on the number of consumers.
struct BacklogCommand: Hashable, Sendable {
  /// The offset up to which the leader has read, starting from each consumer's `counted` offset.
  var end: UInt64
  var matches: [ConsumerMatches]

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(end)
    record.number(matches.count)
    for item in matches { item.write(to: &record) }
    return record.bytes
  }
}

extension BacklogCommand {
  /// Returns nil if the bytes are not a valid encoding of this command.
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    end = record.number()
    matches = (0..<record.items()).map { _ in ConsumerMatches(from: &record) }
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}

extension StateMachine {
  private static let maxConsumersPerCount = 256

  /// Returns a query that produces a `BacklogCommand`, or nil if all consumers are counted up to
  /// `goal`. The consumers nearest to the goal come first, so that one that is far behind does not
  /// delay the others.
  func planBacklogCount(upTo goal: UInt64) -> QueryStep? {
    let behind = consumers.resources.all.indices.map { ($0, consumers[$0].progress.counted) }
      .filter { $0.1 < goal }
    guard let nearest = behind.map(\.1).max() else { return nil }
    let group = behind.filter { nearest - $0.1 < EventScan.pageSize }
      .prefix(StateMachine.maxConsumersPerCount)
    let tests = group.map { (from: $0.1, test: consumers[$0.0].definition.test) }
    let empty = BacklogCommand(end: events.next, matches: group.map { .init(consumers[$0.0]) })
    return .read(
      [EventScan.read((group.map(\.1).min() ?? nearest)..<events.next)],
      QueryRun { found in
        var (command, work) = (empty, 0)
        for record in found[0] where work < Filter.maxWorkElsewhere {
          guard let event = EventReads.event(record) else { continue }
          for (index, item) in tests.enumerated()
          where event.offset >= item.from && item.test(event, &work) {
            command.matches[index].add(event, work: &work)
          }
          command.end = event.offset + 1
        }
        return .answer(command.encoded())
      })
  }

  mutating func countBacklog(_ command: BacklogCommand, _ output: inout ApplyOutput)
    -> CommandOutcome
  {
    for matches in command.matches {
      guard let index = consumers.resources.index(of: matches.consumer) else { continue }
      var progress = consumers[index].progress
      guard progress.revision == matches.revision, progress.counted < command.end else { continue }
      let new = matches.offsets.drop { $0 < progress.counted }
      if progress.backlog == 0 {
        // No event before the first match belongs to the consumer, so deliveries need not read
        // those events again.
        progress.advance(to: new.first ?? command.end, over: events.gaps)
        progress.backlogTime = matches.firstTime
      }
      progress.backlog += UInt64(new.count)
      progress.counted = command.end
      consumers.change(index) { $0.progress = progress }
    }
    return .success([])
  }
}
