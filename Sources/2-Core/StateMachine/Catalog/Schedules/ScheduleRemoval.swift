import Definitions
import Units

/// The schedules of a deleted job. They stop firing at once, but their records are deleted over
/// several log entries.
struct ScheduleRemoval: Sendable {
  struct Item: Sendable {
    var id: RecordID
    var name: String
    var number: UInt64
    var skips: Range<UInt64>?

    init(_ schedule: ScheduleState) {
      id = schedule.id
      name = schedule.name
      number = schedule.number
      skips = schedule.skips?.stored
    }
  }

  var job: RecordID
  var jobName: String
  /// The principal who deleted the job, or nil if no events are published for the removed
  /// schedules.
  var principal: String?
  /// The schedules that remain to be deleted, sorted by id.
  var left: ArraySlice<Item> = []

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(jobName)
    record.flag(principal != nil)
    record.text(principal ?? "")
    return record.bytes
  }

  init(job: RecordID, jobName: String, principal: String?) {
    self.job = job
    self.jobName = jobName
    self.principal = principal
  }

  /// Decodes the record, or returns nil if it is invalid. The schedules are not part of it, because
  /// they have their own records.
  init?(_ job: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    let name = record.text()
    let isAnnounced = record.flag()
    let principal = record.text()
    if record.isDamaged { return nil }
    self.init(job: job, jobName: name, principal: isAnnounced ? principal : nil)
  }
}

/// Removes the schedules of deleted jobs. `removals` is kept sorted by job id.
extension StateMachine {
  /// The maximum number of schedules of deleted jobs that one entry removes.
  static let removedPerEntry = 100

  /// Returns how many of a job's schedules are removed in the same entry as the job.
  func removedAtOnce(with job: Int32) -> Int {
    let count = jobs[job: job].schedules.count
    return version.follows(settled: .longWorkInSteps) && count > StateMachine.removedPerEntry
      ? 0 : count
  }

  /// Removes all schedules of a job. If `principal` is set, publishes a `schedule.deleted` event in
  /// that principal's name for each schedule.
  mutating func removeSchedules(
    of job: Int32, principal: String?, _ output: inout ApplyOutput
  ) {
    guard !jobs[job: job].schedules.isEmpty else { return }
    let id = jobs[job: job].id
    var removal = ScheduleRemoval(job: id, jobName: jobs[job: job].name, principal: principal)
    removal.left = schedules.removeAll(of: id, onProgress: output.onProgress)[...]
    jobs[job: job].schedules = []
    guard version.follows(settled: .longWorkInSteps),
      removal.left.count > StateMachine.removedPerEntry
    else {
      for item in removal.left { remove(item, removal, &output) }
      return
    }
    output.put(Keys.key(.scheduleRemoval, id), removal.encoded())
    removals.insert(removal, at: removals.lowerBound(where: { $0.job < id }))
  }

  private mutating func remove(
    _ item: ScheduleRemoval.Item, _ removal: ScheduleRemoval, _ output: inout ApplyOutput
  ) {
    if let principal = removal.principal {
      let key = "\(removal.jobName)/\(item.name)"
      let text = StateMachine.scheduleText(key, item.id, item.number, principal)
      announce("schedule.deleted", key: key, text, principal: principal, &output)
    }
    output.delete(Keys.key(.schedule, item.id))
    deleteSkips(item.skips, of: item.id, &output)
    schedules.times.remove(item.id, of: removal.job, &output)
  }

  mutating func advanceRemovals(_ output: inout ApplyOutput) {
    var budget = StateMachine.removedPerEntry
    while budget > 0, entry.room > 1_024, !removals.isEmpty {
      if let item = removals[0].left.popFirst() {
        remove(item, removals[0], &output)
        budget -= 1
      }
      guard removals[0].left.isEmpty else { continue }
      output.delete(Keys.key(.scheduleRemoval, removals[0].job))
      removals.removeFirst()
    }
  }
}
