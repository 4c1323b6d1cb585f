package import Definitions
package import Messages
package import Units

/// The fields of a request for a new execution that can be read without the state.
package struct ExecutionDraft {
  var contentType = ""
  /// Empty for the job's queue.
  var queue = ""
  /// Nil for the job's priority.
  var priority: UInt8?
  var dedupKey = ""
  /// Whether the request is refused while another execution holds the deduplication key.
  var refusesDuplicate = false
  var labels: [Label] = []
  var notBefore: Instant?
  /// The delay, counted from the entry's timestamp.
  var delay: TimeSpan?
  var startBy = Instant.epoch
  var cause = RecordID.none
  var root = RecordID.none
  var placement: PlacementRule?
  var options = ExecutionOptions()

  package init(_ request: borrowing EnqueueRequest, _ path: String) throws(Refusal) {
    try read(request, path)
  }

  @inline(never)
  private mutating func read(_ request: EnqueueRequest, _ path: String) throws(Refusal) {
    if request.manual, !path.isEmpty { throw .meaningless("\(path)manual") }
    if !request.contentType.isEmpty {
      try Bounds.check(text: request.contentType, "\(path)content_type", 255)
      contentType = request.contentType
    }
    if !request.queue.isEmpty {
      if let refusal = Names.refuse(request.queue, "\(path)queue") { throw refusal }
      queue = request.queue
    }
    priority = try JobValidation.priority(request.priority, "\(path)priority")
    if !request.dedupKey.isEmpty {
      try Bounds.check(text: request.dedupKey, "\(path)dedup_key", 256)
      dedupKey = request.dedupKey
      refusesDuplicate = request.deduplication?.conflict == .refuse
    }
    if !request.labels.isEmpty {
      try Bounds.check(labels: request.labels, "\(path)labels")
      labels = request.labels
    }
    if let time = request.notBeforeTime {
      guard request.delay == nil else {
        throw .exclusive("\(path)delay", other: "not_before_time")
      }
      notBefore = time
    } else if let delay = request.delay {
      self.delay =
        try Bounds.check(span: delay, "\(path)delay", .hours(24 * 3_660)) ?? .zero
    }
    if let time = request.startByTime { startBy = time }
    if case .some = request.placement {
      placement = try PlacementRule(request.placement, "\(path)placement")
    }
    if request.hasOptions { options = try ExecutionOptions(request, path) }
    if !request.causation.isEmpty {
      cause = try Bounds.id(request.causation, "\(path)causation")
      root = cause
    }
    if !request.correlation.isEmpty {
      root = try Bounds.id(request.correlation, "\(path)correlation")
    }
  }
}

extension NewExecution {
  /// - Parameter time: The time from which a delay is counted.
  package mutating func apply(_ draft: ExecutionDraft, at time: Instant) {
    contentType = draft.contentType
    priority = draft.priority
    dedupKey = draft.dedupKey
    labels = draft.labels
    notBefore = draft.notBefore ?? draft.delay.map { time + $0 }
    startBy = draft.startBy
    cause = draft.cause
    root = draft.root
    placement = draft.placement
    options = draft.options
  }
}
