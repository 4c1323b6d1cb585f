public import Units

/// What the last restore found, and what its release chose.
public struct RestoreRecord: Hashable, Sendable {
  static let maxRunning = 1_000

  /// The executions that ran at the time of the backup.
  var running: [RecordID] = []
  /// Due times before this one count as missed, and follow `choice`; the epoch without a choice.
  public internal(set) var choiceEnd = Instant.epoch
  var choice = CatchUpPolicy.latest

  init() {}

  /// Nil if the schedule's own policy applies.
  public func catchUp(for due: Instant) -> CatchUpPolicy? { due < choiceEnd ? choice : nil }

  func write(_ output: inout ApplyOutput) {
    var record = RecordWriter()
    record.byte(1)
    record.numbers(running.map(\.rawValue))
    record.time(choiceEnd)
    record.byte(choice.rawValue)
    output.put(Keys.key(.restore), record.bytes)
  }

  mutating func load(_ bytes: Bytes) -> Bool {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return false }
    running = record.numbers().map { RecordID($0) }
    choiceEnd = record.time()
    choice = record.value()
    return !record.isDamaged
  }
}
