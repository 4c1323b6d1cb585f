/// An asynchronous sequence whose elements are fetched in batches. Each iteration over it makes its
/// own calls.
public struct Pages<Element: Sendable>: AsyncSequence, Sendable {
  /// Returns nil after the last batch.
  typealias Fetch = () async throws -> [Element]?

  let open: @Sendable () -> Fetch

  public struct AsyncIterator: AsyncIteratorProtocol {
    let fetch: Fetch
    var rest: ArraySlice<Element> = []

    public mutating func next() async throws -> Element? {
      while rest.isEmpty {
        guard let page = try await fetch() else { return nil }
        rest = page[...]
      }
      return rest.popFirst()
    }
  }

  public func makeAsyncIterator() -> AsyncIterator { AsyncIterator(fetch: open()) }
}
