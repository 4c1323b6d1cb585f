package import Messages
import Units

extension FieldTable<Queue> {
  /// Every field of a queue that an update may change.
  package static let queue = FieldTable([
    DefinitionField("description", \.description),
    DefinitionField("labels", \.labels),
    DefinitionField("concurrency", \.concurrency),
    DefinitionField("depth_limit", \.depthLimit),
    DefinitionField("rate", \.rate, check: LimitCheck.rate),
    DefinitionField("rate.permits", \.rate.orEmpty.permits),
    DefinitionField("rate.period", \.rate.orEmpty.period),
    DefinitionField("rate.burst", \.rate.orEmpty.burst),
    DefinitionField(
      "rate.key_pointer", \.rate.orEmpty.keyPointer,
      check: { pointer, field throws(Refusal) in
        if !pointer.isEmpty { throw .meaningless(field) }
      }),
    DefinitionField("weights", \.weights, check: LimitCheck.weights),
    DefinitionField("concurrency_per_key", \.concurrencyPerKey),
    DefinitionField("depth_limit_per_key", \.depthLimitPerKey),
    DefinitionField("windows", \.windows, check: WindowCheck.check),
  ])
}
