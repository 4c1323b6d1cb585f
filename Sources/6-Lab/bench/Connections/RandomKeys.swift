import Units

/// Generates idempotency keys with the same length and random order as those of Carillon's clients.
struct RandomKeys {
  static let header = "idempotency-key"
  static let length = 26

  private var random = SeededGenerator(seed: .random(in: 0 ... .max))

  mutating func append(to bytes: inout Bytes) {
    for _ in 0..<2 {
      let bits = random.next()
      for index in 0..<Self.length / 2 {
        bytes.append(UInt8(ascii: "A") + UInt8(bits >> (4 * index) & 15))
      }
    }
  }
}
