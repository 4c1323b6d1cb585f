package import Messages
package import Units

/// The parsed `condition` of a step.
///
/// Apply cannot read a stored result. So the terms about a step's result are evaluated when that step
/// ends, and its member keeps their values, also through a requeue.
package struct StepCondition: Sendable, Hashable {
  /// The terms of one condition that are true for a step's result.
  package struct Match: Sendable, Hashable {
    package var condition: UInt64
    package var terms: UInt64

    package init(condition: UInt64, terms: UInt64) {
      self.condition = condition
      self.terms = terms
    }
  }

  package enum Field: String, CaseIterable {
    case params, payload, results, outputs, backfill
  }

  static let maxBytes = 1_024
  /// The maximum number of steps whose results one condition tests. It bounds the size of members.
  static let maxResults = 8
  /// The maximum size of a part of a result that is compared with another value.
  package static let maxComparedBytes = 256

  package let id: UInt64
  package let filter: Filter
  private var terms: [Field: [PayloadTerm]] = [:]

  /// The terms that compare two values. In a run from before machine version 12, they compare with text.
  package var comparisons: [Comparison] = []
  /// Whether a comparison with a part that a result lacks fails the step, instead of being false.
  package let isStrict: Bool

  /// - Parameter comparesValues: false for the syntax of machine version 11.
  package init(parsing text: String, isStrict: Bool = false, comparesValues: Bool = true)
    throws(Failure)
  {
    let fields = Field.allCases.map { Filter.Field($0.rawValue, $0 == .backfill ? .flag : .json) }
    let others = fields.filter { comparesValues && $0.kind == .json }.map(\.name)
    filter = try Filter(parsing: text, fields: fields, referenceFields: others)
    (id, self.isStrict) = (Self.id(of: text), isStrict)
    let all = filter.payloadPaths.nodes.flatMap(\.terms)
    for term in filter.terms {
      terms[Field.allCases[term.place], default: []] += all.filter { $0.bit == term.payloadBit }
    }
    for (left, term) in termSources {
      guard let right = term.other.flatMap(ValueSource.init(words:)) else { continue }
      comparisons.append(Comparison(bit: term.bit, op: term.op, left: left, right: right))
    }
  }

  package var termSources: [(ValueSource, PayloadTerm)] {
    Field.allCases.flatMap { field in
      self[field].compactMap { term in
        ValueSource(words: [.key(Bytes(field.rawValue.utf8))] + term.path).map { ($0, term) }
      }
    }
  }

  /// All the values that the condition reads.
  package var sources: [ValueSource] { termSources.map(\.0) + comparisons.map(\.right) }

  /// The steps whose outputs are compared with a constant, rather than searched.
  var comparedSteps: [String] {
    self[.outputs].filter { $0.op != .has && $0.other == nil }.map { $0.key(at: 0) }
  }

  var comparesWithVariable: Bool { termSources.contains { $0.1.other?.isEmpty == true } }

  package static func id(of text: String) -> UInt64 {
    text.isEmpty ? 0 : Hash128(of: Bytes(text.utf8)).low
  }

  var isEmpty: Bool { filter.isEmpty }

  package subscript(field: Field) -> [PayloadTerm] { terms[field] ?? [] }

  package func reads(step name: String) -> Bool {
    (self[.results] + self[.outputs]).contains { $0.key(at: 0) == name }
  }

  /// Like `reads`, for the right sides of comparisons.
  package func compares(withStep name: String) -> Bool {
    comparisons.contains { $0.right.step == name }
  }

  /// Points the terms at an event's own payload, as in a listener's filter. A term keeps its path if
  /// only the event itself has its first key.
  package func payloadTerms(for payload: Bytes) -> [PayloadTerm] {
    guard !self[.payload].isEmpty, let event = JobParameters.members(of: payload),
      JobParameters.isEvent(event)
    else { return self[.payload] }
    return self[.payload].map { term in
      let key = term.key(at: 0)
      if event.value(named: key) != nil, event.value(named: "payload")?[key] == nil { return term }
      var inner = term
      inner.path.insert(.key(Bytes("payload".utf8)), at: 0)
      return inner
    }
  }

  /// Returns the bits of the terms that are true for the document at `depth` in their paths.
  package static func scan(_ json: Bytes, for terms: [PayloadTerm], from depth: Int = 0) -> UInt64 {
    guard !terms.isEmpty else { return 0 }
    // A scan requires consecutive bits.
    var (numbered, work) = (terms, 0)
    for index in terms.indices {
      numbered[index].path = Array(terms[index].path.dropFirst(depth))
      numbered[index].bit = 1 << UInt64(index)
    }
    let found = PayloadScan.terms(of: PayloadPaths(numbered), holdingFor: json, work: &work)
    return zip(terms, numbered).filter { found & $1.bit != 0 }.reduce(0) { $0 | $1.0.bit }
  }
}

extension PayloadTerm {
  /// Returns the text of a variable as JSON. It counts as a number or a boolean if the term compares it
  /// with one, also in the forms that common tools print, such as `08`, `.5` and `True`.
  package func operand(_ text: String) -> Bytes {
    let quoted = Bytes(JSON.string(text).encoded.utf8)
    if case .string = value { return quoted }
    return op == .has ? quoted : Self.scalar(in: text) ?? quoted
  }

  static func scalar(in text: String) -> Bytes? {
    let (zero, minus) = (UInt8(ascii: "0"), UInt8(ascii: "-"))
    let digits = zero...UInt8(ascii: "9")
    let capitals = UInt8(ascii: "A")...UInt8(ascii: "Z")
    var rest = text.utf8.map { capitals.contains($0) ? $0 | 0x20 : $0 }.drop { $0 <= 0x20 }
    var json: Bytes = rest.first == minus ? [minus] : []
    if rest.first == minus || rest.first == UInt8(ascii: "+") { rest.removeFirst() }
    while rest.first == zero, let next = rest.dropFirst().first, digits.contains(next) {
      rest.removeFirst()
    }
    if rest.first == UInt8(ascii: ".") { json.append(zero) }
    json += rest
    var tokens = JSONTokens(json)
    return tokens.scalar() != nil && tokens.consumeEnd() ? json : nil
  }

  /// Whether the term asks if a value is above or below a number.
  package var needsNumber: Bool {
    if case .number = value { ![.equal, .notEqual, .has].contains(op) } else { false }
  }

  package func key(at index: Int) -> String { path.key(at: index) }
}

extension FlowRefusal {
  /// Describes the mistake in a condition. A refusal is stored, so it holds only the condition.
  public static func problem(ofCondition text: String) -> String {
    do {
      if try StepCondition(parsing: text).comparesWithVariable {
        return
          "a condition has no variables: write params.NAME or outputs.STEP.NAME, or quote the text"
      }
    } catch {
      return error.violations.first?.description ?? ""
    }
    return "use params.NAME, payload.PATH, results.STEP.PATH, outputs.STEP.NAME or backfill"
  }
}
