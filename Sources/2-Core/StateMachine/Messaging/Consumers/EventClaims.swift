import Messages
import Units

/// Tells retention which stored events the consumers still need. It can be used on any thread.
struct EventClaims: Sendable {
  private struct Claim: Sendable {
    let noMatches: ConsumerMatches
    let next: UInt64
    let test: EventScan.Test
    /// The offsets of pending events and dead letters.
    let held: [SortedDeque<UInt64>]
    let lowest: UInt64

    init(_ consumer: ConsumerState) {
      noMatches = ConsumerMatches(consumer)
      next = consumer.progress.next
      test = consumer.definition.test
      held = [consumer.window.inOrder, consumer.window.repeated, consumer.deadOffsets]
      lowest = held.reduce(consumer.progress.next) { min($0, $1.first ?? $0) }
    }

    func covers(_ event: EventRecord, work: inout Int) -> Bool {
      work += 1
      return held.contains { $0.contains(event.offset) }
        || event.offset >= next && test(event, &work)
    }
  }

  /// Sorted by `lowest`, so that checking an old event skips the consumers that have moved past it.
  private let claims: [Claim]
  let noLosses: ConsumerLosses

  init(_ machine: borrowing StateMachine) {
    claims = machine.consumers.resources.all.map(Claim.init).sorted { $0.lowest < $1.lowest }
    var losses = ConsumerLosses()
    losses.planned = machine.time
    noLosses = losses
  }

  func isClaimed(_ event: EventRecord, work: inout Int) -> Bool {
    claims.prefix { $0.lowest <= event.offset }.contains { $0.covers(event, work: &work) }
  }

  func addLosses(of event: EventRecord, to losses: inout ConsumerLosses, work: inout Int) {
    for claim in claims.prefix(while: { $0.lowest <= event.offset })
    where claim.covers(event, work: &work) {
      let id = claim.noMatches.consumer
      let index = losses.matches.lowerBound(where: { $0.consumer < id })
      if index == losses.matches.count || losses.matches[index].consumer != id {
        losses.matches.insert(claim.noMatches, at: index)
      }
      losses.matches[index].add(event, work: &work)
    }
  }
}

/// The events that a retention step removes although consumers still need them. They are recorded
/// here because a deleted event can no longer be matched to its consumers.
struct ConsumerLosses: Hashable, Sendable {
  /// The timestamp of the state that the leader read.
  fileprivate var planned = Instant.epoch
  /// Sorted by consumer.
  fileprivate var matches: [ConsumerMatches] = []

  init() {}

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
