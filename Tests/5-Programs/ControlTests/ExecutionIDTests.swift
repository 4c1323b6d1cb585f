import Testing

@testable import Control

/// How the text that selects an execution is read: as a job's name, an id, or the end of an id.
@Suite struct ExecutionIDTests {
  struct Case: CustomTestStringConvertible, Sendable {
    var text: String
    var name: String?
    var id: String?
    var end: String?
    var testDescription: String { text }
  }

  @Test(arguments: [
    // These texts can be a name and also an id or the end of one. The name is tried first.
    Case(text: "exportreports", name: "exportreports", id: "EXP0RTREP0RTS"),
    Case(text: "240001", name: "240001", end: "240001"),
    Case(text: "sync-inventory", name: "sync-inventory"),
    // Small letters are the end of an id only after `…`, so that a misspelled name matches no
    // execution.
    Case(text: "d80001", name: "d80001"),
    Case(text: "0000000D80001", id: "0000000D80001"),
    Case(text: "D80001", name: "D80001", end: "D80001"),
    Case(text: "…240001", end: "240001"), Case(text: "...d80001", end: "D80001"),
    Case(text: "…0000000080001", id: "0000000080001"), Case(text: "D8", name: "D8"), Case(text: ""),
    Case(text: "…"), Case(text: "syncInventory", name: "syncInventory"), Case(text: "!"),
  ])
  func jobNameIsTriedBeforeAnID(_ expected: Case) {
    let reading = ExecutionID.Reading(expected.text)
    #expect(reading.name == expected.name)
    #expect(reading.id == expected.id)
    #expect(reading.end == expected.end)
  }
}
