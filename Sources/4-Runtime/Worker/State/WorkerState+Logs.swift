import Sandbox
import Units

/// Sends the logs of attempts to the server. Nothing is lost up to the job's limit: if the server
/// is slow, lines are queued here and the handler blocks.
extension WorkerState {
  // MARK: Sending

  /// Sends lines that have waited long enough or that fill a part. Attempts take turns, one part at
  /// a time, within the budget.
  mutating func sendLogs(_ now: Monotonic, _ actions: inout [WorkerAction]) {
    for index in attempts.indices where attempts[index].phase == .running {
      attempts[index].log.showRedrawn(now: now)
      attempts[index].log.announceTail(now: now)
      let removed = attempts[index].log.takeRemovedBytes()
      if removed > 0 {
        actions.append(
          .command(.outputConsumed(attempt: attempts[index].grant.token, bytes: removed)))
      }
    }
    guard link == .open else { return }
    var isMore = true
    while isMore {
      isMore = false
      for _ in attempts.indices where logBytesInFlight < logBudget {
        lastLoggedAttempt = (lastLoggedAttempt + 1) % attempts.count
        guard let time = attempts[lastLoggedAttempt].nextLogTime(settings), now >= time else {
          continue
        }
        sendPart(lastLoggedAttempt, now, &actions)
        isMore = true
      }
    }
  }

  private mutating func sendPart(
    _ index: Int, _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    let grant = attempts[index].grant
    let (offset, lines) = attempts[index].log.dequeue(limit: settings.logPart)
    attempts[index].logSent = now
    var part = LogPart(grant, offset: offset, lines: lines)
    if attempts[index].phase == .running {
      // A handler that was blocked on its log gets the full timeout to show activity again.
      attempts[index].lastActivity = now
      actions.append(.command(.outputConsumed(attempt: grant.token, bytes: part.size)))
    } else {
      part.isLast = attempts[index].log.oldest == nil
    }
    submit(.log(part), &actions)
  }

  /// Pauses a long log after the server has accepted a part.
  mutating func pauseLog(_ token: UInt64, _ now: Monotonic) {
    guard let index = attemptIndex(of: token), attempts[index].logAccepted >= settings.longLog
    else { return }
    let duration = min(now - attempts[index].logSent, settings.maxLogPause)
    attempts[index].logPausedUntil = now + duration
  }

  // MARK: Ends

  /// Reports the end of each attempt whose log the server has received in full, because the server
  /// accepts no lines after an end.
  mutating func reportEnds(_ actions: inout [WorkerAction]) {
    for index in attempts.indices where attempts[index].phase == .closing {
      let log = attempts[index].log
      guard log.oldest == nil, !hasOpenLog(attempts[index].grant.token, before: changes.count),
        unstopped[attempts[index].grant.token] == nil, var endReport = attempts[index].endReport
      else { continue }
      attempts[index].phase = .ended
      attempts[index].endReport = nil
      endReport.usage.logBytes = log.kept
      endReport.usage.logDropped = log.dropped
      // A cluster at machine version 9 rejects this field, but it never grants such an attempt.
      let allowsBackground =
        attempts[index].grant.keepsBackground || attempts[index].hasWaitedForBackground
      endReport.usage.hasNoOutput = allowsBackground && !log.hasOutput
      submit(.end(endReport), &actions)
    }
  }

  private func hasOpenLog(_ token: UInt64, before end: Int) -> Bool {
    changes[..<end].contains { pending in
      if case .log(let part) = pending.change { part.token == token } else { false }
    }
  }

  // MARK: Refusals

  /// Resends a rejected part in its original order. If the server will never accept the part, its
  /// bytes are counted as dropped, and the next line reports their number.
  mutating func handleRefusedLog(
    _ part: LogPart, at index: Int, _ refusal: WorkerInput.Refusal, _ now: Monotonic,
    _ actions: inout [WorkerAction]
  ) {
    let sequence = changes[index].sequence
    let isGap = refusal.reason == "LOG_GAP"
    if isGap && !hasOpenLog(part.token, before: index), let attempt = attemptIndex(of: part.token),
      part.offset != attempts[attempt].logAccepted
    {
      // An earlier part was dropped, so this part takes its offset.
      var part = part
      part.offset = attempts[attempt].logAccepted
      changes[index].change = .log(part)
      actions.append(.send(message(.change(.log(part)), sequence: sequence)))
    } else if isGap ? hasOpenLog(part.token, before: index) : refusal.isTransient && !refusal.isFull
    {
      changes[index].isSent = false
      changes[index].retryTime = now + (refusal.retryAfter ?? settings.retryDelay)
    } else {
      if let attempt = attemptIndex(of: part.token) { attempts[attempt].log.drop(part) }
      removeAnswered(sequence, isAccepted: false, &actions)
    }
  }
}

extension WorkerState.Attempt {
  /// Returns the earliest time to send the next part of the log, or nil if there is nothing to
  /// send.
  func nextLogTime(_ settings: WorkerState.Settings) -> Monotonic? {
    guard let oldest = log.oldest, stop != .void else { return nil }
    switch phase {
    case .running:
      let isWhole = log.waitingWireSize >= settings.logPart
      return isWhole ? logPausedUntil : max(logPausedUntil, oldest + settings.logDelay)
    case .closing: return logPausedUntil
    case .fetching, .ended: return nil
    }
  }
}

extension WorkerInput.Refusal {
  /// A cluster whose disks are nearly full accepts end reports but no logs. Logs are dropped
  /// instead of waiting for space.
  fileprivate var isFull: Bool { reason == "DISK_FULL" }
}
