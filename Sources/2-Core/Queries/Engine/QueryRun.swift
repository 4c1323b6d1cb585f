public import Messages
public import StateMachine

/// A query that is waiting for reads. It holds the function that continues the query.
public struct QueryRun: Sendable {
  /// The results of the reads, in the same order as the reads. A `get` yields one record or none.
  public typealias Found = [[StoreRecord]]

  let next: @Sendable (Found) throws(Failure) -> QueryStep

  public init(_ next: @escaping @Sendable (Found) throws(Failure) -> QueryStep) { self.next = next }

  /// Continues the query with the results of the reads. This can run on any thread, because it does
  /// not access the state machine.
  public func resume(_ found: Found) -> QueryStep {
    do throws(Failure) {
      return try next(found)
    } catch {
      return .failure(error)
    }
  }
}
