import Replica
public import StateMachine
public import Units

extension Node {
  public func operation(_ id: RecordID) -> OperationRecord? {
    replicaBox?.read { $0.machine.operations[id] }
  }

  /// A schedule with the zone data in force, from which another thread can compute due times.
  public func calendarInputs(ofSchedule id: RecordID) -> (
    schedule: ScheduleState, zones: ZoneState
  )? {
    replicaBox?.read { replica in replica.machine.schedule(id).map { ($0, replica.machine.zones) } }
      ?? nil
  }
}
