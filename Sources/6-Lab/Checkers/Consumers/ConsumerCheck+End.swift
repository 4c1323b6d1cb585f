/// The rules that hold once a consumer is drained.
extension ConsumerCheck {
  mutating func checkEnd() {
    guard let drained = history.drained else { return }
    let selected = events.values.filter(definition.selects).map(\.offset).sorted()
    checkNoneSkipped(
      selected.filter { definition.firstOffset <= $0 && $0 <= drained.offset }, lost: drained.lost)
    checkDeadLetters()
    // If retention has deleted events, it is unknown which ones the replay could still deliver.
    if drained.lost == 0 { checkReplay(of: selected.filter { history.isInReplay($0) }) }

    let confirmed = history.newest.values.count { history.confirmed(.acknowledge, to: $0) != nil }
    let sent = history.newest.values.count { history.sent(.acknowledge, to: $0) != nil }
    if drained.acknowledged < confirmed || drained.acknowledged > sent {
      faults.append(
        """
        the consumer counts \(drained.acknowledged) acknowledgements, but \(sent) were sent and \
        \(confirmed) confirmed
        """
      )
    }
  }

  private func original(_ offset: UInt64) -> ConsumerObservation.Delivery? {
    history.newest[.init(offset: offset)]
  }

  private func replayed(_ offset: UInt64) -> ConsumerObservation.Delivery? {
    history.newest[.init(offset: offset, isReplayed: true)]
  }

  /// Whether the event is a dead letter, or was acknowledged in a replay. The two cases cannot be
  /// distinguished, because acknowledging a replayed event removes its dead letter.
  private func isDeadOrReplayed(_ offset: UInt64) -> Bool {
    history.deadLetters[offset] != nil || history.sent(.acknowledge, to: replayed(offset)) != nil
  }

  private mutating func checkNoneSkipped(_ offsets: [UInt64], lost: UInt64) {
    var gaps = history.gaps
    // The response that reported a gap may itself have been lost.
    var untold = gaps.reduce(lost) { $0 - min($0, $1.count) }
    gaps.sort { $0.last < $1.last }
    for offset in offsets
    where history.sent(.acknowledge, to: original(offset)) == nil && !isDeadOrReplayed(offset) {
      if let gap = gaps.firstIndex(where: {
        $0.first <= offset && offset <= $0.last && $0.count > 0
      }) {
        gaps[gap].count -= 1
      } else if untold > 0 {
        untold -= 1
      } else {
        faults.append(
          """
          event \(offset) was skipped: it is not acknowledged, not a dead letter, and not in a \
          gap
          """)
      }
    }
  }

  private mutating func checkDeadLetters() {
    for (offset, deliveries) in history.deadLetters.sorted(by: { $0.key < $1.key }) {
      let last = history.isInReplay(offset) ? replayed(offset) : original(offset)
      if events[offset].map(definition.selects) != true {
        faults.append("dead letter \(offset) is not selected by the consumer")
      } else if history.confirmed(.acknowledge, to: last) != nil {
        faults.append("event \(offset) is both acknowledged and a dead letter")
      } else if deliveries < definition.maxDeliveries,
        history.sent(.final, to: last ?? original(offset)) == nil
      {
        faults.append("event \(offset) is a dead letter after only \(deliveries) deliveries")
      }
    }
  }

  private mutating func checkReplay(of offsets: [UInt64]) {
    guard let replay = history.replays.first, let (done, skipped) = history.replayed else { return }
    for offset in offsets where !isDeadOrReplayed(offset) {
      // A replay is allowed to skip an event that is still pending.
      let settled = history.confirmed(.acknowledge, .final, to: original(offset)) ?? .max
      if settled < replay.requested || offset < definition.firstOffset || replayed(offset) != nil {
        faults.append("the replay omitted event \(offset)")
      }
    }
    let seen = offsets.count { replayed($0) != nil }
    if done < seen || done > offsets.count(where: isDeadOrReplayed)
      || done &+ skipped != offsets.count
    {
      faults.append(
        """
        the replay reports \(done) done and \(skipped) skipped of \(offsets.count) events, and \
        \(seen) arrived
        """
      )
    }
  }
}
