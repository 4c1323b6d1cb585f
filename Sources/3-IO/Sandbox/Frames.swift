import Units

/// An invalid frame: too long, too short, or of an unknown kind. Both ends of the pipe run the same
/// build, so this indicates a bug or a corrupt pipe, and the reader closes the connection.
public struct FrameError: Error, Hashable, Sendable {
  public init() {}
}

/// Splits a stream of bytes into frames. Holds at most one unfinished frame.
public struct FrameBuffer: Sendable {
  /// The maximum frame size in bytes, which fits a 1 MiB payload and its environment with space to
  /// spare.
  public static let maxFrame = 8 << 20

  private var bytes: [UInt8] = []
  private var start = 0

  public init() {}

  public mutating func append(_ more: ArraySlice<UInt8>) {
    if start > 0, start == bytes.count || start > 1 << 20 {
      bytes.removeFirst(start)
      start = 0
    }
    bytes.append(contentsOf: more)
  }

  /// Returns the next complete frame (kind and body), or nil if it has not arrived yet.
  public mutating func next() throws(FrameError) -> ArraySlice<UInt8>? {
    guard bytes.count - start >= 4 else { return nil }
    var length = 0
    for index in (0..<4).reversed() { length = length << 8 | Int(bytes[start + index]) }
    guard length <= FrameBuffer.maxFrame else { throw FrameError() }
    guard bytes.count - start - 4 >= length else { return nil }
    let frame = bytes[(start + 4)..<(start + 4 + length)]
    start += 4 + length
    return frame
  }
}

struct FrameWriter {
  private(set) var finished: Bytes = []

  mutating func begin(_ kind: UInt8) {
    finished = [0, 0, 0, 0, kind]
    updateLength()
  }

  mutating func integer<Value: FixedWidthInteger>(_ value: Value) {
    finished.append(littleEndian: value)
    updateLength()
  }

  mutating func bytes(_ bytes: Bytes) {
    finished.append(littleEndian: UInt32(bytes.count))
    finished.append(contentsOf: bytes)
    updateLength()
  }

  mutating func flag(_ flag: Bool) { integer(UInt8(flag ? 1 : 0)) }

  mutating func text(_ text: String) { bytes(Bytes(text.utf8)) }

  mutating func texts(_ texts: [String]) {
    integer(UInt32(texts.count))
    for item in texts { text(item) }
  }

  /// Updates the length prefix after each write, so that the frame is complete at any time.
  private mutating func updateLength() {
    let length = UInt32(finished.count - 4)
    for index in 0..<4 { finished[index] = UInt8(truncatingIfNeeded: length >> UInt32(index * 8)) }
  }
}

struct FrameReader {
  private var reader: ByteReader

  init(_ frame: ArraySlice<UInt8>) { reader = ByteReader(frame) }

  mutating func integer<Value: FixedWidthInteger>(_ type: Value.Type) throws(FrameError) -> Value {
    guard let value = reader.littleEndian(type) else { throw FrameError() }
    return value
  }

  mutating func bytes() throws(FrameError) -> Bytes {
    guard let bytes = reader.take(Int(try integer(UInt32.self))) else { throw FrameError() }
    return Bytes(bytes)
  }

  mutating func flag() throws(FrameError) -> Bool { try integer(UInt8.self) != 0 }

  mutating func text() throws(FrameError) -> String {
    guard let text = String(validating: try bytes(), as: UTF8.self) else { throw FrameError() }
    return text
  }

  mutating func texts() throws(FrameError) -> [String] {
    let count = try integer(UInt32.self)
    // Each string takes at least the four bytes of its length.
    guard Int(count) * 4 <= reader.remaining else { throw FrameError() }
    var texts: [String] = []
    for _ in 0..<count { texts.append(try text()) }
    return texts
  }

  func end() throws(FrameError) {
    guard reader.remaining == 0 else { throw FrameError() }
  }
}
