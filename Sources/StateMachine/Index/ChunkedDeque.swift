import DequeModule

/// A deque that grows and shrinks chunk by chunk. A plain one with millions of elements blocks the
/// event loop for longer than an election timeout when it doubles.
///
/// While it is small it is one `Deque`, and it allocates nothing while it is empty.
struct ChunkedDeque<Element: Sendable>: RandomAccessCollection, MutableCollection, Sendable {
  /// Empty only if `rest` is, too. It has fewer elements than two chunks.
  private var head = Deque<Element>()
  /// All are full, except for the last one, which is not empty.
  private var rest = Deque<Deque<Element>>()
  private(set) var endIndex = 0

  private static var bits: Int { 12 }
  static var chunkSize: Int { 1 << bits }

  var startIndex: Int { 0 }

  subscript(place: Int) -> Element {
    @inline(__always) get {
      if place < head.count { return head[place] }
      let (chunk, offset) = locate(place)
      return rest[chunk][offset]
    }
    @inline(__always) set {
      guard place >= head.count else {
        head[place] = newValue
        return
      }
      let (chunk, offset) = locate(place)
      rest[chunk][offset] = newValue
    }
  }

  /// Where in `rest` a place behind `head` is.
  @inline(__always)
  private func locate(_ index: Int) -> (chunk: Int, offset: Int) {
    ((index - head.count) >> Self.bits, (index - head.count) & (Self.chunkSize - 1))
  }

  mutating func append(_ element: Element) {
    endIndex += 1
    if rest.isEmpty, head.count < Self.chunkSize { return head.append(element) }
    if rest.isEmpty || rest[rest.count - 1].count == Self.chunkSize { rest.append([]) }
    rest[rest.count - 1].append(element)
  }

  /// Moves at most one chunk's elements, and one element of each later chunk.
  mutating func insert(_ element: Element, at index: Int) {
    guard index < endIndex else { return append(element) }
    guard index > head.count else {
      head.insert(element, at: index)
      endIndex += 1
      guard head.count == 2 * Self.chunkSize else { return }
      rest.prepend(Deque(head.suffix(Self.chunkSize)))
      head.removeLast(Self.chunkSize)
      return
    }
    let (first, offset) = locate(index)
    // Each chunk gives its last element to the next one before it takes one, so that none grows.
    var carried = rest[first].removeLast()
    rest[first].insert(element, at: offset)
    for chunk in first + 1..<rest.count {
      let last = rest[chunk].removeLast()
      rest[chunk].prepend(carried)
      carried = last
    }
    append(carried)
  }

  mutating func removeFirst() {
    head.removeFirst()
    endIndex -= 1
    if head.isEmpty, let next = rest.popFirst() { head = next }
  }

  mutating func removeLast() -> Element {
    endIndex -= 1
    guard !rest.isEmpty else { return head.removeLast() }
    let last = rest[rest.count - 1].removeLast()
    if rest[rest.count - 1].isEmpty { rest.removeLast() }
    return last
  }

  /// The number of elements in each chunk, for tests.
  var chunkCounts: [Int] { [head.count] + rest.map(\.count) }
}
