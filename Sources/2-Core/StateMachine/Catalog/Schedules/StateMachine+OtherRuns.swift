import Definitions
import Messages
package import Units

/// Lets a schedule's overlap policy see the job's other runs with the same values, from machine version
/// 13 on. Apply cannot read payloads, so each such run keeps a hash of its values.
extension StateMachine {
  /// The maximum number of runs with the same values that a decision examines, oldest first.
  private static let maxOtherRuns = 256

  private func valuesHash(_ payload: Bytes, _ contentType: String, of job: Int32) -> Hash128 {
    Hash128(
      of: PayloadIdentity.of(payload, contentType: contentType), seed: jobs[job: job].id.rawValue)
  }

  /// Returns the hash for `LiveExecution.values`, or zero if no schedule has to see the execution.
  @inline(never)
  func valuesHash(of new: NewExecution) -> Hash128 {
    guard version.follows(.overlapSeesOtherRuns), !new.options.isOwnPart, new.origin != .listener,
      new.origin != .watched
    else { return .zero }
    return valuesHash(new.payload, new.contentType, of: new.job)
  }

  /// Returns the hash of the values that a schedule passes to its job.
  /// - Parameter trigger: the payload that replaces the schedule's.
  func valuesHash(ofSchedule index: Int, trigger: ScheduleState.TriggerPayload? = nil) -> Hash128? {
    guard let job = jobs.slot(of: schedules[index].job) else { return nil }
    let contentType = trigger?.contentType ?? schedules[index].contentType
    var payload = trigger?.bytes ?? schedules[index].payload
    if let found = parameters(ofVersion: jobs[job: job].current) {
      payload = found.addingDefaults(to: payload, contentType: contentType)
    }
    return valuesHash(payload, contentType, of: job)
  }

  /// Returns the oldest run in progress that has the values of a schedule's run, but another origin.
  /// - Parameter trigger: the payload that replaces the schedule's.
  /// - Returns: with the role `backfill` if the schedule's run must wait instead of being skipped.
  func otherRun(beside index: Int, trigger: ScheduleState.TriggerPayload? = nil)
    -> (id: RecordID, role: ScheduleRole)?
  {
    guard schedules.runsByValues.count > 0, let job = jobs.slot(of: schedules[index].job),
      let ids = valuesHash(ofSchedule: index, trigger: trigger).flatMap({
        schedules.runsByValues[$0]
      })
    else { return nil }
    let queue = ownQueue(ofSchedule: index) ?? jobs[version: jobs[job: job].current].queue
    for id in ids.prefix(Self.maxOtherRuns) {
      guard let run = parentExecution(of: id), run.schedule != schedules[index].id,
        occupies(run, queue: queue)
      else { continue }
      return (id, run.role == .backfill || isIrreplaceable(index) ? .backfill : .own)
    }
    return nil
  }

  private func occupies(_ run: LiveExecution, queue: Int32) -> Bool {
    // Schedules that send the same values to different queues mean different workers, and both must run.
    if run.schedule != .none { return run.queue == queue && run.role != .parallelBackfill }
    if run.attempt > 0 || hasBegunFlow(run.id) { return true }
    return run.queue == queue && run.notBefore <= time && !run.blocks.contains(.approval)
  }

  /// Whether neither another run nor the schedule's next one would do the work of a skipped run.
  private func isIrreplaceable(_ index: Int) -> Bool {
    schedules[index].expression.isEmpty || schedules[index].needsEachTime
  }

  /// Returns the run of any origin to which a scheduled run would have to yield now.
  package func obstacle(toSchedule index: Int) -> (id: RecordID, role: ScheduleRole)? {
    occupant(of: index) ?? (schedules[index].overlap == .allow ? nil : otherRun(beside: index))
  }

  /// Starts the buffered runs of a job's schedules that nothing holds back any more. The oldest scheduled
  /// time goes first, so that no schedule can starve another.
  @inline(never)
  mutating func startBufferedRuns(
    of job: RecordID, after ended: LiveExecution, _ output: inout ApplyOutput
  ) {
    guard version.follows(.overlapSeesOtherRuns),
      let ids = schedules.buffering.removeValue(forKey: job)
    else { return }
    let waiting = ids.compactMap { id in
      schedules.index(of: id).flatMap { schedules[$0].buffered.first }.map { ($0.due, id) }
    }
    for (_, id) in waiting.sorted(by: <) {
      if let index = schedules.index(of: id) { resumeBuffer(of: index, after: ended, &output) }
    }
  }

  /// Starts a schedule's first buffered run, unless another run holds it back.
  mutating func resumeBuffer(
    of index: Int, after ended: LiveExecution?, _ output: inout ApplyOutput
  ) {
    guard let first = schedules[index].buffered.first, occupant(of: index) == nil else { return }
    guard otherRun(beside: index, trigger: first.payload) == nil else {
      return schedules.noteBuffer(of: index)
    }
    if let ended, ended.schedule == schedules[index].id {
      return startBuffered(index, as: role(following: ended, index), &output)
    }
    let isDelayed = ended?.role == .backfill || isIrreplaceable(index)
    startBuffered(index, as: isDelayed ? .delayed : .own, &output)
  }
}
