import Definitions
import Messages
import Units

extension SessionState {
  /// Whether the worker's host stays listed after the worker has gone. Only `clusterd` reports a
  /// boot id. The host of a library worker is usually a container that never returns.
  var keepsHostListed: Bool { !capabilities.bootId.isEmpty && !isEphemeral }

  var isEphemeral: Bool { labels.value(of: "ephemeral") == "true" }

  package var isLeaving: Bool { capabilities.features.hasBytes(of: WorkerFeature.leaving) }

  var runsOnlyLaunchers: Bool { capabilities.features.hasBytes(of: WorkerFeature.launchersOnly) }

  /// Whether a user chose the host's name explicitly, as `worker join-command` does.
  var hasNamedHost: Bool { !labels.value(of: LabelSelector.hostKey).isEmpty }
}

/// Tracks hosts as they come and go. A host's sessions determine whether it is online, and its
/// record determines what to show once it has none.
extension StateMachine {
  /// After it leaves, a host without an explicit name stays listed for as long as it had been
  /// present, within these bounds.
  private static let timeListedWhileAway = TimeSpan.hours(1)...TimeSpan.hours(7 * 24)

  /// Returns the indexes of the host's sessions, oldest first.
  package func sessions(onHost name: String) -> [Int] {
    guard let rule = PlacementRule.on(host: name), !name.isEmpty else { return [] }
    return sessions.candidates(for: .of(nil, rule))
  }

  /// Returns the host's listing while `session` is one of its workers, or nil if the host is not
  /// listed.
  func listing(with session: SessionState) -> HostRecord.Listing? {
    var listing = hosts[session.hostLabel]?.listing
    guard version.follows(settled: .listedHosts), session.keepsHostListed else { return listing }
    // A listing replaces the host's connection, which one team's worker must not take from the others.
    guard
      hosts.added[session.hostLabel] == nil || listing != nil
        || access.rights(of: session.principal).hasEverywhere(.worker)
    else { return nil }
    // A session that is still being opened has no opening time yet.
    let joined = session.opened == .epoch ? time : session.opened
    listing = listing ?? HostRecord.Listing(name: session.hostLabel, joined: joined)
    let isAdded = hosts.added[session.hostLabel] != nil
    if session.hasNamedHost || isAdded { listing?.isPermanent = true }
    listing?.expires = nil
    return listing
  }

  /// Updates the host's record. Call it when a session has ended.
  mutating func noteDeparture(
    of session: SessionState, isLost: Bool, _ output: inout ApplyOutput
  ) {
    let others = sessions(onHost: session.hostLabel)
    // A worker that was killed often reconnects before its old session is declared lost.
    let isBack = others.contains { sessions[$0].id > session.id && sessions[$0].replaces(session) }
    let isForgotten = session.isEphemeral && version.follows(settled: .disposableWorkers)
    if !isBack, !isForgotten { flows.departed.add(session, at: time, &output) }

    guard var listing = listing(with: session) else { return }
    let left = session.silentSince ?? time
    if left >= listing.left { (listing.left, listing.isLost) = (left, isLost) }
    if others.isEmpty, !listing.isPermanent {
      let bounds = StateMachine.timeListedWhileAway
      listing.expires = time + min(max(time - listing.joined, bounds.lowerBound), bounds.upperBound)
    }
    var record = hosts[session.hostLabel] ?? HostRecord()
    (record.seen, record.listing) = (time, listing)
    hosts.put(record, named: session.hostLabel, &output)
  }

  /// Ends a silent session that has no running attempts left.
  mutating func endIfSilentAndIdle(_ session: RecordID, _ output: inout ApplyOutput) {
    guard isSilent(session: session), leases(of: session).isEmpty else { return }
    _ = loseSession(SessionLostCommand(session: session, term: term), &output)
  }

  /// Unlisted hosts, such as those of library workers, are known while fleet runs wait for them.
  package func knows(host name: String) -> Bool {
    hosts[name]?.listing != nil || !sessions(onHost: name).isEmpty || !flows.departed[name].isEmpty
      || hosts.maintenance[name] != nil
      || hosts.added[name] != nil
  }

  mutating func forgetHost(
    _ request: ForgetHostRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let name = request.host
    guard !name.isEmpty else { throw .required("host") }
    try Bounds.check(text: name, "host")
    let workers = sessions(onHost: name).map { sessions[$0] }
    // A host that also has workers only loses its connection.
    let stays = hosts.added[name] != nil && (!workers.isEmpty || hasOwnWorker(host: name))
    guard stays || workers.allSatisfy({ $0.silentSince != nil }) else {
      throw .host(HostRefusal(.hostOnline, name))
    }
    let running =
      attempts(onAddedHost: name).count + (stays ? 0 : workers.reduce(0) { $0 + $1.leases.count })
    guard running == 0 else {
      throw .host(HostRefusal(.hostHasAttempts, name, number: UInt64(running)))
    }
    guard knows(host: name) else { throw .notFound(.host, name: name) }
    guard entry.room >= StateMachine.margin * (workers.count + 1) else { throw .entryFull }
    let labels = labels(ofHost: name)
    if !stays, hosts.added[name] != nil {
      // Another machine that is later added under this name must not inherit the owners.
      var change = AccessChange(access)
      change.set(HostOwners(), ofHost: name)
      try commit(change, &output)
    }
    removeAddedHost(name, &output)
    if stays { return answer(.forgottenHost(name, labels: labels), &output) }
    for worker in workers { endIfSilentAndIdle(worker.id, &output) }
    if notificationState.silences.find(host: name) != nil || hosts.maintenance[name]?.until != nil {
      // The finding would otherwise outlast the silence by minutes, and be announced.
      endFinding(key: IncidentID(.hosts, name).text, &output)
    }
    endMaintenance(of: name, &output)
    if let silence = notificationState.silences.find(host: name) { lift(silence, &output) }
    hosts.unlist(name, &output)
    flows.departed.remove(host: name, &output)
    forgetLeftOut(host: name, &output)
    let watching = flows.all.filter {
      $1.source.options.runHasSite && $1.progress.hostCheck != .epoch
    }
    for id in watching.keys.sorted() { checkSiteSoon(of: id, &output) }
    return answer(.forgottenHost(name, labels: nil), &output)
  }
}

/// Makes waiting executions follow changes to their job's placement, although they keep the rest of
/// their definition.
///
/// An edit changes the job's older versions rather than its executions. Its cost therefore does not
/// grow with the number of waiting executions, and it also applies to running ones that return to
/// the queue. Two kinds of execution do not follow:
/// - An execution with its own required placement, which was meant to narrow the old placement and
///   might contradict the new one. `at_boot` runs are of this kind.
/// - A fixed execution, which has been approved or is part of a flow that has begun.
extension StateMachine {
  /// Gives the job's older versions the placement of `definition`, and returns the versions that
  /// changed. Call it before `definition` becomes the newest one.
  mutating func moveVersions(of job: Int32, to definition: JobDefinition) -> [Int32] {
    guard version.follows(settled: .waitingWorkMoves), jobs[job: job].live > 0 else { return [] }
    let placement = definition.message.placement.orEmpty
    guard !placement.hasSameBytes(as: jobs[version: jobs[job: job].current].placement) else {
      return []
    }
    let moved = jobs[job: job].versions.filter {
      jobs[version: $0].live > 0
        && jobs[version: $0].definition.policy.requests?.value.approval == nil
    }
    for version in moved { jobs[version: version].move(to: placement) }
    return moved.sorted { jobs[version: $0].number < jobs[version: $1].number }
  }
}

extension Placement {
  /// Compares bytes, because strings that are equivalent in Unicode can still select different
  /// workers.
  func hasSameBytes(as other: Placement) -> Bool {
    required.utf8.elementsEqual(other.required.utf8)
      && preferred.utf8.elementsEqual(other.preferred.utf8)
  }

  func write(to record: inout RecordWriter) {
    record.text(required)
    record.text(preferred)
  }

  init(from record: inout RecordReader) {
    self.init(required: record.text(), preferred: record.text())
  }
}
