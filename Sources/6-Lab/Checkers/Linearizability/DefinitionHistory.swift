/// Checks promise 7, and promises 1 and 2 for definitions: every job and every schedule is
/// linearizable, judged only by what clients saw. Stale reads are skipped here, and checked by
/// `Witness`.
public struct DefinitionHistory: Sendable {
  /// The maximum number of search steps for each record.
  public var limit: Int

  public init(limit: Int = 200_000) { self.limit = limit }

  /// Returns the violations, and the number of records that were too hard to decide.
  public func check(_ requests: [LoggedRequest]) -> (violations: [Violation], undecided: Int) {
    var found: [Violation] = []
    var undecided = 0
    for (name, items) in DefinitionHistory.parts(requests) {
      let fresh = items.filter { !$0.operation.isStale }
      let search = Linearizability(DefinitionModel(), limit: limit)
      switch search.check(fresh.map(DefinitionHistory.item)) {
      case .holds: break
      case .undecided: undecided += 1
      case .broken(let index):
        let item = fresh[index]
        found.append(
          Violation(
            .linearizability,
            """
            \(name): no order of the requests explains the responses; stuck at \
            \(Fields.name(item.operation)) by process \(item.process) at position \
            \(item.began), with response \(item.answer.map { "\($0)" } ?? "none")
            """))
      }
    }
    return (found, undecided)
  }

  /// Groups the requests on definitions by record, in the order of the records' first use.
  static func parts(_ requests: [LoggedRequest]) -> [(name: String, items: [LoggedRequest])] {
    var parts: [(name: String, items: [LoggedRequest])] = []
    var indexes: [String: Int] = [:]
    for request in requests {
      guard case .define(let kind, let name, _) = request.operation else { continue }
      let key = "\(kind.rawValue) '\(name)'"
      if let index = indexes[key] {
        parts[index].items.append(request)
      } else {
        indexes[key] = parts.count
        parts.append((key, [request]))
      }
    }
    return parts
  }

  static func item(_ request: LoggedRequest) -> Request<ClientOperation.Change, Answer> {
    guard case .define(_, _, let change) = request.operation else {
      preconditionFailure("expected an operation on a definition")
    }
    return Request(
      input: change, output: request.answer, began: request.began, ended: request.ended)
  }
}
