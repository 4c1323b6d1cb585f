import Scheduler
public import StateMachine
public import Units

extension Replica {
  /// Returns the next scheduled times that another zone bundle would change in the applied state,
  /// or nil if the bytes are not a bundle. This takes O(schedules), so call it rarely.
  public func moves(to bundle: Bytes) -> [NextDue]? { Scheduler.moves(of: machine, to: bundle) }
}
