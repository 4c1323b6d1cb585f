internal import Definitions
internal import StateMachine

extension PoolRefusal {
  var sentence: String {
    let (who, remedy) =
      job.isEmpty
      ? ("an unfinished execution", "wait for it to finish, or cancel it")
      : ("job '\(job)'", "change the job first")
    return switch rule {
    case .claimTooLarge:
      """
      a claim of \(claim) units can never be met, because pool '\(pool)' has only \(units): \
      claim fewer units, or enlarge the pool
      """
    case .poolTooSmall:
      """
      cannot shrink pool '\(pool)' to size \(units), because \(who) claims \(claim) units of \
      it: \(remedy)
      """
    case .claimed: "pool '\(pool)' is still used by \(who): \(remedy)"
    }
  }
}
