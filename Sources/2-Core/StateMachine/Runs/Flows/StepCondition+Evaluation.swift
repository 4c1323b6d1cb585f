import Definitions
import Messages
import Units

extension StepCondition {
  /// Returns the parts of a step's result that are compared with other values.
  func comparedValues(in result: Bytes, ofStep name: String) -> [Label] {
    let own = comparisons.flatMap { [$0.left, $0.right] }.filter { $0.resultStep == name }
    guard !own.isEmpty, let json = try? JSON(parsing: result) else { return [] }
    return own.compactMap { source in
      json.value(at: source.path.dropFirst()).map { Label(source.key, $0.encoded) }
    }.filter { $0.value.utf8.count <= Self.maxComparedBytes }
  }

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
}
