package import Units

/// A single pass over a payload, which checks that it is valid JSON and evaluates all payload
/// terms.
///
/// Apply rejects requests based on the work that this type counts, so the cost formula must never
/// change.
package struct PayloadScan {
  private static let maxDepth = 64

  private let nodes: [PayloadPaths.Node]
  private var tokens: JSONTokens
  /// The value at the end of each path, indexed by the path's first term. Arrays and objects have
  /// no token. The values are compared only after the scan, because a payload may repeat a key any
  /// number of times.
  private var found: [(node: Int, token: JSONTokens.Token?)]
  /// The bits of the terms whose path exists in the payload.
  private var present: UInt64 = 0
  private var holding: UInt64 = 0
  /// The cost so far, in sixteenths of a unit of work.
  private var cost: Int

  /// Returns the bits of the terms that are true for the payload, or zero if it is not valid JSON.
  package static func terms(of paths: PayloadPaths, holdingFor payload: Bytes, work: inout Int)
    -> UInt64
  {
    var scan = PayloadScan(paths, payload)
    defer { work += 2 + scan.cost / 16 }
    guard scan.value(at: paths.nodes.indices.last, depth: 0), scan.tokens.consumeEnd() else {
      return 0
    }
    scan.compare()
    return scan.holding
  }

  private init(_ paths: PayloadPaths, _ payload: Bytes) {
    nodes = paths.nodes
    tokens = JSONTokens(payload)
    found = Array(repeating: (0, nil), count: paths.termCount)
    cost = payload.count
  }

  /// Scans one value, and returns whether it is valid JSON. `node` is nil if no path leads to the
  /// value. `array` is the node of the enclosing array, if a term searches that array's members.
  private mutating func value(at node: Int?, in array: Int? = nil, depth: Int) -> Bool {
    cost += 4
    if let node {
      // If a key is repeated, its last value wins, as in the JSON parsers that handlers use.
      present = present & ~nodes[node].below | nodes[node].own
      holding &= ~nodes[node].below
    }
    var token: JSONTokens.Token?
    if tokens.consume("{") {
      guard depth < PayloadScan.maxDepth, members(at: node, depth: depth + 1) else { return false }
    } else if tokens.consume("[") {
      guard depth < PayloadScan.maxDepth, elements(at: node, depth: depth + 1) else { return false }
    } else {
      guard let scalar = tokens.scalar() else { return false }
      token = scalar
      if let array {
        cost += 24 + scalar.range.count
        holding |= nodes[array].members[tokens.value(of: scalar)] ?? 0
      }
    }
    if let node, nodes[node].own != 0 {
      found[nodes[node].own.trailingZeroBitCount] = (node, token)
    }
    return true
  }

  private mutating func members(at node: Int?, depth: Int) -> Bool {
    if tokens.consume("}") { return true }
    repeat {
      guard let token = tokens.string(), tokens.consume(":") else { return false }
      var child: Int?
      if let node {
        cost += 8
        let key = tokens.text(of: token)
        holding |= nodes[node].texts.equal(to: key)
        child = nodes[node].child(key: key)
      }
      guard value(at: child, depth: depth) else { return false }
    } while tokens.consume(",")
    return tokens.consume("}")
  }

  private mutating func elements(at node: Int?, depth: Int) -> Bool {
    if tokens.consume("]") { return true }
    var wanted = node.map { nodes[$0].indexes[...] } ?? []
    let searched = node.flatMap { nodes[$0].members.isEmpty ? nil : $0 }
    var index = 0
    repeat {
      let child = wanted.first?.index == index ? wanted.removeFirst().node : nil
      guard value(at: child, in: searched, depth: depth) else { return false }
      index += 1
    } while tokens.consume(",")
    return tokens.consume("]")
  }

  private mutating func compare() {
    while present != 0 {
      let (node, token) = found[present.trailingZeroBitCount]
      present &= ~nodes[node].own
      let value = token.map { tokens.value(of: $0) }
      if case .string(let text)? = value, !nodes[node].texts.isEmpty {
        cost += 2 * text.count
        holding |= nodes[node].texts.contained(in: text)
      }
      for term in nodes[node].terms {
        cost += 16 + term.text.count
        if term.holds(for: value) { holding |= term.bit }
      }
    }
  }
}
