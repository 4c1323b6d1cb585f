import Dispatch
import Glibc
import Journal
import Synchronization
import TestKit
import Testing
import Units

@testable import Storage

func bytes(_ text: String) -> Bytes { Array(text.utf8) }

func rows(_ range: Range<Int>, _ suffix: String = "") -> StateBatch {
  var batch = StateBatch()
  for number in range { batch.put(key(number), bytes("value \(number)\(suffix)")) }
  return batch
}

func key(_ number: Int) -> Bytes {
  var key = bytes("k")
  key.append(bigEndian: UInt32(number))
  return key
}

@Suite struct StateStoreTests {
  @Test func crashKeepsTheLastFlushComplete() throws {
    let scratch = try Scratch()
    do {
      let store = try StateStore(directory: scratch.path + "/db")
      try store.write(rows(0..<100))
      try store.flush()
      try store.write(rows(50..<200, " later"))
      #expect(try store.get(key(150)) == bytes("value 150 later"))
      // Copies the files as a kill leaves them, since closing the store would flush it.
      try Directory.copy(scratch.path + "/db", to: scratch.path + "/image")
    }
    let store = try StateStore(directory: scratch.path + "/image")
    #expect(try store.get(key(99)) == bytes("value 99"))
    #expect(try store.get(key(150)) == nil)
  }

  /// The kind of a RocksDB error is found by words in its text. Words in the directory's name do
  /// not count.
  @Test func directoryNameDoesNotAffectTheErrorCode() throws {
    let scratch = try Scratch()
    let path = scratch.path + "/lock, No space left, newer version"
    try System.makeDirectories(path)
    do {
      let store = try StateStore(directory: path + "/db")
      try store.write(rows(0..<100))
      try store.flush()
      let second = #expect(throws: StorageError.self) {
        _ = try StateStore(directory: path + "/db")
      }
      #expect(second?.code == .locked)
    }
    for name in try System.list(path + "/db") where name.hasSuffix(".sst") {
      try System.remove(path + "/db/" + name)
    }
    let failure = #expect(throws: StorageError.self) { _ = try StateStore(directory: path + "/db") }
    #expect(failure?.code == .damaged, "\(failure.map { "\($0)" } ?? "")")
    let io = Rocks.error(
      "IO error: While fsync: \(path)/db/1.sst: Input/output error", "", path + "/db")
    #expect(io.code == .io)
  }

  @Test func errorNamesThePathBeforeTheCause() {
    let error = Rocks.error("IO error: Too many open files", "cannot read the state in", "/d")
    #expect("\(error)" == "cannot read the state in /d (RocksDB: IO error: Too many open files)")
    #expect(error.isShortage && error.laterError("the state is closed").isShortage)
  }

  @Test func scansSupportBothDirectionsAndLimits() throws {
    let scratch = try Scratch()
    let store = try StateStore(directory: scratch.path + "/db")
    var batch = rows(0..<10)
    batch.put([], bytes("no key"))
    batch.put(key(20), [])
    batch.delete(key(3))
    batch.deleteRange(from: key(5), to: key(7))
    try store.write(batch)
    func numbers(_ scan: StateScan) throws -> ([UInt8], Bool) {
      let page = try store.scan(scan)
      return (page.rows.map { $0.key.last ?? 255 }, page.hasMore)
    }
    #expect(try numbers(StateScan(lower: key(0), upper: key(9))) == ([0, 1, 2, 4, 7, 8], false))
    #expect(
      try numbers(StateScan(lower: key(1), upper: key(99), reversed: true, limit: 4))
        == ([20, 9, 8, 7], true))
    #expect(
      try numbers(StateScan(lower: key(0), upper: key(9), byteLimit: 24)) == ([0, 1], true))
    #expect(try numbers(StateScan(lower: key(9), upper: key(9))) == ([], false))
    #expect(try store.get([]) == bytes("no key"))
    #expect(try store.get(key(20)) == [])
    #expect(try store.scan(StateScan(lower: [], upper: [1])).rows.count == 1)
  }

  @Test func openStoreIsLocked() throws {
    let scratch = try Scratch()
    let store = try StateStore(directory: scratch.path + "/db")
    let second = #expect(throws: StorageError.self) {
      _ = try StateStore(directory: scratch.path + "/db")
    }
    #expect(second?.code == .locked)
    // The first one still works.
    try store.write(rows(0..<1))
    try store.flush()
    #expect(try store.get(key(0)) == bytes("value 0"))
  }

  @Test func blockWithAFlippedBitIsNeverReturned() throws {
    let scratch = try Scratch()
    do {
      let store = try StateStore(directory: scratch.path + "/db")
      try store.write(rows(0..<1_000))
      try store.flush()
    }
    let names = try System.list(scratch.path + "/db").filter { $0.hasSuffix(".sst") }
    #expect(names.count == 1)
    let file = try OpenFile(scratch.path + "/db/" + (names.first ?? ""), .update)
    let byte = try file.read(count: 1, at: 100)
    try file.write([byte[0] ^ 1], at: 100)
    do throws(StorageError) {
      let store = try StateStore(directory: scratch.path + "/db")
      _ = try store.get(key(1))
      Issue.record("served")
    } catch { #expect(error.code == .damaged) }
  }
}

@Suite struct StateThreadsTests {
  static func threads(_ scratch: Scratch) throws -> StateThreads {
    StateThreads(
      try StateStore(directory: scratch.path + "/db"), applied: .zero,
      onFailure: { Issue.record("\($0)") })
  }

  @Test func flushReportsTheAppliedIndex() throws {
    let scratch = try Scratch()
    let threads = try StateThreadsTests.threads(scratch)
    let first = Awaited<Result<LogIndex, StorageError>>()
    let second = Awaited<Result<LogIndex, StorageError>>()
    let written = Awaited<LogIndex>()
    #expect(threads.write(rows(0..<5), applied: LogIndex(7)) { _ in })
    threads.flush { first.set($0) }
    #expect(threads.write(rows(5..<9), applied: LogIndex(9)) { written.set($0) })
    threads.flush { second.set($0) }
    #expect(try first.get()?.get() == LogIndex(7))
    #expect(try second.get()?.get() == LogIndex(9))
    #expect(written.get() == LogIndex(9))
    let values = Awaited<Result<[Bytes?], StorageError>>()
    threads.get([key(8), key(9)]) { values.set($0) }
    #expect(try values.get()?.get() == [bytes("value 8"), nil])
    let page = Awaited<Result<StateScan.Page, StorageError>>()
    threads.scan(StateScan(lower: key(2), upper: key(4))) { page.set($0) }
    #expect(try page.get()?.get().rows.map(\.key) == [key(2), key(3)])
    threads.stop()
    #expect(!threads.write(rows(0..<1), applied: LogIndex(10)) { _ in })
  }

  /// Slow work, such as checksums or a compaction of the whole state, must not take the threads
  /// that reads need.
  @Test func slowWorkDoesNotDelayReads() throws {
    let scratch = try Scratch()
    let threads = try StateThreadsTests.threads(scratch)
    #expect(threads.write(rows(0..<5), applied: LogIndex(1)) { _ in })
    let gate = DispatchSemaphore(value: 0)
    for _ in 0..<3 {
      threads.runSlowWork({ (_: Result<Void, StorageError>) in }) { () throws(StorageError) in
        gate.wait()
      }
    }
    let flushed = Awaited<Result<LogIndex, StorageError>>()
    threads.flush { flushed.set($0) }
    #expect(try flushed.get()?.get() == LogIndex(1))
    let values = Awaited<Result<[Bytes?], StorageError>>()
    threads.get([key(3)]) { values.set($0) }
    #expect(try values.get()?.get() == [bytes("value 3")])
    for _ in 0..<3 { gate.signal() }
    threads.stop()
  }

  /// Writes more files than RocksDB leaves without a compaction of its own.
  @Test func reclaimFreesDeletedRows() throws {
    let scratch = try Scratch()
    let store = try StateStore(
      directory: scratch.path + "/db", options: StateStore.Options(compactsAutomatically: false))
    let threads = StateThreads(store, applied: .zero, onFailure: { Issue.record("\($0)") })
    var index: UInt64 = 0
    func write(_ batch: StateBatch) {
      index += 1
      #expect(threads.write(batch, applied: LogIndex(index)) { _ in })
      let flushed = Awaited<Result<LogIndex, StorageError>>()
      threads.flush { flushed.set($0) }
      if case .success? = flushed.get() { return }
      Issue.record("not flushed")
    }
    func reclaim() {
      let compacted = Awaited<Result<Void, StorageError>>()
      threads.reclaim { compacted.set($0) }
      if case .success? = compacted.get() { return }
      Issue.record("not compacted")
    }
    for number in 0..<10 { write(rows(0..<5_000, " \(number)")) }
    var deletion = StateBatch()
    for number in 0..<5_000 { deletion.delete(key(number)) }
    write(deletion)
    let full = threads.tableBytes
    #expect(full > .kibibytes(300), "\(full): RocksDB compacted by itself")
    // A stop that comes before the compaction begins is not lost.
    let stopped = Awaited<Result<Void, StorageError>>()
    threads.reclaim { stopped.set($0) }
    threads.stopReclaiming()
    _ = try #require(try stopped.get()?.get())
    #expect(threads.tableBytes > .kibibytes(300), "\(threads.tableBytes)")
    // It does not stop the next compaction either.
    threads.stopReclaiming()
    reclaim()
    #expect(threads.tableBytes < .kibibytes(10), "\(threads.tableBytes)")
    try threads.setAutomaticCompaction(true)
    try threads.setAutomaticCompaction(false)
    write(rows(0..<10))
    threads.stop()
  }

  /// While a disk fills up RocksDB compacts nothing by itself, since each compaction needs space
  /// until it is done.
  @Test func automaticCompactionStopsAndResumes() throws {
    let scratch = try Scratch()
    let directory = scratch.path + "/db"
    let threads = StateThreads(
      try StateStore(directory: directory), applied: .zero,
      onFailure: { Issue.record("\($0)") })
    defer { threads.stop() }
    var index: UInt64 = 0
    func write() {
      index += 1
      #expect(threads.write(rows(0..<50, " \(index)"), applied: LogIndex(index)) { _ in })
      let flushed = Awaited<Result<LogIndex, StorageError>>()
      threads.flush { flushed.set($0) }
      if case .success? = flushed.get() { return }
      Issue.record("not flushed")
    }
    try threads.setAutomaticCompaction(false)
    let files = CompactionPace.beginsAtFiles + 4
    for _ in 0..<files { write() }
    #expect(try tables(in: directory).count == files)
    try threads.setAutomaticCompaction(true)
    write()
    var left = Int.max
    let last = ContinuousClock.now + .seconds(120)
    while ContinuousClock.now < last, left > 4 {
      left = try tables(in: directory).count
      sched_yield()
    }
    #expect(left <= 4)
  }

  /// On a disk that is filling up, the space for a compaction comes from the reserve.
  @Test func stoppedCompactionFreesItsSpace() throws {
    let scratch = try Scratch()
    let directory = scratch.path + "/db"
    let threads = StateThreads(
      try StateStore(
        directory: directory, options: StateStore.Options(compactsAutomatically: false)),
      applied: .zero, onFailure: { Issue.record("\($0)") })
    defer { threads.stop() }
    // Random data, which does not compress.
    let noise = noise(320 << 10)
    for file in 0..<12 {
      var batch = StateBatch()
      for number in 0..<64 {
        let start = (number * 12 + file) * 4_099 % (256 << 10)
        batch.put(key(number * 12 + file), Bytes(noise[start..<start + (64 << 10)]))
      }
      #expect(threads.write(batch, applied: LogIndex(UInt64(file + 1))) { _ in })
      let flushed = Awaited<Result<LogIndex, StorageError>>()
      threads.flush { flushed.set($0) }
      _ = try #require(try flushed.get()?.get())
    }
    let before = try tables(in: directory)
    let whole = before.values.reduce(0) { $0 + $1.size }
    let compacted = Awaited<Result<Void, StorageError>>()
    threads.reclaim { compacted.set($0) }
    var new: (size: Int, taken: Int) = (0, 0)
    while new.size < 1 << 20, !compacted.isSet {
      let added = try tables(in: directory).filter { before[$0.key] == nil }.values
      new = (added.reduce(0) { $0 + $1.size }, added.reduce(0) { $0 + $1.taken })
    }
    threads.stopReclaiming()
    _ = try #require(try compacted.get()?.get())
    #expect(new.size >= 1 << 20, "it was not in progress: \(new)")
    // The file system allocates a little ahead.
    #expect(new.taken < new.size + (4 << 20), "\(new)")
    // The files are removed in the background, a moment later.
    var left = Int.max
    let last = ContinuousClock.now + .seconds(120)
    while ContinuousClock.now < last, left != Int(threads.tableBytes.rawValue) {
      left = try tables(in: directory).values.reduce(0) { $0 + $1.size }
      sched_yield()
    }
    #expect(left == Int(threads.tableBytes.rawValue))
    #expect(left <= whole)
  }

  private func noise(_ count: Int) -> Bytes {
    var random = SeededGenerator(seed: 11)
    var bytes = Bytes()
    while bytes.count < count { bytes.append(bigEndian: random.next() as UInt64) }
    return bytes
  }

  /// The size of each table file and the space that it takes on the disk, by name.
  private func tables(in directory: String) throws -> [String: (size: Int, taken: Int)] {
    var found: [String: (size: Int, taken: Int)] = [:]
    for name in try System.list(directory) where name.hasSuffix(".sst") {
      var information = stat()
      // The file may have been removed meanwhile.
      guard unsafe lstat(directory + "/" + name, &information) == 0 else { continue }
      found[name] = (Int(information.st_size), Int(information.st_blocks) * 512)
    }
    return found
  }

  @Test func failedWriteIsFinal() throws {
    let scratch = try Scratch()
    let failed = Awaited<StorageError>()
    let threads = StateThreads(
      try StateStore(directory: scratch.path + "/db"), applied: .zero, onFailure: { failed.set($0) }
    )
    Failpoint.arm(.stateWrite, nth: 1, prefix: scratch.path, .error)
    #expect(threads.write(rows(0..<5), applied: LogIndex(7)) { _ in Issue.record("written") })
    #expect(failed.get()?.code == .io)
    let flushed = Awaited<Result<LogIndex, StorageError>>()
    threads.flush { flushed.set($0) }
    #expect(throws: StorageError.self) { try flushed.get()?.get() }
    #expect(!threads.write(rows(0..<5), applied: LogIndex(8)) { _ in })
    threads.stop()
  }
}

/// Blocks whose checksums are wrong.
@Suite struct DamagedStateTests {
  /// Creates a store of 40,000 rows and flips one bit in the middle of a table.
  private func damaged(_ scratch: Scratch) throws -> String {
    let directory = scratch.path + "/db"
    do {
      let store = try StateStore(directory: directory)
      try store.write(rows(0..<40_000, " of a table"))
      try store.flush()
    }
    let tables = try System.list(directory).filter { $0.hasSuffix(".sst") }
    let name = try #require(tables.first)
    let file = try OpenFile(directory + "/" + name, .update)
    let index = try file.size() / 2
    let byte = try file.read(count: 1, at: index)
    try file.write([byte[0] ^ 1], at: index)
    return directory
  }

  @Test func damagedBlockIsNeverReturnedAndTheNextStartFails() throws {
    let scratch = try Scratch()
    let directory = try damaged(scratch)
    do {
      let threads = StateThreads(
        try StateStore(directory: directory), applied: .zero, onFailure: { _ in })
      let failed = Awaited<StorageError>()
      let good = Awaited<Bytes?>()
      for number in 0..<40_000 where number % 50 == 0 {
        threads.get([key(number)]) { result in
          switch result {
          case .success(let values): if number == 0 { good.set(values[0]) }
          case .failure(let error): if error.code == .damaged { failed.set(error) }
          }
        }
      }
      let error = try #require(failed.get())
      #expect(error.description.contains(directory))
      #expect(good.get() == bytes("value 0 of a table"))
      threads.stop()
    }
    do throws(StorageError) {
      _ = try StateStore(directory: directory)
      Issue.record("opened")
    } catch {
      #expect(error.code == .damaged)
      #expect(error.description.contains("/condemned"))
    }
    // The operator removes this file to try once more.
    try System.remove(directory + "/condemned")
    _ = try StateStore(directory: directory)
  }

  @Test func verifyReadsEveryBlock() throws {
    let scratch = try Scratch()
    do {
      let store = try StateStore(directory: try damaged(scratch))
      do throws(StorageError) {
        var next: Bytes? = []
        while let from = next { next = try store.verify(from: from, byteLimit: 10_000) }
        Issue.record("found nothing")
      } catch { #expect(error.code == .damaged) }
    }
    let store = try StateStore(directory: scratch.path + "/sound")
    try store.write(rows(0..<5_000, ""))
    try store.flush()
    var next: Bytes? = []
    var steps = 0
    while let from = next {
      next = try store.verify(from: from, byteLimit: 10_000)
      steps += 1
    }
    #expect(steps > 5)
  }

  /// Removes each file that opening reads, and flips bits in it. The store then has every row as it
  /// was written, or it reports that it is damaged. It never fails with another error.
  @Test func damagedFilesAreReportedOrHarmless() throws {
    let scratch = try Scratch()
    let original = scratch.path + "/original"
    do {
      let store = try StateStore(directory: original)
      try store.write(rows(0..<50, " a"))
      try store.flush()
    }
    let written = (0..<50).map { StateRow(key: key($0), value: bytes("value \($0) a")) }
    var random = SeededGenerator(seed: 7)
    var seen = 0
    for name in try System.list(original) where name != "LOCK" && !name.hasPrefix("LOG") {
      let size = try OpenFile(original + "/" + name, .read).size()
      for trial in 0..<min(12, max(size, 1)) {
        let copy = scratch.path + "/copy"
        try System.removeDirectory(copy)
        try Directory.copy(original, to: copy)
        if trial == 0 {
          try System.remove(copy + "/" + name)
        } else {
          let file = try OpenFile(copy + "/" + name, .update)
          let index = Int(random.below(UInt64(size)))
          let byte = try file.read(count: 1, at: index)
          try file.write([byte[0] ^ UInt8(1 << random.below(8))], at: index)
        }
        do throws(StorageError) {
          let store = try StateStore(directory: copy)
          let page = try store.scan(
            StateScan(lower: [], upper: [0xff], limit: 1_000, byteLimit: 1 << 20))
          // Without CURRENT RocksDB begins an empty store. The node notices it by its log.
          let isEmpty = name == "CURRENT" && trial == 0
          #expect(page.rows == (isEmpty ? [] : written), "\(name), trial \(trial)")
        } catch {
          seen += 1
          #expect(error.code == .damaged, "\(name), trial \(trial): \(error)")
        }
      }
    }
    #expect(seen > 10)
  }
}
