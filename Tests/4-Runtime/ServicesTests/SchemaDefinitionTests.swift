import Messages
import StateMachine
import Testing
import Units

@testable import Services

@Suite struct SchemaDefinitionTests {
  private func refusal(_ text: String, at version: MachineVersion) -> String? {
    PayloadSchema(job: "j", source: Bytes(text.utf8)).definitionRefusal(
      at: "s", version: version.rawValue)?.message
  }

  /// A leader of release 0.2.0 would reject every payload of such a job.
  @Test(arguments: [#"{"discriminator":{}}"#, #"{"pattern":"(?!a)"}"#, #"{"items":[true]}"#])
  func newFeaturesWaitForTheEndOfAnUpgrade(_ text: String) {
    #expect(refusal(text, at: .v6)?.contains("requires release 0.3.0 or later") == true)
    #expect(refusal(text, at: .v9) == nil)
  }

  @Test func storedSchemaOfAnotherDialectIsStillEnforced() {
    let text = #"{"$schema":"https://example.com/own","required":["a"]}"#
    #expect(refusal(text, at: .v9)?.hasPrefix("s/$schema: ") == true)
    var budget = PayloadSchema.budget
    let stored = PayloadSchema(job: "j", source: Bytes(text.utf8))
    #expect(
      stored.finalRefusal(of: Payload(bytes: Bytes(#"{"a":1}"#.utf8), contentType: ""), &budget)
        == nil)
    #expect(stored.finalRefusal(of: Payload(bytes: [], contentType: ""), &budget) != nil)
  }
}
