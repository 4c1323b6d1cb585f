import Units

/// The random generators of a run, one for each concern. Adding or removing a kind of fault then
/// changes the other draws as little as possible, which makes shrinking work.
struct RandomStreams {
  var faults: SeededGenerator
  var network: SeededGenerator
  var disk: SeededGenerator
  var processes: SeededGenerator
  var clients: SeededGenerator
  var consumers: SeededGenerator
  var runs: SeededGenerator
  var pulses: SeededGenerator

  init(seed: UInt64) {
    func stream(_ number: UInt64) -> SeededGenerator {
      SeededGenerator(seed: seed &* 0x9E37_79B9_7F4A_7C15 ^ number << 56 ^ number)
    }
    faults = stream(1)
    network = stream(2)
    disk = stream(3)
    processes = stream(4)
    clients = stream(5)
    consumers = stream(6)
    runs = stream(7)
    pulses = stream(8)
  }
}

extension SeededGenerator {
  /// Draws from the range, both ends included.
  mutating func draw(_ range: ClosedRange<UInt64>) -> UInt64 {
    range.lowerBound + below(range.upperBound - range.lowerBound + 1)
  }

  /// Returns true in `parts` out of 1,000 cases.
  mutating func happens(_ parts: UInt64) -> Bool { parts > 0 && below(1_000) < parts }

  mutating func pick<Element>(_ elements: [Element]) -> Element? {
    elements.isEmpty ? nil : elements[Int(below(UInt64(elements.count)))]
  }
}
