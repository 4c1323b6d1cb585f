// Made by tools/generate from proto/google/rpc/status.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

extension Google {
  public struct Status: WireMessage {
    public var code: Int32 = 0
    public var message: String = ""
    public var details: [Google.AnyMessage] = []

    public init(code: Int32 = 0, message: String = "", details: [Google.AnyMessage] = []) {
      self.code = code
      self.message = message
      self.details = details
    }

    public init() {}
  }

}

extension Google.Status: @unsafe ProtobufCBacked {
  typealias Carrier = Google__Rpc__Status
  public static var typeName: String { "google.rpc.Status" }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_google__rpc__status()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.code = unsafe c.pointee.code
    if unsafe c.pointee.message.len > 0 { self.message = try unsafe Reading.text(c.pointee.message, "message") }
    if unsafe c.pointee.n_details > 0 {
      self.details = try unsafe Reading.messages(c.pointee.n_details, c.pointee.details, "details")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe google__rpc__status__init(c)
    unsafe c.pointee.code = code
    if !message.isEmpty {
      unsafe c.pointee.message = Writing.bytes(message)
    }
    if !details.isEmpty {
      unsafe c.pointee.n_details = details.count
      unsafe c.pointee.details = Writing.messages(details)
    }
  }
}
