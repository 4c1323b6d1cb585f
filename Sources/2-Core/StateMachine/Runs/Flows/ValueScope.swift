import Definitions
import Messages
import Units

extension ValueSource {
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

extension Comparison {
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
