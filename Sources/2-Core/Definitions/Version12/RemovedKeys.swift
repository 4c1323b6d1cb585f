package import Messages
import Units

/// The keys of a job that machine version 12 accepts, and that later versions reject.
extension FieldTable<Job> {
  static let removedFlowKeys: [JobField] = [
    row("inherit_values", \.inheritValues, "inheritValues", .optional(.flag)),
    row("strict_outputs", \.strictOutputs, "strictOutputs", .optional(.flag)),
    row("repeat_on_change", \.repeatOnChange, "repeatOnChange", .optional(.flag)),
  ].map(\.removed)

  static let otherRemovedKeys: [JobField] = [
    row("exact_integers", \.exactIntegers, "exactIntegers", .optional(.flag)),
    row(
      "interruption_uses_retry", \.interruptionUsesRetry, "interruptionUsesRetry", .optional(.flag)),
    row("cleanup_scope", \.cleanupScope, "cleanupScope", .choice) { scope, field throws(Refusal) in
      if case .unrecognized(let number) = scope { throw .unknownValue(field, value: number) }
    },
  ].map(\.removed)

  package static let removedKeys = removedFlowKeys + otherRemovedKeys
}

extension DefinitionField<Job> {
  fileprivate var removed: Self {
    var field = self
    field.manifest = manifest.map {
      InManifest(objects: $0.objects, key: $0.key.removed, read: $0.read)
    }
    return field
  }
}

extension ManifestKey {
  var removed: ManifestKey {
    var key = self
    key.isRemoved = true
    return key
  }
}

extension Job {
  /// Rejects a removed key. `Services` has done so too, unless the version has risen since its check.
  func refuseRemovedKeys(_ path: String) throws(Refusal) {
    for field in FieldTable.removedKeys where !field.isSame(self, Job()) {
      throw .badLaunch("\(path).\(field.path)", rule: .removedKey, text: field.path)
    }
    if let index = steps.firstIndex(where: { $0.retryScope != .unspecified }) {
      let field = FlowCheck.field("\(path).steps", index, "retry_scope")
      throw .badLaunch(field, rule: .removedKey, text: "retry_scope")
    }
  }

  package var withoutRemovedKeys: Job {
    var job = self
    for field in FieldTable.removedKeys { field.copy(Job(), &job) }
    for index in steps.indices { job.steps[index].retryScope = .unspecified }
    return job
  }
}
