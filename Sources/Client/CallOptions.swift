public import GRPC
public import Units

/// Options of one call.
public struct CallOptions: Sendable {
  /// The time until the call must be over, including all attempts.
  public var timeout = TimeSpan.seconds(10)
  /// Sent as `idempotency-key`. Repeating a write with the same key returns the first answer.
  public var idempotencyKey: String?
  /// Sent as `idempotency-ttl`: for how long the call may be repeated under its key. If it is nil, the
  /// cluster keeps the key for as long as its setting says, a day by default.
  public var idempotencyTTL: TimeSpan?
  /// Whether only the attempts of this call know the key.
  private var hasOneTimeKey = false
  /// Whether the call changes nothing and can therefore be sent twice.
  public var isRead = false
  public var retry = CallRetryPolicy()
  /// Whether later calls go to the leader that the answer names. Turn it off to ask one particular
  /// node.
  public var followsLeader = true
  /// Whether a unary call of `Client` ends with CANCELLED when its task is cancelled.
  public var endsWithTask = false
  /// Further metadata, such as `authorization` or `carillon-read`.
  public var metadata = Metadata()

  public init() {}

  /// Gives the call a new key, which the cluster forgets soon after the call's timeout.
  public mutating func useOneTimeKey() {
    idempotencyKey = Client.newIdempotencyKey()
    hasOneTimeKey = true
  }

  /// The life to ask for. An attempt may still wait at a node when its caller has given up.
  var keyTTL: TimeSpan? {
    idempotencyTTL ?? (hasOneTimeKey && timeout < .hours(24) ? timeout + .minutes(2) : nil)
  }

  /// Whether the call can be repeated safely.
  var isRepeatable: Bool { isRead || idempotencyKey != nil }
}

/// Why a call finally failed, from its last attempt.
public struct CallError: Error, Hashable, Sendable, CustomStringConvertible {
  public var status: Status
  /// The address that was called last; nil if none was reached.
  public var address: Address?
  public var attempts: Int
  /// Whether `status` comes from the server; otherwise it describes a lost connection.
  public var isFromServer: Bool
  public var trailers: Metadata

  public var description: String {
    let place = address.map { " (\($0), try \(attempts))" } ?? ""
    return "\(status)\(place)"
  }
}
