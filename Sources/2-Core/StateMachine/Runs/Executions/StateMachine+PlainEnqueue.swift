import Definitions
import Messages
import Units

extension StateMachine {
  /// Applies an enqueue that has only a job and a payload, with the same result as `enqueue`. Returns
  /// nil, and changes nothing, for any other request and for one that has to be refused.
  @inline(never)
  mutating func enqueuePlain(_ command: Invocation, _ output: inout ApplyOutput) -> CommandOutcome?
  {
    guard let request = PlainEnqueue(command.item.body) else { return nil }
    // Computed arguments would copy the state machine (decision 0014).
    let (name, size, number) = (request.job, request.payload.count, output.outcomes.count)
    guard let job = plainJob(named: name, payloadSize: size, command: number) else { return nil }
    entry.plainJob = (name, job, number + 1)
    var new = NewExecution(job: job)
    new.payload = Bytes(request.payload)
    setCaller(of: &new, command)
    let id = create(&new, &output)
    guard output.wantsAnswers else { return .success([]) }
    let state = liveState(of: id) ?? .pending
    return .success(BatchAnswer.created(id, Rendering.state(state)))
  }

  /// Returns the job's slot if it can take the execution, and has no rules that need a plan.
  @inline(never)
  private func plainJob(named name: String, payloadSize: Int, command: Int) -> Int32? {
    var slot = entry.plainJob.slot
    if entry.plainJob.nextCommand != command || entry.plainJob.name != name {
      guard let found = try? job(name, "job"), !hasRequestRules(found), !hasFlow(job: found),
        jobs[job: found].limits == nil
      else { return nil }
      slot = found
    }
    guard UInt64(payloadSize) <= settings.payloadLimit, case .none = checkCapacity(slot) else {
      return nil
    }
    return slot
  }
}
