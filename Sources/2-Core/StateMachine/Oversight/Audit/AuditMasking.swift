import Definitions
public import Messages
public import Units

/// The payload schemas and the masking rules with which `Services` masks an audit event's values.
public struct AuditMasking: Hashable, Sendable {
  public var schemas: [Bytes] = []
  public var rules: [String] = []

  mutating func add(_ definition: JobDefinition) {
    let schema = definition.message.payloadSchema
    if !schema.isEmpty, !schemas.contains(schema) { schemas.append(schema) }
    rules += (definition.policy.masking?.rules ?? []).filter { !rules.contains($0) }
  }

  /// The form in which a query passes the masking to `Services`: changes without a field.
  package var rows: [FieldChange] {
    schemas.map { FieldChange(before: String(decoding: $0, as: UTF8.self)) }
      + rules.map { FieldChange(after: $0) }
  }
}

extension AuditMasking {
  /// Reads the `rows` of an event, and removes them.
  public init(takingRowsFrom event: inout AuditEvent) {
    self.init()
    for row in event.changes where row.field.isEmpty {
      if row.after.isEmpty {
        schemas.append(Bytes(row.before.utf8))
      } else {
        rules.append(row.after)
      }
    }
    event.changes.removeAll { $0.field.isEmpty }
  }
}

extension StateMachine {
  /// Returns the masking of the cluster, of the jobs, and of all jobs that their steps run. Apply
  /// stores the schemas, so a change to which ones are found needs a version rule.
  ///
  /// - Parameter execution: a live execution, whose values may come from the flows around it.
  public func auditMasking(ofJobs names: [String] = [], execution: String = "") -> AuditMasking {
    var masking = AuditMasking(rules: settings.redactionRules)
    func current(_ name: String) -> Int32? {
      jobs.slot(nameOrID: name).map { jobs[job: $0].current }
    }
    var (open, seen) = (names.compactMap(current), Set<Int32>())
    var part = RecordID(text: execution).flatMap { parentExecution(of: $0) }
    while let live = part {
      open.append(live.version)
      part = live.options.flow.flatMap { $0.parent == .none ? nil : parentExecution(of: $0.parent) }
    }
    while let slot = open.popLast() {
      guard seen.insert(slot).inserted else { continue }
      masking.add(jobs[version: slot].definition)
      open += jobs[version: slot].definition.steps.filter(\.runsJob).compactMap {
        current($0.jobName)
      }
    }
    return masking
  }

  public func parameters(ofJob name: String) -> JobParameters? {
    jobs.slot(nameOrID: name).flatMap { parameters(ofVersion: jobs[job: $0].current) }
  }
}
