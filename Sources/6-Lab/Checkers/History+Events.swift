public import Units

extension History {
  /// A client's call to publish one event.
  public struct Publish: Hashable, Sendable {
    /// A unique number in the payload.
    public var marker: UInt64
    public var began: UInt64
    public var ended: UInt64
    /// The event's offset, if it was acknowledged.
    public var outcome: Outcome<UInt64>

    public init(marker: UInt64, began: UInt64, ended: UInt64, outcome: Outcome<UInt64>) {
      self.marker = marker
      self.began = began
      self.ended = ended
      self.outcome = outcome
    }
  }

  /// The records that one subscriber received, in order, across all its connections.
  public struct Subscriber: Hashable, Sendable {
    public var name: String
    public var records: [Received]
    /// Whether the subscriber read everything from its first offset to the end of the run, without
    /// a filter.
    public var isComplete: Bool

    public init(name: String, records: [Received], isComplete: Bool) {
      self.name = name
      self.records = records
      self.isComplete = isComplete
    }
  }

  public enum Received: Hashable, Sendable {
    /// A new connection began, and the following records start at this offset.
    case resumed(from: UInt64)
    /// `marker` is nil for an event of the runtime itself. `digest` covers at least the payload,
    /// and `details` has the event's other members.
    case event(
      offset: UInt64, id: RecordID, marker: UInt64?, digest: UInt64,
      details: EventDetails = EventDetails())
    /// The cluster reported that these offsets were filtered out or deleted by retention.
    case skipped(first: UInt64, last: UInt64)
    /// The subscriber reported that it has read everything up to this offset.
    case end(offset: UInt64)
  }

  /// The members of an event besides its ID and payload.
  public struct EventDetails: Hashable, Sendable {
    public var name: String
    public var key: String
    /// The event's timestamp, or nil if the history lacks it.
    public var time: Instant?
    public var cause: RecordID

    public init(
      name: String = "", key: String = "", time: Instant? = nil, cause: RecordID = .none
    ) {
      self.name = name
      self.key = key
      self.time = time
      self.cause = cause
    }
  }
}
