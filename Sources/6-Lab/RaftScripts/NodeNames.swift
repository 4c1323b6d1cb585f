import Units

/// Formats node IDs as scripts name them: `n1` is the node that operators see as `#1`.
extension DefaultStringInterpolation {
  mutating func appendInterpolation(_ node: NodeID) { appendLiteral("n\(node.rawValue)") }
}
