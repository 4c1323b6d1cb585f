import Testing
import Units

struct FieldCursorTests {
  private static let nineBytes = Bytes(repeating: 0xFF, count: 9)

  static let valid: [(Bytes, WireRecord)] = [
    ([0x08, 0x96, 0x01], WireRecord(number: 1, value: 150)),
    // A padded tag and a padded value.
    ([0x88, 0x00, 0x81, 0x80, 0x00], WireRecord(number: 1, value: 1)),
    // The tenth byte has bits beyond the 64th.
    ([0x08] + nineBytes + [0x7F], WireRecord(number: 1, value: .max)),
    ([0xF8, 0xFF, 0xFF, 0xFF, 0x0F, 0], WireRecord(number: (1 << 29) - 1, value: 0)),
    ([0x11, 1, 0, 0, 0, 0, 0, 0, 2], WireRecord(number: 2, value: 0x0200_0000_0000_0001)),
    ([0x1D, 1, 0, 0, 2], WireRecord(number: 3, value: 0x0200_0001)),
    ([0x22, 2, 7, 7], WireRecord(number: 4, value: 0, content: 2..<4)),
    ([0x22, 0], WireRecord(number: 4, value: 0, content: 2..<2)),
  ]

  @Test(arguments: valid)
  func readsAValidField(_ bytes: Bytes, _ expected: WireRecord) {
    #expect(Array(WireView(bytes)) == [expected])
    #expect(!WireView(bytes).isMalformed)
  }

  static let malformed: [(Bytes, FieldCursor.Fault, Int)] = [
    ([0x80], .truncatedVarint, 1), ([0x08], .truncatedVarint, 1), ([0x0A], .truncatedVarint, 1),
    ([0x08] + nineBytes, .truncatedVarint, 10),
    ([0x08] + nineBytes + [0x80], .varintTooLong, 11),
    ([0x08] + nineBytes + [0x80, 0x00], .varintTooLong, 11),
    ([0x00, 0x00], .numberOutOfRange, 1), ([0x03], .numberOutOfRange, 1),
    ([0x80, 0x80, 0x80, 0x80, 0x10, 0], .numberOutOfRange, 5),
    ([0x0B, 0x0C], .unsupportedWireType(3), 1), ([0x0C], .unsupportedWireType(4), 1),
    ([0x0E], .unsupportedWireType(6), 1), ([0x0F], .unsupportedWireType(7), 1),
    ([0x09, 1, 2, 3, 4, 5, 6, 7], .truncatedFixed, 1), ([0x0D, 1, 2, 3], .truncatedFixed, 1),
    ([0x0A, 2, 1], .lengthBeyondEnd(2), 2),
    ([0x0A] + nineBytes + [0x01], .lengthBeyondEnd(.max), 11),
  ]

  @Test(arguments: malformed)
  func rejectsAMalformedField(_ bytes: Bytes, _ fault: FieldCursor.Fault, _ position: Int) {
    // The padding would complete a truncated field if the cursor read beyond its range.
    let padded = bytes + Bytes(repeating: 0, count: 16)
    var cursor = FieldCursor(0..<bytes.count)
    let isField = cursor.next(in: padded.span)
    #expect(!isField && cursor.fault == fault && cursor.position == position)
  }

  @Test func acceptsHugeFieldNumbersOnRequest() {
    let bytes: Bytes = [0x80, 0x80, 0x80, 0x80, 0x10, 7]
    var cursor = FieldCursor(0..<bytes.count, maxNumber: .max)
    let isField = cursor.next(in: bytes.span)
    #expect(isField && cursor.number == 1 << 29 && cursor.value == 7)
  }

  @Test(arguments: [0, 1, 127, 128, 16_383, 16_384, 1 << 63, .max] as [UInt64])
  func varintHasThePredictedWidth(_ value: UInt64) {
    var bytes = Bytes()
    bytes.appendVarint(value)
    #expect(bytes.count == Bytes.varintWidth(value))
    #expect(WireView(bytes).packed(.varint) == [value])
  }

  @Test func viewFindsTheFieldsThatWereWritten() {
    var bytes = Bytes()
    bytes.appendField(1, varint: 5)
    bytes.appendField(1, varint: 0)
    bytes.appendField(2, fixed32: 7)
    bytes.appendMessage(16) { $0.appendField(1, content: "a".utf8) }
    #expect(bytes == [0x08, 5, 0x08, 0, 0x15, 7, 0, 0, 0, 0x82, 0x01, 3, 0x0A, 1, 0x61])
    let view = WireView(bytes + [0x00, 0x18, 1])
    #expect(view.last(1)?.value == 0 && view.number(2) == 7)
    #expect(view.messages(16).map { $0.text(1) } == ["a"])
    #expect(view.isMalformed && view.last(3) == nil)
  }
}
