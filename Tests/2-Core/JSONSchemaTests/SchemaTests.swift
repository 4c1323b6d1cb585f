import JSONSchema
import Messages
import Testing
import Units

func mismatches(_ schema: String, _ value: String, units: Int = 10_000_000) throws -> [String] {
  var budget = WorkBudget(units: units)
  return try Schema(parsing: Bytes(schema.utf8))
    .mismatches(of: JSON(parsing: value), budget: &budget).map { "\($0.pointer) \($0.message)" }
}

@Suite struct SchemaTests {
  /// A schema, values that satisfy it, and values that do not.
  static let table: [(String, [String], [String])] = [
    ("true", ["null", "{}"], []),
    ("false", [], ["null", "{}"]),
    (
      #"{"type":"integer"}"#, ["1", "1.0", "-0.0", "1e400", "1.5e1"],
      ["1.5", "1e-1", "\"1\"", "true"]
    ),
    (#"{"type":["null","array"]}"#, ["null", "[]"], ["0", "{}"]),
    (#"{"const":{"a":[1,null],"b":0}}"#, [#"{"b":-0,"a":[10e-1,null]}"#], [#"{"a":[1,null]}"#]),
    (
      #"{"enum":[1,"\u00e9",false]}"#, ["1.00", #""\u00e9""#],
      ["true", "0", #""e\u0301""#, "\"1\""]
    ),
    (
      #"{"maximum":9007199254740992}"#, ["9007199254740992", "-1e99", "\"x\""], ["9007199254740993"]
    ),
    (#"{"exclusiveMinimum":0}"#, ["1e-999999999999999999999"], ["0", "-0", "-1e-9"]),
    (#"{"minimum":-1.5,"exclusiveMaximum":10}"#, ["-1.5", "0", "9.99"], ["-1.51", "1e1", "100"]),
    (#"{"multipleOf":0.1}"#, ["0.3", "0", "-7", "1e308"], ["0.35", "1e-2"]),
    (#"{"multipleOf":1024}"#, ["1e10", "2048"], ["1e9", "512"]),
    (#"{"multipleOf":30}"#, ["9e999999999", "60"], ["1e999999999", "3"]),
    (#"{"minLength":2,"maxLength":2.0}"#, [#""e\u0301""#, #""🔔a""#, "1"], [#""🔔""#, #""abc""#]),
    (
      #"{"prefixItems":[{"type":"string"}],"items":{"type":"null"}}"#, ["[]", #"["a",null]"#],
      ["[null]", #"["a","b"]"#]
    ),
    (#"{"contains":{"const":1}}"#, ["[0,1]", "{}"], ["[]", "[0]"]),
    (#"{"contains":{"const":1},"minContains":0,"maxContains":1}"#, ["[]", "[1]"], ["[1,0,1]"]),
    (#"{"minItems":1,"maxItems":2}"#, ["[0]", "[0,0]"], ["[]", "[0,0,0]"]),
    (
      #"{"uniqueItems":true}"#, [#"[0,false,"",null,[],{},[[]]]"#, #"[["a","b"],["ab"]]"#],
      ["[1,1.0]", #"[{"a":1,"b":2},{"b":2,"a":1}]"#]
    ),
    (
      #"{"properties":{"a":{"minimum":1}},"patternProperties":{"^a":{"maximum":2}},"#
        + #""additionalProperties":{"type":"null"}}"#,
      [#"{"a":1,"ab":0,"c":null}"#], [#"{"a":0}"#, #"{"a":3}"#, #"{"c":1}"#]
    ),
    (#"{"propertyNames":{"maxLength":1}}"#, [#"{"a":1}"#], [#"{"ab":1}"#]),
    (#"{"required":["\u00e9"]}"#, [#"{"\u00e9":null}"#, "[]"], ["{}", #"{"e\u0301":1}"#]),
    (#"{"dependentRequired":{"a":["b"]}}"#, [#"{"b":1}"#, #"{"a":1,"b":1}"#], [#"{"a":1}"#]),
    (#"{"dependentSchemas":{"a":{"maxProperties":1}}}"#, [#"{"b":1,"c":1}"#], [#"{"a":1,"b":1}"#]),
    (#"{"minProperties":1}"#, [#"{"a":1}"#], ["{}"]),
    (#"{"allOf":[{"minimum":1},{"maximum":2}]}"#, ["1"], ["0", "3"]),
    (#"{"anyOf":[{"minimum":3},{"maximum":1}]}"#, ["0", "4"], ["2"]),
    (#"{"oneOf":[{"multipleOf":2},{"multipleOf":3}]}"#, ["2", "3"], ["5", "6"]),
    (#"{"not":{"type":"null"}}"#, ["0"], ["null"]),
    (#"{"if":{"minimum":0},"then":{"const":1},"else":{"const":-1}}"#, ["1", "-1"], ["2", "-2"]),
    (##"{"type":"array","items":{"$ref":"#"}}"##, ["[[[]],[]]"], ["[[[0]]]"]),
    (
      ##"{"$ref":"#/$defs/a~1b%20~0","maximum":2,"$defs":{"a/b ~":{"minimum":1}}}"##, ["1"],
      ["0", "3"]
    ),
    (
      #"{"items":[{"type":"string"}],"additionalItems":{"type":"null"}}"#, ["[]", #"["a",null]"#],
      ["[null]", #"["a","b"]"#]
    ),
    (#"{"prefixItems":[],"items":false}"#, ["[]"], ["[0]"]),
    (
      #"{"dependencies":{"a":["b"],"c":{"maxProperties":1}},"dependentSchemas":{}}"#,
      [#"{"a":1,"b":1}"#, #"{"c":1}"#], [#"{"a":1}"#, #"{"c":1,"d":1}"#]
    ),
    (#"{"title":"t","format":"email","default":1,"examples":[],"x-ui":{"any":1}}"#, ["\"no\""], []),
  ]

  @Test func keywordsAcceptAndRefuse() throws {
    for (schema, valid, invalid) in SchemaTests.table {
      for value in valid { #expect(try mismatches(schema, value) == [], "\(schema) \(value)") }
      for value in invalid { #expect(try mismatches(schema, value) != [], "\(schema) \(value)") }
    }
  }

  @Test func mismatchesNameEachPlaceAndNoValue() throws {
    let schema = """
      {"required":["vm"],"additionalProperties":false,"properties":{"vm":true,
       "key":{"pattern":"^k-"},"a/b":{"items":{"type":"integer"}},
       "owner":{"anyOf":[{"type":"null"},{"type":"object","required":["name"]}]}}}
      """
    let found = try mismatches(schema, #"{"key":"hunter2","a/b":[1,2.5],"owner":{},"mv":0}"#)
    #expect(
      found == [
        "/key must match the pattern ^k-", "/a~1b/1 must be an integer, not a fraction",
        "/owner/name is required",
        "/mv is not allowed (the allowed properties are vm, key, a/b, owner)",
        "/vm is required",
      ])
    let many = "[" + Array(repeating: "0", count: 1_000).joined(separator: ",") + "]"
    #expect(try mismatches(#"{"items":false}"#, many).count == 10)
  }

  @Test(arguments: [
    (#"{"properties":{"a":{"requierd":["b"]}}}"#, "/properties/a/requierd"),
    (#"{"allOf":[{"unevaluatedProperties":false}]}"#, "/allOf/0/unevaluatedProperties"),
    (#"{"$defs":{"unused":{"nullable":true}}}"#, "/$defs/unused/nullable"),
    (#"{"$ref":"other.json"}"#, "/$ref"), (##"{"items":{"$ref":"#/$defs/none"}}"##, "/items/$ref"),
    (##"{"$ref":"#/default","default":{}}"##, "/$ref"), (##"{"$ref":"#"}"##, ""),
    (##"{"$defs":{"a":{"not":{"$ref":"#/$defs/a"}}}}"##, "/$defs/a/not"),
    (#"{"then":false}"#, "/then"), (#"{"items":[true],"prefixItems":[true]}"#, "/items"),
    (#"{"items":true,"additionalItems":false}"#, "/additionalItems"),
    (#"{"type":"text"}"#, "/type"),
    (#"{"required":true}"#, "/required"), (#"{"minLength":-1}"#, "/minLength"),
    (#"{"exclusiveMinimum":true}"#, "/exclusiveMinimum"), (#"{"multipleOf":0}"#, "/multipleOf"),
    (#"{"patternProperties":{"(":true}}"#, "/patternProperties/("),
    (#"{"not":{"$id":"a"}}"#, "/not/$id"),
    (#"{"anyOf":[]}"#, "/anyOf"), ("[]", ""), (#"{"type":"null","type":"array"}"#, ""),
  ])
  func whatWouldNotBeEnforcedIsRefusedWithItsPlace(schema: String, pointer: String) {
    let error = #expect(throws: SchemaError.self) { try Schema(parsing: Bytes(schema.utf8)) }
    #expect(error?.pointer == pointer)
  }

  /// Each definition refers `fanOut` times to the next.
  private static func chain(_ length: Int, fanOut: Int) -> String {
    let definitions = (0..<length).map { number in
      let reference = ##"{"$ref":"#/$defs/d\##(number + 1)"}"##
      let references = Array(repeating: reference, count: fanOut).joined(separator: ",")
      return #""d\#(number)":{"allOf":[\#(references)]}"#
    }
    let all = definitions.joined(separator: ",")
    return ##"{"$ref":"#/$defs/d0","$defs":{\##(all),"d\##(length)":true}}"##
  }

  @Test func workAndDepthAndSizeAreBounded() throws {
    #expect(throws: WorkBudget.Exceeded.work) {
      try mismatches(SchemaTests.chain(60, fanOut: 2), "0", units: 100_000)
    }
    #expect(throws: WorkBudget.Exceeded.depth) {
      try mismatches(SchemaTests.chain(3_000, fanOut: 1), "0")
    }
    #expect(throws: SchemaError.self) { try mismatches(SchemaTests.chain(5_000, fanOut: 1), "0") }
    let deepest = String(repeating: "[", count: 64) + String(repeating: "]", count: 64)
    let tree = ##"{"anyOf":[{"type":"null"},{"type":"array","items":{"$ref":"#"}}]}"##
    #expect(try mismatches(tree, deepest) == [])
  }
}
