internal import Glibc
public import Units

/// Header fields in order, in one byte array. Each field is `[name length u16][flags u16][value
/// length u32][name][value]`, in native byte order.
///
/// A block needs one allocation for any number of fields, and none if it is empty. Joining two
/// blocks is one copy. This format never leaves the process.
public struct HeaderBlock: Hashable, Sendable {
  /// One field, as offsets into `bytes`.
  public struct Field {
    public let name: Range<Int>
    public let value: Range<Int>
    /// Whether the field is kept out of the peer's compression table, as secrets and values that
    /// change every time should be.
    public let isVolatile: Bool
  }

  static let prefix = 8
  /// The initial capacity, which is enough for the trailers of a response.
  private static let minCapacity = 192

  public private(set) var bytes: Bytes = []
  public private(set) var count = 0

  public init() {}

  public init(_ fields: KeyValuePairs<String, String>) {
    for (name, value) in fields { add(name, value) }
  }

  public var isEmpty: Bool { count == 0 }

  /// The size of the header list (RFC 9113, section 6.5.2): name, value and 32 bytes for each
  /// field.
  public var listSize: Int { bytes.count + count * (32 - HeaderBlock.prefix) }

  /// Appends a field. `name` must be lower case and at most 65,535 bytes long.
  public mutating func add(_ name: String, _ value: String, isVolatile: Bool = false) {
    var (name, value) = (name, value)
    name.withUTF8 { name in
      value.withUTF8 { unsafe add(name: name, value: $0, isVolatile: isVolatile) }
    }
  }

  public mutating func add(_ name: String, bytes value: Bytes, isVolatile: Bool = false) {
    addPrefix(name: name.utf8.count, value: value.count, isVolatile: isVolatile)
    bytes.append(contentsOf: name.utf8)
    bytes.append(contentsOf: value)
  }

  /// Appends a field from buffers that are only read during the call.
  public mutating func add(
    name: UnsafeBufferPointer<UInt8>, value: UnsafeBufferPointer<UInt8>, isVolatile: Bool = false
  ) {
    addPrefix(name: name.count, value: value.count, isVolatile: isVolatile)
    unsafe bytes.append(contentsOf: name)
    unsafe bytes.append(contentsOf: value)
  }

  /// Appends all fields of `other`.
  public mutating func append(_ other: HeaderBlock) {
    if other.isEmpty { return }
    if isEmpty {
      self = other
      return
    }
    bytes.append(contentsOf: other.bytes)
    count += other.count
  }

  /// Calls `body` with each field in order.
  @inline(__always)
  public func forEach(_ body: (Field) -> Void) {
    var position = 0
    while position < bytes.count {
      let nameLength = Int(bytes[position]) | Int(bytes[position + 1]) << 8
      let valueLength =
        Int(bytes[position + 4]) | Int(bytes[position + 5]) << 8 | Int(bytes[position + 6]) << 16
        | Int(bytes[position + 7]) << 24
      let name = position + HeaderBlock.prefix
      let value = name + nameLength
      position = value + valueLength
      body(
        Field(
          name: name..<value, value: value..<position,
          isVolatile: bytes[name - HeaderBlock.prefix + 2] != 0))
    }
  }

  /// The value of the first field with this name, as text.
  public func firstValue(named name: String) -> String? {
    var (name, found) = (name, String?.none)
    name.withUTF8 { name in
      unsafe bytes.withUnsafeBufferPointer { bytes in
        guard let start = bytes.baseAddress, let wanted = name.baseAddress else { return }
        forEach { field in
          guard field.name.count == name.count, found == nil,
            unsafe memcmp(start + field.name.lowerBound, wanted, name.count) == 0
          else { return }
          found = unsafe String(
            decoding: UnsafeBufferPointer(rebasing: bytes[field.value]), as: UTF8.self)
        }
      }
    }
    return found
  }

  private mutating func addPrefix(name: Int, value: Int, isVolatile: Bool) {
    precondition(name > 0 && name <= Int(UInt16.max), "a header name must have 1 to 65,535 bytes")
    precondition(value <= 1 << 24, "a header value must not exceed 16 MiB")
    if isEmpty { bytes.reserveCapacity(HeaderBlock.minCapacity) }
    bytes.append(UInt8(truncatingIfNeeded: name))
    bytes.append(UInt8(truncatingIfNeeded: name >> 8))
    bytes.append(isVolatile ? 1 : 0)
    bytes.append(0)
    bytes.append(UInt8(truncatingIfNeeded: value))
    bytes.append(UInt8(truncatingIfNeeded: value >> 8))
    bytes.append(UInt8(truncatingIfNeeded: value >> 16))
    bytes.append(UInt8(truncatingIfNeeded: value >> 24))
    count += 1
  }
}
