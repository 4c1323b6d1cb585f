/// Merges the user's cards with the steps that another user has saved in the meantime, field by field.
/// If both have changed the same thing, the user's input stays and the conflict is reported.
struct StepMerge {
  private(set) var cards: [StepCard] = []
  private(set) var conflicts: [String] = []

  /// - Parameter base: the `fingerprints` of the steps on which the user's page was based.
  init(_ own: [StepCard], base: [StepCard], stored: [StepCard]) {
    for var card in own {
      let name = card.storedName
      let (old, typed) = (base.first { $0[.name] == name }, card.fingerprints)
      if let theirs = stored.first(where: { $0[.name] == name }) {
        let (old, saved) = (old ?? StepCard.blank.fingerprints, theirs.fingerprints)
        for part in StepCard.Part.allCases
        where saved[part] != old[part] && theirs[part] != card[part] {
          if typed[part] == old[part] {
            card[part] = theirs[part]
          } else {
            let value = theirs[part].isEmpty ? "(not set)" : theirs[part]
            conflicts.append(
              "Another user has changed “\(StepEditor.label(part))” of step \(name) to: \(value)")
          }
        }
      } else if let old {
        if typed == old { continue }
        conflicts.append("Another user has removed or renamed step \(name). Saving adds it again.")
      }
      cards.append(card)
    }
    let (order, baseOrder, ownOrder) = (
      stored.map(\.storedName), base.map(\.storedName), own.map(\.storedName)
    )
    if ownOrder.filter(baseOrder.contains) == baseOrder.filter(ownOrder.contains) {
      // The user has moved no step, so the stored order holds.
      let sorted = order.flatMap { name in cards.filter { $0.storedName == name } }
      let indices = cards.indices.filter { order.contains(cards[$0].storedName) }
      for (index, card) in zip(indices, sorted) { cards[index] = card }
    }
    for (index, theirs) in stored.enumerated() where !ownOrder.contains(theirs[.name]) {
      if !baseOrder.contains(theirs[.name]) {
        let previous = cards.lastIndex { order[..<index].contains($0.storedName) }
        cards.insert(theirs, at: previous.map { $0 + 1 } ?? 0)
      } else if !base.contains(theirs.fingerprints) {
        conflicts.append("Another user has changed step \(theirs[.name]). Saving removes it.")
      }
    }
    if cards.count > StepCard.maxCount {
      conflicts.append(
        "Another user has added steps. Saving keeps only the first \(StepCard.maxCount).")
    }
  }
}

extension StepCard {
  /// The card with a fingerprint in place of each value except its name.
  var fingerprints: StepCard {
    StepCard { $0 == .name || self[$0].isEmpty ? self[$0] : FormValues.fingerprint(self[$0]) }
  }
}
