import Messages
import Units

/// How release 0.1.0 applies commands: machine versions 1 and 2. FROZEN.
///
/// Logs that 0.1.0 wrote are applied by every later build, and in the middle of an upgrade beside a node
/// that runs it. So everything in this folder refuses, stores and answers as 0.1.0 does, byte for byte,
/// wording and mistakes included. That never changes: `ReleasedLogTests` compares it with recorded logs.
/// It works on the tables of `StateMachine`, which it shares with later versions. Where a table or a
/// record's encoding changes, it stays as it is for versions 1 and 2.
struct Version2 {
  /// The last machine version that is applied by this code.
  static let last: UInt32 = 2

  var machine: StateMachine

  var index: LogIndex { machine.index }
  var term: Term { machine.term }
  var time: Instant { machine.time }
  var knownVersion: UInt32 { machine.knownVersion }
  var mutations: StateMutations { machine.mutations }

  var executions: ExecutionTable {
    get { machine.executions }
    _modify { yield &machine.executions }
  }
  var jobs: JobTable {
    get { machine.jobs }
    _modify { yield &machine.jobs }
  }
  var queues: QueueTable {
    get { machine.queues }
    _modify { yield &machine.queues }
  }
  var schedules: ScheduleTable {
    get { machine.schedules }
    _modify { yield &machine.schedules }
  }
  var sessions: SessionTable {
    get { machine.sessions }
    _modify { yield &machine.sessions }
  }
  var modules: ModuleTable {
    get { machine.modules }
    _modify { yield &machine.modules }
  }
  var events: EventState {
    get { machine.events }
    _modify { yield &machine.events }
  }
  var idempotency: IdempotencyWindow {
    get { machine.idempotency }
    _modify { yield &machine.idempotency }
  }
  var deadLetters: DeadLetterTable {
    get { machine.deadLetters }
    _modify { yield &machine.deadLetters }
  }
  var roots: RootTable {
    get { machine.roots }
    _modify { yield &machine.roots }
  }
  var dedup: PartitionedDictionary<Hash128, RecordID> {
    get { machine.dedup }
    _modify { yield &machine.dedup }
  }
  var sweeps: [Sweep] {
    get { machine.sweeps }
    _modify { yield &machine.sweeps }
  }
  var members: [MemberRecord] {
    get { machine.members }
    _modify { yield &machine.members }
  }
  var settings: MachineSettings {
    get { machine.settings }
    _modify { yield &machine.settings }
  }
  var zones: ZoneState {
    get { machine.zones }
    _modify { yield &machine.zones }
  }
  var counts: Counts {
    get { machine.counts }
    _modify { yield &machine.counts }
  }
  var heldSince: Instant? {
    get { machine.heldSince }
    _modify { yield &machine.heldSince }
  }
  var delays: TimerHeap {
    get { machine.delays }
    _modify { yield &machine.delays }
  }
  var deadlines: TimerHeap {
    get { machine.deadlines }
    _modify { yield &machine.deadlines }
  }
  var entry: EntryContext {
    get { machine.entry }
    _modify { yield &machine.entry }
  }
  var version: UInt32 {
    get { machine.version }
    _modify { yield &machine.version }
  }

  // MARK: What later versions share

  func liveState(of execution: RecordID) -> ExecutionState? { machine.liveState(of: execution) }
  func leases(of session: RecordID) -> [LeaseState] { machine.leases(of: session) }
  mutating func touch(root: RecordID) { machine.touch(root: root) }
  mutating func writeChangedRoots(_ output: inout ApplyOutput) {
    machine.writeChangedRoots(&output)
  }
}
