internal import Units

/// The addresses that rejected the attempts of one call because of TLS. Once all addresses have,
/// further attempts are useless.
struct TLSRefusals {
  /// How long a server must keep closing connections without a response before it counts as a
  /// plaintext server. A stopping node does so more briefly, and then no longer listens.
  static let silence = TimeSpan.milliseconds(200)

  private var addresses: [Int: (since: Monotonic, isSilent: Bool)] = [:]

  /// - Parameter refusal: nil if the attempt failed for another reason.
  /// - Parameter index: the index of the address.
  mutating func record(_ refusal: TLSRefusal?, at index: Int, _ now: Monotonic) {
    guard let refusal, refusal.isLasting else {
      addresses[index] = nil
      return
    }
    addresses[index] = (addresses[index]?.since ?? now, refusal.isSilent)
  }

  /// Whether the addresses at all these indexes reject connections and will continue to do so.
  func areFinal(at indexes: [Int], _ now: Monotonic) -> Bool {
    !indexes.isEmpty
      && indexes.allSatisfy { index in
        guard let refusal = addresses[index] else { return false }
        return !refusal.isSilent || now - refusal.since >= TLSRefusals.silence
      }
  }
}
