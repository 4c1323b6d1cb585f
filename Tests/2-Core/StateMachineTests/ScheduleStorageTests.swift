import TestKit
import Testing
import Units

@testable import StateMachine

@Suite struct ScheduleStorageTests {
  @Test(arguments: Sample.oneIn(3, of: 0..<UInt64(3)))
  func behavesAsASortedArrayAndUsesSlotsAgain(_ seed: UInt64) {
    var generator = SeededGenerator(seed: seed)
    var (storage, array) = (ScheduleStorage(), [ScheduleState]())
    var maximum = 0
    for step in 1...UInt64(8 * ScheduleStorage.chunkSize) {
      if generator.below(300) == 0 {
        let job = RecordID(generator.below(8))
        var removed: [RecordID] = []
        storage.removeAll(of: job) { removed.append($0.id) }
        #expect(removed == array.filter { $0.job == job }.map(\.id))
        array.removeAll { $0.job == job }
      } else if generator.below(5) == 0, !array.isEmpty {
        let index = Int(generator.below(UInt64(array.count)))
        let (removed, expected) = (storage.remove(at: index), array.remove(at: index))
        #expect(removed.name == expected.name && storage.index(of: expected.id) == nil)
      } else {
        var schedule = ScheduleState()
        (schedule.id, schedule.job) = (RecordID(step), RecordID(generator.below(8)))
        schedule.name = "s\(step)"
        storage.append(schedule)
        array.append(schedule)
      }
      maximum = max(maximum, array.count)
      guard !array.isEmpty else { continue }
      let index = Int(generator.below(UInt64(array.count)))
      storage[index].fired += step
      array[index].fired += step
      #expect(storage.index(of: array[index].id) == index)
    }
    #expect(storage.map { $0.encoded() } == array.map { $0.encoded() })
    #expect(maximum > ScheduleStorage.chunkSize && storage.slotCount == maximum)
    for job in 0..<UInt64(8) { storage.removeAll(of: RecordID(job)) { _ in } }
    #expect(storage.slotCount == 0)
  }
}
