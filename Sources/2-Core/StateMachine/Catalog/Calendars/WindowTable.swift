import Definitions
public import Units

/// A queue's current or next exclusion window, as computed by the leader.
///
/// The queue is closed from `start` until another plan replaces this one. An outage or a change of
/// leader can therefore make the queue open late, but never during a later window.
public struct WindowPlan: Hashable, Sendable {
  /// `start` and `end` are the epoch until the leader has computed them, and `distantFuture` if
  /// there is no further window.
  public var start = Instant.epoch
  public var end = Instant.epoch
  public var note = ""
  /// No window lies between this time and `start`.
  public var computed = Instant.epoch

  public init() {}

  func write(to record: inout RecordWriter) {
    for time in [start, end, computed] { record.time(time) }
    record.text(note)
  }

  init(from record: inout RecordReader) {
    (start, end, computed) = (record.time(), record.time(), record.time())
    note = record.text()
  }
}

/// Replaces the window plan of a queue. The command is ignored if the queue or the time zone data
/// has changed since the plan was computed.
public struct PlanWindowCommand: Hashable, Sendable {
  let queue: String
  let number: UInt64
  let zones: Hash128
  let plan: WindowPlan

  public init(queue: String, number: UInt64, zones: Hash128, plan: WindowPlan) {
    (self.queue, self.number, self.zones, self.plan) = (queue, number, zones, plan)
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(queue)
    record.number(number)
    record.hash(zones)
    plan.write(to: &record)
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid encoding of this command.
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    (queue, number, zones) = (record.text(), record.number(), record.hash())
    plan = WindowPlan(from: &record)
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}

/// The plans of the queues that have windows.
struct WindowTable: Sendable {
  private(set) var plans: [String: WindowPlan] = [:]
  /// The start times of the next windows of the queues that are still open.
  var starts = TimeList<String>()
  private(set) var ends = TimeList<String>()

  mutating func set(_ plan: WindowPlan?, of queue: String, at time: Instant) {
    if let old = plans[queue] {
      starts.remove(old.start, queue)
      ends.remove(old.end, queue)
    }
    plans[queue] = plan
    guard let plan else { return }
    if plan.start > time { starts.insert(plan.start, queue) }
    ends.insert(plan.end, queue)
  }
}
