public import Messages
public import Units

/// A pass over the schedules that a forecast is about, in parts that are short enough for the event
/// loop. It continues by id, so schedules may come and go between two parts.
public struct ScheduleScan: Sendable {
  private let filter: Filter
  /// Paused and disabled schedules will not run, so only a filter that names these fields gets them.
  private let includesInactive: Bool
  /// Where the next part begins; nil at the end.
  private var next: RecordID? = RecordID(0)

  /// The bounds of one part: schedules that are looked at and copied, and the filter's work.
  private static let maxExamined = 16_384
  private static let maxCopied = 2_048
  private static let maxWork = Filter.maxWork / 4

  public init(filter text: String) throws(Failure) {
    let fields = StateMachine.scheduleFields
    filter = try Filter(parsing: text, fields: fields)
    let others = fields.filter { $0.name != "paused" && $0.name != "enabled" }
    includesInactive = (try? Filter(parsing: text, fields: others)) == nil
  }

  public var isAtEnd: Bool { next == nil }

  /// The next of the schedules that the principal sees and that may be due by `horizon`.
  public mutating func part(
    of machine: StateMachine, dueBy horizon: Instant, for principal: String?
  ) -> [ScheduleState] {
    guard let from = next else { return [] }
    let visibility = machine.visibility(for: principal)
    let start = machine.schedules.lowerBound(from)
    var found: [ScheduleState] = []
    var work = 0
    for index in start..<machine.schedules.schedules.count {
      guard index - start < ScheduleScan.maxExamined, found.count < ScheduleScan.maxCopied,
        work < ScheduleScan.maxWork
      else {
        next = machine.schedules[index].id
        return found
      }
      // The pending due time is never later than the first one of the forecast.
      if let due = machine.schedules[index].next, due > horizon { continue }
      guard !machine.schedules[index].isSuspended,
        includesInactive || machine.schedules[index].isActive
          || machine.schedules[index].resumption != nil
      else { continue }
      if visibility.isLimited { work += 6 }
      guard visibility.shows(job: machine.schedules[index].job) else { continue }
      var labelsRead = 0
      let matches = filter.matches(work: &work) { field in
        if field.hasPrefix("labels.") { labelsRead += 1 }
        return machine.value(ofSchedule: index, field)
      }
      if labelsRead > 0 {
        work += labelsRead * Filter.work(toDecode: machine.schedules[index].resource.count)
      }
      if matches { found.append(machine.schedules[index]) }
    }
    next = nil
    return found
  }
}

/// What a forecast says about the job of a due time.
public struct JobOutlook: Hashable, Sendable {
  public var name: String
  public var isEnabled: Bool
  /// The queue of the schedule's runs.
  public var queue: String
  /// Until when that is paused; the epoch if it is not.
  public var queuePausedUntil: Instant
  public var queueWindows: [ExclusionWindow]
  /// Until when freezes leave out its due times, and until when they keep its runs waiting.
  public var frozenUntil: Instant
  public var runsFrozenUntil: Instant
  public var usualDuration: TimeSpan?
}

extension StateMachine {
  public func outlook(ofSchedule id: RecordID) -> JobOutlook? {
    guard let index = schedules.index(of: id), let job = jobs.slot(of: schedules[index].job) else {
      return nil
    }
    let current = jobs[job: job].current
    let slot = ownQueue(ofSchedule: index) ?? jobs[version: current].queue
    let queue = queues[slot]
    return JobOutlook(
      name: jobs[job: job].name, isEnabled: jobs[version: current].definition.isEnabled,
      queue: queue.name,
      queuePausedUntil: queue.isPaused
        ? Rendering.time(queue.pausedUntil) ?? .distantFuture : .epoch,
      queueWindows: queue.windows,
      frozenUntil: freezes.inForce.filter { covers($0, schedule: index) }.map(\.end).max()
        ?? .epoch,
      runsFrozenUntil: freeze(stopping: job, in: slot)?.end ?? .epoch,
      usualDuration: usualDuration(ofJob: schedules[index].job))
  }

  /// The schedule that a request names.
  public func schedule(named text: String) -> ScheduleState? {
    (try? scheduleIndex(text)).map { schedules[$0] }
  }
}
