import DequeModule

/// A sorted set that is fast at both ends. A change in the middle moves up to half of the elements.
package struct SortedDeque<Element: Comparable & Sendable>: RandomAccessCollection, Sendable {
  private var elements: Deque<Element> = []

  package var startIndex: Int { 0 }
  package var endIndex: Int { elements.count }
  package subscript(index: Int) -> Element { elements[index] }

  private func position(of element: Element) -> Int {
    guard let last = elements.last, element <= last else { return endIndex }
    return element <= elements[0] ? 0 : lowerBound(where: { $0 < element })
  }

  package func contains(_ element: Element) -> Bool {
    let index = position(of: element)
    return index < endIndex && elements[index] == element
  }

  package mutating func insert(_ element: Element) {
    let index = position(of: element)
    if index == endIndex || elements[index] != element { elements.insert(element, at: index) }
  }

  mutating func remove(_ element: Element) {
    let index = position(of: element)
    if index < endIndex, elements[index] == element { elements.remove(at: index) }
  }

  package init() {}
}
