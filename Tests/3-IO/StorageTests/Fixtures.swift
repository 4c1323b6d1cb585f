import Journal
import Synchronization
import TestKit
import Testing
import Units

@testable import Storage

/// A temporary directory for which a test can arm failpoints.
final class Scratch: Sendable {
  private let directory: TemporaryDirectory
  var path: String { directory.path }

  init() throws { directory = try TemporaryDirectory() }

  deinit { Failpoint.disarm(prefix: path) }

  /// Every file in a directory, with the checksum of its contents.
  static func listing(_ path: String) throws -> [String: UInt32] {
    var found: [String: UInt32] = [:]
    for name in try System.list(path) {
      let entry = path + "/" + name
      if let bytes = try? System.contents(entry, limit: 1 << 30) {
        found[entry] = CRC32C(bytes).value
      } else {
        found.merge(try listing(entry)) { first, _ in first }
      }
    }
    return found
  }
}

/// The expected contents of a log.
struct Model: Equatable, Sendable {
  var hardState = HardState()
  var base = LogPosition.zero
  var entries: [JournalEntry] = []

  var last: LogPosition { entries.last.map(\.header.position) ?? base }

  mutating func apply(_ batch: LogBatch) {
    if let position = batch.reset {
      base = position
      entries = []
    }
    if let state = batch.hardState { hardState = state }
    if let index = batch.truncateFrom { entries.removeAll { $0.index >= index } }
    entries += batch.entries
    if let position = batch.compactUpTo {
      base = position
      entries.removeAll { $0.index <= position.index }
    }
  }

  /// A random batch that a core could order next.
  func nextBatch(_ random: inout SeededGenerator, largest: UInt64 = 3_000) -> LogBatch {
    var batch = LogBatch()
    var model = self
    if random.below(40) == 0 {
      let index = LogIndex(last.index.rawValue + random.below(50))
      batch.reset = LogPosition(term: hardState.term.next(), index: index)
      batch.hardState = HardState(term: hardState.term.next())
      return batch
    }
    if random.below(6) == 0 {
      let vote = random.below(4)
      batch.hardState = HardState(
        term: Term(hardState.term.rawValue + 1), vote: vote == 0 ? nil : NodeID(vote))
    }
    if random.below(8) == 0, let first = entries.first {
      let count = UInt64(entries.count)
      batch.truncateFrom = LogIndex(first.index.rawValue + random.below(count + 1))
    }
    model.apply(batch)
    var index = model.last.index
    for _ in 0..<random.below(6) {
      index = index.next()
      let size = random.below(4) == 0 ? random.below(largest) : random.below(60)
      let byte = UInt8(truncatingIfNeeded: random.next())
      batch.entries.append(
        JournalEntry(
          term: model.hardState.term, index: index, kind: UInt8(1 + random.below(3)),
          payload: Bytes(repeating: byte, count: Int(size))))
    }
    model.apply(LogBatch(entries: batch.entries))
    if random.below(10) == 0, !model.entries.isEmpty {
      let position = Int(random.below(UInt64(model.entries.count)))
      batch.compactUpTo = model.entries[position].header.position
    }
    return batch
  }
}

extension RaftLog {
  /// For tests in which the owner of the log does not matter.
  init(directory: String, options: Options) throws(StorageError) {
    try self.init(directory: directory, options: options, owner: Incarnation(1))
  }

  /// Everything the log holds, read back.
  func contents() throws -> Model {
    var model = Model(hardState: hardState, base: base)
    var index = base.index.next()
    while index <= last.index {
      let read = try read(from: index, through: last.index, maxBytes: 10_000)
      #expect(!read.isEmpty)
      model.entries += read
      index = model.last.index.next()
    }
    return model
  }
}

extension RecoveredLog {
  func matches(_ model: Model) -> Bool {
    hardState == model.hardState && base == model.base && entries == model.entries.map(\.header)
  }
}

let small = RaftLog.Options(segmentSize: .kibibytes(64), ringSlots: 128, spares: 1)

func entries(_ range: ClosedRange<UInt64>, term: UInt64, size: Int = 50) -> [JournalEntry] {
  range.map {
    JournalEntry(
      term: Term(term), index: LogIndex($0), kind: 2,
      payload: Bytes(repeating: UInt8(truncatingIfNeeded: $0), count: size))
  }
}

/// A value that a callback sets and a test waits for.
final class Awaited<Value: Sendable>: Sendable {
  private let value = Mutex<Value?>(nil)
  private let condition = Condition()

  func set(_ new: Value) {
    value.withLock { $0 = new }
    condition.lock()
    condition.broadcast()
    condition.unlock()
  }

  var isSet: Bool { value.withLock { $0 != nil } }

  /// The value, or nil after a minute.
  func get() -> Value? {
    condition.lock()
    defer { condition.unlock() }
    for _ in 0..<6_000 {
      if let value = value.withLock({ $0 }) { return value }
      _ = condition.wait(milliseconds: 10)
    }
    return nil
  }
}
