import Messages
import Testing
import Units

@testable import Console

@Suite struct FormTests {
  /// What comes back from a form that was shown with `shown`, when the record has become `stored`.
  static func posted(shown: [Field], typed: [String: String?], stored: [Field]? = nil) -> FormValues
  {
    var input = Parameters()
    for field in shown {
      input.set(FormValues.fingerprintName(field.name), FormValues.fingerprint(field.initial))
      input.set(field.name, typed[field.name] ?? field.initial)
    }
    return FormValues(fields: stored ?? shown, input: input, isPosted: true)
  }

  static func fields(_ values: String...) -> [Field] {
    zip(["a", "b", "c"], values).map { Field($0, $0, .text, $1) }
  }

  @Test func anEditLeavesWhatSomebodyElseChanged() {
    let stored = FormTests.fields("1", "theirs", "theirs")
    let values = FormTests.posted(
      shown: FormTests.fields("1", "2", "3"), typed: ["a": "mine", "c": "mine"], stored: stored)
    #expect(values.changed == ["a", "c"])
    #expect(["a", "b", "c"].map { values[$0] } == ["mine", "theirs", "mine"])
    #expect(stored.map(values.conflicts) == [false, false, true])
  }

  @Test func aBoxThatWasUntickedIsAChange() {
    let values = FormTests.posted(shown: [Field("a", "A", .checkbox, "true")], typed: ["a": nil])
    #expect(values.changed == ["a"] && !values.flag("a"))
  }

  @Test func aMomentIsInTheViewersZone() throws {
    var input = Parameters()
    input.set("at", "2027-03-28T06:00")
    input.set("at.offset", "120")
    let values = FormValues(fields: [], input: input, isPosted: true)
    #expect(try values.moment("at")?.stamp == "2027-03-28T04:00:00Z")
  }

  @Test(arguments: ["-1", "4294967296", "1.5", "three"])
  func aWrongNumberNamesItsField(_ text: String) {
    let values = FormTests.posted(shown: FormTests.fields(""), typed: ["a": text])
    let failure = #expect(throws: Failure.self) { try values.number("a") as UInt32? }
    #expect(failure?.violations.first?.field == "a")
  }

  @Test(arguments: [
    ("timeouts.attempt", "job.timeouts.attempt", true), ("labels", "job.labels[2]", true),
    ("payload/a", "payload/a/0", true), ("payload/a", "payload/ab", false),
    ("payload", "job.payload_schema", false), ("name", "name", true),
  ])
  func aViolationFindsItsField(_ name: String, _ path: String, _ isCovered: Bool) {
    #expect(Field(name, "").covers(path) == isCovered)
  }

  @Test(
    arguments: [
      ("0.5", 500), (".25", 250), ("2", 2_000), ("2.0", 2_000), ("0.001", 1), ("0", nil),
      ("0.0005", nil),
      ("1,5", nil), ("-1", nil), (".", nil), ("1.2.3", nil), ("101", nil), ("99999999999", nil),
    ] as [(String, UInt32?)])
  func aDecimalIsReadInThousandths(_ text: String, _ expected: UInt32?) {
    let values = FormTests.posted(shown: FormTests.fields(""), typed: ["a": text])
    #expect((try? values.thousandths("a", in: 1...100_000)) == expected)
  }

  @Test func theEquivalentCommandHasDecimalsToo() {
    let typed: [String: String?] = [
      "resources.cpu_permille": "0.5", "retry.multiplier_permille": "1.5",
    ]
    let values = FormTests.posted(shown: JobEditor.fields(Job()), typed: typed)
    let command = JobEditor.command(CLICommand("job update", "a"), values).text
    #expect(command.contains("--cpu 0.5") && command.contains("--retry-multiplier 1.5"))
  }

  @Test func thousandthsAreShownAsADecimal() {
    let numbers: [UInt32] = [0, 1, 500, 2_000, 1_250]
    #expect(numbers.map(FormValues.text(ofThousandths:)) == ["", "0.001", "0.5", "2.0", "1.25"])
  }

  static let schema = ##"""
    {"required": ["a/b"],
     "$defs": {"size": {"type": "integer", "default": 4}, "x": {"$ref": "#/$defs/x"}},
     "properties": {"a/b": {"type": "string"}, "size": {"$ref": "#/$defs/size"},
       "on": {"type": "boolean"}, "kind": {"enum": ["1", 1]}, "circle": {"$ref": "#/$defs/x"}}}
    """##

  @Test func aSchemasFieldsMakeThePayload() throws {
    let made = try #require(PayloadFields(schema: Bytes(FormTests.schema.utf8)))
    #expect(made.fields.map(\.isRequired) == [true, false, false, false, false])
    let typed: [String: String?] = [
      "payload/a~1b": "\"7", "payload/kind": "\"1\"", "payload/circle": "[]",
    ]
    let payload = try made.payload(FormTests.posted(shown: made.fields, typed: typed))
    #expect(
      String(decoding: payload, as: UTF8.self) == #"{"a/b":"\"7","size":4,"kind":"1","circle":[]}"#)
    let wrong = FormTests.posted(shown: made.fields, typed: ["payload/size": "1,\"on\":true"])
    #expect(
      #expect(throws: Failure.self) { try made.payload(wrong) }?.violations.first?.field
        == "payload/size")
  }

  @Test func aLongListThatManyPropertiesReferToMakesNoForm() {
    let properties = (0..<100).map { ##""p\##($0)": {"$ref": "#/$defs/list"}"## }.joined(
      separator: ",")
    let schema =
      #"{"properties": {\#(properties)}, "$defs": {"list": {"enum": \#(Array(0..<2_000))}}}"#
    #expect(PayloadFields(schema: Bytes(schema.utf8)) == nil)
  }

  @Test(arguments: ["key", "a=b", #""a": "b"#], ["a b", "a=b", "a\r\nb=c", " a", #""a\n""#, "\""])
  func everyLabelComesBackAsItIs(_ key: String, _ value: String) throws {
    let labels = [Label(key, value)]
    let values = FormTests.posted(shown: FormTests.fields(FormValues.text(of: labels)), typed: [:])
    #expect(try values.labels("a") == labels)
  }

  @Test func jobFormShowsLineBreaksButNoPasswords() throws {
    var job = Job(name: "a")
    job.environment = [Label("DB_PASSWORD", "hunter\n2"), Label("TEXT", "a\nb")]
    job.masking.orEmpty.rules = ["a\r\nb\\\nc\\\\\n"]
    let fields = JobEditor.fields(job)
    #expect(fields.first { $0.name == "masking.rules" }?.initial == #"a\r\nb\nc\\\n"#)
    let hidden = try #require(fields.first { $0.name == "environment" }?.hiddenText)
    #expect(hidden.shown == "DB_PASSWORD=***\n" + #""TEXT": "a\nb""#)
    let saved = try hidden.restoring(hidden.shown + "\nA=b", field: "")
    #expect(try FormValues.labels(in: saved, field: "") == job.environment + [Label("A", "b")])
  }

  @Test(arguments: ["", "true", #"{"type": "array"}"#, #"{"properties": {}}"#])
  func otherSchemasGetOneFieldForJSON(_ schema: String) {
    #expect(PayloadFields(schema: Bytes(schema.utf8)) == nil)
  }
}
