import Messages
import Units

extension Version2 {
  mutating func setMember(_ command: MemberCommand, _ output: inout ApplyOutput) -> CommandOutcome {
    var member = command.member
    let known = members.firstIndex { $0.node == member.node }
    let wasAnnounced = known.map { members[$0].isAnnounced } ?? false
    if command.isRemoved {
      guard let known else { return .success([]) }
      // The newest member's record stays, so that its number is never given out again.
      guard known < members.count - 1 else {
        return .failure(
          Failure(.failedPrecondition, .fieldInvalid, "\(member.node) is the newest number"))
      }
      members.remove(at: known)
      output.delete(Keys.key(.member, member.node.rawValue))
    } else {
      member.since = known.map { members[$0].since } ?? time
      guard known == nil || known.map({ members[$0] }) != member else { return .success([]) }
      guard members.count < 1_000 || known != nil else {
        return .failure(
          Failure(.resourceExhausted, .quotaExceeded, "1,000 members are known: remove some"))
      }
      if let known {
        members[known] = member
      } else {
        let place = members.firstIndex { member.node < $0.node } ?? members.endIndex
        members.insert(member, at: place)
      }
      output.put(Keys.key(.member, member.node.rawValue), member.encoded())
    }
    // Deleting the record of a node that left long ago publishes no event.
    if command.isRemoved && !member.isAnnounced { return .success([]) }
    var text = JSONText()
    text.member("node", member.node.description)
    text.member("name", member.name)
    text.member("address", member.address)
    let isNew = known == nil || wasAnnounced && !member.isAnnounced
    announce(
      command.isRemoved || member.isGone
        ? "node.removed"
        : isNew ? member.isAnnounced ? "node.announced" : "node.added" : "node.updated",
      key: member.name, text, &output)
    return .success([])
  }

  // MARK: Retention

  /// Deletes what the leader found to be old. Live executions and dead letters stay.
  mutating func retain(_ command: RetainCommand, _ output: inout ApplyOutput) -> CommandOutcome {
    for item in command.executions.prefix(RetainCommand.mostExecutions) {
      deleteRecords(of: item, &output)
    }
    if command.firstEvent > events.first && command.firstEvent <= events.next {
      let passed = events.trim(
        below: command.firstEvent, most: Version2.eventsPerRetention)
      for range in passed {
        for offset in range { output.delete(Keys.key(.event, offset)) }
      }
      for key in command.eventKeys.prefix(2 * Int(Version2.eventsPerRetention)) {
        guard
          key.first == Keys.Kind.eventIndex.rawValue && key.count == 9
            || key.first == Keys.Kind.correlation.rawValue && key.count == 17
        else { continue }
        output.delete(key)
      }
    }
    return .success([])
  }

  /// The most events that one command deletes.
  static let eventsPerRetention: UInt64 = 10_000
  /// The most attempts and log chunks that are deleted with one execution.
  static let keysPerExecution = 10_000

  /// Deletes all that is stored of an ended execution.
  mutating func deleteRecords(of item: RetainCommand.Item, _ output: inout ApplyOutput) {
    guard executions.slot(of: item.execution) == nil, deadLetters.job(of: item.execution) == nil
    else { return }
    let attempts = Keys.key(.attempt, item.execution)
    let logs = Keys.key(.log, item.execution)
    for key in item.keys.prefix(Version2.keysPerExecution)
    where key.starts(with: attempts) || key.starts(with: logs)
      || key.first == Keys.Kind.correlation.rawValue && Keys.secondID(key) == item.execution
    {
      output.delete(key)
    }
    guard item.isWhole else { return }
    output.delete(Keys.key(.finished, item.execution))
    output.delete(Keys.key(.creation, item.job.rawValue, item.execution.rawValue))
    output.delete(Keys.key(.payload, item.execution))
    output.delete(Keys.key(.result, item.execution))
    output.delete(Keys.key(.requeued, item.execution))
  }

  // MARK: Requeue

  /// Creates new executions from ended ones, with their payloads, a full number of attempts and the
  /// job's newest definition. All or nothing.
  /// - Returns: the new executions, in order.
  mutating func requeue(
    _ command: RequeueCommand, principal: String, _ output: inout ApplyOutput
  ) throws(Failure) -> [RecordID] {
    guard (1...RequeueCommand.most).contains(command.sources.count) else {
      throw .field(
        "selection", .fieldInvalid,
        "\(command.sources.count) executions are named; 1 to \(RequeueCommand.most) may be")
    }
    var slots: [Int32] = []
    for source in command.sources {
      if let slot = executions.slot(of: source.execution) {
        throw Failure(
          .failedPrecondition, .executionLive,
          "the execution \(source.execution) is \(executions[slot].state(at: time).name): "
            + "only one that has ended can be requeued")
      }
      guard let job = jobs.slot(of: source.job), !jobs[job: job].isDeleting else {
        throw Failure(
          .notFound, .notFound, "the job of the execution \(source.execution) is deleted")
      }
      guard (1...9).contains(source.priority) else {
        throw .field("priority", .fieldInvalid, "a priority is 1 to 9, not \(source.priority)")
      }
      if let failure = checkCapacity(job, count: command.sources.count) {
        throw failure
      }
      slots.append(job)
    }
    var created: [RecordID] = []
    for (place, source) in command.sources.enumerated() {
      var new = NewExecution(job: slots[place])
      new.origin = .requeue
      new.payload = source.payload
      new.contentType = source.contentType
      new.priority = source.priority
      new.requeuedFrom = source.execution
      new.cause = source.execution
      new.root = source.root
      new.labels = source.labels
      new.principal = principal
      let id = createExecution(new, &output)
      created.append(id)
      output.put(Keys.key(.requeued, source.execution.rawValue), RequeueLink.encode(id))
      discard(source.execution, &output)
    }
    return created
  }

  /// Removes an execution from the dead letters; returns false if it was not among them.
  @discardableResult
  mutating func discard(_ execution: RecordID, _ output: inout ApplyOutput) -> Bool {
    guard deadLetters.job(of: execution) != nil else { return false }
    deadLetters.remove(execution)
    output.delete(Keys.key(.deadLetter, execution))
    return true
  }
}
