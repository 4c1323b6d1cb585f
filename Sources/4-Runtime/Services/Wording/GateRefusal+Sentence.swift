import Definitions
import StateMachine

extension GateRefusal {
  var sentence: String {
    switch rule {
    case .keyFull:
      """
      queue '\(queue)' has reached its limit of \(limit) waiting executions for the fairness \
      key '\(name)': try again later, or raise the queue's per-key depth limit
      """
    case .tooManyClaimSets:
      """
      unfinished executions have reached the limit of \(limit) different sets of pools: wait \
      for some to finish, or set the pools on the jobs instead of on individual executions
      """
    case .notItsOwn where name.isEmpty:
      """
      hold: cannot tell what to hold. To hold a key, the execution must have one. To hold a pool, name \
      the pool, unless the execution uses exactly one. You can also hold the job or the queue
      """
    case .notItsOwn:
      "hold.name: '\(name.prefix(100))' is not this execution's key, job, queue or pool"
    case .tooManyHolds:
      "hold: the limit of \(limit) active holds has been reached: release one first"
    }
  }
}
