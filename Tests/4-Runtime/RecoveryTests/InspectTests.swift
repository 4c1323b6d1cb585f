import Foundation
import Journal
import Recovery
import TestKit
import Testing
import Units

/// What an inspection says about each file of a backup.
@Suite struct InspectTests {
  static let contents: [(name: String, bytes: Bytes)] = [
    ("000012.sst", Bytes(repeating: 7, count: 300)), ("CURRENT", Bytes("MANIFEST-000005\n".utf8)),
    ("MANIFEST-000005", Bytes(0..<200)),
  ]

  static let header = BackupHeader(
    cluster: ClusterID(high: 7, low: 9), node: NodeID(3), nodeName: "n3",
    taken: Instant(microseconds: 5), stateTime: Instant(microseconds: 4), software: "0.1.0",
    machineVersion: 1, totals: [],
    manifest: SnapshotManifest(
      position: LogPosition(term: Term(4), index: LogIndex(70)), configurationIndex: LogIndex(12),
      configuration: [], digest: Hash128(high: 5, low: 6),
      files: contents.map {
        .init(name: $0.name, size: UInt64($0.bytes.count), checksum: CRC32C($0.bytes).value)
      })
  ).encoded()

  static let backup: Bytes = {
    var bytes = header + contents.flatMap(\.bytes)
    var hash = BackupHash()
    hash.update(bytes[...])
    bytes += BackupTrailer(length: UInt64(bytes.count), hash: hash.value).encoded()
    return bytes
  }()

  static func conditions(_ backup: Bytes) throws -> [BackupReport.File.Condition] {
    let directory = try TemporaryDirectory()
    let path = directory.path + "/b.carillon"
    try Data(backup).write(to: URL(filePath: path))
    return try Backups.inspect(path).files.map(\.condition)
  }

  @Test(
    arguments: [
      (0, [.missing, .missing, .missing]), (100, [.truncated, .missing, .missing]),
      (300, [.intact, .missing, .missing]), (301, [.intact, .truncated, .missing]),
      (516, [.intact, .intact, .intact]),
    ] as [(Int, [BackupReport.File.Condition])])
  func filesAfterTheEndOfATruncatedBackupAreMissing(
    _ count: Int, _ expected: [BackupReport.File.Condition]
  ) throws {
    let truncated = Bytes(InspectTests.backup.prefix(InspectTests.header.count + count))
    #expect(try InspectTests.conditions(truncated) == expected)
  }

  @Test func filesAfterADamagedOneAreIntact() throws {
    var flipped = InspectTests.backup
    flipped[InspectTests.header.count] ^= 1
    #expect(try InspectTests.conditions(flipped) == [.damaged, .intact, .intact])
  }
}
