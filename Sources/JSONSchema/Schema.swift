public import Messages
public import Units

/// A JSON Schema of the draft 2020-12, compiled to check values. docs/guides/jobs.md#payload-schemas lists its keywords.
/// A schema with another keyword that looks like a rule is refused, so that none is silently ignored.
public struct Schema: Sendable {
  /// The root comes first.
  let rules: [Rules]
  /// The first thing in it that release 0.2.0 refuses. The message names it.
  public let firstNewFeature: SchemaError?
  /// Where `$schema` asks for another meaning than the one that is enforced. Release 0.2.0 stored such
  /// schemas, so they still compile.
  public let dialectConflict: SchemaError?

  /// The most schemas inside one, itself included.
  public static let maxSubschemas = 10_000

  public init(parsing bytes: Bytes) throws(SchemaError) {
    let json: JSON
    do throws(JSON.SyntaxError) {
      json = try JSON(parsing: bytes)
    } catch {
      throw SchemaError(pointer: "", message: error.description)
    }
    try self.init(json)
  }

  public init(_ json: JSON) throws(SchemaError) {
    var compiler = Compiler()
    rules = try compiler.compile(json)
    firstNewFeature = compiler.firstNewFeature
    dialectConflict = compiler.dialectConflict
  }

  /// What is wrong with a value, at most `maximum` things; empty if it satisfies the schema.
  public func mismatches(
    of value: JSON, maximum: Int = 10, budget: inout WorkBudget
  ) throws(WorkBudget.Exceeded) -> [Mismatch] {
    var validator = Validator(rules: rules, maximum: max(1, maximum), budget: budget)
    defer { budget = validator.budget }
    _ = try validator.check(value, 0)
    return validator.mismatches
  }
}

/// Why a text is no schema that can be enforced.
public struct SchemaError: Error, Hashable, Sendable {
  /// The place in the schema, as a JSON pointer.
  public var pointer: String
  public var message: String
}

/// A place at which a value does not satisfy its schema.
public struct Mismatch: Hashable, Sendable {
  /// The place in the value, as a JSON pointer. Long names are shortened.
  public var pointer: String
  /// Quotes only the schema, because the value may be a secret.
  public var message: String
}

extension String {
  /// As a token of a JSON pointer (RFC 6901).
  var pointerToken: String {
    var bytes = Bytes()
    for byte in utf8 {
      switch byte {
      case UInt8(ascii: "~"): bytes += "~0".utf8
      case UInt8(ascii: "/"): bytes += "~1".utf8
      default: bytes.append(byte)
      }
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Fit to stand in a message.
  func shortened(to maximum: Int = 80) -> String {
    (utf8.count > maximum ? prefix(bytes: maximum) + "…" : self).withoutNUL
  }
}
