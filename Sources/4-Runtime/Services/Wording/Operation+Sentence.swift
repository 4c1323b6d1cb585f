internal import Definitions
internal import Messages
internal import Node
internal import StateMachine
internal import Units

extension ServiceContext {
  /// Adds the description and error messages to a response that is an `Operation`.
  func worded(_ answer: NodeAnswer) -> NodeAnswer {
    guard case .success(let bytes) = answer.result, let operation = try? Operation(decoding: bytes)
    else { return answer }
    return NodeAnswer(.success(worded(operation).encoded()), at: answer.position)
  }

  func worded(_ operation: Operation) -> Operation {
    var operation = operation
    operation.description = operation.sentence
    if operation.error?.reason == "RUNS_FAILED" {
      let times = operation.failedRuns.prefix(3).map {
        "\($0.dueTime ?? .epoch)".replacing(".000000", with: "")
      }
      operation.error?.message = """
        \(operation.failed) of \(operation.total) scheduled runs did not complete: \
        \(times.joined(separator: ", "))\(operation.failed > times.count ? " and others" : "")
        """
    }
    // The record may be newer than the response, but its item errors are only ever appended to.
    guard let id = RecordID(text: operation.id),
      let record = node.readMachine({ $0.operations[id] })
    else {
      return operation
    }
    if let error = record.error, error.reason.rawValue == operation.error?.reason {
      operation.error?.message = error.sentence
    }
    for (index, item) in zip(operation.itemErrors.indices, record.itemErrors) {
      operation.itemErrors[index].message = item.refusal.sentence
    }
    return operation
  }
}

extension Operation {
  fileprivate var sentence: String {
    let filter = selection.map { $0.filter.isEmpty ? "" : " where \($0.filter)" } ?? ""
    let named = selection?.ids.count ?? 0
    func which(_ noun: String) -> String {
      named == 0 ? "\(noun)s\(filter)" : named == 1 ? "1 \(noun) by ID" : "\(named) \(noun)s by ID"
    }
    switch kind {
    case .cancel: return "cancel \(which("execution"))"
    case .replay: return "replay events into \(subject)\(filter)"
    case .discard where !subject.isEmpty:
      return "discard consumer \(subject)'s \(which("dead letter"))"
    case .requeue where !subject.isEmpty:
      return "requeue consumer \(subject)'s \(which("dead letter"))"
    case .discard: return "discard \(which("dead letter"))"
    case .requeue: return "requeue \(which("execution"))"
    case .purge: return "cancel waiting executions in queue \(subject)\(filter)"
    case .reprioritize:
      return "set priority \(priority) on waiting executions in queue \(subject)\(filter)"
    case .backfill:
      return
        """
        backfill \(subject) from \(range?.startTime ?? .epoch) until \(range?.endTime ?? .epoch)
        """
    default: return ""
    }
  }
}
