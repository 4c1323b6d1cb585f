import MessageSchema
import Messages
import Units

/// Makes requests of any type from the API's schema, so that new methods and fields are included.
struct RandomRequests {
  var random: SeededGenerator
  /// The texts for the fields of these names. Other text fields get any of them.
  var texts: [String: [String]]

  mutating func pick<Item>(_ items: [Item]) -> Item {
    items[Int(random.below(UInt64(items.count)))]
  }

  mutating func happens(oneIn count: UInt64) -> Bool { random.below(count) == 0 }

  /// Returns one of the texts for a field, which is usually of the right kind.
  mutating func text(_ field: String) -> String {
    let own = texts[field] ?? texts[String(field.dropLast())] ?? []
    return pick(
      own.isEmpty || happens(oneIn: 12) ? texts[pick(texts.keys.sorted()), default: []] + [""] : own
    )
  }

  mutating func body(of name: String) -> Bytes {
    Schema.api[name].map { body(of: $0, depth: 0) } ?? []
  }

  /// A request with many fields is nearly always invalid, so it gets its first field and about two more.
  private mutating func body(of type: MessageType, depth: Int) -> Bytes {
    var bytes = Bytes()
    let fields = type.fields.filter { !$0.options.isOutputOnly }
    for field in fields
    where field.number == 1 || depth < 3 && happens(oneIn: UInt64(max(3, fields.count / 2))) {
      bytes.appendVarint(UInt64(field.number) << 3 | field.kind.wireType)
      switch field.kind.wireType {
      case 0: bytes.appendVarint(1 + random.below(3))
      case 1: bytes += Bytes(repeating: 1, count: 8)
      case 5: bytes += Bytes(repeating: 1, count: 4)
      default:
        let value = value(of: field, in: type, depth: depth)
        bytes.appendVarint(UInt64(value.count))
        bytes += value
      }
    }
    return bytes
  }

  private mutating func value(of field: Field, in type: MessageType, depth: Int) -> Bytes {
    func nested(_ text: String, _ number: UInt8 = 1) -> Bytes {
      [number << 3 | 2, UInt8(text.utf8.count)] + text.utf8
    }
    switch field.kind {
    case .string:
      return Bytes(text(field.name == "name" ? type.shortName.lowercased() : field.name).utf8)
    case .duration: return [8, 60]
    case .timestamp:
      var time: Bytes = [8]
      time.appendVarint(1_800_003_600)
      return time
    case .mask:
      return nested(pick(["queue", "module", "placement", "name", "job", "modules", "units"]))
    case .map: return nested("host") + nested(text("host"), 2)
    case .message:
      return Schema.api.type(of: field).flatMap { depth < 4 ? body(of: $0, depth: depth + 1) : nil }
        ?? []
    default: return Bytes(text("payload").utf8)
    }
  }
}
