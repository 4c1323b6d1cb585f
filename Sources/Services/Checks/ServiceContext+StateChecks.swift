internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Checks before the log that depend on the state: payloads and their schemas, due times to skip.
/// Their refusals tell about records, and the state may change between a call and its repeat. So
/// they come after the principal's rights, and after the first answer to an idempotency key.
extension ServiceContext {
  /// Calls its argument once, on the event loop: with the refusal, or with nil.
  typealias StateCheck = (@escaping (Failure?) -> Void) -> Void

  /// The check of a command whose body says all that is to be checked; nil if it needs none.
  func stateCheck(of command: Command) -> StateCheck? {
    switch command.header.kind {
    case .createJob, .updateJob, .applyJobs: schemaChangeCheck(of: command)
    case .applyModule: eventSchemaCheck(of: command, then: schemaChangeCheck(of: command))
    case .createEventType, .updateEventType: eventSchemaCheck(of: command)
    case .createSchedule, .updateSchedule, .triggerSchedule: schedulePayloadCheck(of: command)
    case .skipDueTimes: dueTimeCheck(of: command)
    default: nil
    }
  }

  /// Like `Node.submit`, but only if the check passes.
  func submit(
    _ command: Command, after check: StateCheck?, for call: NodeCall?,
    completion: @escaping NodeCompletion
  ) {
    let node = node
    guard let check, command.header.idempotency.map(node.isAnswered) != true else {
      return node.submit(command, for: call, completion: completion)
    }
    if let denial = node.readMachine({ $0.denial(of: command) }) {
      // The command itself stays out of the log, where a right granted meanwhile would let it pass
      // unchecked. The tick gives the refusal the position and the delay of one from apply.
      return node.submit(Command(CommandHeader(.tick)), for: call) { answer in
        guard case .success = answer.result else { return completion(answer) }
        refuse(command, denial.clientFailure, at: answer.position, call, completion)
      }
    }
    check { failure in
      guard let failure else { return node.submit(command, for: call, completion: completion) }
      refuse(command, failure, at: node.appliedPosition, call, completion)
    }
  }

  /// `isAnswered` knows a key only in the first half of its time, so the stored answer is looked up.
  private func refuse(
    _ command: Command, _ failure: Failure, at position: LogPosition, _ call: NodeCall?,
    _ completion: @escaping NodeCompletion
  ) {
    guard let key = command.header.idempotency else {
      return completion(.failure(failure, at: position))
    }
    node.query(Query(.keyedAnswer, key.encoded()), for: call) { known in
      guard case .success(let bytes) = known.result else { return completion(known) }
      completion(
        NodeAnswer(
          bytes.first == 1 ? .success(Bytes(bytes.dropFirst())) : .failure(failure),
          at: known.position))
    }
  }

  /// Runs a check on another thread. Its result is a refusal if too many are waiting.
  func checkOffLoop(
    bytes: Int, then done: @escaping (Failure?) -> Void, work: @escaping @Sendable () -> Failure?
  ) {
    checkOffLoop(bytes: bytes, refused: done, then: done, work: work)
  }

  func checkOffLoop<Value: Sendable>(
    bytes: Int, refused: (Failure) -> Void, then done: @escaping (Value) -> Void,
    work: @escaping @Sendable () -> Value
  ) {
    // A small request may be dear, too.
    if !node.runOffLoop(bytes: max(bytes, 16 << 10), work, then: done) {
      refused(ServiceContext.busy)
    }
  }

  static let busy = Failure(
    .resourceExhausted, .quotaExceeded,
    "this node is busy with other large requests: ask again, or send less in one",
    retryAfter: .milliseconds(200))
}
