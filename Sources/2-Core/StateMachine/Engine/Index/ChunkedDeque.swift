import DequeModule

/// A deque that grows and shrinks one chunk at a time. A plain deque with millions of elements
/// blocks the event loop for longer than an election timeout when it doubles.
///
/// While it is small it is a single `Deque`, and it allocates nothing while it is empty.
struct ChunkedDeque<Element: Sendable>: RandomAccessCollection, MutableCollection, Sendable {
  /// The first elements, fewer than two chunks' worth. It is empty only if `rest` is empty too.
  private var head = Deque<Element>()
  /// The remaining chunks. All are full except the last one, which is never empty.
  private var rest = Deque<Deque<Element>>()
  private(set) var endIndex = 0

  private static var bits: Int { 12 }
  static var chunkSize: Int { 1 << bits }

  var startIndex: Int { 0 }

  subscript(index: Int) -> Element {
    @inline(__always) get {
      if index < head.count { return head[index] }
      let (chunk, offset) = locate(index)
      return rest[chunk][offset]
    }
    @inline(__always) set {
      guard index >= head.count else {
        head[index] = newValue
        return
      }
      let (chunk, offset) = locate(index)
      rest[chunk][offset] = newValue
    }
  }

  /// Maps an index past `head` to its position in `rest`.
  @inline(__always)
  private func locate(_ index: Int) -> (chunk: Int, offset: Int) {
    ((index - head.count) >> Self.bits, (index - head.count) & (Self.chunkSize - 1))
  }

  mutating func append(_ element: Element) {
    endIndex += 1
    if rest.isEmpty, head.count < Self.chunkSize { return head.append(element) }
    if rest.isEmpty || rest[rest.count - 1].count == Self.chunkSize {
      // A chunk that grew step by step would end up with unused capacity.
      rest.append(Deque(minimumCapacity: Self.chunkSize))
    }
    rest[rest.count - 1].append(element)
  }

  /// Inserts an element. This moves at most the elements of one chunk, plus one element of each
  /// later chunk.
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
    // Each chunk passes its last element to the next chunk before it receives one, so that no chunk
    // grows.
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
