import Definitions
import Units

/// State that belongs to the current entry only.
struct EntryContext: Sendable {
  var index = LogIndex.zero
  var seed: UInt64 = 0
  var takesSmallStep = false
  /// The position of the next record id. Position 0 is never used.
  var position: UInt32 = 1
  /// The next event offset at the beginning of the entry.
  var firstEvent: UInt64 = 1
  /// The number of random generators created so far, so that each gets its own seed.
  var draws: UInt64 = 0
  /// Slots of jobs whose counts changed, in the order of their first change.
  var touchedJobs: [Int32] = []
  /// The job that most recently got a new version in the current command.
  var versionedJob = RecordID.none
  /// The job versions that the current command has created.
  var revisions: [RevisionRecord] = []
  /// Jobs whose `JobCancellation` may be complete.
  var sweptJobs: [RecordID] = []
  /// Roots of chains whose counts changed, in the order of their first change.
  var touchedRoots: [RecordID] = []
  /// Freezes that have skipped scheduled runs.
  var touchedFreezes: [RecordID] = []
  /// The state of the execution that ended most recently.
  var lastState = ExecutionState.completed
  /// The slot of the execution whose follow-ups are being checked.
  var completing: Int32?
  /// The principal of the current command, if the command triggers a schedule.
  var triggeredBy = ""
  /// The job of the last plain enqueue. It is valid only for the command that directly follows, because
  /// any other command may change the job.
  var plainJob = (name: "", slot: Int32(0), nextCommand: -1)
  var audit = EntryAudit()

  /// The number of record ids that the entry has left.
  var room: Int { 65_535 - Int(position) + 1 }

  /// Returns the next record id. Callers must check `room` before they change anything.
  mutating func nextID() -> RecordID {
    precondition(position <= 65_535, "entry \(index) is out of record ids")
    defer { position += 1 }
    return RecordID(index: index, position: UInt16(position))
  }

  /// Reserves `count` record ids and returns the first one.
  mutating func reserve(_ count: Int) -> RecordID {
    precondition(count <= room, "entry \(index) has fewer than \(count) record ids left")
    defer { position += UInt32(count) }
    return RecordID(index: index, position: UInt16(position))
  }

  /// Returns a new random generator for each draw of the entry.
  mutating func generator() -> SeededGenerator {
    draws += 1
    return SeededGenerator(seed: seed &+ draws &* 0x9E37_79B9_7F4A_7C15)
  }
}
