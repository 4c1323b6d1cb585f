import Units

/// The newest lines of a log that is close to its limit. They are held back until the attempt ends,
/// because the cluster cannot delete a stored line to make space for later ones.
struct LogTail: Sendable {
  struct Line: Sendable {
    var stream: OutputLine.Stream
    var bytes: ArraySlice<UInt8>
    var isEnded: Bool
    var time: Instant

    var size: UInt64 { UInt64(bytes.count) + (isEnded ? 1 : 0) }
  }

  private var all: [Line] = []
  /// Lines before this index have been dropped.
  private var first = 0
  private var size: UInt64 = 0
  /// The number of output bytes omitted between the beginning of the log and `lines`.
  private(set) var dropped: UInt64 = 0

  var lines: ArraySlice<Line> { all[first...] }

  mutating func append(_ line: Line) {
    all.append(line)
    size += line.size
  }

  /// Drops all lines, and also counts the `bytes` that followed them as dropped.
  mutating func dropAll(and bytes: UInt64) {
    dropped += size + bytes
    (all, first, size) = ([], 0, 0)
  }

  /// Drops the oldest lines until the rest fits. A long line loses only its beginning.
  mutating func trim(to capacity: UInt64) {
    while size > capacity {
      let excess = size - capacity
      var removed = all[first].size
      if removed > max(excess, capacity / 4) {
        all[first].bytes.removeFirst(Int(excess))
        removed = excess
      } else {
        first += 1
      }
      size -= removed
      dropped += removed
    }
    if first > max(64, all.count / 2) {
      all.removeFirst(first)
      first = 0
    }
  }

  /// Drops the remaining bytes of a character that the gap has split.
  mutating func dropPartialCharacter() {
    guard let line = lines.first else { return }
    // At most three bytes of a character follow its first one.
    let count = line.bytes.prefix(3).prefix { $0 & 0xC0 == 0x80 }.count
    all[first].bytes.removeFirst(count)
    size -= UInt64(count)
    dropped += UInt64(count)
  }
}
