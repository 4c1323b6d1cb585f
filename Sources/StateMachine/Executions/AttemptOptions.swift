import Messages
import Units

/// An execution's own retries and timeouts, and the times that follow from them and from its job's.
struct AttemptOptions: Sendable, Hashable {
  var retry: RetryPolicy?
  var timeouts: Timeouts?
  /// When it is late; the epoch is never.
  var finishBy = Instant.epoch
  /// When its total time is over; the epoch is never.
  var endBy = Instant.epoch
  /// Those two times are acted on up to this one.
  var handled = Instant.epoch
  /// From a client's request to cancel it.
  var cancelGrace: TimeSpan?

  init() {}

  /// Nil if the request sets none of them.
  init?(_ request: EnqueueRequest, _ path: String) throws(Refusal) {
    if case (nil, nil, nil) = (request.retry, request.timeouts, request.finishByTime) { return nil }
    (retry, timeouts) = (request.retry, request.timeouts)
    try AttemptCheck.check(retry, timeouts, path)
    finishBy = max(request.finishByTime ?? .epoch, .epoch)
    if finishBy != .epoch, timeouts?.finishWithin != nil {
      throw .exclusive("\(path)timeouts.finish_within", other: "finish_by_time")
    }
    if request.startByTime != nil, timeouts?.startWithin != nil {
      throw .exclusive("\(path)timeouts.start_within", other: "start_by_time")
    }
  }

  var isLate: Bool { finishBy != .epoch && finishBy <= handled }

  var nextLimit: Instant? {
    guard finishBy > handled else { return endBy > handled ? endBy : nil }
    return endBy > handled ? min(finishBy, endBy) : finishBy
  }

  init(from record: inout RecordReader) {
    if record.flag() { retry = try? RetryPolicy(decoding: record.blob()) }
    if record.flag() { timeouts = try? Timeouts(decoding: record.blob()) }
    (finishBy, endBy, handled) = (record.time(), record.time(), record.time())
    if record.flag() { cancelGrace = record.duration() }
  }

  func write(to record: inout RecordWriter) {
    for message in [retry?.encoded(), timeouts?.encoded()] {
      record.flag(message != nil)
      if let message { record.blob(message) }
    }
    for time in [finishBy, endBy, handled] { record.time(time) }
    record.flag(cancelGrace != nil)
    if let cancelGrace { record.duration(cancelGrace) }
  }

  func fill(_ execution: inout Execution) {
    (execution.retry, execution.timeouts) = (retry, timeouts)
    execution.finishByTime = Rendering.time(finishBy)
  }
}
