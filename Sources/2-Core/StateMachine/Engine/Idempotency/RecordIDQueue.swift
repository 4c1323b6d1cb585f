import Units

/// A queue of record ids that never decrease. It usually takes one or two bytes per id.
///
/// Each id is a varint. Its low four bits hold the id's position, and the other bits the number of
/// entries since the previous id. A position from 15 on continues in a second varint. Within one entry,
/// positions are relative to the previous id.
struct RecordIDQueue: Sendable {
  private struct Cursor: Sendable {
    /// The numbers of ids and bytes before the cursor, including those that have been removed.
    var serial = 0
    var offset = 0
    var previous = RecordID.none
  }

  private static let checkpointInterval = 512
  private static let escape: UInt64 = 15

  private var bytes = ChunkedDeque<UInt8>()
  private var front = Cursor()
  private var back = Cursor()
  /// A cursor for each multiple of `checkpointInterval` after `front`, which bounds a lookup's work.
  private var checkpoints = ChunkedDeque<Cursor>()

  subscript(index: Int) -> RecordID {
    let serial = front.serial + index
    let skipped = serial / Self.checkpointInterval - front.serial / Self.checkpointInterval
    var cursor = skipped == 0 ? front : checkpoints[skipped - 1]
    while cursor.serial <= serial { cursor = next(after: cursor) }
    return cursor.previous
  }

  /// All ids in order, for tests.
  var all: [RecordID] {
    var cursor = front
    return (front.serial..<back.serial).map { _ in
      cursor = next(after: cursor)
      return cursor.previous
    }
  }

  mutating func append(_ id: RecordID) {
    let entries = id.index.rawValue - back.previous.index.rawValue
    let position = UInt64(id.position - (entries == 0 ? back.previous.position : 0))
    write(entries << 4 | min(position, Self.escape))
    if position >= Self.escape { write(position - Self.escape) }
    back = Cursor(serial: back.serial + 1, offset: front.offset + bytes.endIndex, previous: id)
    if back.serial % Self.checkpointInterval == 0 { checkpoints.append(back) }
  }

  mutating func removeFirst() {
    let cursor = next(after: front)
    for _ in front.offset..<cursor.offset { bytes.removeFirst() }
    front = cursor
    if front.serial % Self.checkpointInterval == 0 { checkpoints.removeFirst() }
  }

  private func next(after cursor: Cursor) -> Cursor {
    var offset = cursor.offset
    let code = read(at: &offset)
    var (entries, position) = (code >> 4, code & Self.escape)
    if position == Self.escape { position += read(at: &offset) }
    if entries == 0 { position += UInt64(cursor.previous.position) }
    entries += cursor.previous.index.rawValue
    let id = RecordID(index: LogIndex(entries), position: UInt16(position))
    return Cursor(serial: cursor.serial + 1, offset: offset, previous: id)
  }

  private mutating func write(_ number: UInt64) {
    var rest = number
    while rest >= 0x80 {
      bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(rest))
  }

  private func read(at offset: inout Int) -> UInt64 {
    var (number, shift): (UInt64, UInt64) = (0, 0)
    while true {
      let byte = bytes[offset - front.offset]
      offset += 1
      number |= UInt64(byte & 0x7F) << shift
      if byte < 0x80 { return number }
      shift += 7
    }
  }
}
