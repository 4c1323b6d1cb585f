public import Units

/// Models the lifecycle of one execution: it is created, leased with increasing tokens, and ends
/// once.
///
/// The history does not show what the cluster does on its own. The cluster may revoke a lease at
/// any time (after a lost session, or a grant that never arrived), and may end an execution without
/// a worker's report.
public struct ExecutionModel: SequentialModel {
  public enum State: Hashable, Sendable {
    case absent
    /// Waiting or running, with the newest known token.
    case live(RecordID)
    /// Ended by a report with the token `by`, or by the cluster while `by` was the newest known
    /// token.
    case ended(History.State, by: RecordID)
  }

  public enum Step: Hashable, Sendable {
    case make
    case grant(RecordID)
    case report(RecordID, isSuccess: Bool)
    case look
  }

  public init() {}

  public var initial: State { .absent }

  public func step(_ state: State, _ step: Step, _ answer: Answer?) -> State? {
    switch (state, step) {
    case (.absent, .make): return .live(.none)
    case (_, .make): return nil
    case (.absent, .look): return answer == .refused(.absent) ? state : nil
    case (.absent, _): return nil
    case (.live(let token), .grant(let new)): return new > token ? .live(new) : nil
    // An execution that has ended is not granted again.
    case (.ended, .grant): return nil
    case (.live(let token), .report(let own, let isSuccess)):
      return report(on: token, own, isSuccess, answer)
    case (.ended(let end, let token), .report(let own, _)):
      switch answer {
      case nil, .refused: return state
      // This repeats the report that ended the execution, or an earlier report that led to a retry.
      case .state(let reported):
        return reported == end || own < token || token == .none ? state : nil
      default: return nil
      }
    case (.live(let token), .look):
      guard case .state(let reported) = answer else { return answer == nil ? state : nil }
      // Only a worker's report leads to success, and all reports are in the history.
      if reported == .completed { return nil }
      return reported.isTerminal ? .ended(reported, by: token) : state
    case (.ended(let end, _), .look):
      return answer == nil || answer == .state(end) ? state : nil
    }
  }

  private func report(
    on token: RecordID, _ own: RecordID, _ isSuccess: Bool, _ answer: Answer?
  ) -> State? {
    // A report with an older token changes nothing. A newer token, whose grant nobody recorded,
    // becomes the newest known one.
    guard own >= token else {
      switch answer {
      case nil, .refused: return .live(token)
      // The response may repeat the result of an earlier attempt.
      case .state(let reported): return reported.isTerminal ? nil : .live(token)
      default: return nil
      }
    }
    switch answer {
    case .refused: return .live(own)
    case .state(let reported): return reported.isTerminal ? .ended(reported, by: own) : .live(own)
    case nil: return isSuccess ? .ended(.completed, by: own) : .live(own)
    default: return nil
    }
  }
}
