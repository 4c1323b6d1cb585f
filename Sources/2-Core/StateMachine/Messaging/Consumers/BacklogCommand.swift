import Definitions
package import Units

/// The events that match one consumer, among those that the leader has read.
package struct ConsumerMatches: Hashable, Sendable {
  package let consumer: RecordID
  let revision: UInt64
  private(set) var offsets: [UInt64] = []
  private(set) var firstTime = Instant.epoch

  /// The cost of a match in the log and in apply, in the units of `Filter.maxWork`.
  private static let work = 50

  package init(_ consumer: borrowing ConsumerState) {
    self.consumer = consumer.id
    revision = consumer.progress.revision
  }

  package mutating func add(_ event: borrowing EventRecord, work: inout Int) {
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
package struct BacklogCommand: Hashable, Sendable {
  /// The offset up to which the leader has read, starting from each consumer's `counted` offset.
  package var end: UInt64
  package var matches: [ConsumerMatches]

  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(end)
    record.number(matches.count)
    for item in matches { item.write(to: &record) }
    return record.bytes
  }

  package init(end: UInt64, matches: [ConsumerMatches]) {
    self.end = end
    self.matches = matches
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
