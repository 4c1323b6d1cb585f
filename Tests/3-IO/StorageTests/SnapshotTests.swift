import Journal
import Testing
import Units

@testable import Storage

/// Snapshot transfers that break off, and what the next transfer reuses of them.
@Suite struct SnapshotTests {
  static func file(_ name: String, _ bytes: Bytes) -> SnapshotManifest.File {
    SnapshotManifest.File(name: name, size: UInt64(bytes.count), checksum: CRC32C(bytes).value)
  }

  static func manifest(_ index: UInt64, _ files: [SnapshotManifest.File]) -> SnapshotManifest {
    SnapshotManifest(
      position: LogPosition(term: Term(3), index: LogIndex(index)),
      configurationIndex: LogIndex(1), configuration: [7], digest: .zero, files: files)
  }

  static let one = Bytes(repeating: 1, count: 5_000)
  static let two = Bytes(repeating: 2, count: 9_000)
  static let three = Bytes(repeating: 3, count: 4_000)

  /// A transfer breaks off within its second file. The next snapshot, of a later position, has both
  /// files too, so its transfer continues where the other ended.
  @Test func nextSnapshotReusesReceivedFiles() throws {
    let scratch = try Scratch()
    let first = scratch.path + "/incoming-40-3"
    do {
      var writer = try SnapshotWriter(
        directory: first,
        manifest: Self.manifest(
          40, [Self.file("1.sst", Self.one), Self.file("2.sst", Self.two)]))
      try writer.write(file: 0, offset: 0, Self.one)
      try writer.write(file: 1, offset: 0, Bytes(Self.two[..<6_000]))
    }
    let second = scratch.path + "/incoming-60-3"
    var writer = try SnapshotWriter(
      directory: second,
      manifest: Self.manifest(
        60,
        [
          Self.file("1.sst", Self.one), Self.file("2.sst", Self.two),
          Self.file("3.sst", Self.three),
        ]))
    let next = writer.next
    #expect(next?.file == 1 && next?.offset == 6_000)
    #expect(!System.exists(first))
    try writer.write(file: 1, offset: 6_000, Bytes(Self.two[6_000...]))
    try writer.write(file: 2, offset: 0, Self.three)
    try writer.finish()
    #expect(try System.contents(second + "/2.sst") == Self.two)
  }

  /// A sender sends one file after the other, even if the receiver already has some of the later
  /// ones.
  @Test func laterFilesMayAlreadyExist() throws {
    let scratch = try Scratch()
    do {
      var writer = try SnapshotWriter(
        directory: scratch.path + "/incoming-40-3",
        manifest: Self.manifest(40, [Self.file("2.sst", Self.two), Self.file("3.sst", Self.three)]))
      try writer.write(file: 0, offset: 0, Self.two)
      try writer.write(file: 1, offset: 0, Bytes(Self.three[..<2_500]))
    }
    let files = [Self.one, Self.two, Self.three, Self.one]
    let directory = scratch.path + "/incoming-60-3"
    var writer = try SnapshotWriter(
      directory: directory,
      manifest: Self.manifest(
        60, files.enumerated().map { Self.file("\($0.offset + 1).sst", $0.element) }))
    let next = writer.next
    #expect(next?.file == 0 && next?.offset == 0)
    for (index, bytes) in files.enumerated() {
      for start in stride(from: 0, to: bytes.count, by: 1_000) {
        let chunk = Bytes(bytes[start..<min(start + 1_000, bytes.count)])
        try writer.write(file: index, offset: UInt64(start), chunk)
      }
    }
    try writer.finish()
    #expect(try System.contents(directory + "/3.sst") == Self.three)
  }

  /// A file with the same name but other contents is not reused.
  @Test func changedFileOfTheSameNameIsFetched() throws {
    let scratch = try Scratch()
    do {
      var writer = try SnapshotWriter(
        directory: scratch.path + "/incoming-40-3",
        manifest: Self.manifest(40, [Self.file("1.sst", Self.one)]))
      try writer.write(file: 0, offset: 0, Self.one)
    }
    var other = Self.one
    other[17] ^= 1
    let writer = try SnapshotWriter(
      directory: scratch.path + "/incoming-60-3",
      manifest: Self.manifest(60, [Self.file("1.sst", other)]))
    let next = writer.next
    #expect(next?.file == 0 && next?.offset == 0)
  }

  /// After a failed sync the cache may show bytes that never reach the disk, so the receiver
  /// deletes everything.
  @Test(arguments: [Failpoint.snapshotFile, .snapshotFinished])
  func failedSyncDeletesTheTransfer(point: Failpoint) throws {
    let scratch = try Scratch()
    let directory = scratch.path + "/incoming-40-3"
    var writer = try SnapshotWriter(
      directory: directory, manifest: Self.manifest(40, [Self.file("1.sst", Self.one)]))
    Failpoint.arm(point, prefix: scratch.path, .error)
    do throws(StorageError) {
      try writer.write(file: 0, offset: 0, Self.one)
      try writer.finish()
      Issue.record("received")
    } catch { #expect(error.code == .io) }
    #expect(!System.exists(directory))
  }
}
