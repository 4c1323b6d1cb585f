/// One field of an encoded protobuf message.
public struct WireRecord: Equatable, Sendable {
  public var number: Int
  /// The value of a varint or a fixed-width number, or 0 for a length-delimited field.
  public var value: UInt64
  /// The range of the content of a length-delimited field, or nil for a number.
  public var content: Range<Int>?

  @inlinable
  public init(number: Int, value: UInt64, content: Range<Int>? = nil) {
    self.number = number
    self.value = value
    self.content = content
  }

  /// Encodes the field again, with its tag. A fixed-width number becomes a varint.
  public func encoded(in bytes: Bytes) -> Bytes {
    var encoded = Bytes()
    if let content {
      encoded.appendField(number, content: bytes[content])
    } else {
      encoded.appendField(number, varint: value)
    }
    return encoded
  }
}

/// An encoded protobuf message whose fields are read without a schema.
///
/// Unlike a decoder, a view distinguishes an explicit zero from an absent field. Each lookup reads the
/// whole message, and ignores everything from the first malformed field on.
public struct WireView: Sequence, Sendable {
  public let bytes: Bytes
  public let range: Range<Int>

  @inlinable
  public init(_ bytes: Bytes, _ range: Range<Int>? = nil) {
    self.bytes = bytes
    self.range = range ?? 0..<bytes.count
  }

  public struct Iterator: IteratorProtocol {
    @usableFromInline let bytes: Bytes
    @usableFromInline var cursor: FieldCursor

    @inlinable
    init(_ view: WireView) {
      bytes = view.bytes
      cursor = FieldCursor(view.range)
    }

    @inlinable
    public mutating func next() -> WireRecord? {
      // The span borrows all of `self`, so the cursor advances in a copy.
      var cursor = cursor
      defer { self.cursor = cursor }
      guard !cursor.isMalformed, cursor.next(in: bytes.span) else { return nil }
      return cursor.wire == .bytes
        ? WireRecord(number: Int(cursor.number), value: 0, content: cursor.contents)
        : WireRecord(number: Int(cursor.number), value: cursor.value)
    }
  }

  @inlinable
  public func makeIterator() -> Iterator { Iterator(self) }

  /// Whether the bytes are not a sequence of valid fields. Nested messages are not checked.
  public var isMalformed: Bool {
    var cursor = FieldCursor(range)
    while cursor.next(in: bytes.span) {}
    return cursor.isMalformed
  }

  /// Returns the last occurrence of a field, which is the one that counts in protobuf.
  public func last(_ number: Int) -> WireRecord? {
    var found: WireRecord?
    for record in self where record.number == number { found = record }
    return found
  }

  /// Returns the content of every length-delimited occurrence of a field.
  public func messages(_ number: Int) -> [WireView] {
    compactMap { $0.number == number ? $0.content.map { WireView(bytes, $0) } : nil }
  }

  /// Returns the value of a numeric field, or 0 if the field is absent.
  public func number(_ number: Int) -> UInt64 { last(number)?.value ?? 0 }

  /// Returns the content of a length-delimited field, which is empty if the field is absent.
  public func content(_ number: Int) -> ArraySlice<UInt8> { bytes[last(number)?.content ?? 0..<0] }

  /// Returns the value of a string field, which is empty if the field is absent.
  public func text(_ number: Int) -> String { String(decoding: content(number), as: UTF8.self) }

  /// Reads the whole view as a packed list of numbers, instead of as a message.
  public func packed(_ wire: FieldCursor.Wire) -> [UInt64] {
    var cursor = FieldCursor(range)
    var numbers: [UInt64] = []
    while let number = cursor.packed(wire, in: bytes.span) { numbers.append(number) }
    return numbers
  }
}
