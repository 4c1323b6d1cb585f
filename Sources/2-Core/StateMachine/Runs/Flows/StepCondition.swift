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
  /// The maximum size of a part of a result that is compared with another value.
  static let maxComparedBytes = 256

  let id: UInt64
  private let filter: Filter
  private var terms: [Field: [PayloadTerm]] = [:]

  /// The terms that compare two values. In a run from before machine version 12, they compare with text.
  private var comparisons: [Comparison] = []
  /// Whether a comparison with a part that a result lacks fails the step, instead of being false.
  private let isStrict: Bool

  /// - Parameter comparesValues: false for the syntax of machine version 11.
  init(parsing text: String, isStrict: Bool = false, comparesValues: Bool = true) throws(Failure) {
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

  private var termSources: [(ValueSource, PayloadTerm)] {
    Field.allCases.flatMap { field in
      self[field].compactMap { term in
        ValueSource(words: [.key(Bytes(field.rawValue.utf8))] + term.path).map { ($0, term) }
      }
    }
  }

  /// All the values that the condition reads.
  var sources: [ValueSource] { termSources.map(\.0) + comparisons.map(\.right) }

  /// The steps whose outputs are compared with a constant, rather than searched.
  var comparedSteps: [String] {
    self[.outputs].filter { $0.op != .has && $0.other == nil }.map { $0.key(at: 0) }
  }

  var comparesWithVariable: Bool { termSources.contains { $0.1.other?.isEmpty == true } }

  /// Returns the parts of a step's result that are compared with other values.
  func comparedValues(in result: Bytes, ofStep name: String) -> [Label] {
    let own = comparisons.flatMap { [$0.left, $0.right] }.filter { $0.resultStep == name }
    guard !own.isEmpty, let json = try? JSON(parsing: result) else { return [] }
    return own.compactMap { source in
      json.value(at: source.path.dropFirst()).map { Label(source.key, $0.encoded) }
    }.filter { $0.value.utf8.count <= Self.maxComparedBytes }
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
    let presence = own.filter { isStrict && $0.value != nil }.map {
      PayloadTerm(path: $0.path, op: .has, text: [], bit: $0.bit)
    }
    let absent = presence.reduce(0) { $0 | $1.bit } & ~Self.scan(result, for: presence, from: 1)
    own = own.filter { result.isEmpty ? $0.value != nil : $0.needsNumber }
    // Every number satisfies one of these operators, and no other value does.
    var unusable = own.reduce(absent) { $0 | $1.bit }
    for op in [Filter.Operator.less, .greaterOrEqual] {
      for index in own.indices { own[index].op = op }
      unusable &= ~Self.scan(result, for: own, from: 1)
    }
    return unusable == 0 ? [match] : [match, Match(condition: ~id, terms: unusable)]
  }

  func reads(step name: String) -> Bool {
    (self[.results] + self[.outputs]).contains { $0.key(at: 0) == name }
  }

  /// Like `reads`, for the right sides of comparisons.
  func compares(withStep name: String) -> Bool { comparisons.contains { $0.right.step == name } }

  /// Returns the steps with a result of which no compared part was kept.
  func unknownValues(in members: [FlowMember]) -> [String] {
    let sides = comparisons.flatMap { [$0.left, $0.right] }
    return members.filter { member in
      member.result != 0
        && sides.contains { side in
          side.resultStep == member.name
            && !member.trace.resultValues.contains { $0.key == side.key }
        }
    }.map(\.name)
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
  /// - Parameter comparesValues: false for a run from before machine version 12.
  func holds(in scope: ValueScope, isBackfill: Bool, comparesValues: Bool) -> Bool? {
    let (payload, parameters, members) = (scope.payload, scope.parameters, scope.members)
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
      } else if source.isDone, !source.hasFailed, term.value != nil,
        !(comparesValues && source.hadEmptyList)
      {
        missing |= term.bit
      }
    }
    // The result of a step that is treated as done is that of its failure.
    let excused = members.filter { $0.reason == FlowReason.treatedAsDone }.map(\.name)
    for term in self[.results] where term.value != nil && excused.contains(term.key(at: 0)) {
      missing |= term.bit & ~bits
    }
    // The values of several items equal no single value, so such a comparison would always mislead.
    for (source, term) in termSources
    where comparesValues && source.field == .outputs && term.op != .has {
      let hasLines = scope.value(of: source)?.text?.utf8.contains(0x0A) == true
      if hasLines, !term.text.contains(0x0A) { missing |= term.bit }
    }
    for comparison in comparisons where comparesValues {
      let (bit, holds) = (comparison.bit, comparison.holds(in: scope))
      (bits, missing) = (holds == true ? bits | bit : bits & ~bit, missing & ~bit)
      if holds == nil { missing |= bit }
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
  fileprivate var needsNumber: Bool {
    if case .number = value { ![.equal, .notEqual, .has].contains(op) } else { false }
  }

  func key(at index: Int) -> String { path.key(at: index) }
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
