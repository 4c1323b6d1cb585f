import MessageSchema
import Synchronization
import Testing

@Suite struct LazySchemaTests {
  @Test func onlyElementsThatAreReadAreComputedAndOnlyOnce() {
    let computed = Mutex<[Int]>([])
    let table = LazyTable<Int>(count: 5) { index in
      computed.withLock { $0.append(index) }
      return index * 10
    }
    let read = [table[3], table[1], table[3]]
    let indexes = computed.withLock { $0 }
    #expect(read == [30, 10, 30])
    #expect(indexes == [3, 1])
  }

  /// An unsupported declaration would otherwise stop a program only when the message is first used.
  @Test func everyDeclarationCanBeRead() {
    for message in Schema.api.messages { #expect(Schema.api[message.name] === message) }
    for type in Schema.api.enums { #expect(!type.values.isEmpty) }
  }
}
