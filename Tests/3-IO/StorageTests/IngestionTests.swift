import Glibc
import Testing
import Units

@testable import Storage

@Suite struct IngestionTests {
  static let options = StateStore.Options(writeBuffer: .kibibytes(64), compactsAutomatically: false)

  static func key(_ number: Int) -> Bytes { Bytes("key \(100_000 + number)".utf8) }

  /// A thousand are large enough for a table, and three thousand also after buffered rows.
  static func changes(_ numbers: some Collection<Int> & Sendable, _ value: Bytes?) -> SortedChanges
  {
    SortedChanges(count: numbers.count, bytes: 0) { visit in
      for key in numbers.map(key) {
        let arena = ByteArena(key + (value ?? []))
        visit(arena, key.indices, value == nil ? nil : key.count..<arena.count)
      }
    }
  }

  static func tables(_ directory: String) throws -> [String] {
    try System.list(directory).filter { $0.hasSuffix(".sst") }
  }

  @Test func laterChangesWinWhicheverWayTheyTake() throws {
    let scratch = try Scratch()
    let store = try StateStore(directory: scratch.path + "/db", options: Self.options)
    var (generator, truth) = (SeededGenerator(seed: 1), [Bytes: Bytes]())
    for round in UInt8(0)..<24 {
      let start = Int(generator.below(2_000))
      let numbers = start..<start + [300, 1_000, 3_000][Int(generator.below(3))]
      let value: Bytes? = [nil, [], [round]][Int(generator.below(3))]
      try store.write(Self.changes(numbers, value))
      for number in numbers { truth[Self.key(number)] = value }
      if round == 12 { store.compact(from: [], to: [.max]) }
      let rows = try store.scan(StateScan(lower: [], upper: [.max], limit: .max)).rows
      #expect(rows.count == truth.count && rows.allSatisfy { truth[$0.key] == $0.value })
    }
  }

  @Test(arguments: [(false, 300, 0), (false, 600, 1), (true, 600, 0), (true, 3_000, 2)])
  func onlyAFullTableIsWorthAFlush(isBuffered: Bool, rows: Int, files: Int) throws {
    let scratch = try Scratch()
    let store = try StateStore(directory: scratch.path + "/db", options: Self.options)
    if isBuffered { try store.write(Self.changes(0..<1, [1])) }
    try store.write(Self.changes(1...rows, [2]))
    let tables = try Self.tables(store.directory)
    #expect(tables.count == files)
  }

  /// The files of an open store are what a crash leaves.
  @Test func aTableIsNeverDurableWithoutEarlierChanges() throws {
    let scratch = try Scratch()
    let store = try StateStore(directory: scratch.path + "/db", options: Self.options)
    try store.write(Self.changes(0..<1, [1]))
    try store.write(Self.changes(1_000..<4_000, [2]))
    try store.write(Self.changes(1..<2, [3]))
    let copy = scratch.path + "/copy"
    try System.makeDirectories(copy)
    for name in try System.list(store.directory) {
      guard let bytes = try System.contents("\(store.directory)/\(name)") else { continue }
      try OpenFile("\(copy)/\(name)", .truncate).write(bytes, at: 0)
    }
    let crashed = try StateStore(directory: copy)
    let values = try [0, 1_000, 1].map { try crashed.get(Self.key($0)) }
    #expect(values == [[1], [2], nil])
  }

  @Test func aLeftoverLinkDoesNotCostItsTable() throws {
    let scratch = try Scratch()
    let directory = scratch.path + "/db"
    let store = try StateStore(directory: directory, options: Self.options)
    try store.write(Self.changes(0..<1_000, [1]))
    let table = try #require(try Self.tables(directory).first)
    let status = unsafe link("\(directory)/\(table)", TableIngestion.path(in: directory))
    try store.write(Self.changes(1_000..<3_000, [2]))
    let value = try store.get(Self.key(500))
    #expect(status == 0 && value == [1])
    #expect(!System.exists(TableIngestion.path(in: directory)))
  }

  @Test func changesOutOfOrderAreRefusedWhole() throws {
    let scratch = try Scratch()
    let store = try StateStore(directory: scratch.path + "/db", options: Self.options)
    let result: Void? = try? store.write(Self.changes(Array(1..<1_000) + [0], [1]))
    let value = try store.get(Self.key(1))
    #expect(result == nil && value == nil)
  }
}
