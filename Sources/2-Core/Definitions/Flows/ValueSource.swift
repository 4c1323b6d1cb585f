package import Messages
import Units

/// A value that a condition or an input of a step names, such as `outputs.build.tag`.
package struct ValueSource: Sendable, Hashable {
  package enum Field: String {
    case params, payload, results, outputs, item
  }

  package let field: Field
  package let path: [PayloadTerm.Step]

  /// - Parameter words: the field, followed by the path.
  init?(words: [PayloadTerm.Step]) {
    guard let field = Field(rawValue: words.key(at: 0)) else { return nil }
    (self.field, path) = (field, Array(words.dropFirst()))
  }

  package init?(parsing text: String) {
    var parser = FilterParser("." + text, fields: [], readsShortNames: false, at: "")
    guard let words = try? parser.steps(), parser.position == parser.bytes.count else { return nil }
    self.init(words: words)
  }

  /// The step that supplies the value, if one does.
  package var step: String? { field == .results || field == .outputs ? path.key(at: 0) : nil }
  package var resultStep: String? { field == .results ? step : nil }
}

/// A term of a condition that compares two values.
package struct Comparison: Sendable, Hashable {
  package let bit: UInt64
  package let op: Filter.Operator
  package let left: ValueSource
  package let right: ValueSource
}

extension JSON {
  /// A string as it is, null as empty text, and any other value as JSON.
  package var plainText: String { self == .null ? "" : text ?? encoded }

  package var exactNumber: ExactNumber? {
    guard let json = PayloadTerm.scalar(in: plainText),
      case .number(let text)? = try? JSON(parsing: json)
    else { return nil }
    return ExactNumber(Bytes(text.utf8)[...])
  }

  package func value(at path: ArraySlice<PayloadTerm.Step>) -> JSON? {
    path.reduce(self) { value, step -> JSON? in
      switch step {
      case .key(let key): value?.objectMembers?.first { $0.key.utf8.elementsEqual(key) }?.value
      case .index(let index): value?[index]
      }
    }
  }
}

extension [PayloadTerm.Step] {
  /// Returns the key at an index of the path, or an empty string if there is no ASCII key.
  package func key(at index: Int) -> String {
    guard case .key(let key) = dropFirst(index).first, key.allSatisfy({ $0 > 0 && $0 < 128 }) else {
      return ""
    }
    return String(decoding: key, as: UTF8.self)
  }
}
