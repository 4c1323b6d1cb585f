public import Units

/// What a client of a durable consumer did or saw. A request is recorded before it is sent, and an
/// answer after it came, so a lost answer is a request that nothing follows.
public enum ConsumerObservation: Hashable, Sendable {
  case created(Definition)
  /// The process asks for deliveries. Those that it gets next were decided after this.
  case fetching
  case delivery(Delivery)
  case replying(Reply, offset: UInt64, token: UInt64)
  /// The cluster has answered that the reply counted.
  case confirmed(Reply, offset: UInt64, token: UInt64)
  /// Retention has taken `count` of the consumer's events among these offsets.
  case gap(first: UInt64, last: UInt64, count: UInt64)
  /// At most once for a consumer, because a delivery does not say which replay caused it.
  case replaying(first: UInt64, last: UInt64)
  /// The replay has succeeded.
  case replayed(done: UInt64, skipped: UInt64)
  /// One of the dead letters of a drained consumer.
  case deadLetter(offset: UInt64, deliveries: UInt64)
  /// The consumer's figures, read without lag after the event at `offset` and after the replay.
  case drained(offset: UInt64, acknowledged: UInt64, lost: UInt64)

  public enum Mode: String, Hashable, Sendable, CaseIterable {
    case strict, keyed, free
  }

  public enum Reply: String, Hashable, Sendable {
    case acknowledge, reject
    /// A rejection that makes a dead letter at once.
    case final
  }

  public struct Definition: Hashable, Sendable {
    public var mode: Mode
    /// Its events have this name, at least this marker, and at least this offset.
    public var event: String
    public var minMarker: UInt64
    public var firstOffset: UInt64
    public var maxDeliveries: UInt64
    /// To acknowledge in.
    public var timeout: TimeSpan

    public init(
      mode: Mode, event: String, minMarker: UInt64, firstOffset: UInt64, maxDeliveries: UInt64,
      timeout: TimeSpan
    ) {
      self.mode = mode
      self.event = event
      self.minMarker = minMarker
      self.firstOffset = firstOffset
      self.maxDeliveries = maxDeliveries
      self.timeout = timeout
    }

    func selects(_ event: Observation.Event) -> Bool {
      guard let marker = event.marker else { return false }
      return event.name == self.event && marker >= minMarker
    }
  }

  public struct Delivery: Hashable, Sendable {
    public var offset: UInt64
    /// From the payload that was delivered.
    public var marker: UInt64?
    public var token: UInt64
    /// 1 for the first, and again for the first that is replayed.
    public var count: UInt64
    /// In stamped time.
    public var deadline: Instant
    public var isReplayed: Bool
  }
}
