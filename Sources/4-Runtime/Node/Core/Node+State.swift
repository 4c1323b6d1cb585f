public import Cron
public import Messages
public import Queries
import Raft
import Replica
public import StateMachine
public import Units

/// The replicated state as this node has applied it. Services read it here without a query.
extension Node {
  /// The time zone data in use. Nil until a new cluster has loaded it.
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

  /// The timestamp of the restored backup while the cluster is on hold after a restore, and
  /// otherwise nil.
  public var heldSince: Instant? { replicaBox?.read { $0.machine.heldSince } }

  /// The active freezes, newest first.
  public var freezes: [FreezeRecord] { replicaBox?.read { $0.machine.freezesInForce } ?? [] }

  public var settings: MachineSettings? { replicaBox?.read { $0.machine.settings } }

  public func hasSession(_ session: RecordID) -> Bool {
    replicaBox?.read { $0.machine.session(session) } != nil
  }

  public func isDraining(session: RecordID) -> Bool {
    replicaBox?.read { $0.machine.session(session)?.isDraining } ?? false
  }

  /// The workers that are finishing their executions and accept no new ones.
  public var drainingWorkers: [(session: RecordID, name: String)] {
    replicaBox?.read { $0.machine.allSessions.filter(\.isDraining).map { ($0.id, $0.name) } } ?? []
  }

  /// The leases that a session holds, in the order in which they were granted.
  public func leases(of session: RecordID) -> [LeaseState] {
    replicaBox?.read { $0.machine.leases(of: session) } ?? []
  }

  /// Returns the execution, or nil if it has finished.
  public func liveExecution(_ id: RecordID) -> Execution? {
    replicaBox?.read { $0.machine.liveExecution(id) }
  }

  /// Totals of the whole state, read from counters.
  public var totals: StateTotals? { replicaBox?.read { $0.machine.totals } }

  /// The 99th percentile of how late recent scheduled executions started.
  public var lateP99: TimeSpan? { lateness.p99 }

  /// The log index of the current configuration.
  public var configurationIndex: LogIndex { configuration.index }

  /// Whether the current configuration is a joint configuration.
  public var isJoint: Bool { configuration.configuration.isJoint }

  /// Whether a membership change is in progress: the configuration is joint or uncommitted, or a
  /// learner is waiting to be promoted.
  public var isChangingMembers: Bool {
    configuration.configuration.isJoint
      || configuration.index > replicaBox?.summary.commit ?? .zero
      || configuration.configuration.learners.contains { $0.promotes }
  }

  /// The system clock, without the clock guard. Any thread may read it.
  public static var wallClock: Instant { Clock.now }
}
