import Messages
import StateMachine
import Testing
import Units

@testable import Services

@Suite struct SchemaDefinitionTests {
  private func refusal(_ text: String) -> String? {
    PayloadSchema(job: "j", source: Bytes(text.utf8)).definitionRefusal(at: "s")?.message
  }

  @Test(arguments: [#"{"discriminator":{}}"#, #"{"pattern":"(?!a)"}"#, #"{"items":[true]}"#])
  func lessCommonFeaturesAreAccepted(_ text: String) {
    #expect(refusal(text) == nil)
  }

  @Test func storedSchemaOfAnotherDialectIsStillEnforced() {
    let text = #"{"$schema":"https://example.com/own","required":["a"]}"#
    #expect(refusal(text)?.hasPrefix("s/$schema: ") == true)
    var budget = PayloadSchema.budget
    let stored = PayloadSchema(job: "j", source: Bytes(text.utf8))
    #expect(
      stored.finalRefusal(of: Payload(bytes: Bytes(#"{"a":1}"#.utf8), contentType: ""), &budget)
        == nil)
    #expect(stored.finalRefusal(of: Payload(bytes: [], contentType: ""), &budget) != nil)
  }
}
