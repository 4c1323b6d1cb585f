public import Definitions
import Messages
public import StateMachine
public import Units

/// What a principal may do with a job besides viewing it. `Services` hides passwords accordingly.
public struct JobRights: Sendable {
  public var mayChange = false
  public var mayRun = false
  public var mayApprove = false

  public init() {}
}

extension StateMachine {
  /// - Parameter record: the ID of an execution. A job that was created after it is a different job.
  public func rights(_ rights: AccessRights, overJob nameOrID: String, in record: String = "")
    -> JobRights
  {
    var found = JobRights()
    guard let slot = jobs.slot(nameOrID: nameOrID),
      RecordID(text: record).map({ jobs[job: slot].id <= $0 }) ?? true
    else { return found }
    let target = jobs.directory.target(of: jobs[job: slot].id)
    found.mayChange =
      rights.has(.operator, over: target)
      || rights.grants.contains {
        $0.role == .syncer && $0.covers(target) && $0.owner == jobs[job: slot].owner
      }
    found.mayRun = rights.isRunner(over: target)
    found.mayApprove = rights.has(.approver, over: target)
    return found
  }

  /// The name pattern and the schema of each event type that has one.
  public var eventTypeSchemas: [(pattern: String, source: Bytes)] {
    eventTypes.resources.all.filter { !$0.definition.schema.isEmpty }.map {
      ($0.name, $0.definition.schema)
    }
  }
}

extension AccessRights {
  public func operates(module: String) -> Bool {
    has(.operator, over: AccessTarget(module: module))
  }
}
