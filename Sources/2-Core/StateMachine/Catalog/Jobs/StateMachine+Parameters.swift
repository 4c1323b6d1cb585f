import Messages
import Units

/// Apply writes the defaults of a job's parameters into the payload of each new execution, so that keys,
/// labels, steps and approvers all see the same values. It never validates values: `Services` and the
/// worker do.
extension StateMachine {
  @inline(__always)
  func parameters(ofVersion slot: Int32) -> JobParameters? {
    guard version.follows(.parameters), var found = jobs[version: slot].parameters else {
      return nil
    }
    found.requiresKeyOrder = !version.follows(.wholeRuns)
    return found
  }

  @inline(__always)
  func addDefaults(to new: inout NewExecution) {
    guard let found = parameters(ofVersion: new.version ?? jobs[job: new.job].current) else {
      return
    }
    new.payload = found.addingDefaults(to: new.payload, contentType: new.contentType)
  }

  /// Returns the schemas of the flows with parameters that have passed their payload on to an execution
  /// of another job. A flow has no attempt in which its own values could be validated.
  func flowParameterSchemas(of slot: Int32) -> [Bytes] {
    var (part, schemas) = (executions[slot], [Bytes]())
    while let options = part.options.flow, let index = options.memberIndex,
      let member = flows[options.parent]?.members.dropFirst(index).first,
      member.kind != .children, member.input.isEmpty || options.isCommandStep,
      let parent = parentExecution(of: options.parent)
    {
      if parent.job != part.job, let found = parameters(ofVersion: parent.version) {
        schemas.append(found.source)
      }
      part = parent
    }
    return schemas
  }
}

extension LaunchCheck {
  /// Checks the parameters against the job's other fields. `Services` has checked the schema itself.
  static func parameters(of job: Job, _ field: String) throws(Refusal) {
    guard let names = job.parameters?.names else { return }
    if let name = job.variableNames.first(where: names.contains) {
      throw .badLaunch(field, rule: .parameterIsVariable, text: name)
    }
    for step in job.steps where !step.runsJob && JobParameters.members(of: step.payload) == nil {
      throw .badLaunch(field, rule: .stepPayloadHidesParameters, text: step.name)
    }
  }
}
