import Units

/// Sends changes to the server and handles its responses.
extension WorkerState {
  /// Sends a change immediately if the stream is open, and again after each reconnect until the
  /// server responds.
  mutating func submit(_ change: Change, _ actions: inout [WorkerAction]) {
    changes.append(PendingChange(sequence: nextSequence, change: change))
    nextSequence += 1
    if case .log(let part) = change { logBytesInFlight += part.wireSize }
    if link == .open, !isSingleChangePending { send(changes.count - 1, &actions) }
  }

  private mutating func send(_ index: Int, _ actions: inout [WorkerAction]) {
    changes[index].isSent = true
    actions.append(
      .send(message(.change(changes[index].change), sequence: changes[index].sequence)))
  }

  /// Sends the changes that have not yet been sent on the current stream.
  mutating func sendChanges(_ now: Monotonic, _ actions: inout [WorkerAction]) {
    guard link == .open else { return }
    for index in changes.indices where !changes[index].isSent && now >= changes[index].retryTime {
      if isSingleChangePending { return }
      send(index, &actions)
    }
  }

  /// Whether a change that must be sent on its own is still awaiting a response. The next change
  /// waits for that response.
  var isSingleChangePending: Bool {
    guard let first = changes.first, first.sequence < sendSinglyBelow else { return false }
    return changes.contains(where: \.isSent)
  }

  /// Finds the change that made the server end a stream, and treats it as permanently rejected.
  /// Resending it would end every stream, and so disrupt all other attempts on this worker.
  mutating func findRefused(
    _ refusal: WorkerInput.Refusal, among sent: [PendingChange], _ actions: inout [WorkerAction]
  ) {
    if sent.count == 1 {
      refuse(sent[0], refusal, &actions)
    } else if !sent.isEmpty {
      sendSinglyBelow = nextSequence
    }
  }

  // MARK: Answers

  mutating func handleResult(
    _ result: WorkerInput.ChangeResult, _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    guard let index = changes.firstIndex(where: { $0.sequence == result.sequence }) else { return }
    serverAnswered(&actions)
    guard let refusal = result.refusal else {
      let change = changes[index].change
      removeAnswered(result.sequence, &actions)
      if case .log(let part) = change { pauseLog(part.token, now) }
      return
    }
    if case .log(let part) = changes[index].change, !refusal.isOver {
      return handleRefusedLog(part, at: index, refusal, now, &actions)
    }
    // A queue may stay full for longer than a drain can wait.
    let givesUp = isDrainOver && refusal.reason == "QUEUE_FULL"
    guard refusal.isTransient, !givesUp else { return refuse(changes[index], refusal, &actions) }
    changes[index].isSent = false
    changes[index].retryTime = now + (refusal.retryAfter ?? settings.retryDelay)
  }

  /// Removes a permanently rejected change, so that it is never resent. Only the change's own
  /// attempt is affected.
  private mutating func refuse(
    _ pending: PendingChange, _ refusal: WorkerInput.Refusal, _ actions: inout [WorkerAction]
  ) {
    func note(_ what: String) -> WorkerAction {
      .noteAttempt(pending.change.token, "\(what): \(refusal.message)")
    }
    // The reason may refer to a follow-up. If it does not, the next report is rejected too.
    let hasFollowUps =
      if case .end(let end) = pending.change { !end.followUps.isEmpty } else { false }
    if refusal.isOver, !hasFollowUps {
      if case .end(let endReport) = pending.change {
        actions.append(note("the outcome of \(endReport.execution) was reported too late"))
      }
      return removeAnswered(pending.sequence, &actions)
    }
    let index = attemptIndex(of: pending.change.token)
    switch pending.change {
    case .progress(let execution, _, let progress):
      actions.append(note("the cluster rejected a progress report for \(execution)"))
      if let index { attempts[index].handlerReport.refuse(refusal.message, line: progress.line) }
    case .log(let part):
      actions.append(note("the cluster rejected log lines of \(part.execution)"))
      if let index { attempts[index].log.drop(part) }
    case .end(let endReport):
      actions.append(note("the cluster rejected the outcome of \(endReport.execution)"))
      if let next = endReport.reduced(after: refusal) { submit(.end(next), &actions) }
    }
    removeAnswered(pending.sequence, isAccepted: false, &actions)
  }

  /// Removes a change that the server has responded to. If the change reported an attempt's end,
  /// the attempt is removed too.
  mutating func removeAnswered(
    _ sequence: UInt64, isAccepted: Bool = true, _ actions: inout [WorkerAction]
  ) {
    guard let index = changes.firstIndex(where: { $0.sequence == sequence }) else { return }
    let change = changes.remove(at: index).change
    switch change {
    case .log(let part):
      logBytesInFlight -= part.wireSize
      if isAccepted, let index = attemptIndex(of: part.token) {
        attempts[index].logAccepted = part.offset + part.size
      }
    case .progress(_, let token, _):
      guard let index = attemptIndex(of: token) else { return }
      attempts[index].isProgressPending = false
      sendProgress(index, &actions)
    case .end(let endReport):
      // Keep the attempt if its end is being reported again in another form.
      let isOver = !changes.contains { $0.change.isEnd && $0.change.token == endReport.token }
      if isOver, let index = attemptIndex(of: endReport.token) { attempts.remove(at: index) }
    }
  }

  /// Removes changes that will never get a response.
  mutating func drop(_ isObsolete: (Change) -> Bool) {
    changes.removeAll { isObsolete($0.change) }
    logBytesInFlight = changes.reduce(0) { sum, pending in
      if case .log(let part) = pending.change { sum + part.wireSize } else { sum }
    }
  }

  // MARK: Progress

  mutating func sendProgress(_ index: Int, _ actions: inout [WorkerAction]) {
    let attempt = attempts[index]
    guard let progress = attempt.handlerReport.progress, !attempt.isProgressPending,
      attempt.phase == .running, attempt.stop != .void
    else { return }
    attempts[index].handlerReport.progress = nil
    attempts[index].isProgressPending = true
    submit(
      .progress(execution: attempt.grant.execution, token: attempt.grant.token, progress),
      &actions)
  }
}

extension WorkerInput.Refusal {
  /// Whether the same change may be accepted later. This is true of RESOURCE_EXHAUSTED, ABORTED,
  /// UNAVAILABLE and DEADLINE_EXCEEDED, unless the reason says otherwise.
  var isTransient: Bool {
    (code == 14 || code == 10 || code == 4 || code == 8 && !reason.hasSuffix("_TOO_LARGE"))
      && !isOver
  }

  /// Whether this worker has lost the lease or the execution has ended.
  var isOver: Bool {
    ["TOKEN_STALE", "LEASE_LOST", "SESSION_EXPIRED", "EXECUTION_TERMINAL", "NOT_FOUND"]
      .contains(reason)
  }
}
