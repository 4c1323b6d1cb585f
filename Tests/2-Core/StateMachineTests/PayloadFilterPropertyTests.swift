import TestKit
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// Compares the single pass with a walk through a tree for each term.
@Suite struct PayloadFilterPropertyTests {
  @Test(arguments: Sample.oneIn(4, of: UInt64(1)...4))
  func agreesWithATree(seed: UInt64) throws {
    var source = Source(random: SeededGenerator(seed: seed))
    var held = 0
    for _ in 0..<150 {
      let tree = source.tree(depth: 3)
      let payload = source.spell(tree)
      let terms = (0...source.below(64)).map { _ in source.term(about: tree) }
      let filter = try Filter(
        parsing: terms.map(\.text).joined(separator: " OR "), fields: EventFields.all)
      var work = 0
      let bits = PayloadScan.terms(
        of: filter.payloadPaths, holdingFor: Bytes(payload.utf8), work: &work)
      for (index, term) in terms.enumerated() where (bits >> index & 1 == 1) != term.holds {
        Issue.record("\(term) in \(payload)")
      }
      held += bits.nonzeroBitCount
    }
    #expect(held > 500)
  }
}

private enum Tree: Equatable {
  case string(String)
  case tenths(Int)
  case word(String)
  case array([Tree])
  /// Keys may repeat.
  case object([String], [Tree])

  /// - Parameter text: of `value`, without quotes.
  func holds(_ op: String, _ value: Tree, _ text: String) -> Bool {
    switch (op, self, value) {
    case (":", .string(let whole), _): text.isEmpty || whole.contains(text)
    case (":", .array(let items), _): items.contains(value)
    case (":", .object(let keys, _), _): keys.contains(text)
    case (":", _, _), ("=", _, _): self == value
    case ("!=", _, _): self != value
    case ("<", .string(let left), .string(let right)): left < right
    case ("<", .tenths(let left), .tenths(let right)): left < right
    case (">", _, _): value.holds("<", self, "")
    case ("<=", _, _), (">=", _, _): self == value || holds(String(op.prefix(1)), value, "")
    default: false
    }
  }
}

private struct Source {
  var random: SeededGenerator

  mutating func below(_ bound: Int) -> Int { Int(random.below(UInt64(bound))) }
  mutating func pick<Item>(_ items: [Item]) -> Item { items[below(items.count)] }

  /// Of few letters, so that texts overlap.
  mutating func text(_ length: Int) -> String {
    (0..<below(length + 1)).map { _ in pick(["a", "a", "a", "b", "b", "\"", "😀"]) }.joined()
  }

  mutating func scalar(length: Int) -> Tree {
    switch below(5) {
    case 0: .word(pick(["true", "false", "null"]))
    case 1, 2: .tenths(pick([0, 1, 9, 10, 11, 100, 101, 1_000]) * pick([1, -1]))
    default: .string(text(length))
    }
  }

  mutating func tree(depth: Int) -> Tree {
    if depth == 0 || below(4) == 0 { return scalar(length: pick([1, 12])) }
    let items = (0..<below(5)).map { _ in tree(depth: depth - 1) }
    return below(2) == 0 ? .array(items) : .object(items.map { _ in text(2) }, items)
  }

  /// One of the ways to write it.
  mutating func spell(_ tree: Tree) -> String {
    switch tree {
    case .word(let word): return word
    case .tenths(let number):
      let decimal = "\(number < 0 ? "-" : "")\(abs(number) / 10).\(abs(number) % 10)"
      return pick([decimal, "\(decimal)00E+0", "\(number)e-1", "\(number * 100).0e-03"])
    case .string(let text):
      let escapes: [Character: String] = ["a": "\\u0061", "😀": "\\uD83D\\ude00", "\"": "\\\""]
      let parts = text.map { $0 == "\"" || below(4) == 0 ? escapes[$0] ?? "\($0)" : "\($0)" }
      return "\"\(parts.joined())\""
    case .array(let items):
      return "[\(items.map { spell($0) }.joined(separator: pick([",", " ,\n"])))]"
    case .object(let keys, let items):
      let members = zip(keys, items).map { "\(spell(.string($0))) :\(spell($1))" }
      return "{\(members.joined(separator: ",\t")) }"
    }
  }

  mutating func term(about tree: Tree) -> (text: String, holds: Bool) {
    var (path, found) = ("payload", Optional(tree))
    for _ in 0..<below(4) {
      if case .array(let items)? = found {
        let index = below(items.count + 1)
        (path, found) = ("\(path)[\(index)]", items.dropFirst(index).first)
      } else if case .object(let keys, let items)? = found {
        let key = pick(keys + [text(2)])
        (path, found) = (
          "\(path).\(spell(.string(key)))", keys.lastIndex(of: key).map { items[$0] }
        )
      } else if below(8) == 0 {
        (path, found) = (path + pick([".a", "[0]"]), nil)
      }
    }
    if below(10) == 0 { return ("\(path):*", found != nil) }
    let value = scalar(length: 4)
    let spelled = spell(value)
    var (op, plain) = (pick([":", ":", ":", "=", "!=", "<", "<=", ">", ">="]), spelled)
    if case .word = value { op = pick([":", "=", "!="]) }
    if case .string(let text) = value { plain = text }
    return (path + op + spelled, found?.holds(op, value, plain) ?? false)
  }
}
