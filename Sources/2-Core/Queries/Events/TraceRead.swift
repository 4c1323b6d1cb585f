import Definitions
import Messages
import StateMachine
import Units

/// Reads everything that a root caused, from the records that its descendants stored under it.
///
/// These records and the executions' states are read one after the other, so an execution that ends
/// in between would be shown as ended but without its events. The records are therefore read again
/// after the states, and if there are new records, the states are read again too.
struct TraceRead: Sendable {
  /// The maximum number of nodes in one response, not counting the root. It is limited because the
  /// response is built on the event loop.
  static let maximum = 1_000
  /// The maximum number of records beyond the limit that are counted.
  private static let maxCounted = 5_000
  private static let maxBytes = 8 << 20
  /// If a chain is still growing after this many rounds, its newest records are only counted as
  /// omitted.
  private static let maxRounds = 4
  /// Errors can have thousands of characters, so the response truncates them.
  private static let maxErrorBytes = 200

  private var root = RecordID.none
  private var completion: (id: RecordID, offset: UInt64)?
  /// Retention has removed the events before this offset.
  private let firstOffset: UInt64
  private let limit: Int
  /// Deeper nodes are only counted. 0 means no limit.
  private let maxDepth: UInt32
  private var rounds = 0
  private var recordCount = 0
  private var response = TraceEventResponse()
  /// The indexes of the nodes that are or may be executions, starting with the root.
  private var executionNodes: [Int] = []

  init(_ request: TraceEventRequest, firstOffset: UInt64) {
    limit = request.limit == 0 ? 200 : Int(min(request.limit, UInt32(TraceRead.maximum)))
    maxDepth = request.depth
    self.firstOffset = firstOffset
  }

  /// - Parameter event: The requested event, which may have outlived its root's record.
  func begin(root: RecordID, from event: EventRecord? = nil) -> QueryStep {
    var trace = self
    trace.root = root
    if let event, event.isNamedByRoot { trace.completion = (event.id, event.offset) }
    return .read(
      trace.descendantReads,
      QueryRun { [trace] found in
        var trace = trace
        return trace.buildTree(trace.descendants(in: found))
      })
  }

  private var descendantReads: [StoreRead] {
    let index = Keys.starting(with: Keys.key(.correlation, root.rawValue))
    return [
      .scan(
        index, reversed: false, limit: limit + TraceRead.maxCounted, bytes: TraceRead.maxBytes),
      .get(Keys.key(.finished, root)),
    ]
  }

  /// Returns the stored records, plus a record for the completion event that the root's own record
  /// names, in key order.
  private func descendants(in found: QueryRun.Found) -> [StoreRecord] {
    let ended = found[1].first.flatMap { FinishedExecution($0.value) }
    guard let (id, offset) = completion ?? ended.map({ ($0.event, $0.eventOffset) }),
      offset >= firstOffset
    else { return found[0] }
    let key = Keys.key(.correlation, root.rawValue, id.rawValue)
    let value = TraceRecord(cause: root, name: ExecutionState.completed.eventName, offset: offset)
    var records = found[0]
    records.insert(
      StoreRecord(key: key, value: value.encoded()),
      at: records.lowerBound(where: { $0.key.lexicographicallyPrecedes(key) }))
    return records
  }

  /// Builds the tree of causes from the records of the descendants.
  private mutating func buildTree(_ records: [StoreRecord]) -> QueryStep {
    rounds += 1
    recordCount = records.count
    response = TraceEventResponse(nodes: [TraceEventResponse.Node(id: root.text)])
    response.more = UInt64(max(0, records.count - limit))
    executionNodes = [0]
    var depths: [RecordID: UInt32] = [root: 0]
    for record in records.prefix(limit) {
      guard let id = Keys.secondID(record.key), let descendant = TraceRecord(record.value) else {
        continue
      }
      let depth = (depths[descendant.cause] ?? 0) + 1
      depths[id] = depth
      if maxDepth > 0, depth > maxDepth {
        response.more += 1
        continue
      }
      var node = TraceEventResponse.Node(id: id.text, parent: Rendering.text(descendant.cause))
      node.depth = depth
      if descendant.offset == 0 {
        node.kind = .execution(TraceEventResponse.TracedExecution(job: descendant.name))
        executionNodes.append(response.nodes.count)
      } else {
        node.kind = .event(
          TraceEventResponse.TracedEvent(name: descendant.name, offset: descendant.offset))
      }
      response.nodes.append(node)
    }
    return .read(
      executionNodes.flatMap { index -> [StoreRead] in
        guard let id = RecordID(text: response.nodes[index].id) else { return [] }
        return [.get(Keys.key(.finished, id)), .get(Keys.key(.live, id))]
      },
      QueryRun { [self] found in
        var trace = self
        return trace.addStates(found)
      })
  }

  /// Adds the states of the executions.
  private mutating func addStates(_ found: QueryRun.Found) -> QueryStep {
    var rootJob: RecordID?
    for (number, index) in executionNodes.enumerated() {
      guard let id = RecordID(text: response.nodes[index].id), found.count > 2 * number + 1 else {
        continue
      }
      var traced = TraceEventResponse.TracedExecution()
      if case .execution(let known)? = response.nodes[index].kind { traced = known }
      if let ended = found[2 * number].first.flatMap({ FinishedExecution($0.value) }) {
        traced.state = ended.state.name
        if ended.last.number > 0 { traced.duration = ended.last.ended - ended.last.started }
        traced.error = String(ended.last.error.prefix(TraceRead.maxErrorBytes))
        if index == 0 { rootJob = ended.job }
      } else if let live = found[2 * number + 1].first.flatMap({
        LiveExecution.decode(id, $0.value)
      }) {
        traced.state = live.execution.phase == .running ? "RUNNING" : "PENDING"
        if index == 0 { rootJob = live.job }
      } else {
        continue
      }
      response.nodes[index].kind = .execution(traced)
    }
    var reads = descendantReads
    if let rootJob { reads.append(.get(Keys.key(.creation, rootJob.rawValue, root.rawValue))) }
    return .read(
      reads,
      QueryRun { [self, rootJob] found in
        var trace = self
        let records = descendants(in: found)
        let grown = records.count - recordCount
        if grown > 0 {
          if rounds < TraceRead.maxRounds { return trace.buildTree(records) }
          trace.response.more += UInt64(grown)
        }
        if rootJob == nil { return trace.addRootEvent() }
        let creation = rootJob.flatMap { job in
          found.last?.first.flatMap { NewExecutionRecord(job: job, id: root, $0.value) }
        }
        return .answer(trace.answer(creation).encoded())
      })
  }

  /// Fills in the root node if the root is an event that was published by the entry in its id.
  private func addRootEvent() -> QueryStep {
    .read(
      [.get(Keys.key(.eventIndex, root.index.rawValue))],
      QueryRun { found in
        guard let range = EventReads.range(found.first) else { return .answer(response.encoded()) }
        return .read(
          [range],
          QueryRun { found in
            var response = response
            if let event = found[0].lazy.compactMap(EventReads.event).first(where: { $0.id == root }
            ) {
              // A system event's key names a record that the caller might not be allowed to see.
              let key = event.source == StateMachine.systemSource ? "" : event.key
              response.nodes[0].kind = .event(
                TraceEventResponse.TracedEvent(name: event.name, offset: event.offset, key: key))
            }
            return .answer(response.encoded())
          })
      })
  }

  /// Fills in the root node from its creation record, if the root is an execution.
  private func answer(_ creation: NewExecutionRecord?) -> TraceEventResponse {
    guard let creation, case .execution(var traced)? = response.nodes[0].kind else {
      return response
    }
    var response = response
    traced.job = creation.jobName
    if !creation.scheduleName.isEmpty {
      traced.schedule = creation.scheduleName
      traced.dueTime = creation.due
      traced.lateness = max(.zero, creation.created - creation.due)
    }
    response.nodes[0].kind = .execution(traced)
    return response
  }
}

extension StateMachine {
  /// Returns the chain of causes that an event or an execution belongs to.
  func traceEvent(_ request: TraceEventRequest) throws(Failure) -> QueryStep {
    let id = try queriedID(request.id, "id", "record")
    let read = TraceRead(request, firstOffset: events.first)
    if let slot = executions.slot(of: id) {
      return read.begin(root: executions[slot].root)
    }
    // The id names an event of that entry, an ended execution, or the root itself.
    let plain = QueryStep.read(
      [.get(Keys.key(.eventIndex, id.index.rawValue)), .get(Keys.key(.finished, id))],
      QueryRun { found throws(Failure) in
        if found.count > 1, let record = found[1].first,
          let ended = FinishedExecution(record.value)
        {
          return .read(
            [.get(Keys.key(.creation, ended.job.rawValue, id.rawValue))],
            QueryRun { found in
              let creation = (found.first?.first).flatMap {
                NewExecutionRecord(job: ended.job, id: id, $0.value)
              }
              return read.begin(root: creation?.root ?? id)
            })
        }
        guard let range = EventReads.range(found.first) else { throw .notFound("record", id.text) }
        return .read(
          [range],
          QueryRun { found in
            let event = (found.first ?? []).lazy.compactMap { EventReads.event($0) }
              .first { $0.id == id }
            let trace = read.begin(root: event?.root ?? id, from: event)
            guard event == nil else { return trace }
            // Retention has removed the record, but its descendants may still exist.
            return .read(
              [
                .scan(
                  Keys.starting(with: Keys.key(.correlation, id.rawValue)), reversed: false,
                  limit: 1, bytes: 1)
              ],
              QueryRun { $0[0].isEmpty ? .failure(.notFound("record", id.text)) : trace })
          })
      })
    return findDelayed(request.id, otherwise: plain) {
      read.begin(root: $0.root)
    }
  }
}
