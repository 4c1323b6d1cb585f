import Messages

/// Turns the posted cards of the step editor into the value of the field `steps`. Adding, moving,
/// removing and renaming all happen here, so they work without JavaScript.
enum StepInput {
  /// The buttons of the editor. Each requests a preview, with a value such as `up 3`.
  enum Action: String {
    case add, up, down, remove
  }

  /// The name that a card had when the page was rendered, which other cards use to refer to it.
  static func shownName(_ index: Int) -> String { "_steps[\(index)].shown" }

  /// The name of the stored step that a card edits.
  static func storedName(_ index: Int) -> String { "_steps[\(index)].stored" }

  /// The fingerprints of the stored steps when the page was rendered.
  static let baseName = "_steps[base]"
  /// The name under which `gathering` reports conflicts with another user's changes.
  static let conflictsName = "_steps[conflicts]"

  /// - Parameter current: the text of the cards of the stored steps.
  static func gathering(_ input: Parameters, current: String = "") -> Parameters {
    var posted: [String: String] = [:]
    var rest = input
    rest.removeAll { pair in
      guard pair.name.hasPrefix("steps[") || pair.name.hasPrefix("_steps[") else { return false }
      posted[pair.name] = pair.value
      return true
    }
    let count = (0..<StepCard.maxCount).prefix { posted[StepCard.path($0, .name)] != nil }.count
    let words = input[Form.previewName].split(separator: " ").map(String.init)
    let action = words.first.flatMap(Action.init)
    guard count > 0 || action != nil || posted[baseName] != nil else { return rest }
    var cards = (0..<count).map { index in
      var card = StepCard { posted[StepCard.path(index, $0)] ?? "" }
      let stored = posted[storedName(index)] ?? ""
      card[.renamedFrom] = stored == card[.name] ? "" : stored
      return card
    }
    for index in cards.indices {
      rename(posted[shownName(index)] ?? "", to: cards[index][.name], in: &cards)
    }
    if let action { apply(action, at: words.last.flatMap { Int($0) } ?? 0, to: &cards) }
    if let base = posted[baseName] {
      let merge = StepMerge(
        cards, base: [StepCard](text: base.withPlainLineEnds), stored: [StepCard](text: current))
      if merge.cards != cards {
        cards = merge.cards
        // The other user's steps still use the names that this user has changed.
        for card in merge.cards { rename(card[.renamedFrom], to: card[.name], in: &cards) }
      }
      rest.set(conflictsName, merge.conflicts.joined(separator: "\n"))
    }
    rest.set("steps", cards.text)
    return rest
  }

  private static func rename(_ old: String, to new: String, in cards: inout [StepCard]) {
    guard !old.isEmpty, !new.isEmpty, !cards.contains(where: { $0[.name] == old }) else { return }
    for index in cards.indices {
      if cards[index].needs.contains(old) {
        cards[index].needs = cards[index].needs.map { $0 == old ? new : $0 }
      }
      var step = cards[index].outline
      step.undoes.replace([old], with: [new])
      cards[index][.undoes] = step.undoesText
      for part in [StepCard.Part.condition, .inputs] {
        cards[index][part] = cards[index][part].replacing(/"[^"]*"|'[^']*'|\w[\w.-]*/) { word in
          var path = word.output.split(separator: ".", omittingEmptySubsequences: false)
          if path.count > 1, ["results", "outputs"].contains(path[0]), path[1] == old {
            path[1] = new[...]
          }
          return path.joined(separator: ".")
        }
      }
      var path = cards[index][.forEach].split(separator: "/", omittingEmptySubsequences: false)
      if path.count > 2, ["results", "outputs"].contains(path[1]), path[2] == old {
        path[2] = new[...]
        cards[index][.forEach] = path.joined(separator: "/")
      }
    }
  }

  /// Two steps of a chain also swap their turns, unless the second one uses the first one's outcome.
  private static func moveDown(_ index: Int, in cards: inout [StepCard]) {
    let (first, second) = (cards[index], cards[index + 1])
    cards.swapAt(index, index + 1)
    guard second.needs == [first[.name]], !second[.name].isEmpty, first[.when] == second[.when],
      !(second[.forEach] + second[.condition] + second[.inputs]).contains(first[.name])
    else { return }
    for other in cards.indices where !cards[other].needs.contains(first[.name]) {
      cards[other].needs.replace([second[.name]], with: [first[.name]])
    }
    cards[index][.needs] = first[.needs]
    cards[index + 1].needs = [second[.name]]
  }

  private static func apply(_ action: Action, at index: Int, to cards: inout [StepCard]) {
    switch action {
    case .add where cards.count < StepCard.maxCount:
      var card = StepCard.blank
      // A single dependency would end the listed order of all other steps.
      if cards.map(\.outline).statesNeeds,
        let previous = cards.lastIndex(where: { $0[.when].isEmpty })
      {
        // A dependency needs a name, and follows it when the user changes that name.
        var number = previous + 1
        while cards.contains(where: { $0[.name] == "step-\(number)" }) { number += 1 }
        if cards[previous][.name].isEmpty { cards[previous][.name] = "step-\(number)" }
        card.needs = [cards[previous][.name]]
      }
      cards.append(card)
    case .up where cards.indices.dropFirst().contains(index): moveDown(index - 1, in: &cards)
    case .down where cards.indices.dropLast().contains(index): moveDown(index, in: &cards)
    case .remove where cards.indices.contains(index):
      let removed = cards.remove(at: index)
      guard !cards.contains(where: { $0[.name] == removed[.name] }) else { return }
      // The steps that needed the removed step take over its needs, so that a chain keeps its order.
      for other in cards.indices where cards[other].needs.contains(removed[.name]) {
        var seen: Set = [removed[.name], cards[other][.name]]
        cards[other].needs = (cards[other].needs + removed.needs).filter {
          seen.insert($0).inserted
        }
      }
    default: break
    }
  }
}
