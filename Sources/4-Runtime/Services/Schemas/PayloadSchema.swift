internal import JSONSchema
internal import Messages
internal import Synchronization
internal import Units

/// A payload in a request.
struct Payload: Sendable {
  var bytes: Bytes
  var contentType: String
  /// The path of the message that contains the payload, including the trailing dot. Empty for the
  /// request itself.
  var path = ""
  /// The JSON pointer to this value in the request's payload, if it is an item of a list there.
  var pointer = ""
  /// Whether this is the payload of a command step, which overrides some of its run's parameters.
  var isOverride = false
  /// Whether this is a step's own payload or an item, which the values of its flows only complete.
  var isOwn = false
  /// The parameters that a flow supplies later if they are missing. The worker validates them.
  var inherited: [String] = []

  var field: String { "\(path)payload\(pointer.prefix(bytes: 240))" }
}

/// The payload schema of a job or an event type. It is safe to use on any thread, and is compiled
/// on first use.
final class PayloadSchema: Sendable {
  let name: String
  let isOfJob: Bool
  let source: Bytes
  private let compiled = Mutex<Result<Schema, SchemaError>?>(nil)
  /// Set before `compiled`.
  private let marked = Mutex<ParameterSchema?>(nil)

  /// The work allowed for all checks of one request, on the event loop and on another thread
  /// respectively.
  static let budgetOnLoop = WorkBudget(units: 100_000)
  static let budget = WorkBudget(units: 100_000_000)
  /// The work units charged for parsing one byte.
  static let unitsPerByte = 4

  init(job: String, source: Bytes) {
    (name, isOfJob) = (job, true)
    self.source = source
  }

  init(eventType: String, source: Bytes) {
    (name, isOfJob) = (eventType, false)
    self.source = source
  }

  private var owner: String { "\(isOfJob ? "job" : "event type") '\(name)'" }

  var isCompiled: Bool { compiled.withLock { $0 != nil } }

  func schema() throws(SchemaError) -> Schema {
    if let known = compiled.withLock({ $0 }) { return try known.get() }
    // Compile outside the lock, because the event loop must not wait for it.
    let result = Result<Schema, SchemaError> { () throws(SchemaError) in
      try Schema(parsing: source)
    }
    if isOfJob, let schema = try? result.get(), let found = JobParameters(schema: source) {
      marked.withLock { $0 = ParameterSchema(found, schema) }
    }
    compiled.withLock { $0 = result }
    return try result.get()
  }

  /// Nil unless this is the valid schema of a job with parameters. Compiles the schema if necessary.
  var parameterSchema: ParameterSchema? {
    _ = try? schema()
    return marked.withLock { $0 }
  }

  /// Returns the reason why the payload is rejected, or nil if it matches the schema. An empty
  /// payload counts as `{}`.
  /// - Parameter isShared: whether a flow with parameters passes the payload on to all its steps.
  func refusal(
    of payload: Payload, isShared: Bool = false, _ budget: inout WorkBudget
  ) throws(WorkBudget.Exceeded) -> Failure? {
    let schema: Schema
    do throws(SchemaError) {
      schema = try self.schema()
    } catch {
      return Failure(
        .failedPrecondition, .schemaMismatch,
        """
        this release cannot enforce the payload schema of \(owner), so change the schema first: \
        \(error.pointer): \(error.message)
        """)
    }
    var value = JSON.object([])
    // Apply adds the defaults of parameters only to JSON, so the type of an empty payload matters too.
    if !payload.bytes.isEmpty || parameterSchema != nil {
      guard payload.contentType.isEmpty || payload.contentType == "application/json" else {
        return .field(
          "\(payload.path)content_type", .schemaMismatch,
          "the content type must be application/json, because \(owner) has a payload schema")
      }
    }
    if !payload.bytes.isEmpty {
      try budget.spend(payload.bytes.count * PayloadSchema.unitsPerByte)
      do throws(JSON.SyntaxError) {
        // Parsing also rejects duplicate keys, since the handler might read the value that was not
        // checked.
        value = try JSON(parsing: payload.bytes)
      } catch {
        return .field(
          payload.field, .jsonSyntax, error.description.withoutNUL.prefix(bytes: 200))
      }
    }
    var mismatches: [Mismatch]
    if let parameterSchema {
      guard let members = value.objectMembers else {
        return .field(
          payload.field, .schemaMismatch,
          "the payload must be a JSON object, because \(owner) has parameters")
      }
      guard !JobParameters.isEvent(members) else {
        return .field(
          payload.field, .schemaMismatch,
          "the payload has the form of an event: give only the values for the parameters of \(owner)"
        )
      }
      mismatches =
        payload.isOverride
        ? try parameterSchema.mismatches(ofSome: members, budget: &budget)
        : try parameterSchema.mismatches(of: members, isShared: isShared, budget: &budget)
      for name in payload.inherited
      where members.value(named: name) == nil && parameterSchema.parameters.names.contains(name) {
        mismatches.removeAll { $0.pointer == "/" + name }
      }
    } else {
      mismatches = try schema.mismatches(of: value, maximum: 10, budget: &budget)
    }
    return mismatches.isEmpty ? nil : failure(mismatches, in: payload)
  }

  /// Like `refusal(of:_:)`, but rejects the payload if the budget runs out.
  func finalRefusal(of payload: Payload, _ budget: inout WorkBudget) -> Failure? {
    do throws(WorkBudget.Exceeded) {
      return try refusal(of: payload, &budget)
    } catch {
      return failure(error, in: payload)
    }
  }

  /// Returns the refusal of a payload whose check has exceeded its budget.
  func failure(_ exceeded: WorkBudget.Exceeded, in payload: Payload) -> Failure {
    let why =
      switch exceeded {
      case .work: "takes too long: send less data per request, or simplify the schema"
      case .depth: "passes through too many nested schemas: nest the payload less deeply"
      }
    return .field(
      payload.field, .schemaMismatch, "validating the payload against the schema of \(owner) \(why)"
    )
  }

  /// Builds a failure that stays within the 8 KiB of metadata that standard gRPC clients accept.
  private func failure(_ mismatches: [Mismatch], in payload: Payload) -> Failure {
    let field = payload.field
    var violations: [FieldViolation] = []
    var sentences: [String] = []
    var size = 0
    let parameters = parameterSchema?.parameters.names ?? []
    for mismatch in mismatches where size < 1_600 {
      let pointer = mismatch.pointer.prefix(bytes: 240)
      violations.append(FieldViolation(field: field + pointer, description: mismatch.message))
      size += field.utf8.count + pointer.utf8.count + mismatch.message.utf8.count
      if size < 600 || sentences.isEmpty {
        let key = String(pointer.dropFirst())
        let place = parameters.contains(key) ? "parameter '\(key)'" : pointer
        sentences.append("\(pointer.isEmpty ? "the payload" : place) \(mismatch.message)")
      }
    }
    if sentences.count < mismatches.count { sentences.append("and more") }
    let subject =
      payload.bytes.isEmpty ? "an empty payload counts as {}, which does" : "the payload does"
    let lead = parameters.isEmpty ? "\(subject) not match the schema of" : "invalid values for"
    return Failure(
      .invalidArgument, .schemaMismatch,
      "\(field): \(lead) \(owner): "
        + sentences.joined(separator: "; "),
      violations: violations, metadata: [Failure.Entry(isOfJob ? "job" : "event_type", name)])
  }
}
