public import Messages
import Units

/// Validates a job's parameters and their values. The leader does so for requests. The worker does so
/// again before each attempt, because events, results and requeues supply values that no request has
/// checked.
public struct ParameterSchema: Sendable {
  /// Every lease carries the schema.
  public static let maxSchemaBytes = 64 << 10
  /// The limit on all values together. Linux allows 128 KiB in one variable.
  public static let maxValueBytes = 64 << 10

  public let parameters: JobParameters
  private let schema: Schema

  /// - Parameter schema: the compiled `parameters.source`.
  public init(_ parameters: JobParameters, _ schema: Schema) {
    (self.parameters, self.schema) = (parameters, schema)
  }

  /// Checks the limits, names and defaults.
  public func checkDefinition() throws(SchemaError) {
    func check(_ size: Int, _ limit: Int, _ what: String) throws(SchemaError) {
      guard size > limit else { return }
      throw SchemaError(
        pointer: "", message: "a job with parameters can have at most \(limit) \(what)")
    }
    try check(parameters.all.count, JobParameters.maxCount, "parameters")
    try check(parameters.source.count, Self.maxSchemaBytes, "bytes in its payload schema")
    let defaultBytes = parameters.defaults.reduce(0) { $0 + $1.value.encoded.utf8.count }
    try check(defaultBytes, JobParameters.maxDefaultBytes, "bytes in all defaults together")
    var budget = WorkBudget(units: 10_000_000)
    for parameter in parameters.all {
      let problem = VariableName.problem(of: parameter.name, kind: "parameter")
      if let message = problem ?? defaultProblem(of: parameter, &budget) {
        throw SchemaError(
          pointer: "/properties/\(parameter.name.shortened().pointerToken)", message: message)
      }
    }
  }

  private func defaultProblem(of parameter: JobParameter, _ budget: inout WorkBudget) -> String? {
    guard let value = parameter.defaultValue else { return nil }
    let subject = "the default of parameter '\(parameter.name)'"
    guard let found = try? mismatches(ofSome: [JSON.Member(parameter.name, value)], budget: &budget)
    else {
      return "\(subject) takes too long to validate: simplify the schema"
    }
    return found.first.map { "\(subject) \($0.message)" }
  }

  /// Validates each member against its own property, without the rules for the payload as a whole.
  public func mismatches(ofSome members: [JSON.Member], budget: inout WorkBudget)
    throws(WorkBudget.Exceeded) -> [Mismatch]
  {
    var validator = Validator(rules: schema.rules, maximum: 10, budget: budget)
    defer { budget = validator.budget }
    for member in members where validator.mismatches.isEmpty {
      guard let rule = schema.rules[0].properties[Bytes(member.key.utf8)] else { continue }
      _ = try validator.check(member.value, rule, at: .member(member.key))
    }
    return validator.mismatches + variableMismatches(of: members)
  }

  /// Validates the members of a payload together with the defaults.
  /// - Parameter isShared: whether the payload may have members that are meant for other jobs, as that of
  ///   a flow or an event does. `"additionalProperties": false` then does not reject them.
  public func mismatches(of members: [JSON.Member], isShared: Bool, budget: inout WorkBudget)
    throws(WorkBudget.Exceeded) -> [Mismatch]
  {
    var values = members.addingMissing(parameters.defaults)
    let root = schema.rules[0]
    if isShared, let other = root.additionalProperties, schema.rules[other].allowsNothing,
      root.patternProperties.isEmpty
    {
      values.removeAll { root.properties[Bytes($0.key.utf8)] == nil }
    }
    try budget.spend(parameters.all.count * (WorkBudget.step + values.count))
    let found = try schema.mismatches(of: .object(values), budget: &budget)
    return found.isEmpty ? variableMismatches(of: values) : found
  }

  /// Finds the first value that a variable cannot hold.
  private func variableMismatches(of values: [JSON.Member]) -> [Mismatch] {
    var size = 0
    for (parameter, variable) in zip(parameters.all, parameters.variables(for: values)) {
      size += variable.value.utf8.count
      let message: String
      if size > Self.maxValueBytes {
        message = "is too long: all parameters together can have \(Self.maxValueBytes >> 10) KiB"
      } else if variable.value.utf8.contains(0) {
        message = "must not contain a NUL character, because it becomes a variable"
      } else if parameter.schema["type"] == .string("integer"),
        variable.value.contains(where: { "eE".contains($0) })
      {
        message = "must be written without an exponent"
      } else {
        continue
      }
      return [Mismatch(pointer: "/" + parameter.name.shortened().pointerToken, message: message)]
    }
    return []
  }
}
