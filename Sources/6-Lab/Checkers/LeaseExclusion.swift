internal import Units

/// Checks promise 3: an execution never has two live leases, tokens only increase, and a report
/// with an old token changes nothing. The checker looks at what the cluster accepted and not at
/// overlap in real time, since a frozen machine cannot know that it has lost its lease.
///
/// - Complexity: O(n log n) in the history's length.
public struct LeaseExclusion: Sendable {
  public init() {}

  public func check(_ history: History) -> [Violation] {
    checkTokens(history) + checkAttempts(history) + checkReports(history) + checkSource(history)
      + checkEffects(history)
  }

  private func violation(_ text: String) -> Violation { Violation(.leaseExclusion, text) }

  /// Checks that a token belongs to one worker and is granted only once. Grants are ordered by
  /// token and not by arrival, since a worker may learn of a grant after a newer one was made.
  private func checkTokens(_ history: History) -> [Violation] {
    var found: [Violation] = []
    var holders: [RecordID: (execution: RecordID, worker: String)] = [:]
    for grant in history.grants {
      if let holder = holders[grant.token] {
        if holder.execution != grant.execution || holder.worker != grant.worker {
          found.append(
            violation(
              "token \(grant.token) is held by both \(holder.worker) and \(grant.worker)"))
        }
      } else {
        holders[grant.token] = (grant.execution, grant.worker)
      }
      if grant.token.index <= grant.execution.index {
        found.append(
          violation("token \(grant.token) is not newer than execution \(grant.execution)"))
      }
    }
    return found
  }

  private func checkReports(_ history: History) -> [Violation] {
    var found: [Violation] = []
    let grants = history.grants.sorted { $0.order < $1.order }
    let reports = history.reports.sorted { $0.began < $1.began }
    var newest: [RecordID: RecordID] = [:]
    var next = 0
    var winners: [RecordID: History.Report] = [:]
    // Earlier reports, to distinguish a repetition from a new decision.
    var earlier: Set<ReportKey> = []
    for report in reports {
      let key = ReportKey(token: report.token, isSuccess: report.isSuccess)
      let isRepeat = !earlier.insert(key).inserted
      while next < grants.count, grants[next].order < report.began {
        let grant = grants[next]
        newest[grant.execution] = max(newest[grant.execution] ?? .none, grant.token)
        next += 1
      }
      guard case .acknowledged(let state) = report.outcome else { continue }
      if let token = newest[report.execution], token > report.token {
        // A repeated report gets its first response again, so only a new decision is a violation.
        if !isRepeat {
          found.append(
            violation(
              "\(report.execution) accepted token \(report.token) after \(token) was granted"))
        }
      }
      guard state.isTerminal else { continue }
      if let winner = winners[report.execution], winner.token != report.token {
        found.append(
          violation(
            "\(report.execution) ended under two tokens, \(winner.token) and \(report.token)"))
      } else {
        winners[report.execution] = report
      }
    }
    // An execution that has ended is never granted again.
    for grant in grants {
      if let winner = winners[grant.execution], grant.token > winner.token {
        found.append(
          violation("\(grant.execution) was granted again under \(grant.token) after it ended"))
      }
    }
    return found
  }

  private struct ReportKey: Hashable {
    var token: RecordID
    var isSuccess: Bool
  }

  /// Checks that a worker ends an attempt only after it has received the lease. Workers record
  /// their grants, so a history without any grant cannot be checked.
  private func checkSource(_ history: History) -> [Violation] {
    guard !history.grants.isEmpty else { return [] }
    var received: [Lease: UInt64] = [:]
    for grant in history.grants {
      let lease = Lease(execution: grant.execution, token: grant.token)
      received[lease] = min(received[lease] ?? .max, grant.order)
    }
    var found: [Violation] = []
    for report in history.reports {
      guard case .acknowledged = report.outcome else { continue }
      let order = received[Lease(execution: report.execution, token: report.token)]
      if order ?? .max > report.began {
        found.append(
          violation(
            "\(report.execution) accepted token \(report.token), which had not been granted"))
      }
    }
    return found
  }

  private struct Lease: Hashable {
    var execution: RecordID
    var token: RecordID
  }

  /// Checks that attempt numbers never decrease as tokens increase. A number may be granted again
  /// if its lease did not arrive or was given back. Grants may be missing from the history, so
  /// consecutive grants may be any number of attempts apart. The final record sets an upper bound:
  /// attempt n is granted when n - 1 attempts have ended, and the record lists all attempts that
  /// ended.
  private func checkAttempts(_ history: History) -> [Violation] {
    var found: [Violation] = []
    var last: [RecordID: History.Grant] = [:]
    var ended: [RecordID: Int] = [:]
    for final in history.finals { ended[final.execution] = final.attempts.count }
    for grant in history.grants.sorted(by: { $0.token < $1.token }) where grant.attempt > 0 {
      if let before = last[grant.execution], before.attempt > grant.attempt {
        found.append(
          violation(
            """
            \(grant.execution) is at attempt \(grant.attempt) under \(grant.token), but was at \
            attempt \(before.attempt) under \(before.token)
            """))
      }
      if let ended = ended[grant.execution], Int(grant.attempt) > ended + 1 {
        found.append(
          violation(
            """
            \(grant.execution) is at attempt \(grant.attempt) under \(grant.token), but finally \
            had \(ended) attempts
            """))
      }
      last[grant.execution] = grant
    }
    return found
  }

  /// Checks that the tokens that a fenced resource accepts never decrease, and that each comes from
  /// only one worker.
  private func checkEffects(_ history: History) -> [Violation] {
    var found: [Violation] = []
    var newest: [RecordID: RecordID] = [:]
    var holders: [Lease: String] = [:]
    for effect in history.effects where effect.isAccepted {
      let lease = Lease(execution: effect.execution, token: effect.token)
      if let holder = holders[lease], holder != effect.worker {
        found.append(
          violation(
            """
            effects of \(effect.execution) with \(effect.token) were accepted from both \
            \(holder) and \(effect.worker)
            """))
      }
      holders[lease] = effect.worker
      if let token = newest[effect.execution], effect.token < token {
        found.append(
          violation(
            "an effect of \(effect.execution) with \(effect.token) was accepted after \(token)"))
      }
      newest[effect.execution] = max(newest[effect.execution] ?? .none, effect.token)
    }
    return found
  }
}
