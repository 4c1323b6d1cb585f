public import Units

/// An action or observation of a durable consumer's client. A request is recorded before it is sent
/// and a response after it arrives, so a lost response appears as a request with nothing after it.
public enum ConsumerObservation: Hashable, Sendable {
  case created(Definition)
  /// The process requests deliveries. The deliveries that it receives next were decided after this
  /// point.
  case fetching
  case delivery(Delivery)
  case replying(Reply, offset: UInt64, token: UInt64)
  /// The cluster has confirmed that the reply took effect.
  case confirmed(Reply, offset: UInt64, token: UInt64)
  /// Retention has deleted `count` of the consumer's events within these offsets.
  case gap(first: UInt64, last: UInt64, count: UInt64)
  /// A replay is requested. Allowed at most once per consumer, because a delivery does not say
  /// which replay caused it.
  case replaying(first: UInt64, last: UInt64)
  /// The replay has succeeded.
  case replayed(done: UInt64, skipped: UInt64)
  /// One of the dead letters of a drained consumer.
  case deadLetter(offset: UInt64, deliveries: UInt64)
  /// The consumer's counters, read when it had no lag, after the event at `offset` and after the
  /// replay.
  case drained(offset: UInt64, acknowledged: UInt64, lost: UInt64)

  public enum Mode: String, Hashable, Sendable, CaseIterable {
    case strict, keyed, free
  }

  public enum Reply: String, Hashable, Sendable {
    case acknowledge, reject
    /// A rejection that turns the event into a dead letter immediately.
    case final
    /// Hands the delivery back without counting it.
    case release
    /// Extends the delivery by twice the consumer's timeout.
    case extend
  }

  public struct Definition: Hashable, Sendable {
    public var mode: Mode
    /// The consumer selects events that have this name, a marker of at least `minMarker`, and an
    /// offset of at least `firstOffset`.
    public var event: String
    public var minMarker: UInt64
    public var firstOffset: UInt64
    public var maxDeliveries: UInt64
    /// The acknowledgement timeout.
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
    /// The marker in the delivered payload.
    public var marker: UInt64?
    public var token: UInt64
    /// The delivery count. It starts at 1, and restarts at 1 for a replay.
    public var count: UInt64
    /// The acknowledgement deadline, in log time.
    public var deadline: Instant
    public var isReplayed: Bool

    package init(
      offset: UInt64, marker: UInt64? = nil, token: UInt64, count: UInt64, deadline: Instant,
      isReplayed: Bool
    ) {
      self.offset = offset
      self.marker = marker
      self.token = token
      self.count = count
      self.deadline = deadline
      self.isReplayed = isReplayed
    }
  }
}
