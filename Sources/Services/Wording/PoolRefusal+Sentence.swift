internal import StateMachine

extension PoolRefusal {
  var sentence: String {
    let (who, remedy) =
      job.isEmpty
      ? ("a live execution", "wait for its end, or cancel it")
      : ("the job '\(job)'", "change the job first")
    return switch rule {
    case .claimTooLarge:
      "it claims \(claim) units of the pool '\(pool)', which has \(units), and would never start: "
        + "claim fewer, or enlarge the pool"
    case .poolTooSmall:
      "\(who) claims \(claim) units of the pool '\(pool)', which would have \(units): \(remedy)"
    case .claimed: "\(who) claims the pool '\(pool)': \(remedy)"
    }
  }
}
