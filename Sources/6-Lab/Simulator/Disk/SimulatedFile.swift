import Units

/// A file of fixed size with two contents: what processes see through the page cache, and what a
/// power loss would leave. A sync copies the first to the second.
struct SimulatedFile {
  /// Disks write a sector whole or not at all, unless it is torn.
  static let sector = 512

  private(set) var cache: Bytes
  private var durable: Bytes
  private var isDirty: [Bool]
  private var hasDirt = false
  /// After a failed sync, some sectors look clean but are not on disk.
  private var hasLostWrites = false

  /// Creates a file of zeros, which are also on disk.
  init(size: Int) {
    cache = Bytes(repeating: 0, count: size)
    durable = cache
    isDirty = Array(
      repeating: false, count: (size + SimulatedFile.sector - 1) / SimulatedFile.sector)
  }

  mutating func write(_ bytes: some Collection<UInt8>, at start: Int) {
    guard !bytes.isEmpty else { return }
    let end = start + bytes.count
    precondition(
      end <= cache.count, "a write up to offset \(end) exceeds a file of \(cache.count) bytes")
    cache.replaceSubrange(start..<end, with: bytes)
    for sector in start / SimulatedFile.sector...(end - 1) / SimulatedFile.sector {
      isDirty[sector] = true
    }
    hasDirt = true
  }

  mutating func sync() {
    guard hasDirt else { return }
    for sector in isDirty.indices where isDirty[sector] {
      let range = byteRange(of: sector)
      durable.replaceSubrange(range, with: cache[range])
      isDirty[sector] = false
    }
    hasDirt = false
  }

  /// A failed sync leaves some pages that look clean but were never written (Rebello and others,
  /// "Can applications recover from fsync failures?", ATC 2020).
  mutating func failSync(_ generator: inout SeededGenerator) {
    guard hasDirt else { return }
    for sector in isDirty.indices where isDirty[sector] {
      isDirty[sector] = false
      if generator.happens(500) {
        hasLostWrites = true
      } else {
        let range = byteRange(of: sector)
        durable.replaceSubrange(range, with: cache[range])
      }
    }
    hasDirt = false
  }

  /// Simulates a power loss. Any subset of the unsynced sectors survives, and `torn` out of 1,000
  /// of those survive only up to some byte. Returns the number of torn sectors.
  mutating func losePower(_ generator: inout SeededGenerator, torn: UInt64) -> Int {
    guard hasDirt || hasLostWrites else { return 0 }
    let kept = generator.draw(0...1_000)
    var tornSectors = 0
    for sector in isDirty.indices where isDirty[sector] {
      var range = byteRange(of: sector)
      isDirty[sector] = false
      guard generator.happens(kept) else { continue }
      if generator.happens(torn) {
        tornSectors += 1
        range = range.lowerBound..<range.lowerBound + Int(generator.below(UInt64(range.count)))
      }
      durable.replaceSubrange(range, with: cache[range])
    }
    cache = durable
    hasDirt = false
    hasLostWrites = false
    return tornSectors
  }

  /// Flips one bit, both in the page cache and on disk.
  mutating func flip(bit: UInt8, at offset: Int) {
    cache[offset] ^= 1 << bit
    durable[offset] ^= 1 << bit
  }

  private func byteRange(of sector: Int) -> Range<Int> {
    let start = sector * SimulatedFile.sector
    return start..<min(cache.count, start + SimulatedFile.sector)
  }
}
