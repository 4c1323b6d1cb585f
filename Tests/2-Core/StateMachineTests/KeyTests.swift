import Testing
import Units

@testable import Definitions
@testable import StateMachine

@Suite struct KeyTests {
  /// Keys are in every store, so their bytes never change.
  @Test func numbersAreMostSignificantByteFirst() {
    let (first, second): (UInt64, UInt64) = (0x0102_0304_0506_0708, 0xF1F2_F3F4_F5F6_F7F8)
    #expect(Keys.key(.live, first) == [0x40, 1, 2, 3, 4, 5, 6, 7, 8])
    let key = Keys.key(.creation, first, second)
    #expect(key.prefix(9) == [0x81, 1, 2, 3, 4, 5, 6, 7, 8])
    #expect(key.suffix(8) == [0xF1, 0xF2, 0xF3, 0xF4, 0xF5, 0xF6, 0xF7, 0xF8])
    #expect(Keys.number(key) == first)
    #expect(Keys.secondID(key) == RecordID(second))
  }
}
