import Definitions
package import Messages
import Units

/// Makes all schedules of a job part of its versions.
extension JobSnapshot {
  /// Every change copies all schedules of its job, so larger sets are not recorded.
  static let (maxSchedules, maxScheduleBytes) = (100, 256 << 10)

  package func changes(since old: JobSnapshot) -> [FieldChange] {
    guard let before = old.schedules, let schedules else {
      return effective.changes(since: old.effective)
    }
    return effective.changes(
      since: old.effective, schedules: (before.map(\.stated), schedules.map(\.stated)))
  }

  /// Returns the result of a rollback from this version to `old`.
  package func restoring(_ old: JobSnapshot) -> JobSnapshot {
    var result = old
    (result.owner, result.definition.bundle) = (owner, definition.bundle)
    result.definition.isEnabled = enabledState.restoring(old.enabledState) == .enabled
    result.schedules = old.schedules?.map { wanted in
      wanted.replacing(schedules?.first { $0.name == wanted.name })
    }
    return result
  }

  func writeSchedules(to record: inout RecordWriter) {
    record.flag(isDisabledByFile)
    record.flag(schedules != nil)
    record.number(schedules?.count ?? 0)
    for schedule in schedules ?? [] { record.blob(schedule.encoded()) }
  }

  mutating func readSchedules(from record: inout RecordReader) {
    isDisabledByFile = record.flag()
    let (isRecorded, count) = (record.flag(), record.items())
    let found = (0..<count).compactMap { _ in ScheduleState(.none, record.blob()) }
    if found.count != count { record.fail() }
    schedules = isRecorded ? found : nil
  }
}

extension ScheduleState {
  /// Returns this definition with the pause, the run count and the manual stop of `other`, which a
  /// rollback must not undo.
  func replacing(_ other: ScheduleState?) -> ScheduleState {
    guard let other else { return self }
    var result = definition
    result.enabledState = other.enabledState.restoring(enabledState)
    (result.isPaused, result.isPausePermanent) = (other.isPaused, other.isPausePermanent)
    if other.hasEachByUpgrade, catchUp == .latest { result.catchUp = .all }
    (result.note, result.pausedBy) = (other.note, other.pausedBy)
    (result.pausedUntil, result.fired) = (other.pausedUntil, other.fired)
    return result
  }

  /// The definition without default values, and without what the job's own message shows.
  fileprivate var stated: Schedule {
    var message = Rendering.definition(of: self)
    let blank = ScheduleState()
    if name == "default", case .cron = message.timing { message.timing = nil }
    if name == "default" || zone == blank.zone { message.zone = "" }
    if isEnabled { message.enabled = nil }
    if overlap == blank.overlap { message.overlap = .unspecified }
    if catchUp == blank.catchUp { message.catchUp = .unspecified }
    if bufferLimit == blank.bufferLimit { message.bufferLimit = 0 }
    if catchUpLimit == blank.catchUpLimit { message.catchUpLimit = 0 }
    if catchUpWindow == blank.catchUpWindow { message.catchUpWindow = nil }
    if lateness == blank.lateness { message.lateness = nil }
    return message
  }
}

extension StateMachine {
  /// Returns the job's newest version, with its schedules if they are within the limits.
  package func fullSnapshot(ofJob slot: Int32) -> JobSnapshot {
    var full = snapshot(ofJob: slot)
    let ids = jobs[job: slot].schedules
    guard version.follows(settled: .jobUnits), ids.count <= JobSnapshot.maxSchedules else {
      return full
    }
    let all = ids.compactMap { schedule($0) }
    let bytes = all.reduce(0) { $0 + $1.payload.count + $1.resource.count }
    if bytes <= JobSnapshot.maxScheduleBytes { full.schedules = all.map { $0.replacing($0) } }
    return full
  }

  /// Returns the version that a change of one of the job's schedules is about to end. Returns nil if the
  /// command has already given the job a version, or if the job's schedules are not recorded.
  func versionEndedBySchedule(of job: RecordID) -> JobSnapshot? {
    guard version.follows(settled: .jobUnits), job != entry.versionedJob,
      let slot = jobs.slot(of: job)
    else {
      return nil
    }
    let full = fullSnapshot(ofJob: slot)
    return full.schedules == nil ? nil : full
  }
}
