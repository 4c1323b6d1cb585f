internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Handles a call that starts an operation. It counts the affected items, and then responds to a
/// dry run or proposes the start.
struct OperationStart {
  let call: NodeCall
  let context: ServiceContext
  private let header: CommandHeader
  private let began: Monotonic

  /// How long a call may spend counting. After that, a dry run reports a lower bound, and for a
  /// real start the leader continues the count.
  private static let countTime = (dryRun: TimeSpan.seconds(10), start: TimeSpan.seconds(1))

  init(
    _ kind: OperationSpec.Kind, _ call: NodeCall, _ method: Messages.Method,
    _ context: ServiceContext
  ) throws(Failure) {
    self.call = call
    self.context = context
    header = try context.header(kind.command, call, method)
    began = context.node.turn.now
  }

  func run(_ spec: OperationSpec, isDryRun: Bool) {
    count(StartOperationCommand(spec), .linearizable, isDryRun: isDryRun)
  }

  private func count(_ start: StartOperationCommand, _ freshness: Freshness, isDryRun: Bool) {
    let node = context.node
    node.query(Query(.operationCount, start.encoded()), freshness, for: call) { answer in
      guard case .success(let bytes) = answer.result, let start = StartOperationCommand(bytes[...])
      else { return fail(answer) }
      guard !call.isEnded else { return call.release() }
      let now = node.turn.now
      let limit = isDryRun ? OperationStart.countTime.dryRun : OperationStart.countTime.start
      // Leave half of the caller's time for the rest of the call.
      guard start.tally.isComplete || now - began >= min(limit, call.deadline - now) else {
        return count(start, .stale, isDryRun: isDryRun)
      }
      finish(start, isDryRun: isDryRun, warnings: replayWarnings(start.spec))
    }
  }

  private func replayWarnings(_ spec: OperationSpec) -> AnswerWarnings? {
    let shortfall = context.node.readMachine { $0.shortfall(of: spec) }
    var warnings: [String] = []
    if let first = shortfall?.trimmedBefore {
      warnings.append(
        "the range may be incomplete, because retention has deleted the events before #\(first)")
    }
    if let first = shortfall?.unreadFrom {
      warnings.append(
        """
        the replay skips events from #\(first) onward, because the consumer has not handled \
        them yet and will receive them anyway
        """)
    }
    return AnswerWarnings(warnings, in: \Operation.warnings)
  }

  func finish(
    _ start: StartOperationCommand, isDryRun: Bool, warnings: AnswerWarnings? = nil
  ) {
    let node = context.node
    guard isDryRun else {
      return context.submitAudited(Command(header, body: start.encoded()), for: call) {
        call.finish(render($0).with(warnings))
      }
    }
    let operation = Rendering.dryRun(start.spec, start.tally)
    let answer = NodeAnswer(.success(operation.encoded()), at: node.appliedPosition)
    call.finish(render(answer).with(warnings))
  }

  func fail(_ failure: Failure) {
    fail(NodeAnswer(.failure(failure), at: context.node.appliedPosition))
  }

  /// A retry gets the original response, even if the resource that it names no longer exists.
  func fail(_ answer: NodeAnswer) { context.finish(call, answer, header, render: render) }

  /// `RequeueExecutions` returns the operation in a field of its response.
  private func render(_ answer: NodeAnswer) -> NodeAnswer {
    guard header.kind == .startRequeue, case .success(let bytes) = answer.result,
      let operation = try? Operation(decoding: bytes)
    else { return context.worded(answer) }
    var response = RequeueExecutionsResponse()
    response.operation = context.worded(operation)
    if operation.state == .dryRun { response.wouldTouch = operation.total }
    return NodeAnswer(.success(response.encoded()), at: answer.position)
  }
}
