public import Messages
public import Units

/// The reason why an attempt cannot start with its parameters. Another attempt would fail the same way.
public struct InvalidParameters: Error, CustomStringConvertible {
  public let description: String

  fileprivate init(_ detail: String, noun: String = "parameters") {
    description = "invalid \(noun): \(detail)"
  }
}

extension Lease {
  /// Validates the values of the job's parameters, and returns their variables and the payload with the
  /// defaults. A deploy may have added defaults since the execution was created.
  public func resolveParameters() throws(InvalidParameters) -> (variables: [Label], payload: Bytes)
  {
    guard let launch, let own = JobParameters(schema: launch.parameterSchema) else {
      try validateItem()
      try validateValuesOfFlows()
      return ([], payload)
    }
    if event.isEmpty, JobParameters.isEvent(JobParameters.members(of: payload) ?? []) {
      throw InvalidParameters(
        "the payload has the form of an event, but no event started this execution: "
          + "give only the values for the parameters of job '\(job)'")
    }
    let values = try validValues(of: own, own.values(in: payload), for: "job '\(job)'")
    try validateValuesOfFlows()
    // A deploy can add a parameter to a job to which an operator has added a variable.
    var settings = Job()
    (settings.environment, settings.secrets) = (launch.environment, secrets)
    if let name = settings.variableNames.first(where: own.names.contains) {
      throw InvalidParameters(
        "the environment or a secret of job '\(job)' also sets '\(name)': rename one of the two")
    }
    return (own.variables(for: values), own.addingDefaults(to: payload, contentType: contentType))
  }

  /// A job without parameters gets its schema only if the payload is an item of a list.
  private func validateItem() throws(InvalidParameters) {
    guard let source = launch?.parameterSchema, !source.isEmpty else { return }
    guard let detail = Self.problem(of: payload, under: source) else { return }
    throw InvalidParameters("for job '\(job)', \(detail)", noun: "item")
  }

  private static func problem(of json: Bytes, under source: Bytes) -> String? {
    var budget = WorkBudget(units: 100_000_000)
    let found = try? Schema(parsing: source).mismatches(of: JSON(parsing: json), budget: &budget)
    guard let found else { return "the payload schema cannot be enforced: simplify it" }
    return found.isEmpty ? nil : text(of: found)
  }

  private func validateValuesOfFlows() throws(InvalidParameters) {
    var owner: String { "the flow that runs job '\(job)'" }
    for schema in launch?.flowParameterSchemas ?? [] {
      guard let flow = JobParameters(schema: Bytes(schema.utf8)) else { continue }
      _ = try validValues(of: flow, flow.values(in: payload), for: owner)
    }
    for inherited in launch?.inheritedValues ?? [] {
      if let flow = JobParameters(schema: inherited.schema) {
        _ = try validValues(of: flow, JobParameters.members(of: inherited.values), for: owner)
      } else if let detail = Self.problem(of: inherited.values, under: inherited.schema) {
        throw InvalidParameters("for \(owner), \(detail)")
      }
    }
  }

  /// - Parameter values: nil if the payload is not a JSON object.
  private func validValues(
    of parameters: JobParameters, _ values: [JSON.Member]?, for owner: String
  ) throws(InvalidParameters) -> [JSON.Member] {
    let schema: ParameterSchema
    do throws(SchemaError) {
      schema = ParameterSchema(parameters, try Schema(parsing: parameters.source))
      try schema.checkDefinition()
    } catch {
      throw InvalidParameters("in the payload schema of \(owner): \(error.message)")
    }
    guard let values else {
      throw InvalidParameters("the payload of \(owner) must be a JSON object without repeated keys")
    }
    var budget = WorkBudget(units: 100_000_000)
    guard let found = try? schema.mismatches(of: values, isShared: true, budget: &budget) else {
      throw InvalidParameters("validating the payload of \(owner) takes too long")
    }
    guard !found.isEmpty else { return values }
    throw InvalidParameters("for \(owner), \(Self.text(of: found))")
  }

  private static func text(of mismatches: [Mismatch]) -> String {
    mismatches.prefix(3).map {
      ($0.pointer.isEmpty ? "the payload" : String($0.pointer.dropFirst())) + " " + $0.message
    }.joined(separator: "; ")
  }
}
