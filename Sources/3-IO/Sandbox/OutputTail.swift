import Units

/// The last bytes of one stream, with the time and the order in which they were read.
struct OutputTail {
  /// The bytes of one read, or of several old ones.
  struct Piece: Equatable {
    /// The sequence number of the read, counted across all of the attempt's streams.
    var order: UInt64
    var time: Instant
    var bytes: ArraySlice<UInt8>
  }

  /// Bounds the memory for a handler that writes one byte at a time.
  static let maxReads = 8_192

  private let capacity: Int
  private var bytes: Bytes = []
  /// The recent reads. `end` is the position after a read's last byte, counted from the first byte
  /// ever appended.
  private var reads: [(end: UInt64, order: UInt64, time: Instant)] = []
  private var total: UInt64 = 0

  init(capacity: Int) { self.capacity = capacity }

  /// The number of bytes that came before those in `pieces`.
  var skipped: UInt64 { total - UInt64(min(bytes.count, capacity)) }

  mutating func append(_ more: ArraySlice<UInt8>, order: UInt64, at time: Instant) {
    bytes += more
    total += UInt64(more.count)
    reads.append((total, order, time))
    // Trimming only at twice the capacity means that each byte is moved just once.
    if bytes.count > 2 * capacity {
      bytes.removeFirst(bytes.count - capacity)
      reads.removeAll { [skipped] in $0.end <= skipped }
    }
    // The oldest remaining read then also represents the reads before it.
    if reads.count > OutputTail.maxReads { reads.removeFirst(OutputTail.maxReads / 2) }
  }

  var pieces: [Piece] {
    let first = total - UInt64(bytes.count)
    var start = skipped
    return reads.compactMap { read in
      guard read.end > start else { return nil }
      defer { start = read.end }
      return Piece(
        order: read.order, time: read.time, bytes: bytes[Int(start - first)..<Int(read.end - first)]
      )
    }
  }
}
