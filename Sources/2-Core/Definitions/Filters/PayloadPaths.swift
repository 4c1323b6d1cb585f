/// The payload terms of a filter, arranged as a tree of their paths so that one pass over a payload
/// evaluates all of them.
package struct PayloadPaths: Sendable, Hashable {
  struct Node: Sendable, Hashable {
    /// The terms whose path ends at this node.
    var terms: [PayloadTerm] = []
    /// The bits of `terms`.
    var own: UInt64 = 0
    /// The bits of all terms whose path ends at or below this node.
    var below: UInt64 = 0
    /// The object keys that lead to child nodes. A key's mask is the index of its node plus one.
    var keys = WordSet([])
    /// The array indexes that lead to child nodes, in ascending order.
    var indexes: [Element] = []
    /// The values that `:` terms search for: `texts` in a string or an object, and `members` in an
    /// array.
    var texts = WordSet([])
    var members: [PayloadTerm.Value: UInt64] = [:]
  }

  struct Element: Sendable, Hashable {
    var index: Int
    var node: Int
  }

  /// The root is the last node.
  private(set) var nodes: [Node] = []
  package let termCount: Int

  init(_ terms: [PayloadTerm]) {
    termCount = terms.count
    if !terms.isEmpty { _ = add(terms, depth: 0) }
  }

  private mutating func add(_ terms: [PayloadTerm], depth: Int) -> Int {
    var node = Node(terms: terms.filter { $0.path.count == depth })
    node.below = terms.reduce(0) { $0 | $1.bit }
    var (texts, keys): ([WordSet.Word], [WordSet.Word]) = ([], [])
    for term in node.terms {
      node.own |= term.bit
      guard term.op == .has, let value = term.value else { continue }
      texts.append(WordSet.Word(bytes: term.text, mask: term.bit))
      node.members[value, default: 0] |= term.bit
    }
    var rest = terms.filter { $0.path.count > depth }
    while let step = rest.first?.path[depth] {
      let child = add(rest.filter { $0.path[depth] == step }, depth: depth + 1)
      rest.removeAll { $0.path[depth] == step }
      switch step {
      case .key(let key): keys.append(WordSet.Word(bytes: key, mask: UInt64(child + 1)))
      case .index(let index): node.indexes.append(Element(index: index, node: child))
      }
    }
    node.indexes.sort { $0.index < $1.index }
    (node.texts, node.keys) = (WordSet(texts), WordSet(keys))
    nodes.append(node)
    return nodes.count - 1
  }
}

extension PayloadPaths.Node {
  func child(key: ArraySlice<UInt8>) -> Int? {
    let mask = keys.equal(to: key)
    return mask == 0 ? nil : Int(mask) - 1
  }
}
