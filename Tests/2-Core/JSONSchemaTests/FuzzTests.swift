import JSONSchema
import Messages
import Testing
import Units

/// Random schemas, also wrong ones, with random values.
@Suite struct FuzzTests {
  private struct Maker {
    var random: SeededGenerator

    mutating func pick<Item>(_ items: [Item]) -> Item {
      items[Int(random.below(UInt64(items.count)))]
    }

    mutating func number() -> JSON {
      .number(pick(["0", "1", "2", "-1", "1.0", "0.5", "3e0", "1e99"]))
    }

    mutating func members(_ make: (inout Maker) -> JSON) -> JSON {
      var members: [JSON.Member] = []
      for key in ["a", "b", "ab"] where random.below(2) == 0 {
        members.append(JSON.Member(key, make(&self)))
      }
      return .object(members)
    }

    mutating func list(_ make: (inout Maker) -> JSON) -> JSON {
      .array((0..<random.below(4)).map { _ in make(&self) })
    }

    mutating func value(_ depth: Int) -> JSON {
      switch random.below(depth == 0 ? 3 : 6) {
      case 0: pick([.null, .bool(true), .bool(false)])
      case 1: number()
      case 2: .string(pick(["", "a", "ab", "é"]))
      case 3: list { $0.value(depth - 1) }
      default: members { $0.value(depth - 1) }
      }
    }

    mutating func schema(_ depth: Int) -> JSON {
      if depth == 0 { return .bool(random.below(4) > 0) }
      var members: [JSON.Member] = []
      for _ in 0...random.below(2) {
        var member = keyword(depth - 1)
        if random.below(40) == 0 { member.value = value(2) }
        if !members.contains(where: { $0.key == member.key }) { members.append(member) }
      }
      return .object(members)
    }

    private mutating func keyword(_ depth: Int) -> JSON.Member {
      switch random.below(9) {
      case 0: .init("type", .string(pick(["integer", "object", "array", "string"])))
      case 1:
        .init(pick(["minimum", "multipleOf", "maxLength", "minItems", "maxProperties"]), number())
      case 2: .init("const", value(1))
      case 3: .init("required", .array([.string(pick(["a", "b"]))]))
      case 4: .init("$ref", .string(pick(["#", "#/items", "#/properties/a", "#/allOf/0"])))
      case 5: .init(pick(["allOf", "anyOf", "oneOf", "prefixItems"]), list { $0.schema(depth) })
      case 6:
        .init(
          pick(["properties", "patternProperties", "dependentSchemas"]),
          members { $0.schema(depth) })
      default:
        .init(
          pick(["items", "not", "contains", "additionalProperties", "propertyNames", "if", "then"]),
          schema(depth))
      }
    }
  }

  /// `schema` under `not`, with its references moved along.
  private func negated(_ schema: JSON) throws -> Schema {
    let moved = schema.encoded.split(separator: "\"#", omittingEmptySubsequences: false)
      .joined(separator: "\"#/not")
    return try Schema(parsing: Bytes(#"{"not":\#(moved)}"#.utf8))
  }

  /// Under `not` a schema is checked without messages and ends at the first mismatch. Both ways must
  /// agree.
  @Test func valueSatisfiesEitherASchemaOrItsNegation() throws {
    var maker = Maker(random: SeededGenerator(seed: 20))
    var (valid, invalid) = (0, 0)
    for _ in 0..<2_000 {
      let json = maker.schema(3)
      guard let schema = try? Schema(json) else { continue }
      let opposite = try negated(json)
      for _ in 0..<8 {
        let value = maker.value(2)
        var budget = WorkBudget(units: 1_000_000)
        let isValid = try schema.mismatches(of: value, budget: &budget).isEmpty
        let isInvalid = try opposite.mismatches(of: value, budget: &budget).isEmpty
        #expect(isValid != isInvalid, "\(json.encoded) \(value.encoded)")
        if isValid { valid += 1 } else { invalid += 1 }
      }
    }
    #expect(valid > 1_000 && invalid > 1_000)
  }
}
