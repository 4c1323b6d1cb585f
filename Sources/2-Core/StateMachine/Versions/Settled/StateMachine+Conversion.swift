package import Definitions
package import Messages
import Units

/// What `Converter` needs from the inside of the state machine. A running cluster calls none of this.
extension StateMachine {
  // MARK: Migrations

  /// Prepares an earlier release's state for the rules that hold throughout a conversion.
  package mutating func beginConversion(_ output: inout ApplyOutput) {
    jobs.followsLibraries = false
    if isFounded, version < 6 { searchIndex.since = RecordID(index: index.next(), position: 0) }
    if version == SettledRule.jobHealth.since { inheritAlerts(&output) }
  }

  /// Migrates the state after a command has raised the machine version.
  package mutating func migrate(from earlier: UInt32, _ output: inout ApplyOutput) {
    func begins(_ rule: SettledRule) -> Bool {
      !earlier.follows(settled: rule) && version.follows(settled: rule)
    }
    if begins(.fixedRuns) { fixEarlierRuns(&output) }
    if begins(.jobHealth) { inheritAlerts(&output) }
    if begins(.watchdog) { restartWatchdog(&output) }
    if begins(.oneHostPerMachine) {
      jobs.followsLibraries = true
      checkSoon(sources: notificationState.incidents.sources.keys, &output)
      uniteMachines(&output)
    }
  }

  // MARK: Commands that an earlier release treated differently

  /// Returns whether a command repeats an idempotency key, so that it changes nothing.
  package func isRepeat(_ key: CommandHeader.Idempotency) -> Bool {
    idempotency.candidates(for: key.scope).contains { $0 > key.checkedThrough }
  }

  /// Stores a refusal as the response for an idempotency key.
  package mutating func store(
    _ refusal: Refusal, under key: CommandHeader.Idempotency, of kind: CommandKind,
    _ output: inout ApplyOutput
  ) {
    guard let lane = lane(for: key, of: kind) else { return }
    store(.failure(refusal), under: key, in: lane, &output)
    // A refusal's encoding has no length, so nothing may follow it in the record.
    keyRecords.write(at: time, &output)
  }

  /// Deletes a module's jobs, as machine versions 1 and 2 did instead of suspending them.
  mutating func orphan(_ ids: [RecordID], principal: String, _ output: inout ApplyOutput) {
    for id in ids {
      guard let slot = jobs.slot(of: id), !jobs[job: slot].isDeleting else { continue }
      delete(slot, .orphaning, principal: principal, &output)
    }
  }

  /// Returns whether the current entry has enough record IDs left for a command with so many events.
  package func hasRoom(forEvents count: Int) -> Bool {
    entry.room >= StateMachine.margin + count * StateMachine.recordsPerEvent
  }

  package func outline(ofJob name: String) -> (isDeleting: Bool, schedules: Int)? {
    jobs.slot(nameOrID: name).map { (jobs[job: $0].isDeleting, jobs[job: $0].schedules.count) }
  }

  package func outline(ofModule name: String) -> (isEnabled: Bool, jobs: Int, declared: Int)? {
    modules.index(nameOrID: name).map { modules.modules[$0] }.map {
      ($0.isEnabled, $0.jobs.count, $0.definitions.count)
    }
  }

  /// Returns the job that an update would produce, or nil if it is invalid.
  package func job(after request: UpdateJobRequest) -> Job? {
    guard let new = request.job,
      let slot = jobs.slot(nameOrID: new.name.isEmpty ? new.id : new.name)
    else { return nil }
    return try? JobValidation.merge(
      Rendering.jobSource(self, slot), new, request.updateMask, at: version)
  }
}
