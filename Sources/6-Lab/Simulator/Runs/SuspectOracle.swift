import Definitions
import Messages
import Queries
import StateMachine
import Units

/// Checks that executions whose last two attempts were soon lost are retried apart. The oracle
/// reads only the grants and the stored attempts, not the state machine's own list of suspects.
struct SuspectOracle {
  private static let probation = TimeSpan.minutes(5)
  private static let maxWait = TimeSpan.minutes(30)

  /// The lost attempts of each live execution, by their numbers.
  private var losses: [RecordID: [Int: AttemptRecord]] = [:]
  /// The grants of the suspects that are still running, oldest first.
  private var running: [Grant] = []

  /// Returns a violation, if there is one after the entry that produced `output`.
  mutating func check(_ output: ApplyOutput, _ machine: StateMachine) -> String? {
    for change in output.changes where change.key[0] == Keys.Kind.attempt.rawValue {
      guard let attempt = change.value.flatMap({ AttemptRecord($0) }), attempt.outcome == .lost
      else { continue }
      let id = RecordID(Simulation.number(change.key[1..<9]))
      losses[id, default: [:]][Int(attempt.number)] = attempt
    }
    var hasGrown = false
    for effect in output.leaderEffects {
      if case .finished(let id) = effect { losses[id] = nil }
      guard case .granted(let grant) = effect else { continue }
      // A grant that never arrived is repeated with the same number, and its probation may have
      // ended in the meantime. Removing the losses leaves such a grant out.
      running.removeAll { $0.execution == grant.execution }
      guard losses[grant.execution]?.removeValue(forKey: grant.attempt - 2) != nil,
        let last = losses[grant.execution]?[grant.attempt - 1],
        last.ended - last.started < SuspectOracle.probation,
        grant.granted - last.ended < SuspectOracle.maxWait
      else { continue }
      running.append(grant)
      hasGrown = true
    }
    guard hasGrown else { return nil }
    running.removeAll { machine.liveExecution($0.execution)?.state != .running }
    var latest: [RecordID: Grant] = [:]
    for grant in running {
      guard let other = latest.updateValue(grant, forKey: grant.session),
        grant.granted - other.granted < SuspectOracle.probation
      else { continue }
      return
        "\(other.execution) and \(grant.execution) were each lost twice, but are retried together"
    }
    return nil
  }
}
