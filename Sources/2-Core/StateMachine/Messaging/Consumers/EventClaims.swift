import Definitions
import Messages
package import Units

/// The events that a retention step removes although consumers still need them. They are recorded
/// here because a deleted event can no longer be matched to its consumers.
package struct ConsumerLosses: Hashable, Sendable {
  /// The timestamp of the state that the leader read.
  package var planned = Instant.epoch
  /// Sorted by consumer.
  package var matches: [ConsumerMatches] = []

  package init() {}

  func write(to record: inout RecordWriter) {
    record.time(planned)
    record.number(matches.count)
    for item in matches { item.write(to: &record) }
  }

  init(from record: inout RecordReader) {
    planned = record.time()
    matches = (0..<record.items()).map { _ in ConsumerMatches(from: &record) }
  }
}

extension StateMachine {
  /// Returns false if a consumer was created, moved or changed after the step was planned, and may
  /// therefore need other events.
  func isCurrent(_ losses: ConsumerLosses) -> Bool {
    consumers.resources.all.indices.allSatisfy {
      consumers[$0].definition.message.updateTime ?? .epoch <= losses.planned
    }
  }

  mutating func record(_ losses: ConsumerLosses, _ output: inout ApplyOutput) {
    for matches in losses.matches {
      guard let index = consumers.resources.index(of: matches.consumer) else { continue }
      consumers.change(index) { [time] consumer in
        // Invalidate any delivery or count for which the leader has already read these events.
        consumer.progress.revision += 1
        let before = consumer.deadLetters.count
        for offset in matches.offsets { consumer.lose(offset, &output) }
        guard consumer.deadLetters.count < before else { return }
        consumer.progress.expiredLetters += UInt64(before - consumer.deadLetters.count)
        consumer.progress.lastExpiry = time
      }
    }
  }
}

extension ConsumerState {
  fileprivate mutating func lose(_ offset: UInt64, _ output: inout ApplyOutput) {
    let wasDeadLetter = removeDeadLetter(offset, &output) != nil
    if let item = window[offset] {
      // The receiver already has the event. If it must be delivered again, the leader will find
      // that it is missing.
      if item.phase == .inFlight { return }
      remove(item, &output)
    } else if offset >= progress.next {
      progress.uncount(offset)
    } else if !wasDeadLetter {
      return
    }
    progress.lose(offset)
  }
}
