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

  /// Returns nil if the condition does not test the result of this step.
  func match(_ result: Bytes, ofStep name: String) -> Match? {
    let own = self[.results].filter { $0.key(at: 0) == name }
    return own.isEmpty ? nil : Match(condition: id, terms: Self.scan(result, for: own, from: 1))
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

  /// - Parameter parameters: the values of the run's parameters, as a JSON object.
  func holds(payload: Bytes, parameters: Bytes, isBackfill: Bool, members: [FlowMember]) -> Bool {
    var bits = Self.scan(payload, for: self[.payload]) | Self.scan(parameters, for: self[.params])
    for match in members.flatMap(\.matches) where match.condition == id { bits |= match.terms }
    for term in self[.outputs] {
      let (step, name) = (term.key(at: 0), term.key(at: 1))
      let outputs = members.first { $0.name == step }?.outputs ?? []
      guard let text = outputs.first(where: { $0.key == name })?.value else { continue }
      // An output is text, but it counts as a number or a flag if it is compared with one.
      var tokens = JSONTokens(Bytes(text.utf8))
      var isText = term.op == .has || tokens.scalar() == nil || !tokens.consumeEnd()
      if case .string = term.value { isText = true }
      let json = isText ? JSON.string(text).encoded : text
      bits |= Self.scan(Bytes(json.utf8), for: [term], from: 2)
    }
    return filter.verdict {
      $0.payloadBit == 0 ? .flag(isBackfill) : .decided(bits & $0.payloadBit != 0)
    } == true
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
