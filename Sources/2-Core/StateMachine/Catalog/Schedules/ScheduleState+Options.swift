import Definitions
public import Messages
public import Units

extension ScheduleState {
  /// The settings that most schedules do not use. They are stored in `resource`.
  package struct Options: Hashable, Sendable {
    package var exclusions: [ExclusionWindow] = []
    var calendars: [String] = []
    var pausesOnFailure = false
    var queue = ""
    var priority: UInt32 = 0

    init() {}

    package init(_ message: Schedule) {
      (exclusions, calendars) = (message.exclusions, message.calendars)
      (pausesOnFailure, queue, priority) = (message.pauseOnFailure, message.queue, message.priority)
    }

    func fill(_ message: inout Schedule) {
      (message.exclusions, message.calendars) = (exclusions, calendars)
      (message.pauseOnFailure, message.queue, message.priority) = (pausesOnFailure, queue, priority)
    }
  }

  /// The scheduled times that one freeze has skipped. They are kept so that `make_up` can run them
  /// later.
  package struct LeftOut: Hashable, Sendable {
    package var freeze: RecordID
    var count: UInt64 = 0
    package var last = Instant.epoch
    /// The oldest skipped times, which `CatchUpPolicy.all` needs.
    var times: [Instant] = []
  }

  package var options: Options {
    get { storedOptions?.value ?? Options() }
    set { storedOptions = newValue == Options() ? nil : Boxed(newValue) }
  }

  public var exclusions: [ExclusionWindow] { storedOptions?.value.exclusions ?? [] }
  public var hasExclusions: Bool { !calendars.isEmpty || !exclusions.isEmpty }

  /// The next scheduled time that is not excluded.
  public var nextRun: Instant? { next.map { max($0, excludedUntil) } }

  /// The end of the schedule's pause, if the schedule becomes active at that time.
  public var resumption: Instant? {
    pausedUntil != .epoch && isEnabled && !isSuspended ? pausedUntil : nil
  }

  /// Whether the schedule's record needs format 2.
  @inline(__always)
  var isExtended: Bool {
    storedOptions != nil || pausedUntil != .epoch || !leftOut.isEmpty || madeUpThrough != .epoch
  }

  func writeExtension(to record: inout RecordWriter) {
    record.time(pausedUntil)
    record.time(excludedUntil)
    record.time(madeUpThrough)
    record.number(leftOut.count)
    for item in leftOut {
      record.id(item.freeze)
      record.number(item.count)
      record.time(item.last)
      record.number(item.times.count)
      for time in item.times { record.time(time) }
    }
  }

  mutating func readExtension(from record: inout RecordReader) {
    guard let message = try? Schedule(decoding: resource) else { return record.fail() }
    options = Options(message)
    pausedUntil = record.time()
    excludedUntil = record.time()
    madeUpThrough = record.time()
    for _ in 0..<record.items() {
      var item = LeftOut(freeze: record.id(), count: record.number(), last: record.time())
      item.times = (0..<record.items()).map { _ in record.time() }
      leftOut.append(item)
    }
  }
}

extension StateMachine {
  /// Returns the slot of the schedule's own queue, or nil if the schedule uses its job's queue.
  package func ownQueue(ofSchedule index: Int) -> Int32? {
    schedules[index].storedOptions.flatMap { queues.slot(named: $0.value.queue) }
  }

  func ownPriority(ofSchedule index: Int) -> UInt8? {
    let priority = schedules[index].storedOptions?.value.priority ?? 0
    return priority == 0 ? nil : UInt8(clamping: priority)
  }

  func checkReferences(of definition: ScheduleState) throws(Refusal) {
    guard definition.storedOptions != nil else { return }
    try checkCalendars(of: definition, "schedule.calendars")
    try checkLimits(queues: [definition.options.queue])
  }

  /// Resolves the calendars of a new or changed schedule, and creates its queue if necessary.
  mutating func link(_ schedule: inout ScheduleState, _ output: inout ApplyOutput) {
    schedule.calendars = calendars(of: schedule)
    if !schedule.options.queue.isEmpty { _ = queue(named: schedule.options.queue, &output) }
  }
}
