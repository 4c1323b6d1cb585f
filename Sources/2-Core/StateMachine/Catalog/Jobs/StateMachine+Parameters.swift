import Definitions
import Messages
import Units

/// Apply writes the defaults of a job's parameters into the payload of each new execution, so that keys,
/// labels, steps and approvers all see the same values. It never validates values: `Services` and the
/// worker do.
extension StateMachine {
  @inline(__always)
  func parameters(ofVersion slot: Int32) -> JobParameters? {
    guard version.follows(settled: .parameters), var found = jobs[version: slot].parameters else {
      return nil
    }
    found.requiresKeyOrder = !version.follows(settled: .wholeRuns)
    return found
  }

  @inline(__always)
  func addDefaults(to new: inout NewExecution) {
    guard let found = parameters(ofVersion: new.version ?? jobs[job: new.job].current) else {
      return
    }
    new.payload = found.addingDefaults(to: new.payload, contentType: new.contentType)
  }

  /// For a live step with `for_each`, returns what its items inherit, and the names that they set.
  package func itemValues(of execution: String) -> (inherited: [UInt8], own: Set<String>)? {
    guard let id = RecordID(text: execution), let flow = flows[id], flow.source.kind == .items,
      !flow.source.options.isCommandStep, let step = parentExecution(of: id)
    else { return nil }
    var item = NewExecution(job: step.job)
    (item.version, item.options.flow) = (step.version, flow.source.options)
    addValuesByRules(toItem: &item, of: id)
    let all = flow.members + flow.source.options.plan
    return (item.payload, Set(all.flatMap { JobParameters.members(of: $0.input) ?? [] }.map(\.key)))
  }

  /// Returns the job's payload schema if the execution's payload is an item of a list, or else nothing.
  /// `Services` has not seen the items that come from a result or an event.
  func itemSchema(of slot: Int32) -> Bytes {
    var part = executions[slot]
    while let options = part.options.flow, options.inheritsParameters,
      let index = options.memberIndex,
      let member = flows[options.parent]?.members.dropFirst(index).first, member.kind != .children
    {
      if member.kind == .items, !options.isCommandStep {
        return jobs[version: part.version].definition.message.payloadSchema
      }
      // The hosts and the command steps of an item inherit its payload.
      guard member.input.isEmpty || member.kind == .items,
        let parent = parentExecution(of: options.parent), parent.job == part.job
      else { break }
      part = parent
    }
    return []
  }

  /// Returns the schemas of the flows with parameters that have passed their payload on to an execution
  /// of another job. A flow has no attempt in which its own values could be validated.
  /// - Parameter hasAddedValues: whether the payload has members that the flows' schemas may not allow.
  func flowParameterSchemas(of slot: Int32, hasAddedValues: Bool = false) -> [Bytes] {
    var (part, schemas) = (executions[slot], [Bytes]())
    var overrides: [JSON.Member]? = hasAddedValues ? [] : nil
    while let options = part.options.flow, let index = options.memberIndex,
      let member = flows[options.parent]?.members.dropFirst(index).first,
      member.kind != .children,
      member.input.isEmpty || options.isCommandStep || options.inheritsParameters,
      let parent = parentExecution(of: options.parent)
    {
      if !member.input.isEmpty, !options.isCommandStep {
        // A job without parameters gets only its step's payload, which need not be an object.
        if parameters(ofVersion: executions[slot].version) == nil { break }
        overrides = (overrides ?? []) + (JobParameters.members(of: member.input) ?? [])
      }
      if parent.job != part.job, let found = parameters(ofVersion: parent.version) {
        schemas.append(overrides.map(found.schema(without:)) ?? found.source)
      }
      part = parent
    }
    return schemas
  }
}

extension JobParameters {
  /// Returns a schema for the values that a step inherits if it has these values of its own.
  func schema(without own: [JSON.Member]) -> Bytes {
    let root = (try? JSON(parsing: source))?.objectMembers ?? []
    let inherited = (root.value(named: "properties")?.objectMembers ?? []).filter {
      own.value(named: $0.key) == nil
    }
    let definitions = root.filter { ["$schema", "$defs", "definitions"].contains($0.key) }
    return Bytes(
      JSON.object(definitions + [JSON.Member("properties", .object(inherited))]).encoded.utf8)
  }
}
