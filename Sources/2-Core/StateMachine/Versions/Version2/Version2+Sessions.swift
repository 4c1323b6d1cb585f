import Messages
import Units

extension Version2 {
  /// A chunk of an attempt's log, as its worker sent it.
  struct LogChunkReport: Sendable {
    var execution = RecordID.none
    var token = RecordID.none
    /// The uncompressed offset of its first byte.
    var offset: UInt64 = 0
    var data: Bytes = []
    /// The number of uncompressed bytes in `data`.
    var size: UInt64 = 0
    /// The number of bytes that the worker dropped before it.
    var dropped: UInt64 = 0
  }
}

extension Version2 {
  // MARK: Sessions

  /// Opens a session. Every start of a worker gets a new one.
  mutating func openSession(
    _ session: SessionState, principal: String, _ output: inout ApplyOutput
  ) throws(Failure) -> RecordID {
    guard UInt64(sessions.sessions.count) < settings.sessions else {
      throw Failure(
        .resourceExhausted, .quotaExceeded,
        "\(sessions.sessions.count) sessions are open, as many as the setting allows",
        retryAfter: .seconds(10))
    }
    var session = session
    session.id = entry.nextID()
    session.principal = principal
    session.opened = time
    sessions.append(session)
    output.insert(Keys.key(.session, session.id), session.encoded())
    output.notices.append(.sessionOpened(session.id))
    announceWorker("worker.connected", session, &output)
    return session.id
  }

  /// Closes a session. Its executions return to the queue, and their attempts do not count.
  mutating func closeSession(at place: Int, _ output: inout ApplyOutput) {
    endSession(at: place, .interrupted, "worker.disconnected", &output)
  }

  /// Ends a session that the leader declared lost. The command is void if its entry has another
  /// term than that leader's, because only that leader measured the time.
  mutating func loseSession(
    _ command: SessionLostCommand, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    guard command.term == term || mutations.contains(.takesDeposedLosses),
      let place = sessions.place(of: command.session)
    else {
      return .success([])
    }
    endSession(at: place, .lost, "worker.lost", &output)
    return .success([])
  }

  /// Ends the attempts of a session, and then the session. If the entry has no room for all of
  /// them, the session stays and drains, and the command that ends it has to be repeated.
  private mutating func endSession(
    at place: Int, _ outcome: AttemptOutcome, _ event: String, _ output: inout ApplyOutput
  ) {
    let session = sessions[place]
    for id in session.leases where !mutations.contains(.keepsLostLeases) {
      guard entry.room > 2 * Version2.margin else {
        sessions[place].isDraining = true
        output.put(Keys.key(.session, session.id), sessions[place].encoded())
        return
      }
      guard let slot = executions.slot(of: id), executions[slot].phase == .running else { continue }
      let attempt = record(of: slot, outcome)
      output.notices.append(
        .leaseEnded(session: session.id, execution: id, token: executions[slot].token))
      if executions[slot].cancelling != nil {
        endCancelled(slot, attempt, &output)
      } else if outcome == .lost {
        endLost(slot, attempt, waits: false, &output)
      } else {
        output.insert(Keys.attempt(id, attempt.number), attempt.encoded())
        returnToQueue(slot, notBefore: time, &output)
      }
    }
    guard let place = sessions.place(of: session.id) else { return }
    sessions.remove(at: place)
    output.delete(Keys.key(.session, session.id))
    output.notices.append(.sessionClosed(session.id))
    announceWorker(event, session, &output)
  }

  /// Lets a worker finish its attempts without new ones, or undoes that.
  mutating func drain(
    at place: Int, deadline: Instant?, undo: Bool, _ output: inout ApplyOutput
  ) {
    guard sessions[place].isDraining == undo else { return }
    sessions[place].isDraining = !undo
    let session = sessions[place]
    output.put(Keys.key(.session, session.id), session.encoded())
    if !undo { output.notices.append(.sessionDrained(session.id, deadline: deadline)) }
    announceWorker(undo ? "worker.resumed" : "worker.draining", session, &output)
  }

  private mutating func announceWorker(
    _ event: String, _ session: SessionState, _ output: inout ApplyOutput
  ) {
    var text = JSONText()
    text.member("worker", session.name)
    text.member("session", session.id)
    text.member("version", session.version)
    announce(event, key: session.name, text, principal: session.principal, &output)
  }

  /// The place of a command's session, which has to be open.
  func session(_ id: RecordID) throws(Failure) -> Int {
    guard let place = sessions.place(of: id) else {
      throw Failure(
        .failedPrecondition, .sessionExpired,
        "the session \(id) is not open any more: say hello anew",
        metadata: [Failure.Entry("session", id.text)])
    }
    return place
  }

  // MARK: While an attempt runs

  /// Stores a log chunk that starts where the last one ended. A chunk that is already stored
  /// changes nothing, and one after a gap is refused. Above the limit, chunks are dropped and
  /// counted.
  /// - Returns: where the next chunk starts, and whether the limit is reached; nil if the lease has
  ///   ended.
  mutating func appendLogs(
    _ report: LogChunkReport, session: RecordID, _ output: inout ApplyOutput
  ) throws(Failure) -> (next: UInt64, isFull: Bool)? {
    guard let slot = lease(report.execution, report.token, session) else { return nil }
    let logged = executions[slot].logged
    let isFull = logged >= settings.logLimit
    let (end, overflow) = report.offset.addingReportingOverflow(report.size)
    guard !overflow, report.size <= Version2.mostLogBytes else {
      throw .field(
        "chunk.uncompressed_bytes", .payloadTooLarge,
        "a chunk stands for at most \(Version2.mostLogBytes) bytes, this one for \(report.size)")
    }
    if end <= logged { return (logged, isFull) }
    guard report.offset == logged else {
      throw Failure(
        .outOfRange, .logGap,
        "the log of this attempt ends at \(logged), the chunk begins at \(report.offset)",
        metadata: [Failure.Entry("next_offset", "\(logged)")])
    }
    if isFull || logged + report.size > settings.logLimit {
      executions[slot].logDropped += report.size + report.dropped
      putLive(slot, &output)
      return (logged, true)
    }
    executions[slot].logged = end
    executions[slot].logDropped += report.dropped
    var record = RecordWriter(capacity: report.data.count + 24)
    record.byte(1)
    record.number(report.size)
    record.number(report.dropped)
    record.blob(report.data)
    output.insert(
      Keys.log(report.execution, attempt: executions[slot].attempt, offset: report.offset),
      record.bytes)
    putLive(slot, &output)
    output.notices.append(
      .logAppended(execution: report.execution, attempt: executions[slot].attempt))
    return (end, false)
  }

  /// The most uncompressed bytes in one chunk.
  static let mostLogBytes: UInt64 = 1 << 20

  /// - Returns: whether the worker is asked to end the attempt; nil if the lease has ended.
  mutating func reportProgress(
    _ lease: LeaseID, percent: UInt8, message: String, session: RecordID,
    _ output: inout ApplyOutput
  ) -> Bool? {
    guard let slot = self.lease(lease.execution, lease.token, session) else { return nil }
    if executions[slot].progress != percent || executions[slot].progressMessage != message {
      executions[slot].progress = percent
      executions[slot].progressMessage = message
      putLive(slot, &output)
      output.notices.append(.changed(execution: lease.execution))
    }
    return executions[slot].cancelling != nil
  }

  /// The longest extension of a deadline in one call.
  static let mostExtension = TimeSpan.hours(24)

  /// Moves an attempt's deadline to `span` from the entry's time, unless it is already later.
  /// - Returns: the deadline; nil if the lease has ended.
  mutating func extendLease(
    _ lease: LeaseID, by span: TimeSpan, session: RecordID, _ output: inout ApplyOutput
  ) -> Instant? {
    guard let slot = self.lease(lease.execution, lease.token, session) else { return nil }
    let wanted = time + min(max(span, .zero), Version2.mostExtension)
    if executions[slot].cancelling == nil && wanted > executions[slot].deadline {
      executions[slot].deadline = wanted
      setEndTimer(slot)
      putLive(slot, &output)
    }
    return executions[slot].deadline
  }
}
