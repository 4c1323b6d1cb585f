import Messages
import Units

extension Version2 {
  /// Applies the commands of an entry, up to one that raises the version beyond `last`.
  mutating func apply(_ reader: inout CommandBatchReader, _ output: inout ApplyOutput) {
    advanceTime(&output)
    while version <= Version2.last, output.unknown == nil, let item = reader.next() {
      output.outcomes.append(run(item, &output))
    }
    if version <= Version2.last, output.unknown == nil, !reader.isDamaged { finishEntry(&output) }
  }

  /// Runs one command: checks its kind and its idempotency key, then calls its handler.
  private mutating func run(
    _ item: CommandBatchReader.Item, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    guard let kind = CommandKind(rawValue: item.kind) else {
      // The leader proposes a kind once all members know it. A node that does not must stop.
      output.unknown = .kind(item.kind)
      return .success([])
    }
    let command = Invocation(kind: kind, item: item)
    guard let key = item.idempotency else { return perform(command, &output) }
    if let known = idempotency.find(key.scope), !mutations.contains(.forgetsKeys) {
      guard known.body == key.body else {
        return .failure(
          Failure(
            .invalidArgument, .idempotencyKeyReused,
            "this idempotency key came before with another body: take a new key for a new request"))
      }
      return .deferred(.repeated(known.record))
    }
    if let refusal = checkKeyCapacity() { return .failure(refusal) }
    // The answer is stored under the idempotency key, so every node needs it.
    let wanted = output.wantsAnswers
    output.wantsAnswers = true
    let outcome = perform(command, &output)
    output.wantsAnswers = wanted
    storeAnswer(key, outcome, &output)
    return outcome
  }

  /// Applies one command by its kind. A command that fails changes nothing.
  mutating func perform(_ command: Invocation, _ output: inout ApplyOutput) -> CommandOutcome {
    guard entry.room >= Version2.margin else {
      return .failure(Version2.entryFull)
    }
    do throws(Failure) {
      if let outcome = try performInternal(command, &output) { return outcome }
      return try performRequest(command, &output)
    } catch {
      return .failure(error)
    }
  }

  /// Applies a command that the leader wrote itself; nil for requests of clients.
  private mutating func performInternal(
    _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome? {
    let body = command.item.body
    switch command.kind {
    case .tick: return .success([])
    case .grant: return grant(try unwrap(GrantCommand(body), command.kind), &output)
    case .returnLeases: return returnLeases(try unwrap(ReturnCommand(body), command.kind), &output)
    case .timeoutAttempts:
      return timeoutAttempts(try unwrap(TimeoutCommand(body), command.kind), &output)
    case .fire: return fire(try unwrap(FireCommand(body), command.kind), &output)
    case .setNextDue: return setNextDue(try unwrap(NextDueCommand(body), command.kind), &output)
    case .retain: return retain(try unwrap(RetainCommand(body), command.kind), &output)
    case .sessionLost:
      return loseSession(try unwrap(SessionLostCommand(body), command.kind), &output)
    case .setZones: return setZones(try unwrap(ZonesCommand(body), command.kind), &output)
    case .recover: return recover(try unwrap(RecoverCommand(body), command.kind), &output)
    case .check:
      output.check = try unwrap(CheckCommand(body), command.kind)
      return .success([])
    case .raiseVersion:
      return machine.raiseVersion(
        try unwrap(RaiseVersionCommand(body), command.kind), command, &output)
    case .setMember: return setMember(try unwrap(MemberCommand(body), command.kind), &output)
    default: return nil
    }
  }

  /// The command that a body was decoded to; throws if it could not be.
  func unwrap<Command>(_ command: Command?, _ kind: CommandKind) throws(Failure) -> Command {
    guard let command else {
      throw Failure(
        .invalidArgument, .messageMalformed, "the body of this \(kind) command cannot be read")
    }
    return command
  }
}
