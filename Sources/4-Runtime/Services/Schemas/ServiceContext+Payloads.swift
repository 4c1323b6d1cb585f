internal import JSONSchema
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// The payloads of a request. They are listed only if one of the request's jobs or events has a
/// schema.
struct Payloads: Sendable {
  typealias Item = (job: JobReference, payload: Payload)

  enum OfJobs {
    /// Most requests have a single payload, which needs no allocation.
    case one(Item)
    case listed(jobs: [JobReference], @Sendable () -> [Item])
  }

  var ofJobs: OfJobs
  /// The approximate number of bytes that `list` reads.
  var size: Int
  /// The attempt that reported these follow-ups and events, if any.
  var report: (execution: String, token: UInt64)? = nil
  var events: [EventDraft] = []
  /// The path of the list of events, or nil if the request itself holds the payload.
  var eventPath: String? = nil
}

extension Payloads {
  init(jobs: [JobReference], size: Int, list: @escaping @Sendable () -> [Item]) {
    self.init(ofJobs: .listed(jobs: jobs, list), size: size)
  }

  init(_ payload: Payload, for jobs: [JobReference]) {
    self.init(jobs: jobs, size: payload.bytes.count, list: { jobs.map { ($0, payload) } })
  }

  init(_ request: borrowing EnqueueRequest, size: Int) {
    let payload = Payload(bytes: request.payload, contentType: request.contentType)
    self.init(ofJobs: .one((.nameOrID(request.job), payload)), size: payload.bytes.count)
    guard !request.children.isEmpty else { return }
    let items = list() + Payloads.items(request.children, at: "children")
    self = Payloads(jobs: items.map(\.job), size: size, list: { items })
  }

  init(events: [EventDraft], at path: String? = "events") {
    self.init(ofJobs: .listed(jobs: [], { [] }), size: 0, events: events, eventPath: path)
  }

  init(event name: String, _ payload: Payload) {
    var draft = EventDraft(name: name)
    (draft.payload, draft.contentType) = (payload.bytes, payload.contentType)
    self.init(events: [draft], at: nil)
  }

  /// Returns nil if the report has neither follow-ups nor events.
  init?(of report: Complete) {
    guard !report.enqueues.isEmpty || !report.events.isEmpty else { return nil }
    self.init(
      jobs: report.enqueues.flatMap(\.withDescendants).map { .nameOrID($0.job) },
      size: report.enqueues.flatMap(\.withDescendants).reduce(0) { $0 + 64 + $1.payload.count },
      list: { Payloads.items(report.enqueues, at: "complete.enqueues") })
    self.report = (report.execution, report.token)
    (events, eventPath) = (report.events, "complete.events")
  }

  /// Returns nil if the report has no events.
  init?(of failure: Fail) {
    guard !failure.events.isEmpty else { return nil }
    self.init(events: failure.events, at: "fail.events")
    report = (failure.execution, failure.token)
  }

  private func list() -> [Item] {
    switch ofJobs {
    case .one(let item): [item]
    case .listed(_, let list): list()
    }
  }

  /// Pairs each payload with each rule that applies to it.
  fileprivate func paired(
    _ byJob: [JobReference: [PayloadRule]], _ byEvent: [String: PayloadSchema]
  ) -> [(PayloadRule, Payload)] {
    var pairs = list().flatMap { job, payload in byJob[job, default: []].map { ($0, payload) } }
    for (index, event) in events.enumerated() {
      guard let schema = byEvent[event.name] else { continue }
      let path = eventPath.map { "\($0)[\(index)]." } ?? ""
      pairs.append(
        (
          PayloadRule(schema: schema),
          Payload(bytes: event.payload, contentType: event.contentType, path: path)
        ))
    }
    return pairs
  }

  /// - Parameter path: the path of the list of requests.
  static func items(_ requests: [EnqueueRequest], at path: String) -> [Item] {
    requests.enumerated().flatMap { place, request -> [Item] in
      let payload = Payload(
        bytes: request.payload, contentType: request.contentType, path: "\(path)[\(place)].")
      return [(.nameOrID(request.job), payload)]
        + items(request.children, at: "\(path)[\(place)].children")
    }
  }
}

/// Checks payloads against the schemas of their jobs and event types. This runs on the leader,
/// before the command is logged.
extension ServiceContext {
  /// Larger payloads are checked on another thread.
  private static let largePayloadsSize = 16 << 10

  func followingRenames(_ report: Complete) -> Complete {
    guard !report.enqueues.isEmpty else { return report }
    var current = report
    current.enqueues = node.readMachine { $0.followingRenames(report.enqueues) } ?? report.enqueues
    return current
  }

  /// Returns nil if none of the payloads has a schema.
  func stateCheck(of payloads: Payloads) -> StateCheck? {
    if case .listed(let jobs, _) = payloads.ofJobs, jobs.isEmpty, !node.hasEventTypes { return nil }
    var found: [JobReference: [PayloadRule]] = [:]
    func find(_ job: JobReference) {
      guard found[job] == nil else { return }
      let rules = payloadRules(of: job)
      if !rules.isEmpty { found[job] = rules }
    }
    switch payloads.ofJobs {
    case .one(let item): find(item.job)
    case .listed(let jobs, _): jobs.forEach(find)
    }
    let byEvent = eventSchemas(of: payloads.events)
    guard !found.isEmpty || !byEvent.isEmpty else { return nil }
    let size = payloads.events.reduce(payloads.size) { $0 + 64 + $1.payload.count }
    // A repeated report creates nothing, and gets its original response regardless of the schemas.
    if let (execution, token) = payloads.report,
      node.readMachine({ $0.isRunning(Complete(execution: execution, token: token)) }) != true
    {
      return nil
    }
    return { [found] done in
      if size <= ServiceContext.largePayloadsSize,
        found.values.joined().allSatisfy(\.isCompiled),
        byEvent.values.allSatisfy(\.isCompiled)
      {
        switch ServiceContext.checkOnLoop(payloads.paired(found, byEvent)) {
        case .success(let refusal): return done(refusal)
        case .failure: break
        }
      }
      checkOffLoop(bytes: size, then: done) {
        PayloadRule.finalRefusal(of: payloads.paired(found, byEvent))
      }
    }
  }

  private static func checkOnLoop(
    _ pairs: [(PayloadRule, Payload)]
  ) -> Result<Failure?, WorkBudget.Exceeded> {
    var budget = PayloadSchema.budgetOnLoop
    do throws(WorkBudget.Exceeded) {
      for (rule, payload) in pairs {
        if let refusal = try rule.refusal(of: payload, &budget) {
          return .success(refusal)
        }
      }
      return .success(nil)
    } catch {
      return .failure(error)
    }
  }

  /// Returns the payload check for a command that creates, updates or triggers a schedule.
  func schedulePayloadCheck(of command: Command) -> StateCheck? {
    guard let given = node.readMachine({ $0.schedulePayload(of: command) }) else { return nil }
    let payload = Payload(
      bytes: given.payload, contentType: given.contentType,
      path: command.header.kind == .triggerSchedule ? "" : "schedule.")
    return stateCheck(of: Payloads(payload, for: [.id(given.job)]))
  }
}
