import Definitions
public import Messages
public import StateMachine
public import Units

/// Iterates over the schedules of a forecast, in parts that are short enough to run on the event
/// loop. The scan resumes by id, so schedules may be created or deleted between two parts.
public struct ScheduleScan: Sendable {
  private let filter: Filter
  /// If set, only the schedules that no other host can serve are included.
  private let neededHost: String?
  /// Whether to include paused and disabled schedules. They will not run, so they are only included
  /// if the filter names `paused` or `enabled`.
  private let includesInactive: Bool
  /// The id at which the next part begins, or nil if the scan is complete.
  private var next: RecordID? = RecordID(0)

  /// The limits for one part: the schedules examined, the schedules copied, and the work of the
  /// filter.
  private static let maxExamined = 16_384
  private static let maxCopied = 2_048
  private static let maxWork = Filter.maxWork / 4

  public init(filter text: String, needing host: String? = nil) throws(Failure) {
    neededHost = host
    let fields = StateMachine.scheduleFields
    filter = try Filter(parsing: text, fields: fields)
    try HostFilter.check(filter)
    let others = fields.filter { $0.name != "paused" && $0.name != "enabled" }
    includesInactive = (try? Filter(parsing: text, fields: others)) == nil
  }

  /// The end of the freezes that cover each schedule with `max_runs` in the last batch.
  public private(set) var frozenUntil: [RecordID: Instant] = [:]

  public var isAtEnd: Bool { next == nil }

  /// Returns the next batch of schedules that the principal can see and that may be due by
  /// `horizon`.
  public mutating func part(
    of machine: StateMachine, dueBy horizon: Instant, for principal: String?
  ) -> [ScheduleState] {
    guard let from = next else { return [] }
    let visibility = machine.visibility(for: principal)
    let start = machine.schedules.lowerBound(from)
    var found: [ScheduleState] = []
    frozenUntil = [:]
    var work = 0
    let (onHosts, own) = (HostFilter(filter, in: machine), neededHost.map(machine.workers(onHost:)))
    for index in start..<machine.schedules.schedules.count {
      guard index - start < ScheduleScan.maxExamined, found.count < ScheduleScan.maxCopied,
        work < ScheduleScan.maxWork
      else {
        next = machine.schedules[index].id
        return found
      }
      // The pending scheduled time is never later than the schedule's first time in the forecast.
      if let due = machine.schedules[index].next, due > horizon { continue }
      guard !machine.schedules[index].isSuspended,
        includesInactive || machine.schedules[index].isActive
          || machine.schedules[index].resumption != nil
      else { continue }
      if visibility.isLimited { work += 6 }
      guard visibility.shows(job: machine.schedules[index].job) else { continue }
      if let own {
        let demands = machine.demands(ofSchedule: index)
        work += 20 * demands.count
        guard demands.contains(where: { machine.depends($0, on: own) }) else { continue }
      }
      var labelsRead = 0
      let matches = filter.matches(work: &work) { field in
        if field.hasPrefix("labels.") { labelsRead += 1 }
        return machine.value(ofSchedule: index, field, onHosts)
      }
      if labelsRead > 0 {
        work += labelsRead * Filter.work(toDecode: machine.schedules[index].resource.count)
      }
      guard matches else { continue }
      found.append(machine.schedules[index])
      if machine.schedules[index].runs > 0 {
        frozenUntil[machine.schedules[index].id] = machine.freezeEnd(ofSchedule: index)
      }
    }
    next = nil
    return found
  }
}

/// The details that a forecast needs about the job of a scheduled run.
public struct JobOutlook: Hashable, Sendable {
  public var name: String
  public var isEnabled: Bool
  /// The queue of the schedule's runs.
  public var queue: String
  /// The time until which that queue is paused, or the epoch if it is not paused.
  public var queuePausedUntil: Instant
  public var queueWindows: [ExclusionWindow]
  /// Freezes skip the scheduled runs until `frozenUntil`, and keep created runs waiting until
  /// `runsFrozenUntil`.
  public var frozenUntil: Instant
  public var runsFrozenUntil: Instant
  public var usualDuration: TimeSpan?
  /// The host in maintenance that the runs would wait for.
  public var drainedHost: String?
  public var drainedUntil = Instant.epoch
}

extension StateMachine {
  public func outlook(ofSchedule id: RecordID) -> JobOutlook? {
    guard let index = schedules.index(of: id), let job = jobs.slot(of: schedules[index].job) else {
      return nil
    }
    let current = jobs[job: job].current
    let slot = ownQueue(ofSchedule: index) ?? jobs[version: current].queue
    let (queue, drain) = (queues[slot], maintenance(stopping: job, queue: slot))
    return JobOutlook(
      name: jobs[job: job].name, isEnabled: jobs[version: current].definition.isEnabled,
      queue: queue.name,
      queuePausedUntil: queue.isPaused
        ? Rendering.time(queue.pausedUntil) ?? .distantFuture : .epoch,
      queueWindows: queue.windows,
      frozenUntil: freezeEnd(ofSchedule: index) ?? .epoch,
      runsFrozenUntil: freeze(stopping: job, in: slot)?.end ?? .epoch,
      usualDuration: usualDuration(ofJob: schedules[index].job), drainedHost: drain?.host,
      drainedUntil: drain?.end ?? .epoch)
  }

  fileprivate func freezeEnd(ofSchedule index: Int) -> Instant? {
    freezes.inForce.filter { covers($0, schedule: index) }.map(\.end).max()
  }

  /// Returns the schedule that a request identifies by name or id.
  public func schedule(named text: String) -> ScheduleState? {
    (try? scheduleIndex(text)).map { schedules[$0] }
  }
}
