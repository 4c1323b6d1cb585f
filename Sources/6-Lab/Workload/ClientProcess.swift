internal import Checkers
internal import Units

/// One client in a closed loop.
public struct ClientProcess: Sendable {
  public enum Role: Hashable, Sendable {
    /// Changes and reads a few jobs, with and without compare-and-set.
    case definer
    /// Creates, edits, pauses and deletes schedules.
    case planner
    /// Enqueues executions and reads them.
    case enqueuer
    case publisher
  }

  struct Definition: Hashable, Sendable {
    var kind: ClientOperation.Definition
    var name: String
  }

  public let number: UInt32
  public let role: Role
  /// Every definition that this client's requests have referred to.
  private(set) var definitions: [Definition] = []
  /// A request to repeat under the same key.
  private var repetition: RequestPlan?
  private var keys = 0
  private var values = 0
  /// The newest known version of each definition, by name.
  private var versions: [String: UInt64] = [:]
  /// The executions that this client knows from responses, oldest first.
  private var executions: [RecordID] = []
  private var schedules = ScheduleList()

  /// A planner's schedules.
  private struct ScheduleList: Sendable {
    struct Item: Sendable {
      var name: String
      /// Whether the schedule's creation was acknowledged.
      var isMade = false
    }
    var items: [Item] = []
    var made = 0
  }

  init(number: UInt32, _ role: Role) {
    self.number = number
    self.role = role
  }

  // MARK: Requests

  mutating func next(
    _ mix: WorkloadMix, _ markers: inout Markers, _ generator: inout SeededGenerator
  ) -> RequestPlan {
    if let plan = repetition {
      repetition = nil
      return plan
    }
    switch role {
    case .definer: return changeJob(mix, &generator)
    case .planner: return changeSchedule(mix, &generator)
    case .enqueuer: return enqueue(mix, &markers, &generator)
    case .publisher:
      return makeRequest(.publish(marker: markers.next()), mix, &generator)
    }
  }

  private mutating func makeRequest(
    _ operation: ClientOperation, _ mix: WorkloadMix, _ generator: inout SeededGenerator,
    delay: TimeSpan? = nil, isAlwaysKeyed: Bool = false
  ) -> RequestPlan {
    if case .define(let kind, let name, _) = operation {
      let definition = Definition(kind: kind, name: name)
      if !definitions.contains(definition) { definitions.append(definition) }
    }
    guard !operation.isRead, isAlwaysKeyed || generator.below(1_000) < mix.keyed else {
      return RequestPlan(operation, delay: delay)
    }
    keys += 1
    return RequestPlan(operation, key: "\(number).\(keys)", delay: delay)
  }

  private func freshness(
    _ mix: WorkloadMix, _ generator: inout SeededGenerator
  ) -> ClientOperation.Freshness {
    generator.below(1_000) < mix.stale ? .stale : .linearizable
  }

  private mutating func value() -> String {
    values += 1
    return "\(number).\(values)"
  }

  private mutating func changeJob(
    _ mix: WorkloadMix, _ generator: inout SeededGenerator
  ) -> RequestPlan {
    let name = "register\(generator.below(UInt64(mix.registers)))"
    let expected = versions[name] ?? 1
    let change: ClientOperation.Change =
      switch generator.below(20) {
      case 0...1: mix.createsJobs ? .create(value: value()) : .read(.linearizable)
      case 2...5: .update(value: value(), expected: expected)
      case 6...7: .update(value: value(), expected: 0)
      case 8: .turn(on: generator.below(2) == 0)
      case 9: generator.below(3) == 0 ? .delete(expected: 0) : .delete(expected: expected)
      default: .read(freshness(mix, &generator))
      }
    return makeRequest(.define(.job, name: name, change), mix, &generator)
  }

  private mutating func changeSchedule(_ mix: WorkloadMix, _ generator: inout SeededGenerator)
    -> RequestPlan
  {
    // Each name is used only once, so that a name and a version identify one definition.
    if schedules.items.count < mix.schedules {
      schedules.made += 1
      let name = "\(mix.scheduledJob)/s\(number)-\(schedules.made)"
      schedules.items.append(ScheduleList.Item(name: name))
      return makeRequest(
        .define(.schedule, name: name, .create(value: timing(mix, &generator))), mix, &generator,
        isAlwaysKeyed: true)
    }
    let index = Int(generator.below(UInt64(schedules.items.count)))
    let name = schedules.items[index].name
    let expected = versions[name] ?? 0
    let change: ClientOperation.Change =
      switch generator.below(20) {
      case 0...3: .update(value: timing(mix, &generator), expected: expected)
      case 4...5: .turn(on: false)
      case 6...9: .turn(on: true)
      case 10: .delete(expected: 0)
      default: .read(freshness(mix, &generator))
      }
    if case .delete = change { schedules.items.remove(at: index) }
    // Every call has a key and is repeated until it is answered, so that no version stays unknown.
    return makeRequest(
      .define(.schedule, name: name, change), mix, &generator, isAlwaysKeyed: true)
  }

  /// Picks an expression that fires about once per second. Some expressions follow elapsed time and
  /// some follow the wall clock, so that they differ when a zone changes its offset.
  private func timing(_ mix: WorkloadMix, _ generator: inout SeededGenerator) -> String {
    let expression = [
      "* * * * * *", "*/2 * * * * *", "*/3 */1 * * * *", "0-59 0-59 0-23 * * *",
      "0-58/2 0-59 0-23 * * *", "10-50 * * * * *",
    ][Int(generator.below(6))]
    let zones = ["UTC"] + mix.zones
    return ScheduleReconstruction.value(
      expression, in: zones[Int(generator.below(UInt64(zones.count)))])
  }

  private mutating func enqueue(
    _ mix: WorkloadMix, _ markers: inout Markers, _ generator: inout SeededGenerator
  ) -> RequestPlan {
    if !executions.isEmpty, generator.below(10) < 4 {
      let recent = executions.suffix(5)
      let id = recent[recent.startIndex + Int(generator.below(UInt64(recent.count)))]
      return RequestPlan(.readExecution(execution: id, freshness(mix, &generator)))
    }
    let dedup =
      generator.below(10) < 2 && mix.dedupKeys > 0
      ? "key\(generator.below(UInt64(mix.dedupKeys)))" : ""
    let delay =
      generator.below(10) == 0
      ? TimeSpan.milliseconds(Int64(1 + generator.below(1_500))) : nil
    return makeRequest(
      .enqueue(marker: markers.next(), job: mix.job, dedup: dedup), mix, &generator, delay: delay)
  }

  // MARK: Outcomes

  mutating func recordOutcome(
    _ plan: RequestPlan, _ outcome: History.Outcome<Answer>, _ mix: WorkloadMix,
    _ generator: inout SeededGenerator
  ) {
    let isPlanner = role == .planner
    switch outcome {
    case .unknown, .refused:
      // A planner repeats its call until the outcome is known.
      let repeats = isPlanner ? 1_000 : mix.repeats
      if !plan.key.isEmpty, generator.below(1_000) < repeats { repetition = plan }
      return
    case .acknowledged: break
    }
    if !plan.key.isEmpty, generator.below(1_000) < mix.redundantRepeats { repetition = plan }
    switch (plan.operation, outcome) {
    case (.define(_, let name, _), .acknowledged(.record(_, _, let version))):
      versions[name] = version
    case (.define(_, let name, .delete), _): versions[name] = nil
    case (.enqueue, .acknowledged(.execution(let id, _))): executions.append(id)
    default: break
    }
  }
}
