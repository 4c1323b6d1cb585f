import Definitions
import Messages
public import Units

extension StateMachine {
  /// Moves the state to a new log, which continues after `index`. No id, token or event offset of
  /// the old log is reused. This is not part of apply: the new log begins with the resulting state.
  ///
  /// - Precondition: `index` and `term` are not behind the state, and the term is a new one.
  public mutating func continueLog(at index: LogIndex, _ term: Term) {
    precondition(
      index >= self.index && term > self.term,
      "\(index)/\(term) is not above \(self.index)/\(self.term)")
    self.index = index
    self.term = term
    events.skip(to: max(events.next + 1, index.rawValue))
    updateDigest([], ChangeList(), from: 0, digestVersion)
  }

  /// Removes the members of the old log, and publishes an event about the recovery.
  mutating func recover(_ command: RecoverCommand, _ output: inout ApplyOutput) -> CommandOutcome {
    for member in members where member.node != command.member.node {
      output.delete(Keys.key(.member, member.node.rawValue))
    }
    members = [command.member]
    revokeKeysOfFormerNodes(&output)
    inheritLogBuckets(after: command.cause, &output)
    if command.holds { heldSince = time }
    if command.holds {
      restore.running = Array(
        sessions.sessions.flatMap(\.leases).sorted().prefix(RestoreRecord.maxRunning))
      restore.write(&output)
    }
    output.put(Keys.key(.member, command.member.node.rawValue), command.member.encoded())
    var text = JSONText()
    text.member("from_cluster", command.from.description)
    text.member("from_index", command.index.rawValue)
    text.member("from_term", command.term.rawValue)
    text.member("node", command.member.node.description)
    text.member("name", command.member.name)
    text.member("done_time", command.done)
    if command.holds { text.raw("held", Bytes("true".utf8)) }
    if !command.note.isEmpty { text.member("note", command.note) }
    announce(
      command.cause == .restore ? "cluster.restored" : "cluster.recovered",
      key: command.member.name, text, &output)
    return .success([])
  }

  /// Releases a restored cluster. Repeated calls change nothing.
  ///
  /// Executions that were running at the time of the backup are LOST by now, or soon will be, and
  /// are retried under the rules for lost attempts. Each schedule's catch-up policy decides the
  /// runs missed since the backup, unless the request sets one policy for all schedules.
  mutating func release(
    _ request: ReleaseRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let isDryRun = request.validateOnly
    guard request.rerunRunning || isDryRun else {
      throw .rerunNotConfirmed
    }
    let choice: CatchUpPolicy? =
      switch request.makeUp {
      case .unspecified: nil
      case .nothing: CatchUpPolicy.none
      case .latest: .latest
      case .each: .all
      case .unrecognized(let value): throw .unknownValue("make_up", value: value)
      }
    var response = ReleaseResponse(held: false, snapshotTime: heldSince)
    guard let since = heldSince else { return .success(response.encoded()) }
    response.held = isDryRun
    response.running = restore.running.map(\.text)
    response.range = TimeRange(startTime: since, endTime: time)
    if isDryRun { return answer(output) { response.encoded() } }
    if let choice {
      (restore.choice, restore.choiceEnd) = (choice, time)
      restore.write(&output)
    }
    if let loss = request.lossTime {
      restore.lossEnd = min(loss + .microseconds(1), time)
      restore.write(&output)
    }
    if version.follows(.backups) {
      restore.doubt =
        request.repeatRuns ? nil : since...max(since, min(request.lossTime ?? time, time))
      restore.write(&output)
    }
    endHold(since: since, command, &output)
    if version.follows(.backups) {
      for session in sessions.sessions.filter({ $0.silentSince != nil }).map(\.id)
      where entry.room > 1_024 {
        _ = loseSession(SessionLostCommand(session: session, term: term), &output)
      }
    }
    return .success(output.wantsAnswers ? response.encoded() : [])
  }

  /// Whether an attempt began before a release, and its worker has not returned by then. Waiting for that
  /// worker would hold up the job's schedules, although the attempt is as old as the backup.
  func isLeftBehind(_ slot: Int32) -> Bool {
    let released = notificationState.watches.released
    guard executions[slot].granted < released, version.follows(.backups), heldSince == nil else {
      return false
    }
    // A worker counts as silent only after its time to live, which may end after a quick release.
    let silent = sessions.index(of: executions[slot].session).flatMap { sessions[$0].silentSince }
    return silent ?? time <= released + settings.ttl + settings.killGracePeriod + .seconds(30)
  }

  /// Turns an execution that is about to start into a dead letter if the lost cluster may have run it,
  /// and nobody has said that it can be repeated. Deciding this late also covers the later steps of a
  /// flow.
  mutating func failIfInDoubt(_ slot: Int32, _ output: inout ApplyOutput) -> Bool {
    guard let doubt = restore.doubt else { return false }
    var top = slot
    while let parent = executions[top].options.flow.flatMap({ executions.slot(of: $0.parent) }) {
      top = parent
    }
    let run = executions[top]
    if isForEarlierBoot(run, doubt) {
      if entry.room > 1_024 { cancel(top, because: SkipReason.alreadyRan.name, &output) }
      return true
    }
    let due =
      run.role.isRegular && run.schedule != .none ? run.scheduledTime?.due ?? run.due : run.due
    // A catch-up policy for the release is a request to start the missed runs.
    let isMissedRun =
      run.schedule != .none && run.role.isRegular && run.requeuedFrom == .none
      && restore.choiceEnd <= doubt.lowerBound
    guard run.created <= doubt.lowerBound || isMissedRun, due <= doubt.upperBound,
      rules(of: slot).failsOnLost
    else { return false }
    if entry.room > 1_024 { finish(slot, .failed, reason: "MAY_HAVE_RUN", &output) }
    return true
  }

  mutating func endHold(since: Instant, _ command: Invocation, _ output: inout ApplyOutput) {
    heldSince = nil
    notificationState.watches.markReleased(at: time, &output)
    var text = JSONText()
    text.member("snapshot_time", since)
    announce("cluster.released", key: "", text, principal: command.principal, &output)
  }
}
