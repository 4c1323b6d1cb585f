package import StateMachine
package import Units

/// Computes the health of many jobs at the same instant, and caches the results that they share.
package struct HealthReader {
  package let now: Instant
  /// The cost so far, in the units of `Filter.maxWork`.
  package var work = 0
  var order: StartOrder
  private var served: [ReadyIndex.KindName: Bool] = [:]

  package init(at now: Instant) { (self.now, order) = (now, StartOrder(at: now)) }

  mutating func hasWorker(for slot: Int32, in machine: StateMachine) -> Bool {
    let kind = Admission.kind(of: slot, in: machine)
    if let known = served[kind] { return known }
    let found = Admission.hasWorker(for: slot, in: machine, work: &work)
    served[kind] = found
    return found
  }

  /// Returns the job's current problems, most urgent first.
  package mutating func problems(of job: Int32, in machine: StateMachine) -> [JobProblem] {
    machine.problems(of: job, machine.healthHistory(of: job), &self).filter { [now] in
      $0.begins <= now
    }
  }
}
