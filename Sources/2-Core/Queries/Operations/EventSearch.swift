import Definitions
import Messages
public import StateMachine
import Units

/// Finds the events of an operation, both to count them and to build its steps. Nothing here is
/// part of apply.
///
/// Operation records store their positions as ids. For events, these ids hold offsets.
struct EventSearch: Sendable {
  enum Source: Sendable {
    case log(EventScan.Test)
    case deadLetters(ConsumerState, Filter, Visibility)
  }

  var selection: EventSelection
  let source: Source

  /// The size limit of a step that replays into a job. Such a step carries the payloads in its log
  /// entry.
  private static let bytesPerStep = 256 << 10

  func count(after before: Tally, then: @escaping @Sendable (Tally) -> QueryStep) -> QueryStep {
    find(after: before.counted, maxMatches: 4 * EventScan.pageSize, maxBytes: .max) {
      events, last in
      var tally = before
      tally.count += UInt64(events.count)
      (tally.counted, tally.isComplete) = (RecordID(last ?? 0), last == nil)
      return then(tally)
    }
  }

  /// Returns a query whose result is the next `OperationStepCommand`.
  func step(of operation: OperationRecord, maxEvents: Int) -> QueryStep {
    let empty = OperationStepCommand(for: operation)
    guard operation.tally.isComplete else {
      return count(after: operation.tally) { tally in
        var step = empty
        step.tally = tally
        return .answer(step.encoded())
      }
    }
    let isJob = selection.target.isJob
    return find(
      after: operation.lastExecution, maxMatches: maxEvents, maxBytes: EventSearch.bytesPerStep
    ) { events, last in
      var step = empty
      if isJob { step.events = events } else { step.stubs = events.map(EventStub.init) }
      (step.last, step.isFinal) = (RecordID(last ?? 0), last == nil)
      return .answer(step.encoded())
    }
  }

  /// Calls `then` with the matches and the last offset that was examined, which is nil at the end
  /// of the search.
  private func find(
    after position: RecordID, maxMatches: Int, maxBytes: Int,
    then: @escaping @Sendable ([EventRecord], UInt64?) -> QueryStep
  ) -> QueryStep {
    let after = position.rawValue
    switch source {
    case .log(let test):
      let end = selection.last + 1
      let range = min(max(selection.first, after + 1), end)..<end
      return EventScan(range, maxMatches: maxMatches, maxBytes: maxBytes, where: test).run {
        then($0.matches, $0.rest.isEmpty ? nil : $0.rest.lowerBound - 1)
      }
    case .deadLetters(let consumer, let filter, let visibility):
      let offsets = selection.offsets.isEmpty ? Array(consumer.deadOffsets) : selection.offsets
      let letters = offsets.drop { $0 <= after }.lazy.compactMap { consumer.deadLetters[$0] }
        .filter { $0.time < selection.end }
      return DeadEventSearch(letters, filter, maxMatches: maxMatches).run(visibility) {
        then($0.matches.map(\.event), $0.resumeAfter)
      }
    }
  }
}

extension StateMachine {
  /// Implements `QueryKind.operationCount` for events. The first query also resolves the names in
  /// the request.
  func countEvents(_ start: StartOperationCommand, _ given: EventSelection, principal: String?)
    throws(Refusal) -> QueryStep
  {
    if access.isOn, let principal, let method = start.spec.kind.command.method {
      try check(scope(of: given.target, named: start.spec.subject), for: principal, method)
    }
    var (spec, selection) = (start.spec, given)
    let isFirst = selection.target.id == .none
    if isFirst { try resolve(&selection, of: &spec) }
    let search = try search(spec, selection, principal: principal)
    let isByTime = isFirst && selection.start != .epoch
    let times = isByTime ? [selection.start, selection.end].filter { $0 != .epoch } : []
    return EventSeek.offsets(at: times, in: events.first..<events.next, clock.rewinds) {
      [spec] offsets in
      var (spec, search) = (spec, search)
      if let first = offsets.first { search.selection.first = first }
      if offsets.count == 2 { search.selection.last = offsets[1] - 1 }
      spec.events = search.selection
      return search.count(after: start.tally) { [spec] in
        .answer(StartOperationCommand(spec, $0).encoded())
      }
    }
  }

  /// Returns the reasons why a counted replay may deliver less than requested: retention has
  /// removed part of its time range, or its consumer has not yet read all of that range.
  public func shortfall(of spec: OperationSpec) -> (trimmedBefore: UInt64?, unreadFrom: UInt64?) {
    guard spec.kind == .replay, let range = spec.events else { return (nil, nil) }
    let isTrimmed = range.start != .epoch && events.first > 1 && range.first <= events.first
    let unread = consumers.resources.index(of: range.target.id).flatMap {
      consumers[$0].window.inOrder.first
        ?? (consumers[$0].progress.backlog > 0 ? consumers[$0].progress.next : nil)
    }
    return (isTrimmed ? events.first : nil, unread.flatMap { $0 <= range.last ? $0 : nil })
  }

  private func resolve(_ selection: inout EventSelection, of spec: inout OperationSpec)
    throws(Refusal)
  {
    if selection.target.isJob {
      let slot = try shownJob(spec.subject)
      (selection.target.id, spec.subject) = (jobs[job: slot].id, jobs[job: slot].name)
    } else {
      let index = try consumers.resources.find(spec.subject, field: "consumer")
      (selection.target.id, spec.subject) = (consumers[index].id, consumers[index].name)
      selection.offsets = try consumers[index].deadOffsets(named: selection.named)
      selection.named = []
    }
    guard spec.kind == .replay else {
      selection.end = time + .microseconds(1)
      return
    }
    selection.first = try cursor(at: selection.first, "first_offset")
    guard selection.last == 0 || (events.first..<events.next).contains(selection.last) else {
      throw .offsetOutOfRange(
        "last_offset", offset: selection.last, first: events.first, last: events.next - 1)
    }
    if selection.last == 0 { selection.last = events.next - 1 }
  }

  private func search(_ spec: OperationSpec, _ selection: EventSelection, principal: String?)
    throws(Refusal) -> EventSearch
  {
    try check(selection, named: spec.subject)
    let visibility = visibility(for: principal)
    let index = selection.target.isJob ? nil : consumers.resources.index(of: selection.target.id)
    if spec.kind != .replay, let index {
      guard let filter = try? Filter(parsing: spec.filter, fields: DeadEventSearch.fields) else {
        throw .badFilter("selection.filter")
      }
      return EventSearch(
        selection: selection, source: .deadLetters(consumers[index], filter, visibility))
    }
    let isWanted: EventScan.Test
    if let index {
      isWanted = consumers[index].definition.test
    } else if let listener = listener(ofJob: selection.target.id) {
      isWanted = { !$0.isStopNote && listener.matches($0, work: &$1) && visibility.showsWhole($0) }
    } else {
      isWanted = { event, _ in visibility.showsWhole(event) }
    }
    // The request's filter only narrows the selection, so it must not hide system events that the
    // target selects.
    var filter = selection.eventFilter
    filter.includeSystem = true
    let matcher = try EventMatcher(filter, field: "filter")
    return EventSearch(
      selection: selection, source: .log { isWanted($0, &$1) && matcher.matches($0, work: &$1) })
  }

  /// Returns the next work for an operation on events, or nil while the consumer's window is full.
  package func eventWork(of operation: OperationRecord, _ selection: EventSelection)
    -> OperationWork?
  {
    guard let search = try? search(operation.spec, selection, principal: operation.creator) else {
      // Apply hits the same error, and ends the operation with it.
      return .query(.answer(OperationStepCommand(for: operation).encoded()))
    }
    var count = StateMachine.maxPerStep
    if !selection.target.isJob, let index = consumers.resources.index(of: selection.target.id) {
      let needsCapacity = operation.spec.kind != .discardEvents && operation.tally.isComplete
      count = min(5 * count, needsCapacity ? consumers.capacity(index) : .max)
    }
    count = min(count, StateMachine.maxPerStep(spacedBy: selection.spacing))
    return count == 0 ? nil : .query(search.step(of: operation, maxEvents: count))
  }
}

extension ConsumerState {
  /// - Parameter texts: event ids, or offsets with or without a leading `#`.
  fileprivate func deadOffsets(named texts: [String]) throws(Refusal) -> [UInt64] {
    var offsets = SortedDeque<UInt64>()
    var byID: [RecordID: UInt64] = [:]
    for offset in deadOffsets where !texts.isEmpty {
      if let letter = deadLetters[offset] { byID[letter.event.id] = offset }
    }
    for text in texts {
      let offset =
        if let id = RecordID(text: text) { byID[id] } else { UInt64(text.drop { $0 == "#" }) }
      guard let offset, deadLetters[offset] != nil else { throw .notFound(.deadLetter, name: text) }
      offsets.insert(offset)
    }
    return Array(offsets)
  }
}
