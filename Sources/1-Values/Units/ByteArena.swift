/// An append-only byte buffer that is read by offset. Many small records share one arena instead of
/// each having an array, and appending is much cheaper than for an array.
///
/// The arena has value semantics: copies share their memory until one of them changes. It is
/// `@unchecked Sendable` and `@safe` because shared memory is never written, `storage` keeps `base`
/// alive, and every access checks its bounds.
@safe public struct ByteArena: @unchecked Sendable {
  @usableFromInline var storage: ManagedBuffer<Void, UInt8>
  @usableFromInline var base: UnsafeMutableRawPointer
  @usableFromInline var limit: Int
  @usableFromInline var end = 0

  /// The number of extra bytes after the capacity, so that a whole word can be loaded at any
  /// offset.
  private static let padding = 8

  public init(capacity: Int) {
    precondition(capacity >= 0, "an arena cannot hold \(capacity) bytes")
    storage = .create(minimumCapacity: capacity + ByteArena.padding) { _ in }
    unsafe base = storage.withUnsafeMutablePointerToElements { UnsafeMutableRawPointer($0) }
    limit = capacity
  }

  public init(_ bytes: Bytes) {
    self.init(capacity: bytes.count)
    append(bytes)
  }

  @inlinable public var count: Int { end }
  @inlinable public var capacity: Int { limit }

  /// Returns a copy that has no spare capacity.
  public func trimmed() -> ByteArena {
    var copy = ByteArena(capacity: end)
    copy.append(self)
    return copy
  }

  // MARK: Appending

  /// Removes all bytes, but keeps the allocated memory.
  @inlinable public mutating func removeAll() { end = 0 }

  /// Reserves `size` bytes in memory that no copy shares, and returns their address.
  @inlinable @inline(__always)
  mutating func reserve(_ size: Int) -> UnsafeMutableRawPointer {
    if size > limit &- end || !isKnownUniquelyReferenced(&storage) { reallocate(adding: size) }
    return unsafe base + end
  }

  @usableFromInline @inline(never)
  mutating func reallocate(adding size: Int) {
    var larger = ByteArena(capacity: end + size <= limit ? limit : max(2 * limit, end + size))
    larger.append(self)
    self = larger
  }

  @inlinable @inline(__always)
  public mutating func append(_ byte: UInt8) {
    unsafe reserve(1).storeBytes(of: byte, as: UInt8.self)
    end &+= 1
  }

  @inlinable @inline(__always)
  public mutating func append(littleEndian value: UInt64) {
    unsafe reserve(8).storeBytes(of: value.littleEndian, as: UInt64.self)
    end &+= 8
  }

  @inlinable @inline(__always)
  public mutating func append(bigEndian value: UInt64) { append(littleEndian: value.byteSwapped) }

  /// Appends the value as LEB128, with seven bits in each byte and the lowest bits first.
  @inlinable @inline(__always)
  public mutating func append(varint value: UInt64) {
    let target = unsafe reserve(10)
    var (rest, size) = (value, 0)
    while rest >= 0x80 {
      unsafe (target + size).storeBytes(of: UInt8(truncatingIfNeeded: rest) | 0x80, as: UInt8.self)
      rest &>>= 7
      size &+= 1
    }
    unsafe (target + size).storeBytes(of: UInt8(truncatingIfNeeded: rest), as: UInt8.self)
    end &+= size &+ 1
  }

  public mutating func append(_ bytes: Bytes) {
    unsafe bytes.withUnsafeBytes { unsafe append(buffer: $0) }
  }

  public mutating func append(_ bytes: ArraySlice<UInt8>) {
    unsafe bytes.withUnsafeBytes { unsafe append(buffer: $0) }
  }

  public mutating func append(_ other: ByteArena) {
    unsafe other.withBytes(in: 0..<other.end) { unsafe append(buffer: $0) }
  }

  public mutating func append(utf8 text: String) {
    var text = text
    text.withUTF8 { unsafe append(buffer: UnsafeRawBufferPointer($0)) }
  }

  @inline(__always)
  private mutating func append(buffer: UnsafeRawBufferPointer) {
    guard let source = buffer.baseAddress else { return }
    unsafe reserve(buffer.count).copyMemory(from: source, byteCount: buffer.count)
    end &+= buffer.count
  }

  // MARK: Reading

  /// Calls `body` with the bytes in `range`. The buffer is valid only during the call.
  @inlinable @inline(__always)
  public func withBytes<Value>(in range: Range<Int>, _ body: (UnsafeRawBufferPointer) -> Value)
    -> Value
  {
    precondition(range.lowerBound >= 0 && range.upperBound <= end, "the range is outside the arena")
    defer { extendLifetime(storage) }
    return unsafe body(
      UnsafeRawBufferPointer(
        start: base + range.lowerBound, count: range.upperBound &- range.lowerBound))
  }

  public var bytes: Bytes { bytes(in: 0..<end) }

  public func bytes(in range: Range<Int>) -> Bytes {
    unsafe withBytes(in: range) { unsafe Bytes($0) }
  }

  @inlinable
  public subscript(offset: Int) -> UInt8 {
    unsafe withBytes(in: offset..<offset + 1) { unsafe $0[0] }
  }

  /// Returns up to eight bytes from `offset` as a big-endian number. Bytes at or after `bound` are
  /// read as zeros.
  @inlinable @inline(__always)
  public func word(at offset: Int, before bound: Int) -> UInt64 {
    guard offset < bound else { return 0 }
    let word = unsafe withBytes(in: offset..<bound) { _ in
      unsafe base.loadUnaligned(fromByteOffset: offset, as: UInt64.self).bigEndian
    }
    let size = bound &- offset
    return size >= 8 ? word : word & ~(UInt64.max &>> UInt64(truncatingIfNeeded: 8 &* size))
  }

  public func hash(of range: Range<Int>, seed: UInt64 = 0) -> Hash128 {
    unsafe withBytes(in: range) { unsafe Hash128(of: $0, seed: seed) }
  }

  /// Compares two ranges lexicographically. Returns a negative number if `range` comes first, and 0
  /// if they are equal. A prefix comes before a longer sequence.
  public func compare(_ range: Range<Int>, with other: ByteArena, _ otherRange: Range<Int>) -> Int {
    var (own, its) = (range.lowerBound, otherRange.lowerBound)
    while own < range.upperBound, its < otherRange.upperBound {
      let left = word(at: own, before: range.upperBound)
      let right = other.word(at: its, before: otherRange.upperBound)
      if left != right { return left < right ? -1 : 1 }
      own += 8
      its += 8
    }
    return range.count - otherRange.count
  }
}
