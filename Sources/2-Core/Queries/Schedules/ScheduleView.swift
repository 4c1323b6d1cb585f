import Definitions
import Messages
import StateMachine
import Units

extension Rendering {
  static func schedule(_ machine: StateMachine, _ index: Int) -> Schedule {
    let state = machine.schedules[index]
    var schedule = definition(of: state)
    schedule.id = state.id.text
    schedule.version = state.number
    let job = machine.jobs.slot(of: state.job)
    schedule.job = job.map { machine.jobs[job: $0].name } ?? ""
    schedule.createTime = state.created
    schedule.updateTime = state.updated
    schedule.creator = state.creator
    schedule.authors = state.authors?.value.names ?? []
    if state.isPaused {
      schedule.pause = Pause(
        note: state.note, author: state.pausedBy, startTime: time(state.pausedSince),
        untilTime: time(state.pausedUntil), permanent: state.isPausePermanent)
    }
    schedule.nextRunTime = state.isActive && state.nextRun != .distantFuture ? state.nextRun : nil
    schedule.nextRunSkipped = state.skipsNextRun
    if !state.problem.isEmpty { schedule.warnings = [state.problem] }
    if state.isActive, state.nextRun == .distantFuture, state.next != .distantFuture {
      schedule.warnings.append(
        "the schedule's calendars and exclusions exclude all of its foreseeable runs")
    }
    schedule.toBeComputed = state.isActive && state.next == nil
    schedule.lastRunTime = time(state.lastFired)
    schedule.lastExecution = text(state.lastExecution)
    schedule.runs = state.fired
    schedule.skips = state.skipped
    schedule.missed = state.missed
    schedule.buffered = UInt32(clamping: state.buffered.count)
    schedule.liveExecutions = UInt32(clamping: state.live.count)
    schedule.owedTimes = machine.owedTimes(of: state.id).reduce(0) { $0 + UInt64($1.times.count) }
    if machine.catchUpPolicy(of: state) == .all { schedule.catchUp = .each }
    schedule.catchUpByUpgrade = state.hasEachByUpgrade
    schedule.skipNext = state.skipNext
    schedule.skippedTimes = state.skipTimes.filter { $0 > state.decided }
    return schedule
  }
}
