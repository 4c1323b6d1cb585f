package import Units

/// A queue of keys that have the same lifetime, and therefore expire in order of arrival. Allowing
/// only a few fixed lifetimes keeps expiry at O(1) per key.
package struct KeyLane: Hashable, Sendable {
  /// The lifetimes that a client can request, in seconds. They are part of apply and must never
  /// change.
  static let shortLifetimes: [UInt16] = [120, 300, 900, 3_600, 21_600]
  static let all = (0..<2 * UInt8(1 + shortLifetimes.count)).map { KeyLane(number: $0) }

  /// The stored form: twice the index of the lifetime, plus 1 for a reserve lane. Index 0 is the
  /// cluster's setting.
  var number: UInt8 = 0

  /// The lane with the same lifetime for keys that were admitted while the table was full.
  var reserve: KeyLane { KeyLane(number: number | 1) }

  /// - Parameter window: The cluster's setting, which caps every lifetime.
  package func life(within window: TimeSpan) -> TimeSpan {
    number < 2 ? window : min(window, .seconds(Int64(KeyLane.shortLifetimes[Int(number / 2) - 1])))
  }
}

extension KeyLane {
  /// Picks the first lane that keeps a key for at least `ttl` seconds. 0 selects the cluster's
  /// setting.
  init(ttl: UInt16) {
    let index = ttl == 0 ? nil : KeyLane.shortLifetimes.firstIndex { ttl <= $0 }
    self.init(number: index.map { 2 * UInt8($0 + 1) } ?? 0)
  }
}
