/// Any JSON value.
enum Value: Codable {
  case null
  case text(String)
  case other(any Encodable & Sendable)

  init(from decoder: any Decoder) throws {
    let container = try decoder.singleValueContainer()
    let types: [any (Codable & Sendable).Type] = [
      Bool.self, Int64.self, UInt64.self, Double.self, String.self, [Value].self,
      [String: Value].self,
    ]
    for type in types {
      guard let value = try? container.decode(type) else { continue }
      self = .other(value)
      return
    }
    self = .null
  }

  func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    switch self {
    case .null: try container.encodeNil()
    case .text(let text): try container.encode(text)
    case .other(let value): try container.encode(value)
    }
  }
}
