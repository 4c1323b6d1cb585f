import Messages
import Units

/// Identifies a gate, which restricts starts through a concurrency limit, a rate limit or a hold.
package struct GateID: Hashable, Comparable, Sendable, PartitionKey {
  package enum Kind: UInt64, Sendable {
    case job = 1
    case queue = 2
    case pool = 3
    /// Concurrency keys and rate keys belong to a job.
    case concurrencyKey = 4
    case rateKey = 5
    /// Fairness keys belong to a queue.
    case fairnessKey = 6
    /// A concurrency key that limits no attempts. Command steps have it, because their run holds the key.
    /// Runs without steps are counted under it, because their hosts take the key themselves.
    case runKey = 7
  }

  /// The id of a job, or the hash of the name of a queue or pool.
  var owner: UInt64
  /// The kind in the highest three bits, followed by the hash of the key.
  var key: UInt64

  package var kind: Kind? { Kind(rawValue: key >> 61) }
  package var partition: Int { Int(truncatingIfNeeded: (key ^ owner) & 0xFF) }
  var text: String { "\(String(owner, radix: 16))-\(String(key, radix: 16))" }

  package static func < (left: GateID, right: GateID) -> Bool {
    (left.owner, left.key) < (right.owner, right.key)
  }
}

extension GateID {
  init(_ kind: Kind, of owner: UInt64, key: String? = nil) {
    self.init(owner: owner, key: kind.rawValue << 61 | (key.map(GateID.hash) ?? 0) >> 3)
  }

  init(_ kind: Kind, named name: String, key: String? = nil) {
    self.init(kind, of: GateID.hash(name), key: key)
  }

  private static func hash(_ text: String) -> UInt64 { Hash128(of: Bytes(text.utf8)).low }
}

/// A gate with its current limits, and the number of units that one start takes from it.
package struct Gate {
  /// The reason why a gate is closed.
  package enum Obstacle: Int, Sendable, CaseIterable {
    case full = 1
    case rate = 2
    case held = 3
  }

  package var id: GateID
  /// The key, or the name of the job, queue or pool.
  package var name = ""
  package var limit = Int.max
  package var inUse = 0
  var rate: Rate?
  package var units = 1
}

/// A `RateLimit`, expressed as the interval between two starts.
package struct Rate: Hashable, Sendable {
  var interval = TimeSpan.zero
  var burst: Int64 = 0
}

extension Rate {
  init?(_ limit: RateLimit?) {
    guard let limit, limit.permits > 0 else { return nil }
    let period = max(1, (limit.period ?? .seconds(1)).microseconds)
    let permits = Int64(limit.permits)
    interval = .microseconds((period + permits - 1) / permits)
    // Without a burst, the latency of each grant would keep a high rate from being reached.
    let usual = min(permits, 100_000 / interval.microseconds)
    burst = limit.burst > 0 ? Int64(limit.burst) : max(1, usual)
  }
}
