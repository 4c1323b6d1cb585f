internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Checks that depend on the state and run before a command is logged: definitions, payload schemas,
/// and scheduled times to skip. Their errors reveal information about records, and the state may change
/// between a call and its retry. So the principal's permissions, and the stored response for an
/// idempotency key, take precedence over these checks.
extension ServiceContext {
  /// A check that calls its argument once, on the event loop, with the failure or with nil.
  typealias StateCheck = (@escaping (Failure?) -> Void) -> Void

  /// Returns the check for a command whose body contains everything to be checked, or nil if the
  /// command needs no check.
  func stateCheck(of command: Command) -> StateCheck? {
    switch command.header.kind {
    case .createJob, .updateJob, .rollbackJob, .applyJobs:
      definitionCheck(
        of: command, after: stepPayloadCheck(of: command, after: schemaChangeCheck(of: command)))
    case .applyModule:
      stepPayloadCheck(
        of: command, after: eventSchemaCheck(of: command, then: schemaChangeCheck(of: command)))
    case .createEventType, .updateEventType: eventSchemaCheck(of: command)
    case .createSchedule, .updateSchedule:
      definitionCheck(of: command, after: schedulePayloadCheck(of: command))
    case .triggerSchedule: schedulePayloadCheck(of: command)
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
    guard let check, call?.isAnswered(command.header.idempotency) != true else {
      return submitAudited(command, for: call, completion: completion)
    }
    if let denial = node.readMachine({ $0.denial(of: command) }) {
      // The command itself must stay out of the log, where a permission granted in the meantime
      // would let it pass unchecked. The tick gives the denial the same log position and delay as a
      // denial from apply.
      return node.submit(Command(CommandHeader(.tick)), for: call) { answer in
        guard case .success = answer.result else { return completion(answer) }
        refuse(command, denial.clientFailure, at: answer.position, call, completion)
      }
    }
    check { failure in
      guard let failure else { return submitAudited(command, for: call, completion: completion) }
      refuse(command, failure, at: node.appliedPosition, call, completion)
    }
  }

  /// Fails the command unless its idempotency key has a stored response. The response is looked up
  /// because `isAnswered` knows a key only during the first half of its lifetime.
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

  /// Runs a check on another thread. The result is a failure if too many checks are already
  /// waiting.
  func checkOffLoop(
    bytes: Int, then done: @escaping (Failure?) -> Void, work: @escaping @Sendable () -> Failure?
  ) {
    checkOffLoop(bytes: bytes, refused: done, then: done, work: work)
  }

  func checkOffLoop<Value: Sendable>(
    bytes: Int, refused: (Failure) -> Void, then done: @escaping (Value) -> Void,
    work: @escaping @Sendable () -> Value
  ) {
    // Even a small request can be expensive to check.
    if !node.runOffLoop(bytes: max(bytes, 16 << 10), work, then: done) {
      refused(ServiceContext.busy)
    }
  }

  static let busy = Failure(
    .resourceExhausted, .quotaExceeded,
    "this node is busy with other large requests: try again, or send a smaller request",
    retryAfter: .milliseconds(200))
}
