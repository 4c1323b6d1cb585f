public import Messages
public import Units

/// A compiled JSON Schema (draft 2020-12) that validates values. The supported keywords are listed
/// in docs/guides/jobs.md#payload-schemas. Any other keyword that looks like a constraint is
/// rejected, so that no constraint is silently ignored.
public struct Schema: Sendable {
  /// The rules of all subschemas, with the root schema first.
  let rules: [Rules]
  /// The location at which `$schema` calls for a different meaning than the one that is enforced.
  /// Such schemas still compile, because release 0.2.0 stored them.
  public let dialectConflict: SchemaError?
  /// The first `x-variable` that does not define a parameter, although its author would expect that.
  public let misplacedMark: SchemaError?

  /// The maximum number of subschemas in a schema, including the root.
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
    dialectConflict = compiler.dialectConflict
    misplacedMark = compiler.misplacedMark
  }

  /// Validates a value and returns at most `maximum` mismatches. The result is empty if the value
  /// is valid.
  public func mismatches(
    of value: JSON, maximum: Int = 10, budget: inout WorkBudget
  ) throws(WorkBudget.Exceeded) -> [Mismatch] {
    var validator = Validator(rules: rules, maximum: max(1, maximum), budget: budget)
    defer { budget = validator.budget }
    _ = try validator.check(value, 0)
    return validator.mismatches
  }
}

/// The reason why a schema is invalid or cannot be enforced.
public struct SchemaError: Error, Hashable, Sendable {
  /// The location in the schema, as a JSON pointer.
  public var pointer: String
  public var message: String
}

/// A location at which a value violates its schema.
public struct Mismatch: Hashable, Sendable {
  /// The location in the value, as a JSON pointer. Long names are shortened.
  public var pointer: String
  /// A description that quotes only the schema, because the value may be a secret.
  public var message: String
}

extension String {
  /// The string escaped as a JSON pointer token (RFC 6901).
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

  /// Returns the string shortened and without NUL characters, so that it can appear in a message.
  func shortened(to maximum: Int = 80) -> String {
    (utf8.count > maximum ? prefix(bytes: maximum) + "…" : self).withoutNUL
  }
}
