import Definitions
import GRPC
public import Messages
import Queries
import Replica
import StateMachine
import Units

/// Reports which callers would be rejected if access control were on.
extension Node {
  /// The current and recent clients of this node that would be rejected, with one row per method.
  public var refusedCallers: [AccessReport.Caller] {
    let directory = pipeline.directory
    var rows: [AccessReport.Caller] = []
    func add(_ caller: RecentCallers.Caller, _ method: ServedMethod, calls: UInt64, streams: UInt32)
    {
      // The operator who sets up access control receives a token in the process.
      guard method.definition.service != Methods.AccessService.name else { return }
      let name = try? directory.holder(of: caller.proof, at: wallClock).principal
      if let name,
        method.permission.denial(of: name, directory.table.grantedRights(of: name)) == nil
      {
        return
      }
      rows.append(
        AccessReport.Caller(
          principal: name ?? BuiltInPrincipal.anonymous, peer: caller.host,
          methods: [String(method.definition.name)], calls: calls, openStreams: streams))
    }
    for method in pipeline.methods {
      for (caller, count) in method.callers.counts(now: turn.now) {
        add(caller, method, calls: count, streams: 0)
      }
    }
    for call in directory.principals.flatMap({ $0.openCalls.values })
    where !call.requester.isForwarded {
      let caller = RecentCallers.Caller(host: call.call.host, proof: call.requester.proof)
      add(caller, call.method, calls: 0, streams: 1)
    }
    return rows
  }

  public var lockedOutCallers: LockedOutCallers { accessWork.lockedOut }

  /// The workers in the whole cluster that would receive no work.
  public var refusedWorkers: [AccessReport.Session] {
    (replicaBox?.read { $0.machine.allSessions } ?? [])
      .filter { !access.grantedRights(of: $0.principal).has(.worker) }
      .map { AccessReport.Session(worker: $0.name, principal: $0.principal, host: $0.host) }
  }
}
