package import Definitions
import Messages
package import Units

extension OperationSpec.Backfill {
  /// Whether the backfill runs a time of its range. The leader's plan, the count and apply all ask this.
  package func runs(_ time: Instant, in history: TimeHistory) -> Bool {
    guard let entry = history.entry(at: time) else {
      return !isOwedOnly && (repeats || !history.isUnknown(time))
    }
    switch entry.state {
    case .open: return false
    case .failed, .missed: return true
    case .done, .dismissed: return repeats
    case .skipped:
      let isDeliberate = entry.reason == .requested || entry.reason == .alreadyRan
      return !isOwedOnly && (repeats || namesSkip || !isDeliberate)
    }
  }
}

/// Applies the steps of backfills.
extension StateMachine {
  /// A backfill adds no executions to a schedule that has this many live ones, because the end of
  /// each execution searches them all.
  private static let maxBackfilled = 1_000

  /// Whether the states of a schedule's past times are complete, so that a backfill can rely on them.
  package func knowsTimes(of schedule: RecordID) -> Bool {
    schedules.times.seeding == nil && !schedules.times.withGaps.contains(schedule)
  }

  /// Rejects a backfill that shares times with the rest of a running one.
  package func checkOverlap(of new: OperationSpec.Backfill) throws(Refusal) {
    guard version.follows(.scheduledTimes) else { return }
    for id in operations.running {
      guard let other = operations[id], other.spec.backfill.schedule == new.schedule,
        other.runs?.isClosed != true, other.lastDue.justAfter < new.end,
        new.start < other.spec.backfill.end
      else { continue }
      throw .backfillOverlaps(operation: id)
    }
  }

  /// Returns the number of executions that the overlap policy currently lets a backfill start.
  package func room(for backfill: OperationSpec.Backfill, _ index: Int) -> Int {
    let busy = schedules[index].live.count + schedules[index].buffered.count
    return max(0, (backfill.overlap == .allow ? StateMachine.maxBackfilled : 1) - busy)
  }

  /// Returns the failed run that a backfill continues instead of starting its time from the beginning.
  package func failedRun(at due: Instant, for backfill: OperationSpec.Backfill) -> RecordID? {
    guard !backfill.repeats, let entry = schedules.times[backfill.schedule].entry(at: due),
      entry.state == .failed, entry.duty != .waived || deadLetters.job(of: entry.run) != nil
    else { return nil }
    return entry.run
  }

  /// - Returns: false if some scheduled times of the step remain for a later step.
  mutating func backfill(
    _ step: OperationStepCommand, for operation: inout OperationRecord, _ output: inout ApplyOutput
  ) -> Bool {
    var backfill = operation.spec.backfill
    if mutations.contains(.repeatsDoneTimes) { backfill.repeats = true }
    guard let index = schedules.index(of: backfill.schedule), knowsTimes(of: backfill.schedule),
      schedules[index].number == step.scheduleVersion, let job = jobs.slot(of: schedules[index].job)
    else { return false }
    operation.notBefore = time
    for due in step.dueTimes where operation.lastDue < due && due < backfill.end {
      if !backfill.runs(due, in: schedules.times[backfill.schedule]) {
        operation.skipped += 1
      } else if room(for: backfill, index) > 0 {
        if let refusal = checkCapacity(job, queue: ownQueue(ofSchedule: index)) {
          return wait(&operation, because: refusal)
        }
        // The time may have failed since the leader planned the step.
        let failed = failedRun(at: due, for: backfill)
        if let failed, !step.executions.contains(failed) { return false }
        if let item = step.requeues.first(where: { $0.source.execution == failed }) {
          guard resume(item, for: &operation, &output) else { return false }
        } else {
          start(due, of: index, job, for: &operation, &output)
        }
      } else if backfill.overlap == .skip {
        operation.skipped += 1
      } else {
        return false
      }
      operation.lastDue = due
      operation.notBefore = operation.notBefore + backfill.spacing
    }
    if step.last != .none { operation.lastDue = max(operation.lastDue, step.searchedThrough) }
    return true
  }

  /// Creates one backfill execution. The schedule's counters do not change, because this is not one
  /// of its regular runs.
  private mutating func start(
    _ due: Instant, of index: Int, _ job: Int32, for operation: inout OperationRecord,
    _ output: inout ApplyOutput
  ) {
    var new = scheduledRun(of: index, job: job, due: due)
    (new.origin, new.backfill, new.standsFor) = (.backfill, operation.id, 1)
    if version.follows(settled: .backfillRoles) { new.role = operation.spec.backfill.role }
    new.principal = operation.creator
    // The start deadline counts from now. Counted from the scheduled time, the execution would
    // expire immediately.
    let startWithin = jobs[version: jobs[job: job].current].definition.startWithin
    if startWithin > .zero { new.startBy = time + startWithin }
    openTime(due, of: index, for: createExecution(new, &output), duty: .lasting, &output)
    operation.countStart()
  }

  /// Requeues a failed run as a run of the backfill.
  /// - Returns: false if its queue is full.
  private mutating func resume(
    _ item: OperationStepCommand.Requeue, for operation: inout OperationRecord,
    _ output: inout ApplyOutput
  ) -> Bool {
    var source = item.source
    source.cause?.backfill = operation.id
    source.role = operation.spec.backfill.role
    var options = RequeueCommand.Options(isDryRun: false, keepsDefinition: false)
    options.origins = [RequeueCommand.Options.Origin(jobVersion: item.jobVersion, before: .none)]
    do throws(Refusal) {
      guard mayRepeatFlow(of: source, operation.creator) else {
        throw .rightsLost(principal: operation.creator)
      }
      let command = RequeueCommand(sources: [source], options: options)
      _ = try requeue(command, principal: operation.creator, &output)
      operation.countStart()
    } catch {
      if case .queueFull = error { return wait(&operation, because: error) }
      operation.fail(source.execution, error)
      if operation.spec.backfill.stopsOnFailure { operation.runs?.isClosed = true }
    }
    return true
  }
}

extension OperationSpec.Backfill {
  fileprivate var role: ScheduleRole { overlap == .allow ? .parallelBackfill : .backfill }
}

extension OperationRecord {
  fileprivate mutating func countStart() { if runs == nil { done += 1 } else { runs?.live += 1 } }
}
