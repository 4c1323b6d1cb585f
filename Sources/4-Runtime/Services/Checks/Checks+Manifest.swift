internal import Cron
internal import Definitions
internal import Messages
internal import Queries
internal import StateMachine
internal import Units

extension Checks {
  /// Finds the problems in a manifest, each with its position in the text. An incomplete list ends with
  /// a warning.
  func problems(of manifest: Bytes) -> ValidateManifestResponse {
    typealias Problem = ValidateManifestResponse.Problem
    var response = ValidateManifestResponse()
    var omitted: Set<String> = []
    let omission = Problem(
      reason: "PROBLEMS_OMITTED",
      message: "the manifest may have more errors; fix the ones listed and validate it again",
      warning: true)
    func add(_ pointer: String, _ reason: Reason, _ message: String) {
      // Finding a position reads the whole text, so this also limits the work.
      if response.problems.count == ManifestCheck.maximum {
        omitted.insert(pointer)
        return
      }
      let position = JSONPosition(of: pointer, in: manifest)
      response.problems.append(
        Problem(
          path: pointer, line: UInt32(clamping: position.line),
          column: UInt32(clamping: position.column),
          reason: reason.rawValue, message: message))
    }
    if let refusal = ManifestCheck.sizeRefusal(manifest) {
      add("", refusal.reason, refusal.sentence)
      return response
    }
    let tree: JSON
    do throws(JSON.SyntaxError) {
      tree = try JSON(parsing: manifest)
    } catch {
      response.problems = [
        Problem(
          line: UInt32(clamping: error.line), column: UInt32(clamping: error.column),
          reason: Reason.jsonSyntax.rawValue, message: error.what)
      ]
      return response
    }
    // Report only the NUL characters, because the other messages would quote them.
    for index in Checks.pointersToNUL(in: tree, maximum: ManifestCheck.maximum + 1) {
      add(index, .fieldInvalid, Checks.nulMessage)
    }
    if !omitted.isEmpty { response.problems.append(omission) }
    guard response.problems.isEmpty else { return response }
    let check = ManifestCheck(manifest, at: version)
    for refusal in check.refusals {
      let pointer = ManifestCheck.pointer(refusal)
      let worded =
        refusal.reason == .filterSyntax ? Checks.filterFailure(at: pointer, in: tree) : nil
      add(pointer, refusal.reason, worded?.violations.first?.description ?? refusal.sentence)
    }
    if case .array(let handlers) = tree["capabilities"]?["jobs"]?["handlers"] {
      for (index, handler) in handlers.prefix(ManifestCheck.maxItems).enumerated() {
        let path = "/capabilities/jobs/handlers/\(index)"
        if let failure = schemaRefusal(of: handler, at: path), let found = failure.violations.first
        {
          add(found.field, failure.reason, found.description)
        }
        let failures = timingFailures(of: handler) { ([path] + $0).joined(separator: "/") }
        for (field, failure) in failures { add(field, failure.reason, failure.message) }
      }
    }
    if case .array(let items) = tree["capabilities"]?["events"]?["listeners"] {
      for (index, listener) in items.prefix(ManifestCheck.maxItems).enumerated() {
        let failure = schemaRefusal(of: listener, at: "/capabilities/events/listeners/\(index)")
        if let failure, let found = failure.violations.first {
          add(found.field, failure.reason, found.description)
        }
      }
    }
    if case .array(let items) = tree["capabilities"]?["events"]?["emitters"] {
      for (index, emitter) in items.prefix(ManifestCheck.maxItems).enumerated() {
        guard let schema = emitter["schema"], schema != .null else { continue }
        let failure = PayloadSchema(eventType: "", source: Bytes(schema.encoded.utf8))
          .definitionRefusal(at: "/capabilities/events/emitters/\(index)/schema")
        if let failure, let found = failure.violations.first {
          add(found.field, failure.reason, found.description)
        }
      }
    }
    for found in Checks.maskingFailures(in: tree).flatMap(\.violations) {
      add(found.field, .fieldInvalid, found.description)
    }
    if !omitted.isEmpty || !check.isComplete { response.problems.append(omission) }
    guard response.problems.isEmpty else { return response }
    response.module = check.module
    // These are warnings, because only the stored jobs decide whether an apply rejects the fields.
    let idle = ParsedManifest(manifest, at: version).jobs.enumerated().flatMap { index, job in
      job.fieldsWithoutEffect.map { (field: $0, job: index) }
    }
    for (field, job) in idle.prefix(ManifestCheck.maximum) {
      let text = """
        an apply rejects this field unless the stored job already has it, because it \(field.problem)
        """
      add(IgnoredFields.pointer(to: field, ofJob: job, in: tree), .fieldInvalid, text)
    }
    for index in response.problems.indices { response.problems[index].warning = true }
    return response
  }

  /// Returns the error in a listener's filter, if any. Apply also rejects an invalid filter, but
  /// does not say why.
  static func filterFailure(at pointer: String, in manifest: JSON) -> Failure? {
    manifest.value(at: pointer)?.text.flatMap { filterFailure($0, field: "manifest\(pointer)") }
  }

  static func filterFailure(_ text: String, field: String) -> Failure? {
    do throws(Failure) {
      try EventMatcher.check(EventFilter(predicate: text), field: "filter")
      return nil
    } catch {
      var failure = Failure.field(
        field, error.reason, error.violations.first?.description ?? error.message)
      failure.metadata = error.metadata
      return failure
    }
  }

  /// Returns the errors in the schedule expressions and time zones of a manifest's job, which apply
  /// cannot parse.
  /// - Parameter field: builds the path of an error from the keys that lead to it.
  func timingFailures(
    of handler: JSON, field: ([String]) -> String
  ) -> [(field: String, failure: Failure)] {
    var failures: [(field: String, failure: Failure)] = []
    func check(_ keys: [String], _ read: (String, String) throws(Failure) -> Void) {
      let pointer = ([""] + keys).joined(separator: "/")
      guard let text = handler.value(at: pointer)?.text, !text.isEmpty else { return }
      do { try read(text, field(keys)) } catch { failures.append((field(keys), error)) }
    }
    func expression(_ text: String, _ field: String) throws(Failure) {
      _ = try recurrence(text, anchor: .epoch, at: field)
    }
    func interval(_ text: String, _ field: String) throws(Failure) {
      try expression("@every \(text)", field)
    }
    func zoneName(_ text: String, _ field: String) throws(Failure) { _ = try zone(text, at: field) }

    var schedules: [JSON] = []
    if case .array(let items) = handler["schedules"] { schedules = items }
    if !meansBoot(handler["schedule"]?.text) { check(["schedule"], expression) }
    // A job without a schedule may name any time zone.
    if handler["schedule"]?.text?.isEmpty == false || !schedules.isEmpty {
      check(["timezone"], zoneName)
    }
    for index in schedules.indices.prefix(ManifestCheck.maxItems) {
      check(["schedules", "\(index)", "cron"], expression)
      check(["schedules", "\(index)", "every"], interval)
      check(["schedules", "\(index)", "timezone"], zoneName)
      guard case .array(let windows) = schedules[index]["exclusions"] else { continue }
      for window in windows.indices.prefix(WindowCheck.maxCount) {
        let keys = ["schedules", "\(index)", "exclusions", "\(window)"]
        check(keys + ["cron"], windowStart)
        check(keys + ["timezone"], zoneName)
      }
    }
    return failures
  }

  /// Checks only the schema itself. A manifest's schedule also needs a schema that accepts an empty
  /// payload, but that is checked when the module is applied, because an operator may have given
  /// the schedule a payload.
  private func schemaRefusal(of handler: JSON, at path: String) -> Failure? {
    guard let schema = handler["payloadSchema"] else { return nil }
    return PayloadSchema(job: "", source: Bytes(schema.encoded.utf8)).definitionRefusal(
      at: "\(path)/payloadSchema")
  }
}
