import Messages
import Units

/// A value that a condition or an input of a step names, such as `outputs.build.tag`.
struct ValueSource: Sendable, Hashable {
  enum Field: String {
    case params, payload, results, outputs, item
  }

  let field: Field
  let path: [PayloadTerm.Step]

  /// - Parameter words: the field, followed by the path.
  init?(words: [PayloadTerm.Step]) {
    guard let field = Field(rawValue: words.key(at: 0)) else { return nil }
    (self.field, path) = (field, Array(words.dropFirst()))
  }

  init?(parsing text: String) {
    var parser = FilterParser("." + text, fields: [], readsShortNames: false, at: "")
    guard let words = try? parser.steps(), parser.position == parser.bytes.count else { return nil }
    self.init(words: words)
  }

  /// The step that supplies the value, if one does.
  var step: String? { field == .results || field == .outputs ? path.key(at: 0) : nil }
  var resultStep: String? { field == .results ? step : nil }

  /// Identifies the value in `StepTrace.resultValues`.
  var key: String {
    var record = RecordWriter()
    for step in path {
      switch step {
      case .key(let key): record.blob(key)
      case .index(let index): record.numbers([0, UInt64(index)])
      }
    }
    return String(StepTrace.hash(record.bytes), radix: 36)
  }
}

/// The values that the conditions and inputs of a flow's steps can name.
struct ValueScope {
  var payload: Bytes
  var parameters: [JSON.Member]
  var members: [FlowMember]
  var item: Bytes = []

  func value(of source: ValueSource) -> JSON? {
    let (path, step) = (source.path, members.first { $0.name == source.step })
    switch source.field {
    case .params: return parameters.value(named: path.key(at: 0))?.value(at: path.dropFirst())
    case .outputs:
      return step?.outputs.first { $0.key == path.key(at: 1) }.map { .string($0.value) }
        ?? (step?.hadEmptyList == true ? .null : nil)
    case .item: return (try? JSON(parsing: item))?.value(at: path[...])
    case .results:
      let kept = step?.trace.resultValues.first { $0.key == source.key }
      return kept.flatMap { try? JSON(parsing: $0.value) }
    case .payload:
      let root = try? JSON(parsing: payload)
      let isEvent = root?.objectMembers.map(JobParameters.isEvent) == true
      return (isEvent ? root?["payload"]?.value(at: path[...]) : nil) ?? root?.value(at: path[...])
    }
  }
}

/// A term of a condition that compares two values.
struct Comparison: Sendable, Hashable {
  let bit: UInt64
  let op: Filter.Operator
  let left: ValueSource
  let right: ValueSource

  /// Returns nil if a completed step has not supplied its value, or an order needs numbers. Two texts
  /// are equal only if they are the same, so that version 1.10 differs from 1.1.
  func holds(in scope: ValueScope) -> Bool? {
    guard let one = scope.value(of: left), let other = scope.value(of: right) else {
      let owing = [left, right].filter { scope.value(of: $0) == nil }.compactMap(\.step)
      return scope.members.contains { $0.hasCompleted && owing.contains($0.name) } ? nil : false
    }
    if op == .has {
      guard case .array(let items) = one else {
        return TextSearch(other.plainText, ignoresCase: false).isFound(in: one.plainText)
      }
      return items.contains { $0.plainText.utf8.elementsEqual(other.plainText.utf8) }
    }
    let isOrder = op != .equal && op != .notEqual
    if isOrder || one.text == nil || other.text == nil, let one = one.exactNumber,
      let other = other.exactNumber
    {
      return op.holds(one, other)
    }
    return isOrder ? nil : one.plainText.utf8.elementsEqual(other.plainText.utf8) == (op == .equal)
  }
}

extension JSON {
  /// A string as it is, null as empty text, and any other value as JSON.
  var plainText: String { self == .null ? "" : text ?? encoded }

  fileprivate var exactNumber: ExactNumber? {
    guard let json = PayloadTerm.scalar(in: plainText),
      case .number(let text)? = try? JSON(parsing: json)
    else { return nil }
    return ExactNumber(Bytes(text.utf8)[...])
  }

  func value(at path: ArraySlice<PayloadTerm.Step>) -> JSON? {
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
  func key(at index: Int) -> String {
    guard case .key(let key) = dropFirst(index).first, key.allSatisfy({ $0 > 0 && $0 < 128 }) else {
      return ""
    }
    return String(decoding: key, as: UTF8.self)
  }
}
