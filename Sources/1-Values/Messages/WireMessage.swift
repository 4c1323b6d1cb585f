import MessageSchema
public import Units

/// A message of `proto/` as a Swift value. `init(decoding:)` guarantees that its size is limited,
/// its text is valid UTF-8 and its times are in range, so no other code checks that again.
public protocol WireMessage: Hashable, Sendable {
  /// The full name of the message, such as `carillon.v1.Job`.
  static var typeName: String { get }
  /// The rules that say which of the message's fields each machine version supports.
  static var rules: MessageRules { get }

  init()

  /// Decodes a message, skipping unknown fields.
  ///
  /// - Throws: `MESSAGE_MALFORMED` if the bytes are not a valid message, nest deeper than
  ///   `Codec.depthLimit`, or exceed a size limit. `FIELD_INVALID` with the field's path if a
  ///   string is not UTF-8 or contains a NUL, or if a time is out of range.
  init(decoding bytes: ArraySlice<UInt8>) throws(Failure)
  init(decoding bytes: Bytes) throws(Failure)

  /// Returns the canonical encoding, which orders the fields by number and omits default values.
  func encoded() -> Bytes
}

extension WireMessage {
  /// The rules for a package without machine versions.
  public static var rules: MessageRules { MessageRules(0) }

  /// The message as canonical proto3 JSON. Fields marked `json` are written as JSON, and fields marked
  /// `sealed` are omitted.
  public var json: String {
    let schema: Schema = Self.typeName.hasPrefix("carillon.v1.") ? .api : .all
    guard let type = schema[Self.typeName] else {
      preconditionFailure("proto/ does not declare the message \(Self.typeName)")
    }
    let text = MessageWriter.json(encoded(), as: type, in: schema, style: .canonical)
    return String(decoding: text, as: UTF8.self)
  }
}

/// An enumeration of `proto/`. Values that this build does not know are preserved.
public protocol WireEnum: RawRepresentable, Hashable, Sendable, CaseIterable
where RawValue == Int32 {
  init(rawValue: Int32)
  /// The value's name in the proto, or nil for an unknown value.
  var protoName: String? { get }
}

extension WireEnum {
  /// Finds a value by its name in the proto, such as `PENDING`. Filters and command lines use these
  /// names.
  public init?(protoName: some StringProtocol) {
    guard let found = Self.allCases.first(where: { $0.protoName == String(protoName) }) else {
      return nil
    }
    self = found
  }
}

/// An entry of a `map<string, string>`. A decoded map is sorted by the bytes of its keys and
/// contains each key once. Encoding keeps the given order.
public struct Label: Hashable, Sendable {
  public var key: String
  public var value: String

  public init(_ key: String, _ value: String) {
    self.key = key
    self.value = value
  }
}

/// Stores a large and rarely used field outside the value that it belongs to.
final class Box<Value: Hashable & Sendable>: Hashable, Sendable {
  let value: Value

  init(_ value: Value) { self.value = value }

  static func == (left: Box, right: Box) -> Bool { left.value == right.value }

  func hash(into hasher: inout Hasher) { hasher.combine(value) }
}

/// The namespace of `carillon.internal.v1`, which has the messages between nodes.
public enum Internal {}
/// The namespace of `google.rpc` and the messages that it needs.
public enum Google {}
/// The namespace of `grpc.health.v1`.
public enum Health {}
/// The namespace of `grpc.reflection.v1`, whose messages have the same encoding as those of
/// `v1alpha`.
public enum Reflection {}
