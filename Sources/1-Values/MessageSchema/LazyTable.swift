import Synchronization

/// A list whose elements are computed when they are first read. Reading takes no lock. Threads that race
/// for an element may each compute it, but all of them get the same result.
package struct LazyTable<Element: Sendable>: RandomAccessCollection, Sendable {
  private final class Box: Sendable {
    let element: Element

    init(_ element: Element) { self.element = element }
  }

  private final class Slot: Sendable {
    let box = AtomicLazyReference<Box>()
  }

  private let slots: [Slot]
  private let compute: @Sendable (Int) -> Element

  package init(count: Int, _ compute: @escaping @Sendable (Int) -> Element) {
    slots = (0..<count).map { _ in Slot() }
    self.compute = compute
  }

  package var startIndex: Int { 0 }
  package var endIndex: Int { slots.count }

  package subscript(index: Int) -> Element {
    let slot = slots[index]
    if let box = slot.box.load() { return box.element }
    return slot.box.storeIfNil(Box(compute(index))).element
  }
}
