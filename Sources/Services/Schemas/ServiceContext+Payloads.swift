internal import JSONSchema
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// The payloads of a request. They are only listed if one of the jobs has a schema.
struct Payloads: Sendable {
  typealias Item = (job: JobReference, payload: Payload)

  var jobs: [JobReference]
  /// About the bytes that `list` reads.
  var size: Int
  var list: @Sendable () -> [Item]
  /// The report whose follow-ups they are.
  var report: Complete? = nil
}

extension Payloads {
  init(_ payload: Payload, for jobs: [JobReference]) {
    self.init(jobs: jobs, size: payload.bytes.count, list: { jobs.map { ($0, payload) } })
  }

  /// Nil if it has none.
  init?(followUpsOf report: Complete) {
    guard !report.enqueues.isEmpty else { return nil }
    self.init(
      jobs: report.enqueues.map { .nameOrID($0.job) },
      size: report.enqueues.reduce(0) { $0 + 64 + $1.payload.count },
      list: { Payloads.items(report.enqueues, at: "complete.enqueues") }, report: report)
  }

  /// - Parameter path: of the list of requests.
  static func items(_ requests: [EnqueueRequest], at path: String) -> [Item] {
    requests.enumerated().map { place, request in
      let payload = Payload(
        bytes: request.payload, contentType: request.contentType, path: "\(path)[\(place)].")
      return (.nameOrID(request.job), payload)
    }
  }
}

/// Checks payloads against the schemas of their jobs, at the leader and before the log.
extension ServiceContext {
  /// Larger payloads are checked by another thread.
  private static let largePayloadsSize = 16 << 10

  /// Nil if none of the jobs has a schema.
  func stateCheck(of payloads: Payloads) -> StateCheck? {
    var found: [JobReference: JobSchema] = [:]
    for job in payloads.jobs {
      if let schema = schemas.schema(of: job, at: node) { found[job] = schema }
    }
    guard !found.isEmpty else { return nil }
    // The repeat of a report creates nothing, and gets its first answer whatever the schemas say.
    if let report = payloads.report, node.readMachine({ $0.isRunning(report) }) != true {
      return nil
    }
    return { [found] done in
      if payloads.size <= ServiceContext.largePayloadsSize, found.values.allSatisfy(\.isCompiled) {
        switch ServiceContext.checkOnLoop(payloads, found) {
        case .success(let refusal): return done(refusal)
        case .failure: break
        }
      }
      checkOffLoop(bytes: payloads.size, then: done) {
        var budget = JobSchema.budget
        for (job, payload) in payloads.list() {
          if let refusal = found[job]?.finalRefusal(of: payload, &budget) { return refusal }
        }
        return nil
      }
    }
  }

  private static func checkOnLoop(
    _ payloads: Payloads, _ schemas: [JobReference: JobSchema]
  ) -> Result<Failure?, WorkBudget.Exceeded> {
    var budget = JobSchema.budgetOnLoop
    do throws(WorkBudget.Exceeded) {
      for (job, payload) in payloads.list() {
        if let refusal = try schemas[job]?.refusal(of: payload, &budget) {
          return .success(refusal)
        }
      }
      return .success(nil)
    } catch {
      return .failure(error)
    }
  }

  /// Of a command that creates, changes or triggers a schedule.
  func schedulePayloadCheck(of command: Command) -> StateCheck? {
    guard let given = node.readMachine({ $0.schedulePayload(of: command) }) else { return nil }
    let payload = Payload(
      bytes: given.payload, contentType: given.contentType,
      path: command.header.kind == .triggerSchedule ? "" : "schedule.")
    return stateCheck(of: Payloads(payload, for: [.id(given.job)]))
  }
}
