import Definitions
import StateMachine
import Units

/// One layer of the overlay. It holds the bytes that apply has encoded, in one arena per log entry,
/// and the location of each key's last change in them. The write to the store reads the same bytes.
struct OverlayLayer: Sendable {
  private var arenas: [ByteArena] = []
  /// The key groups, sorted by kind. A layer has about a dozen.
  private var groups: [KeyGroup] = []
  /// The number of keys.
  private(set) var count = 0
  /// The size of keys and values, including those that were replaced.
  private(set) var bytes = 0
  /// Whether the layer deleted a record that the store has, even if a later change wrote it again.
  private(set) var deletes = false

  mutating func put(_ changes: ChangeList) {
    guard !changes.rows.isEmpty else { return }
    let (arena, number) = (changes.arena.trimmed(), Int32(arenas.count))
    arenas.append(arena)
    bytes += arena.count
    let arenas = arenas
    for row in changes.rows {
      let (kind, key) = (arena[row.start], OverlayKey(row.key, in: arena))
      let group = firstGroup(from: kind)
      if group == groups.count || groups[group].kind != kind {
        groups.insert(KeyGroup(kind: kind), at: group)
      }
      let entry = OverlayEntry(
        prefix: key.prefix, row: row, isFresh: row.action == .insert, arena: number)
      let known = groups[group].put(entry, key, arenas)
      if known == nil { count += 1 }
      if row.action == .delete, known?.isFresh != true { deletes = true }
    }
  }

  @inline(__always)
  private func firstGroup(from kind: UInt8) -> Int {
    var index = 0
    while index < groups.count, groups[index].kind < kind { index += 1 }
    return index
  }

  func get(_ key: OverlayKey) -> Overlay.Known {
    guard !key.range.isEmpty else { return .unknown }
    let kind = key.arena[key.range.lowerBound]
    let group = firstGroup(from: kind)
    guard group < groups.count, groups[group].kind == kind,
      let entry = groups[group].find(key, arenas)
    else { return .unknown }
    return entry.value(arenas).map { .value($0) } ?? .deleted
  }

  /// Calls `body` for each change, in the order of the keys.
  func forEachChange(_ body: (ChangeList.Row, ByteArena) -> Void) {
    for var group in groups {
      group.sort(arenas)
      for entry in group.sorted where !entry.isVoid { body(entry.row, arenas[Int(entry.arena)]) }
    }
  }

  /// The remaining part of a range that is being read from one of its ends.
  struct Cursor {
    /// Non-empty ranges of indexes into each group's `sorted`. The last part is read first.
    fileprivate var parts: [(group: Int, indexes: Range<Int>)]
    fileprivate let reversed: Bool

    mutating func step() {
      guard let part = parts.popLast(), part.indexes.count > 1 else { return }
      parts.append((part.group, reversed ? part.indexes.dropLast() : part.indexes.dropFirst()))
    }
  }

  mutating func cursor(in range: Keys.Range, reversed: Bool) -> Cursor {
    var parts: [(group: Int, indexes: Range<Int>)] = []
    for group in firstGroup(from: range.lower.first ?? 0)..<groups.count {
      let kind = groups[group].kind
      guard KeyOrder.isBefore([kind], range.upper) else { break }
      groups[group].sort(arenas)
      func index(of bound: Bytes) -> Int? {
        bound.first == kind ? groups[group].lowerBound(OverlayKey(bound), arenas) : nil
      }
      let start = index(of: range.lower) ?? 0
      let end = index(of: range.upper) ?? groups[group].sorted.count
      if start < end { parts.append((group, start..<end)) }
    }
    return Cursor(parts: reversed ? parts : parts.reversed(), reversed: reversed)
  }

  /// Returns the entry at the cursor, skipping void entries, or nil at the end of the range.
  func peek(_ cursor: inout Cursor) -> Overlay.Item? {
    while let (group, indexes) = cursor.parts.last {
      let entry = groups[group].sorted[
        cursor.reversed ? indexes.upperBound - 1 : indexes.lowerBound]
      guard entry.isVoid else {
        return Overlay.Item(
          key: arenas[Int(entry.arena)].bytes(in: entry.row.key), value: entry.value(arenas))
      }
      cursor.step()
    }
    return nil
  }
}
