/// Deliberate bugs of the core, each behind a switch that only tests set. The tests must find every one
/// of them.
package struct RaftMutations: OptionSet, Sendable {
  package let rawValue: UInt32

  package init(rawValue: UInt32) { self.rawValue = rawValue }

  /// Votes are sent before they are durable (section 3.8).
  package static let votesBeforeSync = RaftMutations(rawValue: 1 << 0)
  /// Entries are acknowledged before they are durable.
  package static let acknowledgesBeforeSync = RaftMutations(rawValue: 1 << 1)
  /// An entry of an earlier term is committed by counting copies (section 3.6.2, figure 3.7).
  package static let commitsEarlierTerms = RaftMutations(rawValue: 1 << 2)
  /// A new leader answers reads before its first entry is committed (section 6.4).
  package static let readsBeforeNoop = RaftMutations(rawValue: 1 << 3)
  /// A leader answers reads without confirming its leadership.
  package static let readsWithoutRound = RaftMutations(rawValue: 1 << 4)
  /// A follower applies the leader's commit index to entries it never compared.
  package static let commitsUnmatched = RaftMutations(rawValue: 1 << 5)
  /// In a joint configuration only the incoming voters count (section 4.3).
  package static let ignoresOutgoing = RaftMutations(rawValue: 1 << 6)
  /// A late confirmation for a truncated entry counts for the entry that replaced it.
  package static let trustsOldMarks = RaftMutations(rawValue: 1 << 7)
  /// A vote is granted without comparing the logs (section 3.6.1).
  package static let votesForShortLogs = RaftMutations(rawValue: 1 << 8)
  /// A leader answers reads if its quorum responded recently. Suspicion makes that unsafe.
  package static let readsByLease = RaftMutations(rawValue: 1 << 9)
  /// Voters change without a joint configuration, and before the term's first entry is committed.
  package static let changesInOneStep = RaftMutations(rawValue: 1 << 10)
  /// An election timeout starts an election without a PreVote (section 9.6).
  package static let skipsPreVote = RaftMutations(rawValue: 1 << 11)
  /// A node that hears from a leader still votes for other candidates (section 4.2.3).
  package static let ignoresStickiness = RaftMutations(rawValue: 1 << 12)
  /// The votes and acknowledgements of a wiped node count as those of the member it was.
  package static let countsForeigners = RaftMutations(rawValue: 1 << 13)
  /// An acknowledgement covers entries that are not known to equal the leader's log.
  package static let acknowledgesUnmatched = RaftMutations(rawValue: 1 << 14)
  /// The leader does not leave a joint configuration automatically.
  package static let staysJoint = RaftMutations(rawValue: 1 << 15)
  /// A leader keeps a member's match index although its disk has lost some of those entries.
  package static let keepsOldMatch = RaftMutations(rawValue: 1 << 16)
  /// A node acknowledges entries whose bodies it lost.
  package static let acknowledgesDamaged = RaftMutations(rawValue: 1 << 17)
  /// A node becomes leader with entries whose bodies it lost.
  package static let campaignsDamaged = RaftMutations(rawValue: 1 << 18)
  /// A leader keeps the match index of a member that rejects entries it acknowledged.
  package static let keepsForgotten = RaftMutations(rawValue: 1 << 19)
  /// A leader counts its own entries before they are durable (etcd #14370).
  package static let countsOwnUnsynced = RaftMutations(rawValue: 1 << 20)
  /// A leader counts the entries that followers have received, durable or not.
  package static let countsMatched = RaftMutations(rawValue: 1 << 21)
  /// A node votes again in a term for any candidate that asks.
  package static let votesTwice = RaftMutations(rawValue: 1 << 22)
  /// A heartbeat of an old term is answered like one from the current leader.
  package static let answersOldTerms = RaftMutations(rawValue: 1 << 23)
  /// A leader does its periodic work only if it has sent no heartbeat for a heartbeat interval.
  package static let skipsPeriodicWork = RaftMutations(rawValue: 1 << 24)
  /// A learner that should be promoted stays a learner.
  package static let leavesLearners = RaftMutations(rawValue: 1 << 25)
  /// A follower's pulse confirms the leader's reads, although it may have been sent before they began.
  package static let readsByPulse = RaftMutations(rawValue: 1 << 26)
  /// A leader stays in office although its entries do not reach its followers.
  package static let ignoresStuckCommits = RaftMutations(rawValue: 1 << 27)
  /// An election is abandoned at its timeout, however long the votes take to become durable.
  package static let fixedElectionTimeout = RaftMutations(rawValue: 1 << 28)
}
