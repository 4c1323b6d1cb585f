import Units

extension Filter {
  /// A field that a list filter can use. A name that ends with a dot, such as `labels.`, stands for
  /// every key with that prefix.
  package struct Field: Sendable, Hashable, ExpressibleByStringLiteral {
    /// The type of the field. A filter that compares the field with a value of another type could
    /// never match, so it is rejected.
    package enum Kind: Sendable, Hashable {
      case text, number, time, flag
      /// Long text, in which `:` ignores the case of ASCII letters.
      case prose
      /// A job's name, in which `:` ignores case too.
      case name
      /// A JSON payload. The field name may be followed by a path.
      case json
      /// An enumeration, compared by the names of its values.
      case oneOf([String])
    }

    package let name: String
    let kind: Kind

    package init(_ name: String, _ kind: Kind) {
      self.name = name
      self.kind = kind
    }

    package init(stringLiteral name: String) { self.init(name, .text) }

    /// Matches any field name. `LabelSelector` uses it.
    static let anyLabel = Field("", .text)

    func covers(_ name: String) -> Bool {
      self.name == name || self.name.hasSuffix(".") && name.hasPrefix(self.name)
    }

    /// Like `covers`, but compares bytes instead of Unicode characters.
    func coversBytes(of name: String) -> Bool {
      if self == .anyLabel { return !name.isEmpty }
      guard name.utf8.starts(with: self.name.utf8) else { return false }
      guard let next = name.utf8.dropFirst(self.name.utf8.count).first else { return true }
      return kind == .json ? ".[".utf8.contains(next) : self.name.hasSuffix(".")
    }

    /// The name as it appears in a list of the available fields.
    var label: String { name + (kind == .json ? ".PATH" : name.hasSuffix(".") ? "KEY" : "") }

    /// Returns the reason why the field cannot be compared with `text`, or nil if it can.
    func refusal(of text: String, _ op: Operator) -> String? {
      let given = text.count > 80 ? "'\(text.prefix(80))…'" : "'\(text)'"
      if self == .anyLabel, ![.equal, .notEqual, .has].contains(op), UInt64(text) == nil {
        return "the operator \(op.rawValue) requires a whole number, not \(given)"
      }
      switch kind {
      case .text, .prose, .name, .json: return nil
      case .number:
        return UInt64(text) == nil ? "\(name) must be a whole number, not \(given)" : nil
      case .time:
        return Instant(rfc3339: text) == nil
          ? """
          invalid time \(given): use a value such as \"2027-01-01T00:00:00Z\" or \
          \"2027-01-01T01:00:00+01:00\"
          """
          : nil
      case .flag:
        return text == "true" || text == "false"
          ? nil : "\(name) must be true or false, not \(given)"
      case .oneOf(let names):
        // `:` also matches part of a name, and `:*` matches every name.
        let isKnown =
          op == .has ? text == "*" || names.contains { $0.contains(text) } : names.contains(text)
        return isKnown
          ? nil : "\(name) must be one of \(names.joined(separator: ", ")), not \(given)"
      }
    }
  }
}
