/// Writes protobuf's wire format. Fields are written even if they hold the default value.
extension Array where Element == UInt8 {
  @inlinable @inline(__always)
  public mutating func appendVarint(_ value: UInt64) {
    var rest = value
    while rest > 0x7F {
      append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    append(UInt8(truncatingIfNeeded: rest))
  }

  /// Returns the number of bytes that `appendVarint` writes for `value`.
  @inlinable
  public static func varintWidth(_ value: UInt64) -> Int {
    value == 0 ? 1 : (70 - value.leadingZeroBitCount) / 7
  }

  @inlinable @inline(__always)
  public mutating func appendTag(_ number: Int, _ wire: FieldCursor.Wire) {
    appendVarint(UInt64(number) << 3 | UInt64(wire.rawValue))
  }

  @inlinable @inline(__always)
  public mutating func appendField(_ number: Int, varint value: UInt64) {
    appendTag(number, .varint)
    appendVarint(value)
  }

  @inlinable
  public mutating func appendField(_ number: Int, fixed64 value: UInt64) {
    appendTag(number, .fixed64)
    append(littleEndian: value)
  }

  @inlinable
  public mutating func appendField(_ number: Int, fixed32 value: UInt32) {
    appendTag(number, .fixed32)
    append(littleEndian: value)
  }

  /// Appends the tag and the length of a field. The caller must append the content next.
  @inlinable
  public mutating func appendFieldHeader(_ number: Int, length: Int) {
    appendTag(number, .bytes)
    appendVarint(UInt64(length))
  }

  @inlinable
  public mutating func appendField(_ number: Int, content: some Collection<UInt8>) {
    appendFieldHeader(number, length: content.count)
    append(contentsOf: content)
  }

  /// Appends a nested message, whose fields `body` writes.
  @inlinable
  public mutating func appendMessage(_ number: Int, _ body: (inout Bytes) -> Void) {
    var content = Bytes()
    body(&content)
    appendField(number, content: content)
  }
}
