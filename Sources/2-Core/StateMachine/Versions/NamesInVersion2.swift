import Units

// `Version2` is frozen, so it still uses the earlier names of some shared declarations. No other code
// should use these aliases.

typealias Sweep = JobCancellation

extension StateMachine {
  var sweeps: [JobCancellation] {
    get { jobCancellations }
    _modify { yield &jobCancellations }
  }

  func schedulePlace(of job: Int32, _ name: String) -> Int? { scheduleIndex(of: job, name) }
}

extension ApplyOutput {
  var notices: [LeaderEffect] {
    get { leaderEffects }
    _modify { yield &leaderEffects }
  }
}

extension ScheduleTable {
  func place(of id: RecordID) -> Int? { index(of: id) }
}

extension SessionTable {
  func place(of id: RecordID) -> Int? { index(of: id) }
}

extension ModuleTable {
  func place(named name: String) -> Int? { index(named: name) }
}

extension EventState {
  mutating func trim(below limit: UInt64, most: UInt64) -> [Range<UInt64>] {
    trim(below: limit, maximum: most)
  }
}

extension RecordWriter {
  mutating func span(_ value: TimeSpan) { duration(value) }
}

extension RetainCommand {
  static var mostExecutions: Int { maxExecutions }
}

extension ScheduleState {
  static var mostBuffered: Int { maxBuffered }
}

extension RequeueCommand {
  static var most: Int { maximum }
}
