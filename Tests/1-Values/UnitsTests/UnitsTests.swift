import Testing
import Units

@Suite struct RecordIDTests {
  @Test func textRoundTripsAndSortsLikeTheNumber() {
    var generator = SeededGenerator(seed: 1)
    var ids = (0..<1_000).map { _ in RecordID(generator.next()) }
    ids += [RecordID(0), RecordID(.max), RecordID(index: LogIndex(1), position: 0)]
    for id in ids { #expect(RecordID(text: id.text) == id) }
    #expect(ids.sorted().map(\.text) == ids.map(\.text).sorted())
  }

  @Test(arguments: ["", "0", "00000000000000", "G000000000000", "000000000000U", "00000000000-0"])
  func invalidTextIsRejected(text: String) { #expect(RecordID(text: text) == nil) }

  @Test func aliasesAreAccepted() {
    #expect(RecordID(text: "00000000000oL") == RecordID(text: "0000000000001"))
    #expect(RecordID(text: "00000000000zz") == RecordID(1_023))
  }
}

@Suite struct ChecksumTests {
  /// RFC 3720, appendix B.4.
  @Test func crc32cOfKnownBytes() {
    #expect(CRC32C(Bytes(repeating: 0, count: 32)).value == 0x8A91_36AA)
    #expect(CRC32C(Bytes(repeating: 0xFF, count: 32)).value == 0x62A8_AB43)
    #expect(CRC32C(Bytes(0..<32)).value == 0x46DD_794E)
    #expect(CRC32C(Array("123456789".utf8)).value == 0xE306_9283)
  }

  @Test func crc32cIsIndependentOfThePieces() {
    var generator = SeededGenerator(seed: 2)
    for _ in 0..<200 {
      let bytes = (0..<generator.below(300)).map { _ in UInt8(truncatingIfNeeded: generator.next())
      }
      let cut = Int(generator.below(UInt64(bytes.count + 1)))
      var pieces = CRC32C()
      pieces.update(bytes[..<cut])
      pieces.update(bytes[cut...])
      #expect(pieces == CRC32C(bytes))
    }
  }
}

@Suite struct TimeTests {
  @Test(arguments: [
    (0, "1970-01-01T00:00:00.000000Z"), (951_782_400_000_001, "2000-02-29T00:00:00.000001Z"),
    (-1, "1969-12-31T23:59:59.999999Z"), (1_795_535_999_000_000, "2026-11-24T15:59:59.000000Z"),
  ])
  func instantReadsAsRFC3339(microseconds: Int64, text: String) {
    #expect(Instant(microseconds: microseconds).description == text)
  }

  @Test func everyDayOfEightCenturiesRoundTrips() {
    var previous = CivilDate(daysSinceEpoch: -150_001)
    for day in Int64(-150_000)...150_000 {
      let civil = CivilDate(daysSinceEpoch: day)
      #expect(civil.daysSinceEpoch == day)
      #expect(civil.weekday == (previous.weekday + 1) % 7)
      previous = civil
    }
  }

  @Test func sumsSaturate() {
    #expect(Instant.distantFuture + .seconds(1) == .distantFuture)
    #expect(Monotonic.distantFuture + .seconds(1) == .distantFuture)
    #expect(TimeSpan.hours(.max).microseconds == .max)
  }
}

@Suite struct BytesTests {
  @Test func integersRoundTripInTheirByteOrder() {
    var bytes = Bytes()
    bytes.append(littleEndian: UInt64(0x0102_0304_0506_0708))
    bytes.append(bigEndian: UInt32(0xAABB_CCDD))
    bytes.append(littleEndian: UInt8(7))
    #expect(bytes == [8, 7, 6, 5, 4, 3, 2, 1, 0xAA, 0xBB, 0xCC, 0xDD, 7])
    var reader = ByteReader(bytes)
    #expect(reader.littleEndian(UInt64.self) == 0x0102_0304_0506_0708)
    #expect(reader.bigEndian(UInt32.self) == 0xAABB_CCDD)
    #expect(reader.littleEndian(UInt16.self) == nil)
    #expect(reader.littleEndian(UInt8.self) == 7)
    #expect(reader.remaining == 0)
  }
}

@Suite struct SeededGeneratorTests {
  /// Replicated state depends on these numbers, so no build may draw others. The expected ones were
  /// calculated by an implementation in Python.
  @Test func seedDeterminesTheNumbers() {
    var generator = SeededGenerator(seed: 42)
    let numbers = (0..<4).map { _ in generator.next() }
    let expected: [UInt64] = [
      0xD076_4D4F_4476_689F, 0x519E_4174_576F_3791, 0xFBE0_7CFB_0C24_ED8C, 0xB37D_9F60_0CD8_35B8,
    ]
    #expect(numbers == expected)
    let digits = (0..<12).map { _ in generator.below(10) }
    #expect(digits == [7, 5, 1, 6, 2, 9, 5, 8, 6, 0, 4, 5])
  }

  /// Under this bound a quarter of all 64-bit numbers would make some results likelier than others.
  /// Such numbers are drawn again: here the third and the fourth.
  @Test func boundedNumbersAreUnbiased() {
    var generator = SeededGenerator(seed: 42)
    let draws = (0..<4).map { _ in generator.below(3 << 62) }
    let expected: [UInt64] = [
      0x9C58_B9FB_7358_CE77, 0x3D36_B117_4193_69AC, 0x985A_552A_5763_4FD6, 0x70EA_3740_3ABC_A6DD,
    ]
    #expect(draws == expected)
  }
}
