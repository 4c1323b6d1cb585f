import Messages
import Units

/// Keeps the session while large messages delay the heartbeats of the stream.
///
/// While a heartbeat is overdue, the worker watches the stream's connection. If data is moving, the
/// link is slow, and the heartbeat is repeated on another connection. If no data is moving, the
/// stream is stuck and is replaced. Only a confirmed heartbeat extends the lease.
extension WorkerState {
  var measuringInterval: TimeSpan { TimeSpan(microseconds: ttl.microseconds / 30) }

  /// The time at which the stream is abandoned unless a heartbeat is confirmed. On a slow link, that
  /// is about the end of the lease, because a new stream would have to repeat the transfer.
  var streamDeadline: Monotonic {
    guard let oldest = beats.first else { return .distantFuture }
    return oldest.sent + beatTimeout * (oldest.sent < slowUntil ? 2 : 1)
  }

  mutating func measured(
    _ traffic: (acknowledged: UInt64, received: UInt64), _ isSending: Bool, _ now: Monotonic,
    _ actions: inout [WorkerAction]
  ) {
    guard link == .open, let beat = beats.last, !settings.countsOnlyResponses else { return }
    if let before = exchange(&lastTraffic, with: traffic) {
      // The kernel of a frozen node acknowledges bytes too, but leaves none waiting meanwhile. One
      // full packet counts as a transfer.
      let sent = isSending ? traffic.acknowledged - before.acknowledged : 0
      if sent + traffic.received - before.received >= 1_000 {
        if now >= slowUntil {
          actions.append(.note("a transfer is delaying heartbeats; using a second connection"))
        }
        slowUntil = now + ttl
      }
    }
    guard beat.sent < slowUntil, beat.number > lastRepeatedBeat else { return }
    lastRepeatedBeat = beat.number
    let request = KeepAliveRequest(session: session, lastGrant: lastGrant, held: held)
    actions.append(.keepAlive(request, beat: beat.number, timeout: beatTimeout * 2))
  }
}
