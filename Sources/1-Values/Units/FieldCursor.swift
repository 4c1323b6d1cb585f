/// Iterates over the fields of one encoded protobuf message. It never allocates, and never reads
/// outside its range.
///
/// Apply depends on exactly which bytes the cursor accepts, so these rules must not change:
/// - A varint has at most 10 bytes. Padding is accepted, and bits beyond the 64th are dropped.
/// - Field numbers range from 1 to 2^29 - 1.
/// - Groups (wire types 3 and 4) are rejected, like the undefined wire types 6 and 7.
public struct FieldCursor: Sendable {
  /// The encoding of a field's value.
  public enum Wire: UInt8, Sendable {
    case varint = 0
    case fixed64 = 1
    case bytes = 2
    case fixed32 = 5
  }

  /// The reason why the bytes are not a valid field.
  public enum Fault: Equatable, Sendable {
    case truncatedVarint
    case varintTooLong
    case truncatedFixed
    case numberOutOfRange
    case unsupportedWireType(UInt8)
    case lengthBeyondEnd(UInt64)
  }

  /// The mutable state. Inlinable code cannot call the non-public setter of a public property.
  @usableFromInline struct State: Sendable {
    @usableFromInline var position: Int
    @usableFromInline var fault: Fault?
    @usableFromInline var start = 0
    @usableFromInline var number: UInt64 = 0
    @usableFromInline var wire = Wire.varint
    @usableFromInline var value: UInt64 = 0
    @usableFromInline var content = 0

    @inlinable init(position: Int) { self.position = position }
  }

  @usableFromInline var state: State
  @usableFromInline let maxNumber: UInt64
  public let end: Int

  /// Creates a cursor for the message in `range`. A larger `maxNumber` is for callers that must see
  /// every field that protobuf-c sees, because protobuf-c skips fields with larger numbers.
  @inlinable
  public init(_ range: Range<Int>, maxNumber: UInt64 = (1 << 29) - 1) {
    state = State(position: range.lowerBound)
    end = range.upperBound
    self.maxNumber = maxNumber
  }

  /// The index of the next byte to read. After a fault, this is where reading stopped.
  @inlinable public var position: Int { state.position }
  @inlinable public var fault: Fault? { state.fault }
  @inlinable public var isMalformed: Bool { state.fault != nil }

  /// The index of the current field's tag.
  @inlinable public var start: Int { state.start }
  @inlinable public var number: UInt64 { state.number }
  @inlinable public var wire: Wire { state.wire }
  /// The value of the current field, unless its wire type is `bytes`.
  @inlinable public var value: UInt64 { state.value }
  /// The index at which the content of a `bytes` field starts, after its length.
  @inlinable public var content: Int { state.content }
  @inlinable public var contents: Range<Int> { state.content..<state.position }

  /// Moves to the next field. Returns false at the end of the message, and after setting `fault`.
  @inlinable @inline(__always)
  public mutating func next(in bytes: Span<UInt8>) -> Bool {
    guard position < end else { return false }
    state.start = position
    guard let tag = requiredVarint(in: bytes) else { return false }
    state.number = tag >> 3
    guard number > 0, number <= maxNumber else { return fail(.numberOutOfRange) }
    switch tag & 7 {
    case 0:
      state.wire = .varint
      guard let value = requiredVarint(in: bytes) else { return false }
      state.value = value
    case 2:
      state.wire = .bytes
      guard let length = requiredVarint(in: bytes) else { return false }
      guard length <= UInt64(end - position) else { return fail(.lengthBeyondEnd(length)) }
      state.content = position
      state.position += Int(length)
    case 1, 5:
      state.wire = tag & 7 == 1 ? .fixed64 : .fixed32
      guard let value = packed(wire, in: bytes) else { return fail(.truncatedFixed) }
      state.value = value
    default: return fail(.unsupportedWireType(UInt8(tag & 7)))
    }
    return true
  }

  /// Reads a number without a tag, as in a packed list. Returns nil if no complete number is left.
  @inlinable
  public mutating func packed(_ wire: Wire, in bytes: Span<UInt8>) -> UInt64? {
    switch wire {
    case .varint: varint(in: bytes)
    case .fixed64: fixed(8, in: bytes)
    case .fixed32: fixed(4, in: bytes)
    case .bytes: nil
    }
  }

  /// Reads a varint without a tag. Returns nil if no valid varint is left, but does not set `fault`.
  @inlinable @inline(__always)
  public mutating func varint(in bytes: Span<UInt8>) -> UInt64? {
    guard position < end else { return nil }
    let first = bytes[position]
    state.position += 1
    return first < 0x80 ? UInt64(first) : rest(of: UInt64(first & 0x7F), in: bytes)
  }

  @inlinable @inline(__always)
  mutating func requiredVarint(in bytes: Span<UInt8>) -> UInt64? {
    let first = position
    if let value = varint(in: bytes) { return value }
    state.fault = position - first < 10 ? .truncatedVarint : .varintTooLong
    return nil
  }

  @inlinable
  mutating func rest(of first: UInt64, in bytes: Span<UInt8>) -> UInt64? {
    var value = first
    var shift: UInt64 = 7
    while position < end, shift < 64 {
      let byte = bytes[position]
      state.position += 1
      value |= UInt64(byte & 0x7F) << shift
      if byte < 0x80 { return value }
      shift += 7
    }
    return nil
  }

  @inlinable
  mutating func fixed(_ count: Int, in bytes: Span<UInt8>) -> UInt64? {
    guard end - position >= count else { return nil }
    var value: UInt64 = 0
    for index in 0..<count { value |= UInt64(bytes[position + index]) << UInt64(8 * index) }
    state.position += count
    return value
  }

  @inlinable
  mutating func fail(_ fault: Fault) -> Bool {
    state.fault = fault
    return false
  }
}
