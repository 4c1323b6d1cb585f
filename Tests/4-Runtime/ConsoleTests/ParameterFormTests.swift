import Messages
import Testing
import Units

@testable import Console

@Suite struct ParameterFormTests {
  private static let schema = Bytes(
    """
    {"required":["env"],"properties":{\
    "env":{"type":"string","enum":["a","b"],"pattern":".","x-variable":true},\
    "pin":{"type":"string","writeOnly":true,"default":"hunter","x-variable":true},\
    "note":{"type":"string","default":"x"}}}
    """.utf8)

  /// Posts the rows of `schema` as a browser does, and returns the schema that would be saved.
  private func save(_ typed: [String: String], button: String? = nil) throws -> Bytes {
    let job = Job(name: "j", payloadSchema: Self.schema)
    var values = FormValues(fields: JobEditor.fields(job), input: Parameters(), isPosted: true)
    for (index, line) in values["parameters"].split(separator: "\n").enumerated() {
      for member in try JSON(parsing: String(line)).objectMembers ?? [] {
        values.input.set("parameters[\(index)].\(member.key)", member.value.text)
      }
    }
    for (name, value) in typed { values.input.set("parameters" + name, value) }
    values.input.set(Form.previewName, button)
    ParametersField.gather(&values.input)
    return try JobEditor.read(values.restoringPasswords(), into: job).payloadSchema
  }

  @Test(arguments: [(0, "env"), (1, "pin")])
  func renameChangesNothingElse(row: Int, name: String) throws {
    let wanted = Self.schema.replacing(Bytes(name.utf8), with: Bytes("new".utf8))
    #expect(try save(["[\(row)].name": "new"], button: "parameter new") == wanted)
  }

  @Test func rowsAreAddedAndRemoved() throws {
    let typed = ["[2].name": "n", "[2].type": "integer", "[2].enum": "1\n2", "[2].default": "2"]
    let saved = try save(typed, button: "parameter 0")
    #expect(JobParameters(schema: saved)?.all.map(\.text) == ["pin=hunter", "n:integer=1|*2"])
    #expect(try JSON(parsing: saved)["required"] == nil)
  }

  @Test(arguments: [
    ("[0].name", ""), ("[0].name", "pin"), ("[0].type", "integer"), ("[1].default", "***1"),
  ])
  func invalidRowIsRejected(field: String, text: String) {
    let failure = #expect(throws: Failure.self) { try save([field: text]) }
    #expect(failure?.violations.first?.field == "parameters")
  }

  private func form(_ stored: String) -> PayloadFields? {
    PayloadFields(schema: Self.schema, stored: JobParameters.members(of: Bytes(stored.utf8)))
  }

  @Test func onlyEditedValuesOfAStoredPayloadChange() throws {
    let made = try #require(form(#"{"pin":"hunter2","env":"b"}"#))
    #expect(made.fields.map(\.initial) == ["\"b\"", "***", ""])
    let values = FormTests.posted(shown: made.fields, typed: ["payload/note": "1\n2"])
    #expect(try made.payload(values) == Bytes(#"{"pin":"hunter2","env":"b","note":"1\n2"}"#.utf8))
  }

  @Test(arguments: [#"{"env":"gone"}"#, #"{"note":1}"#, #"{"other":1}"#])
  func payloadThatTheFieldsCannotShowIsEditedAsJSON(stored: String) {
    #expect(form(stored) == nil)
  }
}
