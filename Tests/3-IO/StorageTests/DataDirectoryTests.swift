import Glibc
import Journal
import Synchronization
import TestKit
import Testing
import Units

@testable import Storage

@Suite struct DataDirectoryTests {
  static let place = LogPosition(term: Term(3), index: LogIndex(40))

  @Test func identityIsCreatedAndAdoptedOnce() throws {
    let scratch = try Scratch()
    let cluster = ClusterID(high: 1, low: 2)
    do {
      var directory = try DataDirectory(path: scratch.path, incarnation: Incarnation(5))
      #expect(directory.identity.cluster == .none)
      try directory.adopt(cluster: cluster, node: NodeID(2))
    }
    var directory = try DataDirectory(path: scratch.path, incarnation: Incarnation(6))
    #expect(directory.identity.incarnation == Incarnation(5))
    #expect(directory.identity.node == NodeID(2))
    try directory.adopt(cluster: cluster, node: NodeID(2))
    do throws(StorageError) {
      try directory.adopt(cluster: ClusterID(high: 9, low: 9), node: NodeID(2))
      Issue.record("adopted")
    } catch { #expect(error.code == .foreign) }
  }

  @Test func secondProcessIsLockedOut() throws {
    let scratch = try Scratch()
    let directory = try DataDirectory(path: scratch.path, incarnation: Incarnation(5))
    do throws(StorageError) {
      _ = try DataDirectory(path: scratch.path, incarnation: Incarnation(6))
      Issue.record("opened twice")
    } catch {
      #expect(error.code == .locked)
      #expect(
        error.description
          == "process \(getpid()) is using the data directory \(scratch.path); "
          + "stop that process, or use a separate data directory for this node")
    }
    #expect(directory.identity.incarnation == Incarnation(5))
  }

  @Test func foreignDirectoryIsRejected() throws {
    let scratch = try Scratch()
    try OpenFile(scratch.path + "/thesis.tex", .create).write([1], at: 0)
    do throws(StorageError) {
      _ = try DataDirectory(path: scratch.path, incarnation: Incarnation(6))
      Issue.record("opened")
    } catch { #expect(error.code == .foreign) }
  }

  @Test func missingIdentityMeansAWipedNode() throws {
    let scratch = try Scratch()
    do {
      let directory = try DataDirectory(path: scratch.path, incarnation: Incarnation(5))
      _ = try directory.log()
    }
    try System.remove(scratch.path + "/identity")
    do throws(StorageError) {
      _ = try DataDirectory(path: scratch.path, incarnation: Incarnation(6))
      Issue.record("opened")
    } catch { #expect(error.code == .unreadable) }
    try DataDirectory.setAside(
      path: scratch.path, cluster: ClusterID(high: 4, low: 5), incarnation: Incarnation(6))
    let directory = try DataDirectory(path: scratch.path, incarnation: Incarnation(7))
    #expect(directory.identity.incarnation == Incarnation(6))
    #expect(directory.identity.isWiped)
    #expect(directory.identity.cluster == ClusterID(high: 4, low: 5))
    #expect(try System.list(scratch.path) == ["LOCK", "damaged-1", "identity"])
  }

  /// At no step does the old incarnation's identity lie beside an empty log.
  @Test func settingAsideIsSafeAtEveryStep() throws {
    let scratch = try Scratch()
    let path = scratch.path + "/data"
    var directory = try DataDirectory(path: path, incarnation: Incarnation(5))
    try directory.adopt(cluster: ClusterID(high: 1, low: 2), node: NodeID(2))
    do {
      var log = try directory.log()
      try log.append([LogBatch(entries: entries(1...2, term: 1))])
    }
    let count = Atomic<Int>(0)
    Failpoint.arm(
      nil, prefix: path,
      .call { _ in
        let number = count.wrappingAdd(1, ordering: .relaxed).newValue
        try? Directory.copy(path, to: scratch.path + "/image-\(number)")
      })
    try directory.setAside(incarnation: Incarnation(6))
    Failpoint.disarm(prefix: path)
    // The three steps: the identity is written, the identity is renamed, the log is moved.
    #expect(count.load(ordering: .relaxed) == 3)
    for number in 1...3 {
      let path = scratch.path + "/image-\(number)"
      let image = try DataDirectory(path: path, incarnation: Incarnation(7))
      let isOld = image.identity.incarnation == Incarnation(5)
      #expect(isOld == (number == 1))
      #expect(image.identity.isWiped == !isOld)
      let last = try image.log().last.index
      #expect(last == LogIndex(isOld ? 2 : 0), "step \(number)")
      // The operator still has the old data at every step.
      guard !isOld else { continue }
      #expect(try image.aside() == [path + "/damaged-1"])
      let kept = try RaftLog(
        directory: path + "/damaged-1/log", options: small, owner: Incarnation(5))
      #expect(kept.last.index == LogIndex(2), "step \(number)")
    }
    #expect(directory.identity.incarnation == Incarnation(6))
    #expect(directory.identity.node == NodeID(0) && directory.identity.isWiped)
    #expect(try directory.log().last == .zero)
    try directory.adopt(cluster: ClusterID(high: 1, low: 2), node: NodeID(9))
    #expect(!directory.identity.isWiped)
  }

  @Test func twoDamagedDirectoriesAreKept() throws {
    let scratch = try Scratch()
    var directory = try DataDirectory(path: scratch.path, incarnation: Incarnation(1))
    for number in 2...5 {
      try directory.adopt(cluster: ClusterID(high: 1, low: 2), node: NodeID(UInt64(number)))
      do {
        var log = try directory.log()
        try log.append([LogBatch(entries: entries(1...UInt64(number), term: 1))])
      }
      try directory.setAside(incarnation: Incarnation(UInt64(number)))
    }
    #expect(
      try directory.aside() == [scratch.path + "/damaged-3", scratch.path + "/damaged-4"])
    let newest = try RaftLog(
      directory: scratch.path + "/damaged-4/log", options: small, owner: Incarnation(4))
    #expect(newest.last.index == LogIndex(5))
  }

  /// The log or the state of another node, of the same cluster or not, was put into the directory
  /// by hand. It is refused, and nothing is changed. Otherwise the node would vote and acknowledge
  /// by what another node promised.
  @Test(arguments: ["log", "state"])
  func logAndStateOfAnotherNodeAreRefused(part: String) throws {
    let scratch = try Scratch()
    for number: UInt64 in 1...2 {
      var directory = try DataDirectory(
        path: scratch.path + "/\(number)", incarnation: Incarnation(number))
      try directory.adopt(cluster: ClusterID(high: 1, low: 2), node: NodeID(number))
      var log = try directory.log()
      try log.append([LogBatch(entries: entries(1...2, term: 1))])
      _ = try StateStore(directory: try directory.stateDirectory())
    }
    let path = scratch.path + "/1"
    try System.removeDirectory(path + "/\(part)")
    try Directory.copy(scratch.path + "/2/\(part)", to: path + "/\(part)")
    let directory = try DataDirectory(path: path, incarnation: Incarnation(7))
    let before = try Scratch.listing(path)
    do throws(StorageError) {
      if part == "log" { _ = try directory.openLog(small) }
      if part == "state" { _ = try directory.stateDirectory() }
      Issue.record("opened")
    } catch {
      #expect(error.code == .foreign)
      #expect(
        error.description
          == "the identity file was written for one data directory (id \(Incarnation(1))), but "
          + "another data directory (id \(Incarnation(2))) is the source of the \(part) in "
          + "\(path)/\(part); the data directory mixes files "
          + "of different nodes: put the matching files back, or move the directory away and let "
          + "the node join as a new member; nothing was changed")
    }
    #expect(try Scratch.listing(path) == before)
  }

  @Test func wipedNodeJoinsOnlyItsOwnCluster() throws {
    let scratch = try Scratch()
    var directory = try DataDirectory(path: scratch.path, incarnation: Incarnation(1))
    try directory.adopt(cluster: ClusterID(high: 1, low: 2), node: NodeID(2))
    try directory.setAside(incarnation: Incarnation(3))
    do throws(StorageError) {
      try directory.adopt(cluster: ClusterID(high: 9, low: 2), node: NodeID(2))
      Issue.record("adopted")
    } catch { #expect(error.code == .foreign) }
  }

  @Test(arguments: [NodeIdentity.formatVersion - 1, NodeIdentity.formatVersion + 1])
  func otherFormatIsNotReportedAsDamage(format: UInt32) throws {
    let scratch = try Scratch()
    _ = try DataDirectory(path: scratch.path, incarnation: Incarnation(1))
    var bytes = try #require(try System.contents(scratch.path + "/identity"))
    for start in [0, 4_096] {
      bytes[start + 8] = UInt8(format)
      let checksum = CRC32C(Bytes(bytes[start..<start + 48])).value
      for index in 0..<4 {
        bytes[start + 48 + index] = UInt8(truncatingIfNeeded: checksum >> (8 * UInt32(index)))
      }
    }
    try OpenFile(scratch.path + "/identity", .update).write(bytes, at: 0)
    do throws(StorageError) {
      _ = try DataDirectory(path: scratch.path, incarnation: Incarnation(2))
      Issue.record("opened")
    } catch { #expect(error.code == .foreignFormat) }
  }

  @Test func membersFileIsIntactOrIgnored() throws {
    let scratch = try Scratch()
    let directory = try DataDirectory(path: scratch.path, incarnation: Incarnation(1))
    let membership = SavedMembership(
      cluster: ClusterID(high: 1, low: 2), node: NodeID(3), incarnation: Incarnation(1),
      index: LogIndex(7), configuration: [1, 2, 3])
    #expect(DataDirectory.savedMembership(path: scratch.path) == nil)
    try directory.saveMembership(membership)
    #expect(DataDirectory.savedMembership(path: scratch.path) == membership)
    // The same membership is not written again. A different one is, and so is one over damage.
    Failpoint.arm(.membersWritten, prefix: scratch.path, .error)
    defer { Failpoint.disarm(prefix: scratch.path) }
    try directory.saveMembership(membership)
    var next = membership
    next.index = LogIndex(8)
    #expect(throws: StorageError.self) { try directory.saveMembership(next) }
    try OpenFile(scratch.path + "/members", .update).write([0xff], at: 8)
    #expect(throws: StorageError.self) { try directory.saveMembership(membership) }
    let bytes = membership.encoded()
    for position in bytes.indices {
      var wrong = bytes
      wrong[position] ^= 4
      #expect((try? SavedMembership(decoding: wrong)) == nil, "byte \(position)")
      #expect((try? SavedMembership(decoding: Bytes(bytes[..<position]))) == nil)
    }
  }

  /// A snapshot is made, sent in chunks with restarts in between, received and installed. At each
  /// step a copy of the directory opens with the old state or with the new one.
  @Test func snapshotInstallationIsSafeAtEveryStep() throws {
    let scratch = try Scratch()
    let index = DataDirectoryTests.place
    let outgoing = scratch.path + "/a/outgoing"
    let threads = StateThreads(
      try StateStore(directory: scratch.path + "/a/db"), applied: .zero,
      onFailure: { Issue.record("\($0)") })
    #expect(threads.write(rows(0..<5_000, " new"), applied: index.index) { _ in })
    let made = Awaited<Result<SnapshotManifest, StorageError>>()
    let wanted = SnapshotManifest(
      position: index, configurationIndex: LogIndex(1), configuration: [7], digest: .zero, files: []
    )
    threads.checkpoint(into: outgoing, manifest: wanted) { made.set($0) }
    let manifest = try made.get()?.get()
    threads.stop()
    let reader = try SnapshotReader(directory: outgoing)
    #expect(reader.manifest == manifest)
    #expect(reader.manifest.files.count >= 4)

    let path = scratch.path + "/b"
    let directory = try DataDirectory(path: path, incarnation: Incarnation(5))
    do {
      let store = try StateStore(directory: try directory.stateDirectory())
      try store.write(rows(0..<10, " old"))
      try store.flush()
    }
    try receive(reader, into: directory.incomingDirectory(at: index))

    let points = Mutex<[Failpoint]>([])
    Failpoint.arm(
      nil, prefix: path,
      .call { point in
        let number = points.withLock {
          $0.append(point)
          return $0.count
        }
        try? Directory.copy(path, to: scratch.path + "/image-\(number)")
      })
    let installed = try directory.install(snapshotAt: index)
    Failpoint.disarm(prefix: path)
    #expect(
      points.withLock { $0 } == [.installMoved, .installWritten, .installRenamed, .installRemoved])
    for number in 1...4 {
      let image = try DataDirectory(
        path: scratch.path + "/image-\(number)", incarnation: Incarnation(7))
      let state = try image.stateDirectory()
      let value = try StateStore(directory: state).get(key(3))
      #expect(value == bytes(number < 3 ? "value 3 old" : "value 3 new"), "step \(number)")
      #expect(try System.list(image.path + "/state").filter { $0.hasPrefix("db-") }.count == 1)
    }
    #expect(try directory.stateDirectory() == installed)
    let store = try StateStore(directory: installed)
    #expect(try store.get(key(4_999)) == bytes("value 4999 new"))
  }

  private func receive(_ reader: SnapshotReader, into directory: String) throws {
    var chunks = 0
    var isDamaged = false
    while true {
      // A new writer after every 40 chunks, as after a restart. One chunk is damaged on its way.
      var writer = try SnapshotWriter(directory: directory, manifest: reader.manifest)
      for _ in 0..<40 {
        guard let next = writer.next else {
          try writer.finish()
          #expect(isDamaged && chunks > 50)
          return
        }
        var chunk = try reader.chunk(file: next.file, offset: next.offset, maxBytes: 1_500)
        chunks += 1
        if chunks == 30 { chunk[0] ^= 1 }
        do throws(StorageError) {
          try writer.write(file: next.file, offset: next.offset, chunk)
        } catch {
          #expect(error.code == .damaged)
          isDamaged = true
        }
      }
    }
  }

  @Test func chunkOutOfOrderIsRejected() throws {
    let scratch = try Scratch()
    let manifest = SnapshotManifest(
      position: DataDirectoryTests.place, configurationIndex: .zero, configuration: [],
      digest: .zero,
      files: [
        .init(name: "a", size: 0, checksum: 0),
        .init(name: "b", size: 3, checksum: CRC32C([1, 2, 3]).value),
        .init(name: "c", size: 0, checksum: 0),
      ])
    var writer = try SnapshotWriter(directory: scratch.path + "/in", manifest: manifest)
    for wrong in [(0, 1, 1), (1, 1, 1), (1, 0, 4), (2, 0, 1)] {
      do throws(StorageError) {
        try writer.write(
          file: wrong.0, offset: UInt64(wrong.1), Bytes(repeating: 1, count: wrong.2))
        Issue.record("taken: \(wrong)")
      } catch { #expect(error.code == .missing) }
    }
    #expect(writer.next?.file == 1)
    try writer.write(file: 1, offset: 0, [1, 2])
    try writer.write(file: 1, offset: 2, [3])
    #expect(writer.next == nil)
    try writer.finish()
    #expect(try System.list(scratch.path + "/in") == ["a", "b", "c", "snapshot"])
  }

  @Test func fullDiskErrorGivesAdvice() throws {
    let file = try OpenFile("/dev/full", .update)
    do throws(StorageError) {
      try file.write([1], at: 0)
      Issue.record("written")
    } catch {
      #expect(error.code == .full)
      #expect(
        error.description
          == "cannot write /dev/full: No space left on device; free up space on this file system, "
          + "or move the data directory to a larger one")
    }
  }

  @Test func diskLevelHasHysteresis() throws {
    let thresholds = SpaceThresholds(
      low: .mebibytes(100), critical: .mebibytes(10), reserve: .mebibytes(8))
    let cases: [(free: UInt64, before: DiskLevel, after: DiskLevel)] = [
      (100, .normal, .normal), (99, .normal, .low), (9, .normal, .critical),
      // A return to a better level needs an eighth more free space.
      (100, .low, .low), (112, .low, .low), (113, .low, .normal), (10, .critical, .critical),
      (12, .critical, .low), (9, .low, .critical), (113, .critical, .normal),
    ]
    for item in cases {
      #expect(
        thresholds.level(free: .mebibytes(item.free), after: item.before) == item.after, "\(item)")
    }
    let fitted = SpaceThresholds().fitted(to: .mebibytes(64))
    #expect(
      fitted == SpaceThresholds(low: .mebibytes(8), critical: .mebibytes(2), reserve: .mebibytes(2))
    )
    #expect(SpaceThresholds().fitted(to: .gibibytes(100)) == SpaceThresholds())
  }

  @Test func reserveShrinksAndGrowsInSteps() throws {
    let thresholds = SpaceThresholds(
      low: .mebibytes(100), critical: .mebibytes(10), reserve: .mebibytes(8))
    var present = ByteCount.mebibytes(8)
    var sizes: [UInt64] = []
    for _ in 0..<5 {
      present = Reserve.wanted(thresholds: thresholds, free: .mebibytes(1), present: present)
      sizes.append(present.rawValue >> 20)
    }
    #expect(sizes == [6, 4, 2, 0, 0])
    for (free, wanted) in [(UInt64(50), UInt64(0)), (110, 0), (114, 0), (115, 2)] {
      let size = Reserve.wanted(thresholds: thresholds, free: .mebibytes(free), present: .zero)
      #expect(size == .mebibytes(wanted), "\(free)")
    }
    let scratch = try Scratch()
    for size in [3 << 20, 1 << 20, 2 << 20, 0] {
      try Reserve.set(ByteCount(UInt64(size)), in: scratch.path)
      #expect(Reserve.size(in: scratch.path) == ByteCount(UInt64(size)))
    }
    let space = try DataDirectory.space(scratch.path)
    #expect(space.free > .zero && space.total >= space.free)
  }

  @Test func failpointsAreParsedFromTheEnvironment() throws {
    let armed = Failpoint.parse("log.synced:3=kill,state.flush=stall:20,install.moved=error")
    #expect(armed.map(\.point) == [.logSynced, .stateFlush, .installMoved])
    #expect(armed.map(\.nth) == [3, 0, 0])
  }
}

extension DataDirectory {
  /// Opens the log as a node without a place in a cluster does.
  fileprivate func log() throws(StorageError) -> RaftLog {
    try RaftLog(directory: logDirectory, options: small, owner: identity.incarnation)
  }
}
