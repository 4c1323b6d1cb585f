import Messages
import ReleasedLog
import StateMachine
import Units

/// Expectations that name the rule of a refusal.
extension Leader {
  /// Sends a request that apply must refuse by the rule of this name (`Coverage.rule`).
  mutating func expect(
    _ rule: String, _ kind: CommandKind, _ message: some WireMessage, session: RecordID = .none,
    file: String = #fileID, line: UInt = #line
  ) {
    expect(rule, kind, bytes: message.encoded(), session: session, file: file, line: line)
  }

  /// - Parameter rule: nil if the command must be accepted.
  @discardableResult
  mutating func expect(
    _ rule: String?, _ kind: CommandKind, bytes: Bytes, session: RecordID = .none,
    file: String = #fileID, line: UInt = #line
  ) -> Bytes {
    let outcome = send(kind, bytes: bytes, session: session)
    switch outcome {
    case .success(let answer) where rule == nil: return answer
    case .refused(let refusal) where Coverage.rule(refusal) == rule: return []
    default:
      let found = OutcomeRecord.text(outcome)
      unexpected.append("\(file):\(line): \(kind) is not \(rule ?? "accepted"): \(found)")
      return []
    }
  }

  /// Guards a part of a script that would otherwise record nothing without notice.
  mutating func check(_ condition: Bool, file: String = #fileID, line: UInt = #line) {
    if !condition { unexpected.append("\(file):\(line): the condition does not hold") }
  }

  mutating func check<Value: Equatable>(
    _ found: Value, is expected: Value, file: String = #fileID, line: UInt = #line
  ) {
    if found != expected { unexpected.append("\(file):\(line): \(found) is not \(expected)") }
  }
}

extension CommandOutcome {
  var isRefusal: Bool {
    switch self {
    case .failure, .refused: true
    case .success, .deferred: false
    }
  }
}
