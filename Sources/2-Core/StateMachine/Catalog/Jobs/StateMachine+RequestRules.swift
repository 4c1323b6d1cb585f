import Definitions

extension StateMachine {
  /// Applies the job's deduplication and approval rules to a new execution. Called by
  /// `createExecution`.
  mutating func applyRequestRules(
    of ruling: Int32, to live: inout LiveExecution, _ new: inout NewExecution,
    _ output: inout ApplyOutput
  ) {
    guard let rules = jobs[version: ruling].definition.policy.requests?.value else { return }
    // An operator explicitly requested these executions, so they wait for their key and are never
    // dropped. A listener's execution only arrives here without a key during a replay.
    if let rule = rules.deduplication, new.dedupKey.isEmpty,
      new.origin == .requeue || new.origin == .backfill || new.origin == .listener
    {
      new.dedupKey = new.key(under: rule, at: version)
    }
    if let rule = rules.approval, !new.options.isOwnPart {
      askForApproval(of: &live, under: rule, by: new.principal, and: new.otherRequesters, &output)
    }
  }

  /// Returns whether an approval of the job, or of one of its steps, may need to know who requested
  /// an execution.
  @inline(__always)
  func tracksRequester(of job: Int32) -> Bool {
    tracksAllRequesters || hasRequestRules(job)
      || jobs[version: jobs[job: job].current].definition.policy.flow != nil
  }
}
