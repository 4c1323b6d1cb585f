import Testing

@testable import Notifications

struct TransferSlotsTests {
  private final class Item {}

  @Test func aReceiverThatHangsLeavesSlotsForOthers() {
    var slots = TransferSlots<Item>(maxRunning: 3, maxPerReceiver: 2, maxWaiting: 2)
    let items = (0..<6).map { _ in Item() }
    let admissions = zip(items, ["a", "a", "a", "b", "c", "d"]).map { slots.admit($0, to: $1) }
    #expect(admissions == [.runs, .runs, .waits, .runs, .waits, .refused])
    let started = ["a", "b", "c"].map { slots.release($0).map(ObjectIdentifier.init) }
    #expect(started == [ObjectIdentifier(items[4]), ObjectIdentifier(items[2]), nil])
  }

  @Test func aWithdrawnTransferNeverStarts() {
    var slots = TransferSlots<Item>(maxRunning: 1, maxPerReceiver: 1, maxWaiting: 1)
    let items = [Item(), Item()]
    for item in items { _ = slots.admit(item, to: "a") }
    let withdrawn = items.map { slots.withdraw($0) }
    let next = slots.release("a")
    #expect(withdrawn == [false, true] && next == nil)
  }
}
