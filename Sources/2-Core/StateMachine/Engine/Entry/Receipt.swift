package import Definitions
package import Messages
package import Units

/// The result of a command, as IDs and facts. The `Responder` turns it into the command's response.
package enum Receipt {
  case job(Int32, warnings: [Warning] = [])
  /// `changed` begins with the job, and continues with the flows that run it.
  case renamedJob(changed: [Int32], old: String, new: String)
  case schedule(Int, isEnabledByOmission: Bool = false)
  /// The result of an update that was only validated.
  case plannedSchedule(Int, Schedule, mask: [String], isEnabledByOmission: Bool)
  case calendar(CalendarState)
  case bundle(BundleState)
  case appliedModule(ModuleState, changes: [ApplyModuleResponse.Change], warnings: [Warning])
  case switchedModule(ModuleState, changes: [ApplyModuleResponse.Change])

  case execution(RecordID)
  case manualRun(RecordID, job: Int32, EnqueueRequest, DedupDecision, principal: String)
  /// The ID is nil if the request was only validated.
  case oneOffCommand(RecordID?, Target?)
  case cancelled(RecordID, before: Execution, reason: String, principal: String)
  case rejected(before: Execution, reason: String)
  case abandoned(Abandonment)
  case operation(OperationRecord)

  case queue(Int32)
  case freeze(FreezeState)
  case hold(ActiveHold, principal: String)
  case worker(Int)
  case maintenance(host: String)
  case addedHost(
    AddedHost, test: RecordID?, reservedKey: String?, isNew: Bool, warnings: [Warning])
  /// `labels` is set if the host stays because it has workers, and holds the labels that it had.
  case forgottenHost(String, labels: [Label]?)
  case assignedHost(String, warnings: [Warning])

  case consumer(ConsumerState)
  case eventType(EventTypeState, principal: String)

  case incident(OpenIncident, principal: String)
  case silence(SilenceState)
  case lockOut(principal: String, isLocked: Bool)
  case createdTeam(String, AccessChange, warnings: [Warning])
  case updatedTeam(Team, old: Team, AccessChange, losses: [StateMachine.Loss])
  case settings(MachineSettings)

  package struct Abandonment {
    package var execution: RecordID
    package var before: Execution
    package var attempt: AttemptRecord
    /// The execution's final state, if it has ended.
    package var state: ExecutionState
    package var cancelReason: String
    package var isLaunched: Bool
    package var principal: String
  }
}

/// A change that may deserve warnings. Many of them compare the change with the state before it.
package enum Concern {
  case jobUpdate(Int32, UpdateJobRequest, before: Job, after: Job, omitsSchedules: Bool)
  case appliedJob(Int32, Job, isEnabled: Bool, changedFields: [String], principal: String)
  case newOwner(job: String, old: String, new: String)
  case steps(of: Int32)
  case keys(of: Int32, changingTo: Job)
  /// The first subject of each warning is a removed job.
  case removal(of: [Int32], beside: [String], principal: String)
  case orphans(of: Int32, count: Int)
  case enqueued(RecordID, job: Int32, EnqueueRequest, PlacementRule?)
  case newTeam(String, keeping: [JobEffect])
  case assignment(host: String, HostOwners, AccessChange)
}
