internal import GRPC
internal import Messages
internal import NIOCore
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Responds to a call with an execution or operation once it has ended, or with its current state
/// shortly before the deadline.
struct Waiter {
  let get: Query
  let call: NodeCall
  let node: Node
  var render: (NodeAnswer) -> NodeAnswer = { $0 }

  /// How long before the deadline the current state is returned. Standard gRPC clients round up the
  /// timeout that they send by as much as 1%, but give up at their own, earlier deadline. The rest
  /// covers the round trip and the last read of the store, also on a busy node.
  private static func margin(_ left: TimeSpan) -> TimeSpan {
    .microseconds(min(left.microseconds / 4, 250_000 + left.microseconds / 100))
  }

  static func await(
    _ execution: String, _ call: NodeCall, _ context: ServiceContext,
    warnings: AnswerWarnings? = nil
  ) {
    let get = Query(.getExecution, GetExecutionRequest(execution: execution).encoded())
    Waiter(get: get, call: call, node: context.node, render: { $0.with(warnings) }).start { bytes in
      (try? Execution(decoding: bytes)).flatMap { $0.hasEnded ? nil : RecordID(text: $0.id) }
    }
  }

  /// - Parameter unfinished: returns the ID of the record in a response, or nil if the record has
  ///   ended.
  func start(_ unfinished: @escaping (Bytes) -> RecordID?) {
    node.query(get, for: call) { answer in
      guard case .success(let bytes) = answer.result, let id = unfinished(bytes) else {
        return call.finish(render(answer))
      }
      watch(id, unfinished)
    }
  }

  private func watch(_ id: RecordID, _ unfinished: @escaping (Bytes) -> RecordID?) {
    guard !call.isEnded else { return call.release() }
    var registration: WatchID?
    var isOver = false
    var last: Scheduled<Void>?
    func answerIfEnded(isLast: Bool = false) {
      node.query(get, .stale, for: call) { answer in
        guard !isOver else { return }
        if !isLast, case .success(let bytes) = answer.result, unfinished(bytes) != nil { return }
        stopWatching()
        call.finish(render(answer))
      }
    }
    func stopWatching() {
      isOver = true
      if let registration { node.unwatch(registration) }
      registration = nil
      last?.cancel()
    }
    registration = node.watch(execution: id) { change in
      if change == .finished || change == .replaced { answerIfEnded() }
    }
    guard registration != nil else {
      return call.fail(
        Failure(
          .resourceExhausted, .quotaExceeded,
          """
          too many clients are waiting for results on this node: try again later, or use \
          another node
          """,
          retryAfter: .seconds(1)))
    }
    call.onCancel { _ in
      stopWatching()
      call.release()
    }
    let left = call.deadline - node.turn.now
    if call.deadline < .distantFuture, left > .zero {
      let wait = left - Waiter.margin(left)
      last = node.turn.eventLoop.assumeIsolated().scheduleTask(
        in: .microseconds(wait.microseconds)
      ) { answerIfEnded(isLast: true) }
    }
    // The record may have ended between the read and the start of the watch.
    answerIfEnded()
  }
}

extension Execution {
  var hasEnded: Bool {
    switch state {
    case .completed, .failed, .timeout, .cancelled, .expired: true
    case .unspecified, .pending, .running, .delayed, .blocked, .unrecognized: false
    }
  }
}
