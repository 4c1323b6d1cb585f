import Messages
import Raft
import StateMachine
import Units

/// The membership change that this leader is working on; there is at most one.
struct MembershipWork: Sendable {
  enum Kind: Sendable {
    /// A node joins as `learner`, and replaces the learner `leaving`.
    case join(learner: Learner, leaving: NodeID?)
    case change
    /// Only a record is written, for a node that is expected to join.
    case announce
  }

  enum Stage: Sendable {
    /// The remaining voters, who would decide alone, must answer first: they may have failed since
    /// their last answer.
    case checkingVoters(MembershipChange, since: Monotonic)
    /// The newcomer's record must be applied first, so that no number is assigned twice.
    case recording(MemberRecord)
    /// Proposed to the Raft core.
    case proposed(ProposalID)
    /// In the log at this index.
    case appended(LogIndex)
  }

  var call: CallID
  var kind: Kind
  var stage: Stage
}

extension Failure {
  static func atRisk(_ why: String) -> Failure {
    Failure(.failedPrecondition, .quorumAtRisk, why)
  }

  static func notYet(_ reason: Reason, _ why: String, after: TimeSpan = .seconds(1)) -> Failure {
    Failure(.unavailable, reason, why, retryAfter: after)
  }
}
