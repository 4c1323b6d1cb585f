internal import Units

/// Checks that the history is linearizable, using the order of the log as the witness. Every
/// response names the log entry that decided it. The checker compares that index with real time,
/// and with a model that replays the log. Unlike the search, it takes linear time and also checks
/// stale reads.
///
/// - A request that began after another was answered has a higher index; a read may also have the
///   same index. A read names the first entry whose state it may have seen. The last such entry
///   precedes any entry that was requested after the read's response.
/// - Every response equals the one that the models give in the order of the log.
/// - A request without a response took effect at most once.
///
/// - Complexity: O(n log n) in the history's length, as long as few requests at a time have an
///   unknown outcome.
public struct Witness: Sendable {
  public init() {}

  /// Returns the violations, and the number of records that were too hard to decide.
  public func check(
    _ recording: Recording, _ requests: [LoggedRequest]
  ) -> (violations: [Violation], undecided: Int) {
    let floors = Witness.floors(requests)
    var found = checkRealTime(requests, floors)
    var undecided = 0
    let ceilings = Witness.ceilings(requests)
    for (name, items) in Witness.definitions(requests, floors, ceilings) {
      evaluate(name, Replay(model: DefinitionModel()).run(items.map(\.item)), &undecided) {
        items[$0].request
      }.map { found.append($0) }
    }
    let executions = checkExecutions(recording, requests, floors, ceilings)
    undecided += executions.undecided
    found += checkAbsences(requests)
    return (found + executions.violations + checkIndexes(recording, requests), undecided)
  }

  private func violation(_ text: String) -> Violation { Violation(.witness, text) }

  private func describe(_ request: LoggedRequest) -> String {
    """
    \(Fields.name(request.operation)) by process \(request.process) at position \
    \(request.began), with response \(request.answer.map { "\($0)" } ?? "none") at index \
    \(request.index)
    """
  }

  /// Returns the last index at which the request may have been decided, or `.max` if no response
  /// names one.
  private static func last(_ request: LoggedRequest) -> UInt64 {
    request.answer == nil || request.index == .zero ? .max : request.index.rawValue
  }

  // MARK: Real time

  /// Returns, for each request, the highest index that was known when it began.
  static func floors(_ requests: [LoggedRequest]) -> [UInt64] {
    let byBegin = requests.indices.sorted { requests[$0].began < requests[$1].began }
    let byEnd = requests.indices.sorted { requests[$0].ended < requests[$1].ended }
    var floors = [UInt64](repeating: 0, count: requests.count)
    var index = 0
    var known: UInt64 = 0
    for number in byBegin {
      while index < byEnd.count, requests[byEnd[index]].ended < requests[number].began {
        known = max(known, requests[byEnd[index]].index.rawValue)
        index += 1
      }
      floors[number] = known
    }
    return floors
  }

  /// Returns, for each request, the last index whose state it may have seen. Requests that began
  /// after its response were decided later.
  static func ceilings(_ requests: [LoggedRequest]) -> [UInt64] {
    let byBegin = requests.indices.sorted { requests[$0].began > requests[$1].began }
    let byEnd = requests.indices.sorted { requests[$0].ended > requests[$1].ended }
    var ceilings = [UInt64](repeating: .max, count: requests.count)
    var index = 0
    var minimum = UInt64.max
    for number in byEnd {
      while index < byBegin.count, requests[byBegin[index]].began > requests[number].ended {
        let later = requests[byBegin[index]]
        if later.isExact, later.answer != nil, later.operation.hasEntry {
          minimum = min(minimum, later.index.rawValue - 1)
        }
        index += 1
      }
      ceilings[number] = minimum
    }
    return ceilings
  }

  /// Checks that a read finds an execution that was acknowledged before the read began. Real time
  /// alone requires this, so it also covers responses without a log index, which cannot be
  /// replayed.
  private func checkAbsences(_ requests: [LoggedRequest]) -> [Violation] {
    var known: [RecordID: UInt64] = [:]
    for request in requests {
      guard case .enqueue = request.operation, case .execution(let id, _)? = request.answer else {
        continue
      }
      known[id] = min(known[id] ?? .max, request.ended)
    }
    return requests.compactMap { request in
      guard case .readExecution(let id, .linearizable) = request.operation, !request.hasIndex,
        request.answer == .refused(.absent), let acknowledged = known[id],
        acknowledged < request.began
      else { return nil }
      return violation(
        "\(id) was acknowledged, but process \(request.process) later did not find it")
    }
  }

  private func checkRealTime(_ requests: [LoggedRequest], _ floors: [UInt64]) -> [Violation] {
    var found: [Violation] = []
    for (request, floor) in zip(requests, floors)
    where request.index != .zero && !request.operation.isStale {
      let minimum = request.operation.isRead ? floor : floor + 1
      // A worker's report may get the response to an earlier report.
      if case .report = request.operation { continue }
      if request.index.rawValue < minimum {
        found.append(
          violation("\(describe(request)), although index \(floor) was known before it began"))
      }
    }
    return found
  }

  // MARK: Definitions

  private static func definitions(
    _ requests: [LoggedRequest], _ floors: [UInt64], _ ceilings: [UInt64]
  ) -> [(name: String, items: [(request: LoggedRequest, item: Replay<DefinitionModel>.Item)])] {
    var bounds: [UInt64: (floor: UInt64, ceiling: UInt64)] = [:]
    for (position, request) in requests.enumerated() {
      bounds[request.began] = (floors[position], ceilings[position])
    }
    return DefinitionHistory.parts(requests).map { part in
      var items: [(request: LoggedRequest, item: Replay<DefinitionModel>.Item)] = []
      // A read without a response or without a log index cannot be replayed.
      for request in part.items where !request.operation.isRead || request.hasIndex {
        let item = Replay<DefinitionModel>.Item(
          request: DefinitionHistory.item(request),
          index: Witness.last(request), last: bounds[request.began]?.ceiling ?? .max,
          isExact: request.isExact && request.answer != nil, isRead: request.operation.isRead,
          isStale: request.operation.isStale,
          floor: bounds[request.began]?.floor ?? 0)
        items.append((request, item))
      }
      return (part.name, items)
    }
  }

  private func evaluate(
    _ name: String, _ verdict: Verdict, _ undecided: inout Int,
    _ request: (Int) -> LoggedRequest
  ) -> Violation? {
    switch verdict {
    case .holds: return nil
    case .undecided:
      undecided += 1
      return nil
    case .broken(let index):
      return violation("\(name): the order of the log contradicts \(describe(request(index)))")
    }
  }

  // MARK: Executions

  private func checkExecutions(
    _ recording: Recording, _ requests: [LoggedRequest], _ floors: [UInt64], _ ceilings: [UInt64]
  ) -> (violations: [Violation], undecided: Int) {
    typealias Item = Replay<ExecutionModel>.Item
    var itemsByExecution: [RecordID: [Item]] = [:]
    var order: [RecordID] = []
    func add(_ execution: RecordID, _ item: Item) {
      if itemsByExecution[execution] == nil { order.append(execution) }
      itemsByExecution[execution, default: []].append(item)
    }
    func item(
      _ step: ExecutionModel.Step, _ answer: Answer?, at index: UInt64, isExact: Bool = true,
      isRead: Bool = false, floor: UInt64 = 0, last: UInt64 = .max,
      _ read: LoggedRequest? = nil
    ) -> Item {
      Item(
        request: Request(
          input: step, output: answer, began: read?.began ?? 0, ended: read?.ended ?? 0),
        index: index,
        last: last, isExact: isExact, isRead: isRead, isStale: read?.operation.isStale ?? false,
        floor: floor)
    }
    for (position, request) in requests.enumerated() {
      let floor = floors[position]
      switch request.operation {
      case .enqueue:
        // The ID contains the log index at which the execution was created.
        if case .execution(let id, isNew: true)? = request.answer {
          add(id, item(.make, request.answer, at: id.index.rawValue))
        }
      case .readExecution(let id, _):
        guard request.hasIndex else { continue }
        add(
          id,
          item(
            .look, request.answer, at: request.index.rawValue, isRead: true,
            last: ceilings[position], request))
      case .report(let id, let token, let isSuccess):
        let isKnown = request.isExact && request.answer != nil
        add(
          id,
          item(
            .report(token, isSuccess: isSuccess), request.answer,
            at: Witness.last(request), isExact: isKnown,
            floor: max(floor, token.index.rawValue)))
      default: break
      }
    }
    var tokens: Set<RecordID> = []
    for entry in recording.observations {
      if case .grant(let id, let token, _) = entry.observation, tokens.insert(token).inserted {
        add(id, item(.grant(token), .done, at: token.index.rawValue))
      }
    }
    var found: [Violation] = []
    var undecided = 0
    for id in order {
      guard var items = itemsByExecution[id] else { continue }
      // The execution was created by a schedule, or by a call whose response was lost.
      if !items.contains(where: { $0.request.input == .make }) {
        items.append(item(.make, .done, at: id.index.rawValue))
      }
      switch Replay(model: ExecutionModel()).run(items) {
      case .holds: break
      case .undecided: undecided += 1
      case .broken(let position):
        let item = items[position]
        found.append(
          violation(
            """
            execution \(id): \(item.request.input) with response \
            \(item.request.output.map { "\($0)" } ?? "none") at index \(item.index) is \
            impossible
            """))
      }
    }
    return (found, undecided)
  }

  // MARK: Log indexes

  /// Compares the log index of a response with the index in the ID that the request created, or in
  /// the ID of its event.
  private func checkIndexes(
    _ recording: Recording, _ requests: [LoggedRequest]
  ) -> [Violation] {
    var found: [Violation] = []
    var events: [UInt64: RecordID] = [:]
    for entry in recording.observations {
      if case .event(let event) = entry.observation { events[event.offset] = event.id }
    }
    for request in requests {
      let index: LogIndex
      switch request.answer {
      case .execution(let id, isNew: true)?: index = id.index
      case .event(let offset)?:
        guard let id = events[offset] else { continue }
        index = id.index
      case .session(let id)?: index = id.index
      default: continue
      }
      if request.isExact ? request.index != index : request.index != .zero && request.index < index
      {
        found.append(
          violation("\(describe(request)), but its result was created by entry \(index)"))
      }
    }
    return found
  }
}
