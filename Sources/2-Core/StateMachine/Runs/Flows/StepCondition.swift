import Messages
import Units

/// The parsed `condition` of a step.
///
/// Apply cannot read a stored result. So the terms about a step's result are evaluated when that step
/// ends, and its member keeps their values, also through a requeue.
struct StepCondition: Sendable, Hashable {
  /// The terms of one condition that are true for a step's result.
  struct Match: Sendable, Hashable {
    var condition: UInt64
    var terms: UInt64
  }

  enum Field: String, CaseIterable {
    case params, payload, results, outputs, backfill
  }

  static let maxBytes = 1_024
  /// The maximum number of steps whose results one condition tests. It bounds the size of members.
  static let maxResults = 8

  let id: UInt64
  private let filter: Filter
  private var terms: [Field: [PayloadTerm]] = [:]

  init(parsing text: String) throws(Failure) {
    let fields = Field.allCases.map { Filter.Field($0.rawValue, $0 == .backfill ? .flag : .json) }
    (id, filter) = (Self.id(of: text), try Filter(parsing: text, fields: fields))
    let all = filter.payloadPaths.nodes.flatMap(\.terms)
    for term in filter.terms {
      terms[Field.allCases[term.place], default: []] += all.filter { $0.bit == term.payloadBit }
    }
  }

  static func id(of text: String) -> UInt64 { text.isEmpty ? 0 : Hash128(of: Bytes(text.utf8)).low }

  var isEmpty: Bool { filter.isEmpty }

  subscript(field: Field) -> [PayloadTerm] { terms[field] ?? [] }

  /// Evaluates the terms about a step's result. A match under `~id` has those that it cannot answer.
  func matches(_ result: Bytes, of step: FlowMember) -> [Match] {
    var own = self[.results].filter { $0.key(at: 0) == step.name }
    if own.isEmpty { return [] }
    let match = Match(condition: id, terms: Self.scan(result, for: own, from: 1))
    if step.state != .completed { return [match] }
    own = own.filter { result.isEmpty ? $0.value != nil : $0.needsNumber }
    // Every number satisfies one of these operators, and no other value does.
    var unusable = own.reduce(0) { $0 | $1.bit }
    for op in [Filter.Operator.less, .greaterOrEqual] {
      for index in own.indices { own[index].op = op }
      unusable &= ~Self.scan(result, for: own, from: 1)
    }
    return unusable == 0 ? [match] : [match, Match(condition: ~id, terms: unusable)]
  }

  func reads(step name: String) -> Bool {
    (self[.results] + self[.outputs]).contains { $0.key(at: 0) == name }
  }

  /// Returns the steps whose results this condition tests, but which ended before it was written.
  func unknownResults(in members: [FlowMember]) -> [String] {
    members.filter { member in
      member.result != 0 && !member.matches.contains { $0.condition == id }
        && self[.results].contains { $0.key(at: 0) == member.name }
    }.map(\.name)
  }

  /// Returns nil if the answer depends on a value that a completed step did not supply. Otherwise, a
  /// mistake such as a misspelt name would skip the step in every run without an alert.
  func holds(payload: Bytes, parameters: [JSON.Member], isBackfill: Bool, members: [FlowMember])
    -> Bool?
  {
    var bits = Self.scan(payload, for: payloadTerms(for: payload))
    for term in self[.params] {
      guard let value = parameters.first(where: { $0.key == term.key(at: 0) })?.value else {
        continue
      }
      var json = Bytes(value.encoded.utf8)
      if case .string(let text) = value { json = term.operand(text) }
      bits |= Self.scan(json, for: [term], from: 1)
    }
    for match in members.flatMap(\.matches) where match.condition == id { bits |= match.terms }
    var missing = members.flatMap(\.matches).reduce(0) { $1.condition == ~id ? $0 | $1.terms : $0 }
    // A step that runs a flow, or runs on many hosts, has no result of its own.
    let nested = members.filter { $0.inner.contains { $0.kind != .children } }.map(\.name)
    for term in self[.results] where nested.contains(term.key(at: 0)) { missing |= term.bit }
    for term in self[.outputs] {
      let (step, name) = (term.key(at: 0), term.key(at: 1))
      guard let source = members.first(where: { $0.name == step }) else { continue }
      let json = source.outputs.first { $0.key == name }.map { term.operand($0.value) }
      if let json, !term.needsNumber || "-0123456789".utf8.contains(json.first ?? 0) {
        bits |= Self.scan(json, for: [term], from: 2)
      } else if source.isDone, !source.hasFailed, term.value != nil {
        missing |= term.bit
      }
    }
    return filter.verdict {
      if $0.payloadBit == 0 { return .flag(isBackfill) }
      return missing & $0.payloadBit != 0 ? .unknown : .decided(bits & $0.payloadBit != 0)
    }
  }

  /// Points the terms at an event's own payload, as in a listener's filter. A term keeps its path if
  /// only the event itself has its first key.
  private func payloadTerms(for payload: Bytes) -> [PayloadTerm] {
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
  private static func scan(_ json: Bytes, for terms: [PayloadTerm], from depth: Int = 0) -> UInt64 {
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
  fileprivate func operand(_ text: String) -> Bytes {
    let quoted = Bytes(JSON.string(text).encoded.utf8)
    if case .string = value { return quoted }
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
    return op == .has || tokens.scalar() == nil || !tokens.consumeEnd() ? quoted : json
  }

  /// Whether the term asks if a value is above or below a number.
  fileprivate var needsNumber: Bool {
    if case .number = value { ![.equal, .notEqual, .has].contains(op) } else { false }
  }

  /// Returns the key at an index of the path, or an empty string if there is no ASCII key.
  func key(at index: Int) -> String {
    guard case .key(let key) = path.dropFirst(index).first, key.allSatisfy({ $0 > 0 && $0 < 128 })
    else { return "" }
    return String(decoding: key, as: UTF8.self)
  }
}

extension FlowRefusal {
  /// Describes the mistake in a condition. A refusal is stored, so it holds only the condition.
  public static func problem(ofCondition text: String) -> String {
    do { _ = try StepCondition(parsing: text) } catch {
      return error.violations.first?.description ?? ""
    }
    return "use params.NAME, payload.PATH, results.STEP.PATH, outputs.STEP.NAME or backfill"
  }
}
