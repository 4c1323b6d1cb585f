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
    encoder.dateEncodingStrategy = .custom { try text(of: $0).encode(to: $1) }
    do { return Bytes(try encoder.encode(value)) } catch {
      throw CarillonError(invalid: "cannot encode the \(name) as JSON: \(error)")
    }
  }

  /// Formats a date with the 0, 6 or 9 decimals that it needs. Foundation stops at milliseconds.
  private static func text(of date: Date) throws -> String {
    let seconds = date.timeIntervalSinceReferenceDate
    guard seconds.isFinite else { throw CarillonError(invalid: "a date must be finite") }
    let whole = Date(timeIntervalSinceReferenceDate: seconds.rounded(.down))
    let rest = date.timeIntervalSince(whole)
    let scale = whole.addingTimeInterval((rest * 1e6).rounded() / 1e6) == date ? 1e6 : 1e9
    let digits = String(Int(scale + min(scale - 1, (rest * scale).rounded()))).dropFirst()
    let fraction = rest == 0 ? "" : ".\(digits)"
    return "\(whole.ISO8601Format().dropLast())\(fraction)Z"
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
