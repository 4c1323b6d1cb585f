public import GRPC
public import Units

/// Options of one call.
public struct CallOptions: Sendable {
  /// The time limit for the whole call, including all attempts.
  public var timeout = TimeSpan.seconds(10)
  /// Sent as `idempotency-key`. Repeating a write with the same key returns the first response.
  public var idempotencyKey: String?
  /// Sent as `idempotency-ttl`: how long the call may be repeated with its key. If nil, the
  /// cluster's setting applies, which is one day by default.
  public var idempotencyTTL: TimeSpan?
  /// Whether the key is used only by the attempts of this call.
  private var hasOneTimeKey = false
  /// Whether the call changes nothing and can therefore be sent twice.
  public var isRead = false
  public var retry = CallRetryPolicy()
  /// Whether later calls go to the leader that the response names. Turn this off to keep calling
  /// one particular node.
  public var followsLeader = true
  /// Whether a unary call of `Client` ends with CANCELLED when its task is cancelled.
  public var endsWithTask = false
  /// Additional metadata, such as `authorization` or `carillon-read`.
  public var metadata = Metadata()

  public init() {}

  /// Gives the call a new key, which the cluster forgets soon after the call's timeout.
  public mutating func useOneTimeKey() {
    idempotencyKey = Client.newIdempotencyKey()
    hasOneTimeKey = true
  }

  /// The key lifetime to request. It exceeds the timeout, because an attempt may still be waiting
  /// on a node after its caller has given up.
  var keyTTL: TimeSpan? {
    idempotencyTTL ?? (hasOneTimeKey && timeout < .hours(24) ? timeout + .minutes(2) : nil)
  }

  /// Whether the call can be repeated safely.
  var isRepeatable: Bool { isRead || idempotencyKey != nil }
}

/// The error of a call that has failed for good, taken from its last attempt.
public struct CallError: Error, Hashable, Sendable, CustomStringConvertible {
  public var status: Status
  /// The address that was called last, or nil if none was reached.
  public var address: Address?
  public var attempts: Int
  /// Whether `status` comes from the server; otherwise it describes a lost connection.
  public var isFromServer: Bool
  public var trailers: Metadata

  public var description: String {
    let suffix = address.map { " (\($0), attempt \(attempts))" } ?? ""
    return "\(status)\(suffix)"
  }
}
