import Testing
import Units

@testable import StateMachine

/// Compares the table with a dictionary, in bursts that fill several chunks and empty them again.
@Suite struct ExecutionTableTests {
  enum Order: CaseIterable { case oldest, newest, any }

  @Test(arguments: Order.allCases)
  func tableAgreesWithADictionary(_ order: Order) {
    var table = ExecutionTable()
    var random = SeededGenerator(seed: 7)
    var known: [RecordID: Int32] = [:]
    var last: UInt64 = 0
    for burst in [12_000, 3, 9_000] {
      for _ in 0..<burst {
        last += 1 + random.below(3)
        var execution = LiveExecution()
        execution.id = RecordID(last)
        execution.job = Int32(random.below(3))
        execution.phase = .waiting
        known[execution.id] = table.insert(execution)
      }
      ExecutionTableTests.compare(table, known)
      var ids = known.keys.sorted()
      switch order {
      case .oldest: break
      case .newest: ids.reverse()
      case .any:
        for index in ids.indices { ids.swapAt(index, Int(random.below(UInt64(ids.count)))) }
      }
      for (number, id) in ids.dropLast(5).enumerated() {
        guard let slot = known.removeValue(forKey: id) else { continue }
        table.remove(slot)
        #expect(!table.isDelayed(TimerHeap.Item(when: .epoch, id: id, slot: slot)))
        if number % 4_000 == 0 { ExecutionTableTests.compare(table, known) }
      }
      ExecutionTableTests.compare(table, known)
    }
  }

  @Test func aWaitingExecutionStaysSmall() {
    #expect(MemoryLayout<LiveExecution>.stride == 80)
    #expect(MemoryLayout<LiveBrief>.stride == 16)
    #expect(MemoryLayout<ReadyQueue.Item>.stride == 24)
  }

  @Test func aPlainExecutionAllocatesOnlyWhenItStarts() throws {
    func boxes(_ live: LiveExecution) -> [String] {
      Mirror(reflecting: live).children.filter { field in
        Mirror(reflecting: field.value).descendant("box", "some") != nil
      }.compactMap(\.label)
    }
    var new = LiveExecution()
    (new.id, new.phase, new.footprint) = (RecordID(9), .waiting, Footprint(payloadBytes: 256))
    (new.root, new.labelHashes, new.options) = (new.id, [], ExecutionOptions())
    (new.startBy, new.placement, new.chain, new.cause) = (.epoch, nil, [], .none)
    let record = new.encoded(job: RecordID(1), version: 1, queue: "default")
    var loaded = try #require(LiveExecution.decode(new.id, record)).execution
    #expect(loaded == new)
    #expect(boxes(new).isEmpty && boxes(loaded).isEmpty)
    loaded.start(RecordID(10), RecordID(2), at: .epoch, for: .seconds(1))
    #expect(boxes(loaded) == ["attempts"])
  }

  private static func compare(_ table: ExecutionTable, _ known: [RecordID: Int32]) {
    #expect(table.count == known.count)
    #expect(known.allSatisfy { table.slot(of: $0.key) == $0.value && table[$0.value].id == $0.key })
    #expect(table.sortedSlots().map { table[$0].id } == known.keys.sorted())
    for job in Int32(0)..<3 {
      var found: [RecordID] = []
      var place = table.first(ofJob: job)
      while let slot = place {
        found.append(table[slot].id)
        place = table.next(after: slot)
      }
      #expect(found == known.keys.sorted().filter { known[$0].map { table[$0].job } == job })
    }
  }
}
