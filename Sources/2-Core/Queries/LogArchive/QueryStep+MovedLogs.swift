import StateMachine
import Units

extension QueryStep {
  /// Makes the query's reads find the log chunks that have moved to a bucket, as if they were stored.
  /// The answer is the response followed by the byte 0, or the blocks that `fetched` lacks followed by 1.
  /// `fetched` is nil if the cluster has no bucket.
  func withMovedLogs(_ fetched: [ContentHash: Bytes]?) -> QueryStep {
    if case .answer(let bytes) = self { return .answer(bytes + [0]) }
    guard case .read(let reads, let run) = self else { return self }
    // The blocks are read after the chunks, so that a chunk which moves meanwhile is not missed.
    return .read(reads[...], perRound: .max) { stored in
      guard let fetched else { return run.resume(stored).withMovedLogs(nil) }
      let scans = reads.enumerated().compactMap { ChunkScan($1, at: $0) }
      return .read(scans.flatMap(\.reads)[...], perRound: 750) { pointers in
        var (found, missing) = (stored, [StoreRecord]())
        for (number, scan) in scans.enumerated() {
          let own = Array(pointers[(3 * number)...].prefix(3))
          scan.merge(own, fetched, into: &found[scan.index], &missing)
        }
        guard missing.isEmpty else { return .answer(StoreRecord.encode(Array(Set(missing))) + [1]) }
        return run.resume(found).withMovedLogs(fetched)
      }
    }
  }
}

/// A read of one execution's log chunks.
private struct ChunkScan {
  let index: Int
  private let range: Keys.Range
  private var (isReversed, limit, bytes) = (false, 1, 1)

  init?(_ read: StoreRead, at index: Int) {
    self.index = index
    switch read {
    case .get(let key): range = Keys.Range(lower: key, upper: key + [0])
    case .scan(let keys, let reversed, let count, let size):
      (range, isReversed, limit, bytes) = (keys, reversed, count, size)
    }
    guard range.lower.first == Keys.Kind.log.rawValue else { return nil }
  }

  /// Reads the blocks that end in the range, the block after them, and the mark of a deletion.
  var reads: [StoreRead] {
    let (lower, upper) = (LogBlock.key(ofChunk: range.lower), LogBlock.key(ofChunk: range.upper))
    let after = Keys.Range(lower: upper, upper: Keys.all(.logBlock).upper)
    return [
      .scan(
        .init(lower: lower, upper: upper), reversed: isReversed, limit: limit + 1, bytes: 1 << 20),
      .scan(after, reversed: false, limit: 1, bytes: 1 << 10),
      .get(LogArchive.queueKey(Keys.id(lower) ?? .none)),
    ]
  }

  func merge(
    _ found: QueryRun.Found, _ fetched: [ContentHash: Bytes], into chunks: inout [StoreRecord],
    _ missing: inout [StoreRecord]
  ) {
    guard found[2].isEmpty else { return }
    var (moved, count, size) = ([StoreRecord](), 0, 0)
    for (index, pointer) in (isReversed ? found[1] + found[0] : found[0] + found[1]).enumerated() {
      guard count < limit, size < bytes, let block = LogBlock.decode(pointer),
        block.firstKey.lexicographicallyPrecedes(range.upper)
      else { continue }
      let own = fetched[block.hash].flatMap { StoreRecord.list($0[...]) }
      // The substitute for a lost block is smaller than its pointer says.
      let (number, length) = (own?.count ?? block.chunks, fetched[block.hash]?.count ?? block.size)
      // Most of the first block may be outside the range. A chunk's framing takes at most 8 bytes.
      if index > 0 { (count, size) = (count + number, size + length - 8 * number) }
      if fetched[block.hash] == nil { missing.append(pointer) }
      moved += own ?? []
    }
    guard !moved.isEmpty else { return }
    let stored = Set(chunks.map(\.key))
    chunks += moved.filter {
      !$0.key.lexicographicallyPrecedes(range.lower)
        && $0.key.lexicographicallyPrecedes(range.upper)
        && !stored.contains($0.key)
    }
    chunks.sort { $0.key.lexicographicallyPrecedes($1.key) != isReversed }
    size = 0
    chunks = Array(
      chunks.prefix(limit).prefix { exchange(&size, with: size + [$0].storedBytes) < bytes })
  }
}
