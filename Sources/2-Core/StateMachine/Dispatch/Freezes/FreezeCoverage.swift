import Definitions
public import Messages
public import Units

extension FreezeState.Scope {
  init?(_ scope: FreezeRequest.Scope) {
    switch scope {
    case .unspecified, .everything: self = .everything
    case .schedules: self = .schedules
    case .queues: self = .queues
    case .modules: self = .modules
    case .unrecognized: return nil
    }
  }

  func filter(_ text: String) throws(Failure) -> Filter {
    let fields: [Filter.Field] =
      switch self {
      case .schedules, .everything: ["name", "job", "module", "queue", "labels."]
      case .queues: ["name", "labels."]
      case .modules: ["name"]
      }
    return try Filter(parsing: text, fields: fields, comparesBytes: true)
  }
}

extension FreezeRequest {
  /// Validates the filter. Unlike apply, it reports the position of a syntax error.
  public func checkFilter() throws(Failure) { _ = try FreezeState.Scope(scope)?.filter(filter) }
}

/// Decides what a freeze covers. A schedule is compared with the filters at each scheduled time.
/// Jobs and queues cache the result in a flag, so that a grant evaluates no filter.
extension StateMachine {
  package func covers(_ freeze: FreezeState, schedule index: Int) -> Bool {
    guard freeze.stopsSchedules, freeze.isPartial else { return freeze.stopsSchedules }
    guard let job = jobs.slot(of: schedules[index].job) else { return false }
    guard freeze.scope == .schedules else { return covers(freeze, job: job) }
    let queue = ownQueue(ofSchedule: index).map { queues[$0].name }
    return freeze.filter.matches(job: job, in: jobs, name: schedules[index].name, queue: queue) {
      (try? Schedule(decoding: schedules[index].resource))?.labels ?? []
    }
  }

  func covers(_ freeze: FreezeState, job: Int32) -> Bool {
    if freeze.scope == .everything { return freeze.filter.matches(job: job, in: jobs) }
    let module = jobs[version: jobs[job: job].current].definition.module
    return freeze.scope == .modules && !module.isEmpty
      && freeze.filter.matches(job: job, in: jobs, name: module)
  }

  func covers(_ freeze: FreezeState, queue: Int32) -> Bool {
    freeze.scope == .queues
      && freeze.filter.verdict {
        $0.field == "name" ? .bytes(queues[queue].name) : $0.value(in: queues[queue].labels)
      } == true
  }

  // MARK: Starts

  /// Returns the longest-lasting freeze that keeps the job's executions in this queue from
  /// starting.
  package func freeze(stopping job: Int32, in queue: Int32) -> FreezeState? {
    freezes.inForce.filter { covers($0, job: job) || covers($0, queue: queue) }
      .max { $0.end < $1.end }
  }

  /// Recomputes `isFrozen` for a new job or a new definition.
  mutating func updateFrozen(job: Int32) {
    let isFrozen = freezes.partial.contains { covers($0, job: job) }
    if isFrozen != jobs[job: job].isFrozen { jobs[job: job].isFrozen = isFrozen }
  }

  /// Recomputes `isFrozen` for a new or changed queue.
  mutating func updateFrozen(queue: Int32) {
    let isFrozen = freezes.partial.contains { covers($0, queue: queue) }
    queues[queue].isFrozen = isFrozen
  }

  mutating func updateAllFrozen(onProgress: (() -> Void)? = nil) {
    for job in jobs.order {
      if job % 1_024 == 1_023 { onProgress?() }
      updateFrozen(job: job)
    }
    for queue in queues.queues.indices { updateFrozen(queue: Int32(queue)) }
  }

  // MARK: Scheduled runs

  /// Returns the oldest freeze that skips this scheduled run.
  @inline(__always)
  func freeze(leavingOut due: Instant, of index: Int) -> RecordID? {
    guard due < freezes.schedulesEnd else { return nil }
    return freezes.all.first { $0.leavesOut(due) && covers($0, schedule: index) }?.id
  }

  /// Returns the first time after `due` at which a freeze of the schedule begins or ends, or
  /// `distantFuture` if there is none. Apply ignores a `FireCommand` whose range reaches that time.
  public func freezeEdge(after due: Instant, of schedule: RecordID) -> Instant {
    var edge = Instant.distantFuture
    guard due < freezes.schedulesEnd, let index = schedules.index(of: schedule) else { return edge }
    for freeze in freezes.all where due < freeze.end && covers(freeze, schedule: index) {
      edge = min(edge, due < freeze.start ? freeze.start : freeze.end)
    }
    return edge
  }
}

extension Filter {
  /// Returns whether a job matches. The arguments after `jobs` take precedence over the job's own
  /// values.
  fileprivate func matches(
    job: Int32, in jobs: JobTable, name: String? = nil, queue: String? = nil,
    ownLabels: () -> [Label] = { [] }
  ) -> Bool {
    let current = jobs[job: job].current
    var labels: [Label]?
    return verdict { term in
      switch term.field {
      case "name": return .bytes(name ?? jobs[job: job].name)
      case "job": return .bytes(jobs[job: job].name)
      case "module": return .bytes(jobs[version: current].definition.module)
      case "queue": return .bytes(queue ?? jobs[version: current].definition.queue)
      default:
        let all = labels ?? ownLabels() + jobs[version: current].definition.message.labels
        labels = all
        return term.value(in: all)
      }
    } == true
  }
}

extension Filter.Term {
  fileprivate func value(in labels: [Label]) -> Filter.Value {
    let key = field.utf8.dropFirst("labels.".utf8.count)
    return labels.first { $0.key.utf8.elementsEqual(key) }.map { .bytes($0.value) } ?? .none
  }
}
