public import Units

/// Changes to the state that take effect atomically. The writer thread reads them in place, so they
/// need not be copied first.
public struct SortedChanges: Sendable {
  /// Receives one change. A nil value means that the key is deleted.
  public typealias Visitor = (_ arena: ByteArena, _ key: Range<Int>, _ value: Range<Int>?) -> Void

  let count: Int
  let bytes: Int
  let visit: @Sendable (Visitor) -> Void

  /// - Parameters:
  ///   - count: An upper bound on the number of changes.
  ///   - bytes: An upper bound on their size.
  ///   - visit: Must pass at least one change, in strictly ascending key order.
  public init(count: Int, bytes: Int, visit: @escaping @Sendable (Visitor) -> Void) {
    self.count = count
    self.bytes = bytes
    self.visit = visit
  }

  /// Passes each change in the form that RocksDB needs: pointers to the key and the value, with
  /// their sizes. The pointers are valid only during the call.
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
