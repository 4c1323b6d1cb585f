import Definitions
import Queries
import StateMachine
import Telemetry
import Units

/// Counts finished executions by job and outcome. The oldest jobs have their own counters, and the
/// others share one.
struct JobOutcomes: Sendable {
  /// The label value for all items beyond a limit. No job or queue can have this name.
  static let other = "(other)"
  static let outcomes = ExecutionState.allCases.filter(\.isTerminal)

  /// Counts indexed by the raw value of the state.
  private typealias Counts = SIMD16<UInt64>

  let limit: Int
  private var named: [RecordID: Counts] = [:]
  private var others = Counts()

  init(limit: Int = 500) { self.limit = limit }

  mutating func add(_ state: ExecutionState, of job: RecordID, in machine: borrowing StateMachine) {
    guard machine.isJob(job, amongOldest: limit) else {
      others[Int(state.rawValue)] += 1
      return
    }
    named[job, default: Counts()][Int(state.rawValue)] += 1
    guard named.count > 2 * limit else { return }
    // At least half of these jobs have been deleted.
    for job in Array(named.keys) where !machine.isJob(job, amongOldest: limit) { named[job] = nil }
  }

  /// Writes zero counts too, and on every node, because a rate ignores the first value of a series
  /// and any node may become the leader.
  func write(_ jobs: [(id: RecordID, name: String)], to text: inout MetricsText) {
    let outcomes = JobOutcomes.outcomes.map { (Int($0.rawValue), $0.name.lowercased()) }
    func write(_ name: String, _ counts: Counts) {
      for (index, outcome) in outcomes {
        text.add(Family.executions, [name, outcome], count: counts[index])
      }
    }
    for job in jobs { write(job.name, named[job.id] ?? Counts()) }
    write(JobOutcomes.other, others)
  }
}
