internal import CProtobufC
internal import CWireMessages
public import Units

/// A message that protobuf-c encodes and decodes. Its code is generated, and only the codec uses
/// it.
protocol ProtobufCBacked: WireMessage {
  associatedtype Carrier
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> { get }
  /// Whether a message of this type may contain one of its own type, at any depth.
  static var mayNest: Bool { get }
  /// Sets the fields of an empty message. This is not an initializer, because an initializer would
  /// copy the whole value when it returns.
  mutating func read(_ carrier: UnsafePointer<Carrier>) throws(MessageError)
  /// Fills `carrier`. All memory that it points to is allocated in the arena.
  func fill(_ carrier: UnsafeMutablePointer<Carrier>)
}

extension ProtobufCBacked {
  static var mayNest: Bool { false }
}

/// An error in a message's bytes, with its position.
struct MessageError: Error {
  /// The path of the field within the message, using the proto's names, such as
  /// `enqueues[3].labels`.
  var path: String
  var what: String
  var reason: Reason = .fieldInvalid

  @inline(never)
  func inside(_ field: StaticString, at index: Int? = nil) -> MessageError {
    let head = index.map { "\(field)[\($0)]" } ?? "\(field)"
    return MessageError(path: path.isEmpty ? head : "\(head).\(path)", what: what, reason: reason)
  }

  @inline(never)
  func failure(in type: String) -> Failure {
    switch reason {
    case .fieldInvalid: .field(path, .fieldInvalid, what)
    default:
      Failure(
        .invalidArgument, reason, "\(type)\(path.isEmpty ? "" : ", field \(path)"): \(what)")
    }
  }
}

/// Converts between bytes and values, using protobuf-c's structs in the current thread's arena.
///
/// Code that does not depend on the message type is neither generic nor inlined, here and in
/// `Reading` and `Writing`. Otherwise the compiler would optimize a separate copy for each of 400
/// types.
public enum Codec {
  /// The maximum nesting depth of messages, including the outermost one.
  public static let depthLimit = 100
  /// The maximum size of a message. Transports have lower limits of their own.
  public static let sizeLimit = ByteCount.mebibytes(64)
  /// The arena memory that an empty message may use for its unpacked structs.
  static let arenaBaseSize = 16 << 20
  /// The additional arena memory for each byte of a message. Two bytes on the wire can become a
  /// struct of hundreds of bytes.
  static let arenaPerByte = 16
  /// The maximum number of wire bytes for each byte of the filled structs. A negative `int32` takes
  /// four bytes in a struct, but ten on the wire, after a tag of up to five.
  static let maxPackedPerByte = 4

  @inline(__always)
  static func decode<Message: ProtobufCBacked>(
    _ bytes: ArraySlice<UInt8>, into message: inout Message
  ) throws(Failure) {
    do {
      let carrier = try unsafe unpacked(bytes, Message.descriptor, mayNest: Message.mayNest)
      defer { carillon_arena_end() }
      try unsafe message.read(carrier.assumingMemoryBound(to: Message.Carrier.self))
    } catch {
      throw error.failure(in: Message.typeName)
    }
  }

  /// Opens the arena and unpacks the message into it. The caller must end the arena, unless this
  /// function throws. The result does not point into `bytes`, because protobuf-c copies the data.
  @inline(never)
  private static func unpacked(
    _ bytes: ArraySlice<UInt8>, _ descriptor: UnsafePointer<ProtobufCMessageDescriptor>,
    mayNest: Bool
  ) throws(MessageError) -> UnsafeRawPointer {
    guard UInt64(bytes.count) <= sizeLimit.rawValue else {
      throw MessageError(
        path: "", what: "\(bytes.count) bytes, at most \(sizeLimit.rawValue) are allowed",
        reason: .messageMalformed)
    }
    return try unsafe bytes.withUnsafeBufferPointer { (buffer) throws(MessageError) in
      // protobuf-c does not limit its recursion.
      if mayNest { try unsafe MessageScanner.check(buffer, descriptor) }
      carillon_arena_begin(arenaBaseSize + arenaPerByte * buffer.count)
      if let message = unsafe protobuf_c_message_unpack(
        descriptor, carillon_arena_allocator(), buffer.count, buffer.baseAddress)
      {
        return UnsafeRawPointer(message)
      }
      defer { carillon_arena_end() }
      try unsafe MessageScanner.check(buffer, descriptor)
      let what =
        carillon_arena_is_over_budget() != 0
        ? "\(buffer.count) bytes hold too many small messages: send fewer at once"
        : "no valid protobuf"
      throw MessageError(path: "", what: what, reason: .messageMalformed)
    }
  }

  @inline(__always)
  static func encoded<Message: ProtobufCBacked>(_ message: Message) -> Bytes {
    carillon_arena_begin(Int.max)
    defer { carillon_arena_end() }
    return unsafe packed(Writing.message(message))
  }

  @inline(never)
  private static func packed(_ carrier: UnsafeRawPointer) -> Bytes {
    let base = unsafe carrier.assumingMemoryBound(to: ProtobufCMessage.self)
    // Computing the size visits every field a second time, so a small message is packed into a
    // spare buffer and then copied.
    let filled = Int.max - carillon_arena_left()
    if filled <= 4_096 {
      let buffer: UnsafeMutablePointer<UInt8> = unsafe Writing.allocate(maxPackedPerByte * filled)
      let size = unsafe protobuf_c_message_pack(base, buffer)
      return unsafe Bytes(UnsafeRawBufferPointer(start: buffer, count: size))
    }
    let size = unsafe protobuf_c_message_get_packed_size(base)
    guard size > 0 else { return [] }
    return unsafe Bytes(unsafeUninitializedCapacity: size) { buffer, count in
      count = unsafe protobuf_c_message_pack(base, buffer.baseAddress)
    }
  }
}
