import Units

/// The schedules of a deleted job. They are out of service at once, and several entries delete
/// their records.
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
  /// Who deleted the job; nil if the removal of its schedules is not announced.
  var principal: String?
  /// Sorted by id.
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

  /// Reads the record without the schedules, which have records of their own. Nil if the bytes are
  /// not such a record.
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

/// `removals` is sorted by the jobs' ids.
extension StateMachine {
  /// The most schedules of deleted jobs that one entry removes.
  static let removedPerEntry = 100

  /// The number of a job's schedules that are removed in the same entry as the job.
  func removedAtOnce(with job: Int32) -> Int {
    let count = jobs[job: job].schedules.count
    return splitsLongWork && count > StateMachine.removedPerEntry ? 0 : count
  }

  /// Removes all schedules of a job. If `principal` is set, events announce that it deleted them.
  mutating func removeSchedules(
    of job: Int32, principal: String?, _ output: inout ApplyOutput
  ) {
    guard !jobs[job: job].schedules.isEmpty else { return }
    let id = jobs[job: job].id
    var removal = ScheduleRemoval(job: id, jobName: jobs[job: job].name, principal: principal)
    removal.left = schedules.removeAll(of: id, onProgress: output.onProgress)[...]
    jobs[job: job].schedules = []
    guard splitsLongWork, removal.left.count > StateMachine.removedPerEntry else {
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
