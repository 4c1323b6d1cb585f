import Journal
import Testing
import Units

@Suite struct BackupTests {
  static let contents: [(name: String, bytes: Bytes)] = [
    ("000012.sst", Bytes(repeating: 7, count: 300)),
    ("CURRENT", Bytes("MANIFEST-000005\n".utf8)),
    ("EMPTY", []),
    ("MANIFEST-000005", Bytes(0..<200)),
  ]

  static let header = BackupHeader(
    cluster: ClusterID(high: 7, low: 9), node: NodeID(3), nodeName: "n3",
    taken: Instant(microseconds: 5_000_001), stateTime: Instant(microseconds: 4_000_002),
    software: "0.1.0", machineVersion: 1,
    totals: [.init("events", 40), .init("jobs", 2)],
    manifest: SnapshotManifest(
      position: LogPosition(term: Term(4), index: LogIndex(70)),
      configurationIndex: LogIndex(12), configuration: [1, 2, 3],
      digest: Hash128(high: 5, low: 6),
      files: contents.map {
        .init(name: $0.name, size: UInt64($0.bytes.count), checksum: CRC32C($0.bytes).value)
      }))

  static let whole: Bytes = {
    var bytes = header.encoded() + contents.flatMap(\.bytes)
    var hash = BackupHash()
    hash.update(bytes[...])
    bytes += BackupTrailer(length: UInt64(bytes.count), hash: hash.value).encoded()
    return bytes
  }()

  static func check(_ bytes: Bytes, piece: Int = .max) -> (BackupChecker, [BackupDamage]) {
    var checker = BackupChecker()
    var rest = bytes[...]
    while !rest.isEmpty {
      checker.update(Bytes(rest.prefix(piece)))
      rest = rest.dropFirst(piece)
    }
    let damages = checker.finish()
    return (checker, damages)
  }

  @Test func headerRoundTrips() throws {
    let bytes = BackupTests.header.encoded()
    #expect(try BackupHeader(decoding: bytes) == BackupTests.header)
    #expect(
      BackupTests.header.archiveSize(headerSize: bytes.count) == UInt64(BackupTests.whole.count))
  }

  @Test(arguments: [1, 2, 7, 36, 100, 1_000_000])
  func intactBackupPassesInPiecesOfAnySize(piece: Int) {
    let (checker, damages) = BackupTests.check(BackupTests.whole, piece: piece)
    #expect(damages.isEmpty)
    #expect(checker.header == BackupTests.header)
    #expect(checker.intactFiles == 4)
    #expect(checker.count == UInt64(BackupTests.whole.count))
  }

  @Test func truncatedOrExtendedBackupIsRejected() {
    for count in 0..<BackupTests.whole.count {
      let (_, damages) = BackupTests.check(Bytes(BackupTests.whole.prefix(count)))
      #expect(damages.count == 1, "of \(count) bytes")
      #expect(damages.first.map { $0.range.upperBound <= UInt64(count) } == true)
    }
    let (_, damages) = BackupTests.check(BackupTests.whole + [0])
    #expect(damages.map(\.reason) == ["unexpected data after the trailer"])
  }

  @Test func everyFlippedBitIsReportedWithItsPart() throws {
    let start = BackupTests.header.encoded().count
    for index in BackupTests.whole.indices {
      for bit in [0, 5] {
        var flipped = BackupTests.whole
        flipped[index] ^= UInt8(1 << bit)
        let (_, damages) = BackupTests.check(flipped, piece: 64)
        let damage = try #require(damages.first, "byte \(index)")
        #expect(damages.count == 1, "byte \(index): \(damages)")
        // The reported damage includes the flipped byte.
        if index < start {
          #expect(damage.part == "header")
        } else if index >= BackupTests.whole.count - BackupTrailer.size {
          #expect(damage.part == "trailer")
        } else {
          #expect(damage.part.hasPrefix("file "))
          #expect(damage.range.contains(UInt64(index)))
        }
      }
    }
  }

  @Test func validPartsOfDifferentBackupsAreRejected() {
    // Each part is valid, but the header belongs to another backup. Only the checksum over the
    // whole backup can show that. (Swapped files are found by their checksums in the header.)
    var other = BackupTests.header
    other.nodeName = "n4"
    let body = BackupTests.whole.dropFirst(BackupTests.header.encoded().count)
    let (_, damages) = BackupTests.check(other.encoded() + body)
    #expect(damages.map(\.part) == ["whole"])
  }

  @Test func unknownFormatIsReported() {
    var bytes = BackupTests.whole
    bytes[8] = 2
    #expect(
      BackupTests.check(bytes).1.map(\.reason) == [
        "the backup has format 2, but this release only supports format 1: use a newer release"
      ])
    let (_, damages) = BackupTests.check(
      Bytes("PK\u{3}\u{4}".utf8) + Bytes(repeating: 0, count: 99))
    #expect(damages.map(\.reason) == ["the file does not begin with a Carillon backup header"])
  }

  /// A field that a later version writes is skipped, unless its tag says that the reader must know
  /// it.
  @Test(arguments: [(UInt16(40), true), (UInt16(0x8001), false)])
  func unknownFieldIsSkippedUnlessRequired(tag: UInt16, isRead: Bool) throws {
    let bytes = BackupTests.header.encoded()
    var fields = Bytes(bytes[16..<(bytes.count - 4)])
    fields.append(littleEndian: tag)
    fields.append(littleEndian: UInt32(3))
    fields += [1, 2, 3]
    var later = Bytes(bytes.prefix(12))
    later.append(littleEndian: UInt32(fields.count))
    later += fields
    later.append(littleEndian: CRC32C(later).value)
    if isRead {
      #expect(try BackupHeader(decoding: later) == BackupTests.header)
    } else {
      #expect(throws: DecodingFailure.self) { try BackupHeader(decoding: later) }
    }
  }

  @Test func checksumIsIndependentOfPieceSize() {
    let bytes = (0..<200_000).map { UInt8(truncatingIfNeeded: $0 &* 31) }
    var whole = BackupHash()
    whole.update(bytes[...])
    for piece in [1_000, 65_535, 65_536, 65_537] {
      var pieces = BackupHash()
      var rest = bytes[...]
      while !rest.isEmpty {
        pieces.update(rest.prefix(piece))
        rest = rest.dropFirst(piece)
      }
      #expect(pieces.value == whole.value)
    }
    // This value is fixed, because every later program must read the backups of this one.
    #expect(whole.value.description == "91367910b221bf00204d6e2d31b6a005")
  }
}
