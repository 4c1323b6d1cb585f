internal import Messages
internal import Node
internal import Units

extension ServiceContext {
  /// Restores the explanation of why an execution is waiting, if it still waits for the same
  /// reason. The stored response to a call with an idempotency key contains no human-readable text.
  func withWaitingDetail(_ answer: NodeAnswer) -> NodeAnswer {
    guard case .success(let bytes) = answer.result, var execution = try? Execution(decoding: bytes),
      let waiting = execution.waiting, waiting.detail.isEmpty,
      let id = RecordID(text: execution.id),
      let live = node.liveExecution(id)?.waiting, live.reason == waiting.reason
    else { return answer }
    execution.waiting?.detail = live.detail
    execution.waiting?.subject = live.subject
    return NodeAnswer(.success(execution.encoded()), at: answer.position)
  }
}
