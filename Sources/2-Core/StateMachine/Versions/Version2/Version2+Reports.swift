import Messages
import Units

extension Version2 {
  /// An event that a worker or a client asks to publish.
  struct NewEvent: Sendable, Hashable {
    var name = ""
    /// Empty: the publisher's own name.
    var source = ""
    var key = ""
    var payload: Bytes = []
    var contentType = ""
    var headers: [Label] = []
    /// `none`: as the publisher's place in a chain determines.
    var cause = RecordID.none
    var root = RecordID.none
  }
}

extension Version2 {
  /// An execution that a completion starts.
  struct FollowUp: Sendable, Hashable {
    /// By name or id.
    var job = ""
    var payload: Bytes = []
    var contentType = ""
    var dedupKey = ""
  }
}

extension Version2 {
  /// A worker's report that an attempt completed.
  struct CompletionReport: Sendable {
    var execution = RecordID.none
    var token = RecordID.none
    var result: Bytes = []
    var contentType = ""
    var events: [NewEvent] = []
    var followUps: [FollowUp] = []
  }
}

extension Version2 {
  /// A worker's report that an attempt ended without success.
  struct FailureReport: Sendable {
    var execution = RecordID.none
    var token = RecordID.none
    var outcome = AttemptOutcome.failed
    var error = ""
    var exitCode: Int32 = 0
    var retryAfter: TimeSpan?
    /// Not to be retried.
    var isFinal = false

    /// Longer errors are truncated to this many bytes.
    static let mostError = 8_192
  }
}

extension Version2 {
  /// The origin of a published event.
  struct EventOrigin: Sendable {
    /// The event or execution that caused it.
    var cause = RecordID.none
    /// The first record of its chain; `none` if that is the event itself.
    var root = RecordID.none
    var execution = RecordID.none
    /// The listeners in its chain.
    var chain: [RecordID] = []
    /// The source of events that name none.
    var source = ""
    var principal = ""
  }
}
