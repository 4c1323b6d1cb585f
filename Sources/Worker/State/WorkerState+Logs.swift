import Sandbox
import Units

/// Sends the logs of attempts to the server. Up to the job's limit nothing is lost: lines that the
/// server has no time for wait here, and the handler waits with them.
extension WorkerState {
  // MARK: Sending

  /// Sends lines that have waited long enough or fill a part, within the budget, one part per
  /// attempt in turn.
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
      // A handler that was blocked by its log gets the full time to show activity.
      attempts[index].lastActivity = now
      actions.append(.command(.outputConsumed(attempt: grant.token, bytes: part.size)))
    } else {
      part.isLast = attempts[index].log.oldest == nil
    }
    submit(.log(part), &actions)
  }

  /// Pauses a long log after the server has accepted a part.
  mutating func pauseLog(_ token: UInt64, _ now: Monotonic) {
    guard let index = place(token), attempts[index].logAccepted >= settings.longLog else { return }
    let duration = min(now - attempts[index].logSent, settings.maxLogPause)
    attempts[index].logPausedUntil = now + duration
  }

  // MARK: Ends

  /// Reports the ends of attempts whose log the server has, since it accepts no lines after an end.
  mutating func reportEnds(_ actions: inout [WorkerAction]) {
    for index in attempts.indices where attempts[index].phase == .closing {
      let log = attempts[index].log
      guard log.oldest == nil, !hasOpenLog(attempts[index].grant.token, before: changes.count),
        var endReport = attempts[index].endReport
      else { continue }
      attempts[index].phase = .ended
      attempts[index].endReport = nil
      endReport.usage.logBytes = log.kept
      endReport.usage.logDropped = log.dropped
      // A cluster that is still at machine version 9 refuses this field, but grants no such attempt.
      endReport.usage.hasNoOutput = attempts[index].grant.keepsBackground && !log.hasOutput
      submit(.end(endReport), &actions)
    }
  }

  private func hasOpenLog(_ token: UInt64, before end: Int) -> Bool {
    changes[..<end].contains { pending in
      if case .log(let part) = pending.change { part.token == token } else { false }
    }
  }

  // MARK: Refusals

  /// Sends a refused part again, in its order. If the server will never take it, its bytes are
  /// counted, and the next line names their number.
  mutating func handleRefusedLog(
    _ part: LogPart, at index: Int, _ refusal: WorkerInput.Refusal, _ now: Monotonic,
    _ actions: inout [WorkerAction]
  ) {
    let sequence = changes[index].sequence
    let isGap = refusal.reason == "LOG_GAP"
    if isGap && !hasOpenLog(part.token, before: index), let attempt = self.place(part.token),
      part.offset != attempts[attempt].logAccepted
    {
      // An earlier part was given up, so this one moves up.
      var part = part
      part.offset = attempts[attempt].logAccepted
      changes[index].change = .log(part)
      actions.append(.send(message(.change(.log(part)), sequence: sequence)))
    } else if isGap ? hasOpenLog(part.token, before: index) : refusal.isTransient && !refusal.isFull
    {
      changes[index].isSent = false
      changes[index].retryTime = now + (refusal.retryAfter ?? settings.retryDelay)
    } else {
      if let attempt = self.place(part.token) { attempts[attempt].log.drop(part) }
      removeAnswered(sequence, isAccepted: false, &actions)
    }
  }
}

extension WorkerState.Attempt {
  /// The earliest time to send the next part of its log; nil if there is none.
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
  /// A cluster whose disks are nearly full accepts ends, but no logs. Logs do not wait for room.
  fileprivate var isFull: Bool { reason == "DISK_FULL" }
}
