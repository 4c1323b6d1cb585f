import StateMachine

extension GateRefusal {
  var sentence: String {
    switch rule {
    case .keyFull:
      "at most \(limit) executions with the fairness key '\(name)' may wait in the queue '\(queue)'"
    case .tooManyClaimSets:
      "live executions may have \(limit) different sets of pools of their own: wait for some, or "
        + "give the pools to their jobs"
    case .notItsOwn where name.isEmpty:
      "hold: the execution has no key or not exactly one pool: name a pool, or hold its job or queue"
    case .notItsOwn:
      "hold.name: '\(name.prefix(100))' is not the execution's own key, job, queue or pool"
    case .tooManyHolds: "hold: \(limit) holds are in force, as many as there may be"
    }
  }
}
