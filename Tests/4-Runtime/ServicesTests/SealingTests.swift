import Testing
import Units

@testable import Sealing

@Suite struct SealingTests {
  private let key = SecretKey(Bytes(0..<32))
  private let value = Bytes("hunter2".utf8)

  @Test func valueOpensOnlyWholeAndUnderItsNameAndKey() {
    let sealed = key.seal(value, named: "a")
    #expect(key.open(sealed, named: "a") == value)
    #expect(key.seal(value, named: "a") != sealed)
    #expect(key.open(sealed, named: "b") == nil)
    #expect(SecretKey(Bytes(1..<33)).open(sealed, named: "a") == nil)
    for index in sealed.box.indices {
      var box = sealed.box
      box[index] ^= 1
      #expect(key.open(SealedValue(key: key.id, box: box), named: "a") == nil)
    }
  }

  /// The format must not change, because stored values depend on it. This value was created with
  /// the crypto module of Node.js.
  @Test func storedValueOpens() throws {
    let text = "ATO45Aeh73jVhviMnBqUv+KncScdsAs2rgtnWOoP+Bl2jLk8y5hDrDIeHzY="
    let sealed = try #require(SealedValue(Base64.decode(Bytes(text.utf8)[...]) ?? []))
    #expect(sealed.key == key.id)
    #expect(key.open(sealed, named: "db/password") == value)
  }

  @Test func fingerprintNeedsTheKey() {
    #expect(key.fingerprint(of: value) != SecretKey(Bytes(1..<33)).fingerprint(of: value))
  }
}
