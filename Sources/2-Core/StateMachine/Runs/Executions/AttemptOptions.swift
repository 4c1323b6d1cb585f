import Definitions
package import Messages
import Units

/// An execution's own retry policy and timeouts, and the deadlines that follow from them and from
/// its job's settings.
package struct AttemptOptions: Sendable, Hashable {
  package var retry: RetryPolicy?
  package var timeouts: Timeouts?
  /// The time at which the execution counts as late. The epoch means never.
  var finishBy = Instant.epoch
  /// The time at which the total timeout expires. The epoch means never.
  var endBy = Instant.epoch
  /// `finishBy` and `endBy` have already been handled if they are at or before this time.
  var handled = Instant.epoch
  /// The grace period from a client's request to cancel the execution.
  var cancelGrace: TimeSpan?

  package init() {}

  /// Returns nil if the request sets none of these options.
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

  package var isLate: Bool { finishBy != .epoch && finishBy <= handled }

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
