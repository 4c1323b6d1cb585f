internal import CProtobufC
internal import CWireMessages
internal import Units

/// Converts Swift values to protobuf-c's members in the arena. They are valid until the codec's
/// call ends.
enum Writing {
  /// Allocates uninitialized memory for `count` values.
  static func allocate<Value>(_ count: Int) -> UnsafeMutablePointer<Value> {
    let memory = unsafe carillon_arena_allocate(count * MemoryLayout<Value>.stride)
    guard let memory = unsafe memory else { preconditionFailure("out of memory") }
    return unsafe memory.assumingMemoryBound(to: Value.self)
  }

  @inline(never)
  static func bytes(_ text: String) -> ProtobufCBinaryData {
    var text = text
    return text.withUTF8 { unsafe copy($0) }
  }

  @inline(never)
  static func bytes(_ bytes: Bytes) -> ProtobufCBinaryData {
    unsafe bytes.withUnsafeBufferPointer { unsafe copy($0) }
  }

  @inline(__always)
  private static func copy(_ buffer: UnsafeBufferPointer<UInt8>) -> ProtobufCBinaryData {
    guard let base = buffer.baseAddress, buffer.count > 0 else {
      return unsafe ProtobufCBinaryData(len: 0, data: nil)
    }
    let memory: UnsafeMutablePointer<UInt8> = unsafe allocate(buffer.count)
    unsafe memory.update(from: base, count: buffer.count)
    return unsafe ProtobufCBinaryData(len: buffer.count, data: memory)
  }

  @inline(never)
  static func all(_ texts: [String]) -> UnsafeMutablePointer<ProtobufCBinaryData> {
    let memory: UnsafeMutablePointer<ProtobufCBinaryData> = unsafe allocate(texts.count)
    for index in texts.indices { unsafe memory[index] = bytes(texts[index]) }
    return unsafe memory
  }

  @inline(never)
  static func all(_ blobs: [Bytes]) -> UnsafeMutablePointer<ProtobufCBinaryData> {
    let memory: UnsafeMutablePointer<ProtobufCBinaryData> = unsafe allocate(blobs.count)
    for index in blobs.indices { unsafe memory[index] = bytes(blobs[index]) }
    return unsafe memory
  }

  static func numbers<Number: FixedWidthInteger>(
    _ numbers: [Number]
  ) -> UnsafeMutablePointer<Number> {
    let memory: UnsafeMutablePointer<Number> = unsafe allocate(numbers.count)
    for index in numbers.indices { unsafe memory[index] = numbers[index] }
    return unsafe memory
  }

  static func enums<Value: WireEnum, Carrier>(
    _ values: [Value], _ carrier: (Int32) -> Carrier
  ) -> UnsafeMutablePointer<Carrier> {
    let memory: UnsafeMutablePointer<Carrier> = unsafe allocate(values.count)
    for index in values.indices { unsafe memory[index] = carrier(values[index].rawValue) }
    return unsafe memory
  }

  static func message<Message: ProtobufCBacked>(
    _ message: Message
  ) -> UnsafeMutablePointer<Message.Carrier> {
    let carrier: UnsafeMutablePointer<Message.Carrier> = unsafe allocate(1)
    unsafe message.fill(carrier)
    return unsafe carrier
  }

  static func messages<Message: ProtobufCBacked>(
    _ messages: [Message]
  ) -> UnsafeMutablePointer<UnsafeMutablePointer<Message.Carrier>?> {
    let memory: UnsafeMutablePointer<UnsafeMutablePointer<Message.Carrier>?> =
      unsafe allocate(messages.count)
    for index in messages.indices { unsafe memory[index] = message(messages[index]) }
    return unsafe memory
  }

  /// Converts a time to a Timestamp, clamping it to the valid range.
  @inline(never)
  static func instant(_ instant: Instant) -> UnsafeMutablePointer<Google__Protobuf__Timestamp> {
    let time: UnsafeMutablePointer<Google__Protobuf__Timestamp> = unsafe allocate(1)
    unsafe google__protobuf__timestamp__init(time)
    let limits = Reading.Limits.timestampSeconds
    let microseconds = min(
      max(instant.microseconds, limits.lowerBound * 1_000_000),
      limits.upperBound * 1_000_000 + 999_999)
    let seconds = microseconds.flooredQuotient(dividingBy: 1_000_000)
    unsafe time.pointee.seconds = seconds
    unsafe time.pointee.nanos = Int32((microseconds - seconds * 1_000_000) * 1_000)
    return unsafe time
  }

  @inline(never)
  static func instants(
    _ instants: [Instant]
  ) -> UnsafeMutablePointer<UnsafeMutablePointer<Google__Protobuf__Timestamp>?> {
    let memory: UnsafeMutablePointer<UnsafeMutablePointer<Google__Protobuf__Timestamp>?> =
      unsafe allocate(instants.count)
    for index in instants.indices { unsafe memory[index] = instant(instants[index]) }
    return unsafe memory
  }

  /// Converts a duration to a Duration, clamping it to the valid range.
  @inline(never)
  static func timeout(_ timeout: TimeSpan) -> UnsafeMutablePointer<Google__Protobuf__Duration> {
    let duration: UnsafeMutablePointer<Google__Protobuf__Duration> = unsafe allocate(1)
    unsafe google__protobuf__duration__init(duration)
    let limits = Reading.Limits.durationSeconds
    let microseconds = min(
      max(timeout.microseconds, limits.lowerBound * 1_000_000), limits.upperBound * 1_000_000)
    unsafe duration.pointee.seconds = microseconds / 1_000_000
    unsafe duration.pointee.nanos = Int32(microseconds % 1_000_000 * 1_000)
    return unsafe duration
  }

  @inline(never)
  static func mask(_ paths: [String]) -> UnsafeMutablePointer<Google__Protobuf__FieldMask> {
    let mask: UnsafeMutablePointer<Google__Protobuf__FieldMask> = unsafe allocate(1)
    unsafe google__protobuf__field_mask__init(mask)
    unsafe mask.pointee.n_paths = paths.count
    unsafe mask.pointee.paths = all(paths)
    return unsafe mask
  }

  static func labels<Entry>(
    _ labels: [Label], _ type: Entry.Type,
    _ set: (UnsafeMutablePointer<Entry>, ProtobufCBinaryData, ProtobufCBinaryData) -> Void
  ) -> UnsafeMutablePointer<UnsafeMutablePointer<Entry>?> {
    let memory: UnsafeMutablePointer<UnsafeMutablePointer<Entry>?> = unsafe allocate(labels.count)
    for index in labels.indices {
      let entry: UnsafeMutablePointer<Entry> = unsafe allocate(1)
      unsafe set(entry, bytes(labels[index].key), bytes(labels[index].value))
      unsafe memory[index] = entry
    }
    return unsafe memory
  }
}
