import Definitions
import StateMachine
import Units

/// The 16 bytes after a key's kind as two big-endian numbers, padded with zeros for a shorter key.
/// Most keys fit, so comparing them does not read an arena.
struct KeyPrefix: Sendable {
  let first: UInt64
  let second: UInt64

  /// The number of key bytes that a prefix covers, including the kind.
  static let size = 17

  @inline(__always)
  init(_ key: Range<Int>, in arena: ByteArena) {
    first = arena.word(at: key.lowerBound + 1, before: key.upperBound)
    second = arena.word(at: key.lowerBound + 9, before: key.upperBound)
  }
}

/// A key to look up among the entries of its kind.
struct OverlayKey {
  let prefix: KeyPrefix
  let range: Range<Int>
  let arena: ByteArena

  @inline(__always)
  init(_ range: Range<Int>, in arena: ByteArena) {
    prefix = KeyPrefix(range, in: arena)
    self.range = range
    self.arena = arena
  }

  init(_ key: Bytes) { self.init(0..<key.count, in: ByteArena(key)) }

  var hash: UInt64 { arena.hash(of: range).low }
}

/// The last change of a key. It holds no reference, so a layer is freed without visiting its entries.
struct OverlayEntry: Sendable {
  let prefix: KeyPrefix
  var row: ChangeList.Row
  /// Whether the store has never had a value for the key.
  let isFresh: Bool
  /// The index of the layer's arena that holds the row.
  var arena: Int32

  /// Whether the key was inserted and deleted again, so that there is nothing to write and nothing
  /// in the store to hide.
  var isVoid: Bool { isFresh && row.action == .delete }

  /// Returns a negative number if this entry sorts before the key, 0 if it has the key, and a
  /// positive number otherwise.
  @inline(__always)
  func compare(with key: OverlayKey, _ arenas: [ByteArena]) -> Int {
    compare(key.prefix, size: key.range.upperBound - key.range.lowerBound)
      ?? arenas[Int(arena)].compare(row.key, with: key.arena, key.range)
  }

  @inline(__always)
  func isBefore(_ other: OverlayEntry, _ arenas: [ByteArena]) -> Bool {
    if let order = compare(other.prefix, size: Int(other.row.keySize)) { return order < 0 }
    return arenas[Int(arena)].compare(row.key, with: arenas[Int(other.arena)], other.row.key) < 0
  }

  /// Compares the prefixes. Returns nil if the order depends on later bytes.
  @inline(__always)
  private func compare(_ other: KeyPrefix, size: Int) -> Int? {
    if prefix.first != other.first { return prefix.first < other.first ? -1 : 1 }
    if prefix.second != other.second { return prefix.second < other.second ? -1 : 1 }
    return size <= KeyPrefix.size ? Int(row.keySize) - size : nil
  }

  func value(_ arenas: [ByteArena]) -> Bytes? {
    row.action == .delete ? nil : arenas[Int(arena)].bytes(in: row.value)
  }
}
