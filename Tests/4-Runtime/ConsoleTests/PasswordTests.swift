import Masking
import Messages
import Testing
import Units

@testable import Console

@Suite struct PasswordTests {
  private static let schema = Bytes(
    ##"""
    {"properties": {"pin": {"type": "string", "format": "password"}, "next": {"$ref": "#"},
      "hosts": {"items": {"anyOf": [{"properties": {"key": {"writeOnly": true}}}]}}}}
    """##.utf8)
  private let passwords = Passwords(schemas: [schema])

  @Test(arguments: [
    (
      #"{"pin":"1","next":{"pin":"2"},"key":"3"}"#, #"{"pin":"***","next":{"pin":"***"},"key":"3"}"#
    ),
    (#"{"hosts":[{"key":{"a":1},"n":1}]}"#, #"{"hosts":[{"key":"***","n":1}]}"#),
    (#"{"dbPassword":"x","url":"a://u:pass@h"}"#, #"{"dbPassword":"***","url":"a://u:***@h"}"#),
    (#"{"pin":"1","pin":"2"}"#, "***"), (#"{ "n": 1 }"#, #"{ "n": 1 }"#),
  ])
  func hiding(stored: String, shown: String) {
    #expect(String(decoding: passwords.hiding(in: Bytes(stored.utf8)), as: UTF8.self) == shown)
  }

  @Test func defaultsOfPasswordParametersAreHiddenAndSurviveAnEdit() throws {
    let schema = """
      {"properties":{"DB_PASSWORD":{"type":"string","default":"hunter1","x-variable":true},\
      "PIN":{"type":"string","writeOnly":true,"default":"hunter2","x-variable":true}}}
      """
    let job = Job(name: "j", payloadSchema: Bytes(schema.utf8))
    let fields = JobEditor.fields(job)
    let shown = try fields.map(\.initial) + job.shownParameters + [PortableJob(job, []).file()]
    #expect(shown.filter { $0.contains("hunter") } == [])

    var values = FormValues(fields: fields, input: Parameters(), isPosted: true)
    let added = #"{"name":"DAY","type":"string","default":"monday"}"#
    values.input.set("parameters", values["parameters"] + "\n" + added)
    let saved = try JobEditor.read(values.restoringPasswords(), into: job)
    #expect(
      saved.parameters?.all.map(\.text) == ["DB_PASSWORD=hunter1", "PIN=hunter2", "DAY=monday"])
  }

  @Test(
    arguments: [
      (#"{"pin":"***","n":2}"#, #"{"pin":"1","n":2}"#), (#"{"pin":"new"}"#, #"{"pin":"new"}"#),
      (#"{"hosts":[{"n":2,"key":"***"}]}"#, #"{"hosts":[{"n":2,"key":"b"}]}"#),
      (
        #"{"hosts":[{"n":1,"key":"***"},{"n":3,"key":"***"}]}"#,
        #"{"hosts":[{"n":1,"key":"a"},{"n":3,"key":"b"}]}"#
      ),
      (#"{"hosts":[{"n":3,"key":"***"}]}"#, nil), (#"{"pun":"***"}"#, nil),
      (#"{"pin":"***4"}"#, nil),
    ] as [(String, String?)])
  func editKeepsHiddenValuesOrIsRefused(edited: String, saved: String?) {
    let stored = #"{"pin":"1","hosts":[{"n":1,"key":"a"},{"n":2,"key":"b"}]}"#
    let text = HiddenText(stored: stored, shown: passwords.hiding(in: stored))
    #expect((try? text.restoring(edited, field: "payload")) == saved)
  }

  @Test(arguments: [
    ##""$ref":"#/$defs/pin""##, #""anyOf":[{"format":"password"},{"type":"null"}]"#,
    #""writeOnly":true"#,
  ])
  func markedDefaultIsUsedButNeverShown(mark: String) throws {
    let schema = """
      {"$defs":{"pin":{"writeOnly":true}},"required":["pin"],\
      "properties":{"pin":{"type":"string",\(mark),"default":"hunter"}}}
      """
    let job = Job(name: "j", payloadSchema: Bytes(schema.utf8))
    let form = try #require(PayloadFields(schema: job.payloadSchema))
    let shown =
      try (JobEditor.fields(job) + form.fields).map(\.initial) + [PortableJob(job, []).file()]
    #expect(shown.filter { $0.contains("hunter") } == [])
    #expect(form.fields.map(\.isRequired) == [false])
    let payload = try form.payload(
      FormValues(fields: form.fields, input: Parameters(), isPosted: true))
    #expect(String(decoding: payload, as: UTF8.self) == #"{"pin":"hunter"}"#)
  }

  @Test func choiceWithAPasswordsNameKeepsItsDefault() {
    let schema = """
      {"properties":{"USE_TOKEN":{"type":"string","enum":["yes","no"],"default":"yes","x-variable":true}}}
      """
    #expect(
      Job(name: "j", payloadSchema: Bytes(schema.utf8)).shownParameters == ["USE_TOKEN=*yes|no"])
  }

  @Test(arguments: [
    (#""type":"string""#, #""postgres://app:hunter@db""#),
    (#""properties":{"pin":{"writeOnly":true}}"#, #"{"pin":"hunter","n":1}"#),
  ])
  func passwordInsideADefaultIsUsedButNeverShown(keywords: String, value: String) throws {
    let schema = #"{"properties":{"db":{\#(keywords),"default":\#(value)}}}"#
    let form = try #require(PayloadFields(schema: Bytes(schema.utf8)))
    #expect(form.fields.map { $0.initial.contains("hunter") } == [false])
    let values = FormValues(fields: form.fields, input: Parameters(), isPosted: true)
    let payload = try form.payload(values.restoringPasswords())
    #expect(String(decoding: payload, as: UTF8.self) == #"{"db":\#(value)}"#)
  }

  @Test(
    arguments: [
      ("P=*** b P=*** a", nil), ("P=*** b", nil), ("x P=*** a P=*** b", "x P=1 a P=2 b"),
      ("P=*** x y P=*** b", "P=1 x y P=2 b"),
    ] as [(String, String?)])
  func linesThatLookAlikeNeverSwapTheirPasswords(edited: String, saved: String?) {
    let text = HiddenText(stored: "P=1\na\nP=2\nb", shown: "P=***\na\nP=***\nb")
    let restored = try? text.restoring(edited.replacing(" ", with: "\n"), field: "command")
    #expect(restored == saved?.replacing(" ", with: "\n"))
  }

  @Test(arguments: [("a=b", true), ("a=***", false)])
  func commandWithAHiddenValueIsNotOffered(argument: String, isOffered: Bool) {
    #expect(CLICommand("run", "j", argument).html.isEmpty != isOffered)
  }

  @Test func jobFormHidesVariables() throws {
    var job = Job(name: "j")
    job.environment = [Label("A", "1"), Label("DB_PASSWORD", "two words")]
    let field = try #require(JobEditor.fields(job).first { $0.name == "environment" })
    #expect(field.initial == "A=1\nDB_PASSWORD=***")
    #expect(
      try field.hiddenText?.restoring("DB_PASSWORD=***\nB=2", field: "")
        == "DB_PASSWORD=two words\nB=2")
  }

  @Test func runFormHasAPasswordField() {
    let fields = PayloadFields(schema: Self.schema)?.fields ?? []
    #expect(
      fields.filter { if case .password = $0.kind { true } else { false } }.map(\.name) == [
        "payload/pin"
      ])
  }
}
