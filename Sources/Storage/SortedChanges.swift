public import Units

/// Changes to the state that take effect together. The writing thread reads them where they lie, so
/// nothing is collected first.
public struct SortedChanges: Sendable {
  /// No value means that the key is deleted.
  public typealias Visitor = (_ arena: ByteArena, _ key: Range<Int>, _ value: Range<Int>?) -> Void

  let count: Int
  let bytes: Int
  let visit: @Sendable (Visitor) -> Void

  /// - Parameters:
  ///   - count: an upper bound, as is `bytes`.
  ///   - visit: passes at least one change, in strictly ascending order of the keys.
  public init(count: Int, bytes: Int, visit: @escaping @Sendable (Visitor) -> Void) {
    self.count = count
    self.bytes = bytes
    self.visit = visit
  }

  /// Passes each change as RocksDB takes it: key and value with their sizes, valid during the call.
  @inline(__always)
  func forEachRow(_ body: (UnsafePointer<CChar>?, Int, UnsafePointer<CChar>?, Int) -> Void) {
    visit { arena, key, value in
      unsafe arena.withBytes(in: key) { key in
        let start = unsafe key.baseAddress?.assumingMemoryBound(to: CChar.self)
        guard let value else { return unsafe body(start, key.count, nil, 0) }
        unsafe arena.withBytes(in: value) {
          unsafe body(
            start, key.count, $0.baseAddress?.assumingMemoryBound(to: CChar.self), $0.count)
        }
      }
    }
  }
}
