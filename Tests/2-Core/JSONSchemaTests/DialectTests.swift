import JSONSchema
import Testing
import Units

/// Keywords and drafts other than those that are enforced.
@Suite struct DialectTests {
  private func schema(_ text: String) throws(SchemaError) -> Schema {
    try Schema(parsing: Bytes(text.utf8))
  }

  @Test(arguments: [
    "discriminator", "example", "id", "note", "enumNames", "markdownDescription", "$anchor", "xml",
    "ge", "unit", "name", "$vocabulary", "",
  ])
  func unknownKeywordIsANote(_ keyword: String) throws {
    let text = #"{"\#(keyword)":{"propertyName":"kind"},"minimum":1}"#
    #expect(try mismatches(text, "1") == [] && mismatches(text, "0") != [])
  }

  @Test(arguments: [
    ("requierd", "use required"), ("require", "use required"),
    ("min_length", "use minLength"),
    ("MaxItems", "use maxItems"), ("tpye", "use type"), ("ref", "use $ref"),
    ("oneof", "use oneOf"),
    ("aditionalPropertys", nil), ("additionalProperty", nil), ("propertes", "use properties"),
    ("max", "use maximum"), ("unevaluatedPropertis", "use additionalProperties"),
  ])
  func misspeltKeywordIsRefused(_ keyword: String, _ remedy: String?) {
    let error = #expect(throws: SchemaError.self) { try schema(#"{"\#(keyword)":1}"#) }
    #expect(error?.message.contains(remedy ?? "use additionalProperties") == true)
  }

  @Test func memberOutsideOfPropertiesIsRefused() {
    let error = #expect(throws: SchemaError.self) { try schema(#"{"vm":{"type":"string"}}"#) }
    #expect(error?.message.contains("move it into 'properties'") == true)
  }

  @Test(arguments: [
    ("http://json-schema.org/draft-07/schema#", #""maxItems":1"#, "/maxItems"),
    ("http://json-schema.org/draft-07/schema#", #""description":"d""#, nil),
    ("https://json-schema.org/draft/2020-12/schema", #""maxItems":1"#, nil),
    ("https://example.com/no-validation.json", #""maxItems":1"#, "/$schema"),
  ])
  func otherMeaningIsReported(_ uri: String, _ sibling: String, _ pointer: String?) throws {
    let text =
      ##"{\##(sibling),"$ref":"#/definitions/a","definitions":{"a":true},"$schema":"\##(uri)"}"##
    #expect(try schema(text).dialectConflict?.pointer == pointer)
  }
}
