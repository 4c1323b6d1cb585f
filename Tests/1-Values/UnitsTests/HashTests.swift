import Testing
import Units

@Suite struct HashTests {
  /// Idempotency keys are stored under this hash. The longest text does not fit on the stack.
  @Test(arguments: [0, 1, 15, 16, 300, 5_000])
  func textsAreHashedWithTheirLengths(_ count: Int) {
    var bytes: Bytes = [2, 0, 0, 0, 0xC3, 0xA9, 0, 0, 0, 0]
    bytes += [UInt8(count % 256), UInt8(count / 256), 0, 0]
    bytes += Bytes(repeating: 0x6B, count: count)
    #expect(
      Hash128(ofTexts: "\u{E9}", "", String(repeating: "k", count: count)) == Hash128(of: bytes))
  }
}
