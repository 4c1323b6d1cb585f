package import StateMachine
import Units

/// Tells retention which stored events the consumers still need. It can be used on any thread.
package struct EventClaims: Sendable {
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
  package let noLosses: ConsumerLosses

  package init(_ machine: borrowing StateMachine) {
    claims = machine.consumers.resources.all.map(Claim.init).sorted { $0.lowest < $1.lowest }
    var losses = ConsumerLosses()
    losses.planned = machine.time
    noLosses = losses
  }

  package func isClaimed(_ event: EventRecord, work: inout Int) -> Bool {
    claims.prefix { $0.lowest <= event.offset }.contains { $0.covers(event, work: &work) }
  }

  package func addLosses(of event: EventRecord, to losses: inout ConsumerLosses, work: inout Int) {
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
