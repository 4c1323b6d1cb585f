import Units

/// A set of up to 64 byte strings that are all searched for in one pass (Aho and Corasick). Each
/// string has a mask, and a search returns the union of the masks of the strings that it found.
struct WordSet: Sendable, Hashable {
  struct Word {
    var bytes: Bytes
    var mask: UInt64
  }

  /// A trie node, which stands for a prefix of some words. Filters are short enough for 16-bit node
  /// indexes.
  private struct Node: Hashable {
    var whole: UInt64 = 0
    /// The masks of the words that this prefix ends with.
    var suffixes: UInt64 = 0
    /// The child nodes, in ascending order of `byte`.
    var children: Range<UInt16> = 0..<0
    /// The node for the longest proper suffix of this prefix that is in the trie.
    var fallback: UInt16 = 0
    var byte: UInt8 = 0
  }

  private var nodes: [Node] = []

  init(_ words: [Word]) {
    guard !words.isEmpty else { return }
    nodes = [Node()]
    // The trie is built breadth first, so that a node's fallback is complete before the node
    // itself.
    var queue = [(0, words.sorted { $0.bytes.lexicographicallyPrecedes($1.bytes) }[...])]
    var index = 0
    while index < nodes.count {
      let depth = queue[index].0
      var rest = queue[index].1
      while rest.first?.bytes.count == depth { nodes[index].whole |= rest.removeFirst().mask }
      let fallback = Int(nodes[index].fallback)
      nodes[index].suffixes = nodes[index].whole | nodes[fallback].suffixes
      let first = nodes.count
      while let byte = rest.first?.bytes[depth] {
        let group = rest.prefix { $0.bytes[depth] == byte }
        rest = rest[group.endIndex...]
        nodes.append(Node(fallback: index == 0 ? 0 : UInt16(advance(fallback, byte)), byte: byte))
        queue.append((depth + 1, group))
      }
      nodes[index].children = UInt16(first)..<UInt16(nodes.count)
      index += 1
    }
  }

  var isEmpty: Bool { nodes.isEmpty }

  func equal(to text: ArraySlice<UInt8>) -> UInt64 {
    if isEmpty { return 0 }
    var index = 0
    for byte in text {
      guard let next = child(of: index, byte) else { return 0 }
      index = next
    }
    return nodes[index].whole
  }

  func contained(in text: ArraySlice<UInt8>) -> UInt64 {
    if isEmpty { return 0 }
    var (index, found) = (0, nodes[0].whole)
    for byte in text {
      index = advance(index, byte)
      found |= nodes[index].suffixes
    }
    return found
  }

  private func advance(_ index: Int, _ byte: UInt8) -> Int {
    var index = index
    while true {
      if let next = child(of: index, byte) { return next }
      if index == 0 { return 0 }
      index = Int(nodes[index].fallback)
    }
  }

  private func child(of index: Int, _ byte: UInt8) -> Int? {
    let children = nodes[index].children
    var (lower, upper) = (Int(children.lowerBound), Int(children.upperBound))
    while lower < upper {
      let middle = (lower + upper) / 2
      let found = nodes[middle].byte
      if found == byte { return middle }
      if found < byte { lower = middle + 1 } else { upper = middle }
    }
    return nil
  }
}
