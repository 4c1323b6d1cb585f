package import Definitions
package import Messages
package import Units

/// One page of the results that an execution receives from its flow, before their bodies are read
/// from the store.
package struct ResultPage: Sendable, Hashable {
  private static let maxItems = 100
  private static let maxBytes = 256 << 10

  private var items: [ChildResult] = []
  /// The store key for each item. If a member has no result body, there is no record under its key.
  package private(set) var keys: [Bytes] = []
  package private(set) var nextToken = ""
  /// For a cleanup step and its parts, the outcome of the step's flow.
  package fileprivate(set) var outcome: ExecutionState?
  private let store: RecordID
  private let first: Int
  private let isLease: Bool
  private var position = 0
  private var bytes = 0

  /// - Parameter first: the position of the first result, or nil for a lease. A lease also carries
  ///   the payload, so it never includes an oversized result.
  init(store: RecordID, first: Int?) {
    (self.store, self.first, isLease) = (store, first ?? 0, first == nil)
  }

  /// The step, host and item that a result belongs to. The parts of a host or an item inherit them.
  struct Place {
    var step = ""
    var host = ""
    var itemNumber = 0

    /// Returns the place of a member of the flow at this place. A result has only one host and one
    /// item number, so an outer host or number becomes a part of the step's name.
    func entering(_ member: FlowMember, number: Int) -> Place {
      var place = self
      func descend(_ name: String) {
        if !name.isEmpty { place.step = step.isEmpty ? name : "\(step)/\(name)" }
      }
      switch member.kind {
      case .children: break
      case .steps: descend(member.name)
      case .hosts:
        descend(host)
        place.host = member.name
      case .items:
        if itemNumber > 0 { descend(String(itemNumber)) }
        place.itemNumber = number
      }
      return place
    }
  }

  mutating func add(_ member: FlowMember, in outer: Place = Place(), number: Int = 0) {
    guard nextToken.isEmpty, member.status == .ended else { return }
    let place = outer.entering(member, number: number)
    if position >= first {
      bytes += member.resultBytes
      guard items.count < Self.maxItems, bytes <= Self.maxBytes || items.isEmpty && !isLease else {
        nextToken = String(position)
        return
      }
      // A step with an empty list has no items from which a worker could build its result.
      let isEmptyList = member.hadEmptyList
      items.append(
        ChildResult(
          execution: Rendering.text(member.execution), job: member.job,
          state: Rendering.state(member.state), resultBytes: isEmptyList ? 2 : 0,
          error: member.reason, result: isEmptyList ? Bytes("[]".utf8) : [], step: place.step,
          host: place.host, itemNumber: UInt32(clamping: place.itemNumber)))
      keys.append(ResultStores.key(store, member.result))
    }
    position += 1
    // Nested children are skipped, because their parent has a handler that has built its own result
    // from theirs.
    for (index, inner) in member.inner.enumerated() {
      guard nextToken.isEmpty, inner.kind != .children else { return }
      add(inner, in: place, number: index + 1)
    }
  }

  mutating func add(childrenOf flow: Flow) {
    for member in flow.members where member.hasCompleted || flow.source.policy != .ignore {
      add(member)
    }
  }

  var isEmpty: Bool { keys.isEmpty && nextToken.isEmpty && outcome == nil }

  /// - Parameter values: the stored value for each of `keys`.
  package func results(_ values: some Sequence<Bytes?>) -> [ChildResult] {
    zip(items, values).map { item, value in
      guard let value, let body = try? ChildResult(decoding: value) else { return item }
      var item = item
      (item.result, item.contentType) = (body.result, body.contentType)
      item.resultBytes = UInt64(body.result.count)
      item.exitCode = body.exitCode
      if !body.error.isEmpty { item.error = body.error }
      return item
    }
  }
}

extension StateMachine {
  /// Returns the results of the steps that an execution needs, followed by those of its children,
  /// or nil if there are none. Host runs and steps without needs receive the results that their
  /// parent needs.
  func resultPage(for slot: Int32, from first: Int?) -> ResultPage? {
    let id = executions[slot].id
    guard let store = flows.results.store(of: top(of: id)) else { return nil }
    var page = ResultPage(store: store, first: first)
    var options = executions[slot].options.flow
    page.outcome = flow(cleanedUpBy: options)?.outcome
    while let index = options?.memberIndex, let flow = flows[options?.parent ?? .none],
      flow.source.kind != .children
    {
      for need in flow.members[index].needs { page.add(flow.members[need]) }
      if flow.members[index].rule.isCleanup {
        for earlier in flow.members.ancestors(of: index)
        where flow.members[earlier].hasFailed && !flow.members[index].needs.contains(earlier) {
          page.add(flow.members[earlier])
        }
      }
      options = flow.members[index].needs.isEmpty ? flow.source.options : nil
    }
    if let flow = flows[id] { page.add(childrenOf: flow) }
    return page.isEmpty ? nil : page
  }
}
