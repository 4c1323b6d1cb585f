import Units

/// Resolves `$ref`. Only pointers into the same schema are followed, so validation never fetches
/// anything.
extension Compiler {
  mutating func resolveReferences() throws(SchemaError) {
    for (schema, target) in references {
      let site = Site(parent: schema, keyword: "$ref")
      guard target == "#" || target.utf8.starts(with: "#/".utf8) else {
        throw error(site, "$ref must point into this schema, such as '#/$defs/address'")
      }
      guard let index = find(target) else {
        throw error(
          site, "$ref points to '\(target.shortened())', but there is no schema at that location")
      }
      rules[schema].allOf.append(index)
    }
    try refuseCircles()
  }

  /// Returns the index of the schema at a JSON pointer in a URI fragment (RFC 6901, section 6).
  private func find(_ fragment: String) -> Int? {
    guard let pointer = Compiler.percentDecoded(Bytes(fragment.utf8.dropFirst())) else {
      return nil
    }
    var tokens = pointer.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
      .dropFirst().map { Compiler.unescaped($0) }[...]
    var index = 0
    while let token = tokens.popFirst() {
      var child = Child(parent: index, keyword: String(decoding: token, as: UTF8.self))
      if children[child] == nil { child.name = tokens.popFirst() }
      guard let next = children[child] else { return nil }
      index = next
    }
    return index
  }

  private static func percentDecoded(_ bytes: Bytes) -> Bytes? {
    var decoded = Bytes()
    var rest = bytes[...]
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: "%") else {
        decoded.append(byte)
        continue
      }
      guard rest.count >= 2,
        let value = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
      else { return nil }
      decoded.append(value)
      rest = rest.dropFirst(2)
    }
    return decoded
  }

  private static func unescaped(_ token: ArraySlice<UInt8>) -> Bytes {
    var bytes = Bytes()
    var rest = token
    while let byte = rest.popFirst() {
      if byte == UInt8(ascii: "~"),
        rest.first == UInt8(ascii: "0") || rest.first == UInt8(ascii: "1")
      {
        bytes.append(rest.popFirst() == UInt8(ascii: "0") ? byte : UInt8(ascii: "/"))
      } else {
        bytes.append(byte)
      }
    }
    return bytes
  }

  /// Rejects references that lead back to a schema without descending into a property or an item,
  /// because validation would never end. The search uses an explicit stack, because a chain of
  /// references may be long.
  private func refuseCircles() throws(SchemaError) {
    enum Mark { case new, open, done }
    var marks = [Mark](repeating: .new, count: rules.count)
    for start in references.map(\.schema) where marks[start] == .new {
      marks[start] = .open
      var stack = [(schema: start, left: rules[start].inPlace)]
      while !stack.isEmpty {
        guard let next = stack[stack.count - 1].left.popLast() else {
          marks[stack.removeLast().schema] = .done
          continue
        }
        switch marks[next] {
        case .done: break
        case .open:
          throw error(
            sites[next],
            """
            circular $ref: it leads back to this schema without descending into a property or \
            an item
            """)
        case .new:
          marks[next] = .open
          stack.append((next, rules[next].inPlace))
        }
      }
    }
  }
}
