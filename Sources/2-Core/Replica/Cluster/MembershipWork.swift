import Messages
import Raft
import StateMachine
import Units

/// The membership change that this leader is working on. There is at most one at a time.
struct MembershipWork: Sendable {
  enum Kind: Sendable {
    /// A node joins as `learner`, and replaces the learner `leaving`.
    case join(learner: Learner, leaving: NodeID?)
    case change
    /// Only a record is written, for a node that is expected to join.
    case announce
  }

  enum Stage: Sendable {
    /// Waiting for a response from the remaining voters, which would have to decide alone. They may
    /// have failed since their last response.
    case checkingVoters(MembershipChange, since: Monotonic)
    /// Waiting for the newcomer's record to be applied, so that no number is assigned twice.
    case recording(MemberRecord)
    /// The configuration has been proposed to the Raft core.
    case proposed(ProposalID)
    /// The configuration is in the log at this index.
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
