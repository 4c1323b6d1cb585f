import Journal
import Units

/// Flips bits in synced data, but only where the sync is certain, because damage to the last batch
/// of a process cannot be distinguished from a torn write.
extension SimulatedLog {
  private func flippable(_ isBody: Bool, upTo commit: LogIndex = .zero) -> [Written] {
    written.filter { record in
      guard record.sequence <= proven, directory.inode(of: .segment(record.segment)) != nil else {
        return false
      }
      guard isBody else { return true }
      guard let index = record.index, record.payload > 0 else { return false }
      return index > acknowledged.base.index && index <= min(acknowledged.last.index, commit)
    }
  }

  /// Flips a bit in the payload of a committed entry. Other nodes have such an entry too, whereas
  /// an entry that no node has intact is lost, and the cluster would correctly wait for it forever.
  /// Returns false if there is no such entry.
  mutating func flipBody(_ generator: inout SeededGenerator, upTo commit: LogIndex) -> Bool {
    guard let record = generator.pick(flippable(true, upTo: commit)),
      let inode = directory.inode(of: .segment(record.segment))
    else { return false }
    let offset = record.offset + RecordHeader.size + Int(generator.below(UInt64(record.payload)))
    directory.flip(inode, bit: UInt8(generator.below(8)), at: offset)
    damaged.append(record.segment)
    return true
  }

  /// Flips a bit in the header of a record or of a segment.
  mutating func flipHeader(_ generator: inout SeededGenerator) -> Bool {
    guard let record = generator.pick(flippable(false)),
      let inode = directory.inode(of: .segment(record.segment))
    else { return false }
    let offset =
      generator.happens(100)
      ? Int(generator.below(UInt64(SegmentHeader.span)))
      : record.offset + Int(generator.below(UInt64(RecordHeader.size)))
    directory.flip(inode, bit: UInt8(generator.below(8)), at: offset)
    damaged.append(record.segment)
    return true
  }
}
