import Journal
import Testing
import Units

/// Numbers that no node writes, under checksums that are right.
@Suite struct OverflowTests {
  private static let end = LogPosition(term: Term(1), index: LogIndex(.max))

  @Test(arguments: ["nothing", "no sequence", "last sequence", "base", "last", "reset"])
  func aLogWithAnImpossibleCounterIsUnreadable(_ wrong: String) {
    var header = SegmentHeader(name: SegmentName(number: 1, salt: 5), size: 0, log: 7)
    var encoder = LogEncoder(
      segment: header.name, offset: SegmentHeader.span, sequence: 1, chain: 0, syncedUpTo: 0)
    switch wrong {
    case "no sequence": header.sequence = 0
    case "last sequence": header.sequence = .max
    case "base": header.base = Self.end
    case "last": header.last = Self.end
    case "reset": encoder.append(LogBatch(reset: Self.end))
    default: break
    }
    var recovery = LogRecovery(segments: [.init(number: 1, header: header.encoded())], ring: [])
    if recovery.wanted != nil { recovery.read(header.encoded() + encoder.buffer) }
    let isUnreadable = if case .unreadable = recovery.finish() { true } else { false }
    #expect(isUnreadable == (wrong != "nothing"))
  }

  @Test(arguments: [UInt64.max, 1 << 62])
  func aBackupWhoseSizesOverflowIsDamaged(_ size: UInt64) {
    var header = BackupTests.header
    for index in header.manifest.files.indices { header.manifest.files[index].size = size }
    let (checker, damages) = BackupTests.check(header.encoded())
    #expect(checker.header == nil)
    #expect(damages.first?.reason.contains("has an impossible size") == true)
  }

  @Test func emptyFilesTakeNoStack() {
    var header = BackupTests.header
    header.manifest.files = (0..<SnapshotManifest.fileLimit).map {
      .init(name: "\(100_000 + $0)", size: 0, checksum: 0)
    }
    #expect(BackupTests.check(header.encoded()).0.intactFiles == SnapshotManifest.fileLimit)
  }
}
