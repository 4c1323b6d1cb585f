import Units

extension Filter {
  /// A field that the filter of a list may name. A name that ends with a dot, such as `labels.`,
  /// stands for every key after it.
  struct Field: Sendable, Hashable, ExpressibleByStringLiteral {
    /// What the field holds. No record matches any other value, so such a filter is refused.
    enum Kind: Sendable, Hashable {
      case text, number, time, flag
      /// Long text, in which `:` ignores the case of ASCII letters.
      case prose
      /// A payload, whose name a path may follow.
      case json
      /// A value of an enumeration, by its name.
      case oneOf([String])
    }

    let name: String
    let kind: Kind

    init(_ name: String, _ kind: Kind) {
      self.name = name
      self.kind = kind
    }

    init(stringLiteral name: String) { self.init(name, .text) }

    /// Stands for every name, in a `LabelSelector`.
    static let anyLabel = Field("", .text)

    func covers(_ name: String) -> Bool {
      self.name == name || self.name.hasSuffix(".") && name.hasPrefix(self.name)
    }

    /// Like `covers`, without Unicode's tables.
    func coversBytes(of name: String) -> Bool {
      if self == .anyLabel { return !name.isEmpty }
      guard name.utf8.starts(with: self.name.utf8) else { return false }
      guard let next = name.utf8.dropFirst(self.name.utf8.count).first else { return true }
      return kind == .json ? ".[".utf8.contains(next) : self.name.hasSuffix(".")
    }

    /// For a list of the fields.
    var label: String { name + (kind == .json ? ".PATH" : name.hasSuffix(".") ? "KEY" : "") }

    /// Why the field cannot be compared with `text`; nil if it can.
    func refusal(of text: String, _ op: Operator) -> String? {
      let given = text.count > 80 ? "'\(text.prefix(80))…'" : "'\(text)'"
      if self == .anyLabel, ![.equal, .notEqual, .has].contains(op), UInt64(text) == nil {
        return "\(op.rawValue) compares whole numbers, not \(given)"
      }
      switch kind {
      case .text, .prose, .json: return nil
      case .number: return UInt64(text) == nil ? "\(name) is a whole number, not \(given)" : nil
      case .time:
        return Instant(rfc3339: text) == nil
          ? "\(given) is no time such as \"2027-01-01T00:00:00Z\" or \"2027-01-01T01:00:00+01:00\""
          : nil
      case .flag:
        return text == "true" || text == "false" ? nil : "\(name) is true or false, not \(given)"
      case .oneOf(let names):
        // `:` also finds a part of a name, and `:*` every name.
        let isKnown =
          op == .has ? text == "*" || names.contains { $0.contains(text) } : names.contains(text)
        return isKnown ? nil : "\(name) is one of \(names.joined(separator: ", ")), not \(given)"
      }
    }
  }
}
