/// An amount of retention work. It can describe the work that has arrived, a step's budget, or the
/// work that a step did.
package struct RetentionWork: Hashable, Sendable {
  package var executions: UInt64 = 0
  package var events: UInt64 = 0
  /// The size of the logs and events that a step has to read.
  package var bytes: UInt64 = 0

  package static let max = RetentionWork(executions: 8_000, events: 40_000, bytes: 64 << 20)

  package mutating func add(_ more: RetentionWork) { self = combined(with: more, &+) }

  package func combined(with other: RetentionWork, _ combine: (UInt64, UInt64) -> UInt64)
    -> RetentionWork
  {
    RetentionWork(
      executions: combine(executions, other.executions), events: combine(events, other.events),
      bytes: combine(bytes, other.bytes))
  }

  package init(executions: UInt64 = 0, events: UInt64 = 0, bytes: UInt64 = 0) {
    self.executions = executions
    self.events = events
    self.bytes = bytes
  }
}
