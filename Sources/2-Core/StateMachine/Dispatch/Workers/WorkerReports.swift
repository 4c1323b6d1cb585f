import Definitions
package import Units

/// An execution that a worker enqueues when it completes an attempt.
package struct FollowUp: Sendable {
  /// The job's name or id.
  package var job = ""
  package var payload: Bytes = []
  package var contentType = ""
  package var dedupKey = ""
  /// The request's other options, or nil if it sets only the fields above.
  package var draft: ExecutionDraft?

  var queue: String { draft?.queue ?? "" }

  package init(
    job: String = "", payload: Bytes = [], contentType: String = "", dedupKey: String = "",
    draft: ExecutionDraft? = nil
  ) {
    self.job = job
    self.payload = payload
    self.contentType = contentType
    self.dedupKey = dedupKey
    self.draft = draft
  }
}

/// A worker's report that an attempt completed.
struct CompletionReport: Sendable {
  var execution = RecordID.none
  var token = RecordID.none
  var result: Bytes = []
  var contentType = ""
  var events: [NewEvent] = []
  var followUps: [FollowUp] = []
  var exitCode: Int32 = 0
  var details = AttemptDetails()
}

/// A worker's report that an attempt ended without success.
struct FailureReport: Sendable {
  var execution = RecordID.none
  var token = RecordID.none
  var outcome = AttemptOutcome.failed
  var error = ""
  var exitCode: Int32 = 0
  var retryAfter: TimeSpan?
  /// Whether the execution must not be retried.
  var isFinal = false
  var result: Boxed<FailureResult>?
  var details = AttemptDetails()

  /// Longer errors are truncated to this many bytes.
  static let maxErrorBytes = 8_192
}

struct FailureResult: Sendable, Hashable {
  var bytes: Bytes
  var contentType: String
}
