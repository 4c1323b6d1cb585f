import FoundationEssentials
public import Messages
import Units

/// Converts between `Codable` values and the JSON of payloads and results. Dates use RFC 3339.
enum JSONCoding {
  static func encode(_ value: (any Encodable)?, as name: String) throws -> Bytes {
    guard let value else { return [] }
    let encoder = JSONEncoder()
    // A request that is repeated with the same idempotency key must have the same bytes.
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    encoder.dateEncodingStrategy = .iso8601
    do { return Bytes(try encoder.encode(value)) } catch {
      throw CarillonError(invalid: "cannot encode the \(name) as JSON: \(error)")
    }
  }

  /// Decodes a value. Empty input is treated as `{}`.
  static func decode<Value: Decodable>(_ bytes: Bytes, as name: String) throws -> Value {
    let decoder = JSONDecoder()
    decoder.dateDecodingStrategy = .iso8601
    do {
      return try decoder.decode(Value.self, from: Data(bytes.isEmpty ? Bytes("{}".utf8) : bytes))
    } catch {
      throw CarillonError(invalid: "cannot decode the \(name) as \(Value.self): \(error)")
    }
  }
}

extension Execution {
  /// Decodes the execution's result.
  ///
  /// - Throws: `CarillonError` with the execution's error if the execution has not completed.
  public func result<Value: Decodable>(as type: Value.Type) throws -> Value {
    guard state == .completed else {
      let text = "execution \(id) is \(state.protoName ?? "not completed")"
      throw CarillonError(
        Failure(
          code: .failedPrecondition, message: error.isEmpty ? text : "\(text): \(error)",
          details: nil))
    }
    return try JSONCoding.decode(result, as: "result")
  }
}

extension ChildResult {
  /// Decodes the result of the step or child execution.
  public func result<Value: Decodable>(as type: Value.Type) throws -> Value {
    try JSONCoding.decode(result, as: "result")
  }
}

extension Event {
  /// Decodes the event's payload.
  public func payload<Value: Decodable>(as type: Value.Type) throws -> Value {
    try JSONCoding.decode(payload, as: "payload")
  }
}
