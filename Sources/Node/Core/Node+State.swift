public import Cron
public import Messages
import Raft
import Replica
public import StateMachine
public import Units

/// The replicated state as this node has applied it. Services read it here without a query.
extension Node {
  /// The zone data in use; nil until a new cluster has set it.
  public var zones: ZoneBundle? {
    guard let state = replicaBox?.read({ $0.machine.zones }), state.hash != .zero else {
      return nil
    }
    if let known = zoneCache, known.hash == state.hash { return known.bundle }
    // Cannot fail: every bundle was verified before it was proposed.
    guard let bundle = try? ZoneBundle(verified: state.bundle) else { return nil }
    zoneCache = (state.hash, bundle)
    return bundle
  }

  /// After a restore, until the hold is released: the timestamp of the backup.
  public var heldSince: Instant? { replicaBox?.read { $0.machine.heldSince } }

  /// Those in force, newest first.
  public var freezes: [FreezeRecord] { replicaBox?.read { $0.machine.freezesInForce } ?? [] }

  public var settings: MachineSettings? { replicaBox?.read { $0.machine.settings } }

  public func hasSession(_ session: RecordID) -> Bool {
    replicaBox?.read { $0.machine.session(session) } != nil
  }

  public func isDraining(session: RecordID) -> Bool {
    replicaBox?.read { $0.machine.session(session)?.isDraining } ?? false
  }

  /// Workers that finish their executions and take no new ones.
  public var drainingWorkers: [String] {
    replicaBox?.read { $0.machine.allSessions.filter(\.isDraining).map(\.name) } ?? []
  }

  /// The leases that a session holds, in the order of their grants.
  public func leases(of session: RecordID) -> [LeaseState] {
    replicaBox?.read { $0.machine.leases(of: session) } ?? []
  }

  /// A live execution; nil once it has ended.
  public func liveExecution(_ id: RecordID) -> Execution? {
    replicaBox?.read { $0.machine.liveExecution(id) }
  }

  /// Whether a write with this idempotency key was answered before. A repeat gets the same answer.
  public func isAnswered(_ key: CommandHeader.Idempotency) -> Bool {
    replicaBox?.read { $0.machine.isAnswered(key) } ?? false
  }

  /// Totals of the whole state, read from counters.
  public var totals: StateTotals? { replicaBox?.read { $0.machine.totals } }

  /// The 99th percentile of the lateness of the newest scheduled executions.
  public var lateP99: TimeSpan? { lateness.p99 }

  /// The index of the configuration in force.
  public var configurationIndex: LogIndex { configuration.index }

  /// Whether the configuration in force is a joint one.
  public var isJoint: Bool { configuration.configuration.isJoint }

  /// Whether a membership change is under way: the configuration is joint or not committed, or a
  /// learner is waiting to be promoted.
  public var isChangingMembers: Bool {
    configuration.configuration.isJoint
      || configuration.index > replicaBox?.summary.commit ?? .zero
      || configuration.configuration.learners.contains { $0.promotes }
  }

  /// The wall clock, for previews and status only. Decisions never use it.
  public var wallClock: Instant { Clock.now }

  /// The same clock, for threads other than the loop.
  public static var wallClock: Instant { Clock.now }
}
