internal import Units

/// The addresses that refused the attempts of one call because of TLS. Once all of them have, further
/// attempts are useless.
struct TLSRefusals {
  /// How long a silent server has to stay silent until it counts as one of plain text. A node that
  /// stops does so for less: then nobody listens at its address.
  static let silence = TimeSpan.milliseconds(200)

  private var addresses: [Int: (since: Monotonic, isSilent: Bool)] = [:]

  /// - Parameters:
  ///   - refusal: nil if the attempt failed for another reason.
  ///   - place: the index of the address.
  mutating func record(_ refusal: TLSRefusal?, at index: Int, _ now: Monotonic) {
    guard let refusal, refusal.isLasting else {
      addresses[index] = nil
      return
    }
    addresses[index] = (addresses[index]?.since ?? now, refusal.isSilent)
  }

  /// Whether the addresses at all these indices refuse, and will go on with it.
  func areFinal(at places: [Int], _ now: Monotonic) -> Bool {
    places.allSatisfy { index in
      guard let refusal = addresses[index] else { return false }
      return !refusal.isSilent || now - refusal.since >= TLSRefusals.silence
    }
  }
}
