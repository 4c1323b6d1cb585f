import Messages
import Units

extension FieldTable<Queue> {
  /// Every field of a queue that an update may change.
  static let queue = FieldTable([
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

extension QueueState {
  /// The queue's fields that an update may change.
  var settings: Queue {
    var queue = limits
    (queue.description, queue.labels) = (description, labels)
    (queue.concurrency, queue.depthLimit) = (concurrency, depth)
    return queue
  }

  mutating func take(_ settings: Queue) {
    (description, labels) = (settings.description, settings.labels)
    (concurrency, depth) = (settings.concurrency, settings.depthLimit)
    limits = settings
  }

  /// The settings that the queue's record stores as an encoded `Queue` message.
  var limits: Queue {
    get {
      Queue(
        rate: rate, weights: weights, windows: windows, depthLimitPerKey: depthPerKey,
        concurrencyPerKey: concurrencyPerKey)
    }
    set {
      rate = newValue.rate == RateLimit() ? nil : newValue.rate
      (weights, windows) = (newValue.weights, newValue.windows)
      (depthPerKey, concurrencyPerKey) = (newValue.depthLimitPerKey, newValue.concurrencyPerKey)
    }
  }
}
