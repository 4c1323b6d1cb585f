internal import CProtobufC
internal import CWireMessages
internal import Units

/// Converts protobuf-c's members to Swift values. The pointers lead into a struct in the arena and
/// are valid until the codec's call ends, so nothing here stores one.
enum Reading {
  @inline(never)
  static func text(_ data: ProtobufCBinaryData, _ field: StaticString) throws(MessageError)
    -> String
  {
    if unsafe data.len == 0 { return "" }
    switch unsafe carillon_text_check(data.data, data.len) {
    case CARILLON_TEXT_GOOD:
      // The text was checked above, so decoding repairs nothing.
      return unsafe String(
        decoding: UnsafeBufferPointer(start: data.data, count: data.len), as: UTF8.self)
    case CARILLON_TEXT_NUL:
      throw MessageError(path: "\(field)", what: "holds a NUL character; text must not")
    default:
      throw MessageError(path: "\(field)", what: "is not valid UTF-8")
    }
  }

  @inline(never)
  static func bytes(_ data: ProtobufCBinaryData) -> Bytes {
    if unsafe data.len == 0 { return [] }
    return unsafe Bytes(UnsafeRawBufferPointer(start: data.data, count: data.len))
  }

  static func message<Message: ProtobufCBacked>(
    _ carrier: UnsafeMutablePointer<Message.Carrier>?, _ field: StaticString
  ) throws(MessageError) -> Message? {
    guard let carrier = unsafe carrier else { return nil }
    do {
      var message = Message()
      try unsafe message.read(carrier)
      return message
    } catch {
      throw error.inside(field)
    }
  }

  static func messages<Message: ProtobufCBacked>(
    _ count: Int, _ carriers: UnsafeMutablePointer<UnsafeMutablePointer<Message.Carrier>?>?,
    _ field: StaticString
  ) throws(MessageError) -> [Message] {
    guard let carriers = unsafe carriers else { return [] }
    var messages: [Message] = []
    messages.reserveCapacity(count)
    for index in 0..<count {
      guard let carrier = unsafe carriers[index] else { continue }
      do {
        messages.append(Message())
        try unsafe messages[messages.count - 1].read(carrier)
      } catch {
        throw error.inside(field, at: index)
      }
    }
    return messages
  }

  @inline(never)
  static func texts(
    _ count: Int, _ data: UnsafeMutablePointer<ProtobufCBinaryData>?, _ field: StaticString
  ) throws(MessageError) -> [String] {
    guard let data = unsafe data else { return [] }
    var texts: [String] = []
    texts.reserveCapacity(count)
    for index in 0..<count {
      do {
        texts.append(try unsafe text(data[index], ""))
      } catch {
        throw MessageError(path: "\(field)[\(index)]", what: error.what, reason: error.reason)
      }
    }
    return texts
  }

  @inline(never)
  static func blobs(
    _ count: Int, _ data: UnsafeMutablePointer<ProtobufCBinaryData>?, _ field: StaticString
  ) throws(MessageError) -> [Bytes] {
    guard let data = unsafe data else { return [] }
    var blobs: [Bytes] = []
    blobs.reserveCapacity(count)
    for index in 0..<count { blobs.append(unsafe bytes(data[index])) }
    return blobs
  }

  static func numbers<Number: FixedWidthInteger>(
    _ count: Int, _ numbers: UnsafeMutablePointer<Number>?
  ) -> [Number] {
    unsafe Array(UnsafeBufferPointer(start: numbers, count: count))
  }

  static func enums<Value: WireEnum>(_ count: Int, _ raw: (Int) -> Int32) -> [Value] {
    var values: [Value] = []
    values.reserveCapacity(count)
    for index in 0..<count { values.append(Value(rawValue: raw(index))) }
    return values
  }

  @inline(never)
  static func instants(
    _ count: Int,
    _ times: UnsafeMutablePointer<UnsafeMutablePointer<Google__Protobuf__Timestamp>?>?,
    _ field: StaticString
  ) throws(MessageError) -> [Instant] {
    guard let times = unsafe times else { return [] }
    var instants: [Instant] = []
    for index in 0..<count {
      do {
        if let found = try unsafe instant(times[index], "") { instants.append(found) }
      } catch {
        throw MessageError(path: "\(field)[\(index)]", what: error.what)
      }
    }
    return instants
  }

  /// Converts a timestamp from 0001-01-01 to 9999-12-31, truncating it to microseconds.
  @inline(never)
  static func instant(
    _ time: UnsafeMutablePointer<Google__Protobuf__Timestamp>?, _ field: StaticString
  ) throws(MessageError) -> Instant? {
    guard let time = unsafe time else { return nil }
    let seconds = unsafe time.pointee.seconds
    let nanos = unsafe time.pointee.nanos
    guard Limits.timestampSeconds.contains(seconds), (0..<1_000_000_000).contains(nanos) else {
      throw MessageError(
        path: "\(field)",
        what: "time of \(seconds) s and \(nanos) ns; 0001-01-01 to 9999-12-31 is allowed")
    }
    return Instant(microseconds: seconds * 1_000_000 + Int64(nanos) / 1_000)
  }

  /// Converts a duration of up to 10,000 years in either direction, truncating it to microseconds.
  @inline(never)
  static func timeout(
    _ duration: UnsafeMutablePointer<Google__Protobuf__Duration>?, _ field: StaticString
  ) throws(MessageError) -> TimeSpan? {
    guard let duration = unsafe duration else { return nil }
    let seconds = unsafe duration.pointee.seconds
    let nanos = unsafe duration.pointee.nanos
    guard Limits.durationSeconds.contains(seconds),
      (-999_999_999...999_999_999).contains(nanos),
      seconds == 0 || nanos == 0 || (seconds < 0) == (nanos < 0)
    else {
      throw MessageError(
        path: "\(field)",
        what: "span of \(seconds) s and \(nanos) ns; at most 315,576,000,000 s, of one sign")
    }
    return TimeSpan(microseconds: seconds * 1_000_000 + Int64(nanos) / 1_000)
  }

  @inline(never)
  static func mask(
    _ mask: UnsafeMutablePointer<Google__Protobuf__FieldMask>?, _ field: StaticString
  ) throws(MessageError) -> [String] {
    guard let mask = unsafe mask else { return [] }
    return try unsafe texts(mask.pointee.n_paths, mask.pointee.paths, field)
  }

  /// Returns the entries of a map, sorted by the bytes of their keys. If a key is repeated, its
  /// last entry is kept.
  static func labels(
    _ count: Int, _ field: StaticString,
    _ entry: (Int) -> (key: ProtobufCBinaryData?, value: ProtobufCBinaryData?)
  ) throws(MessageError) -> [Label] {
    var labels: [Label] = []
    labels.reserveCapacity(count)
    var last: LabelKey?
    var areSorted = true
    for index in 0..<count {
      let found = unsafe entry(index)
      guard let key = unsafe found.key, let value = unsafe found.value else { continue }
      do {
        labels.append(Label(try unsafe text(key, "key"), try unsafe text(value, "value")))
      } catch {
        throw error.inside(field, at: index)
      }
      guard areSorted else { continue }
      let next = unsafe LabelKey(key, labels.count - 1)
      if let last, !last.isBelow(next) { areSorted = false }
      last = next
    }
    if areSorted { return labels }
    var keys: [LabelKey] = []
    keys.reserveCapacity(labels.count)
    for index in 0..<count {
      let found = unsafe entry(index)
      guard let key = unsafe found.key, unsafe found.value != nil else { continue }
      unsafe keys.append(LabelKey(key, keys.count))
    }
    keys.sort { $0.isBelow($1) || (!$1.isBelow($0) && $0.place < $1.place) }
    var sorted: [Label] = []
    sorted.reserveCapacity(keys.count)
    for (index, key) in keys.enumerated() {
      if index + 1 < keys.count, !key.isBelow(keys[index + 1]) { continue }
      sorted.append(labels[key.place])
    }
    return sorted
  }

  /// A key in the arena. Comparing the bytes there is much faster than comparing Swift strings,
  /// which took most of the time of a batch with labels.
  @safe private struct LabelKey {
    /// The first eight bytes, in which most keys already differ.
    private let head: UInt64
    private let bytes: UnsafeBufferPointer<UInt8>
    let place: Int

    init(_ data: ProtobufCBinaryData, _ index: Int) {
      unsafe bytes = UnsafeBufferPointer(start: data.data, count: data.len)
      self.place = index
      var head: UInt64 = 0
      for index in 0..<8 {
        head = unsafe head << 8 | (index < bytes.count ? UInt64(bytes[index]) : 0)
      }
      self.head = head
    }

    @inline(__always)
    func isBelow(_ other: LabelKey) -> Bool {
      head == other.head ? isLaterBelow(other) : head < other.head
    }

    private func isLaterBelow(_ other: LabelKey) -> Bool {
      let (own, its) = unsafe (bytes.count, other.bytes.count)
      guard own > 8, its > 8 else { return own < its }
      return unsafe bytes[8...].lexicographicallyPrecedes(other.bytes[8...])
    }
  }

  /// The ranges in google/protobuf/timestamp.proto and duration.proto.
  enum Limits {
    static let timestampSeconds: ClosedRange<Int64> = -62_135_596_800...253_402_300_799
    static let durationSeconds: ClosedRange<Int64> = -315_576_000_000...315_576_000_000
  }
}
