internal import Masking
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Hides passwords in the responses to callers that may only view the record that contains them.
///
/// A response is visited twice in the same order. The first visit runs on the event loop, and looks up a
/// rule for each record. The second one applies these rules, and needs no state.
enum ViewerPasswords {
  /// Call this after all methods have been registered.
  static func register(on node: Node) {
    func filter<Answer: HoldsPasswords>(_: Answer.Type, _ methods: Messages.Method...) {
      for method in methods {
        let isReview = method == Methods.ExecutionService.getRunPlan
        node.filterResponses(of: method) { [unowned node] bytes, principal in
          var lookup = PasswordLookup(node: node, principal: principal, isReview: isReview)
          guard var answer = try? Answer(decoding: bytes) else { return { @Sendable in [] } }
          answer.hidePasswords(&lookup)
          guard lookup.rules.contains(where: { $0 != nil }) else { return nil }
          return { @Sendable [answer, rules = lookup.rules, events = lookup.events] in
            var (answer, hider) = (answer, PasswordHider(rules: rules[...], events: events))
            answer.hidePasswords(&hider)
            return answer.encoded()
          }
        }
      }
    }
    typealias Jobs = Methods.JobService
    typealias Runs = Methods.ExecutionService
    filter(Job.self, Jobs.getJob)
    filter(ListJobsResponse.self, Jobs.listJobs)
    filter(SummarizeJobsResponse.self, Jobs.summarizeJobs)
    filter(ApplyJobsResponse.self, Jobs.applyJobs)
    filter(JobRevision.self, Jobs.getJobVersion)
    filter(ListJobVersionsResponse.self, Jobs.listJobVersions)
    filter(Schedule.self, Methods.ScheduleService.getSchedule)
    filter(ListSchedulesResponse.self, Methods.ScheduleService.listSchedules)
    filter(
      Execution.self, Runs.getExecution, Runs.awaitExecution, Runs.cancelExecution,
      Runs.approveExecution, Runs.refuseExecution, Jobs.executeJob)
    filter(ListExecutionsResponse.self, Runs.listExecutions)
    filter(FollowExecutionResponse.self, Runs.followExecution)
    filter(GetFlowResponse.self, Runs.getFlow)
    filter(RunPlan.self, Runs.getRunPlan, Runs.previewRun)
    filter(Module.self, Methods.ModuleService.getModule)
    filter(ListModulesResponse.self, Methods.ModuleService.listModules)
    filter(Event.self, Methods.EventService.getEvent)
    filter(ListEventsResponse.self, Methods.EventService.listEvents)
    filter(SubscribeResponse.self, Methods.EventService.subscribe)
    filter(ListDeadLettersResponse.self, Methods.ConsumerService.listDeadLetters)
  }
}

/// A record that may contain passwords.
enum PasswordHolder {
  /// The name or ID of a job.
  case job(String)
  case schedule(job: String)
  case execution(Execution)
  case plan(job: String, needsApproval: Bool)
  case module(String)
  case event(Event)
}

/// How to hide the passwords of one record.
struct PasswordRule: Sendable {
  /// The payload schemas of the record's job.
  var schemas: [Bytes] = []
  /// Whether the caller may run the job. A form would otherwise send the marker as a default value.
  var keepsDefaults = false
  var isEvent = false
}

protocol PasswordVisitor {
  /// Returns nil if the record must stay as it is.
  mutating func rule(for holder: PasswordHolder) -> PasswordRule?
  mutating func passwords(_ rule: PasswordRule, event: String?) -> Passwords
}

/// The first visit, which changes nothing.
private struct PasswordLookup: PasswordVisitor {
  let node: Node
  let principal: Principal
  /// Whether the response is the plan that an approver reads before deciding.
  let isReview: Bool
  private(set) var rules: [PasswordRule?] = []
  private var schemasByJob: [String: [Bytes]] = [:]

  init(node: Node, principal: Principal, isReview: Bool) {
    (self.node, self.principal, self.isReview) = (node, principal, isReview)
  }

  var events: [(pattern: String, source: Bytes)] { node.readMachine { $0.eventTypeSchemas } ?? [] }

  mutating func rule(for holder: PasswordHolder) -> PasswordRule? {
    let found = lookUp(holder)
    rules.append(found)
    return nil
  }

  func passwords(_ rule: PasswordRule, event: String?) -> Passwords { Passwords() }

  private mutating func lookUp(_ holder: PasswordHolder) -> PasswordRule? {
    switch holder {
    case .job(let job):
      let may = rights(over: job)
      return may.mayChange ? nil : PasswordRule(keepsDefaults: may.mayRun)
    case .schedule(let job):
      let may = rights(over: job)
      return may.mayChange || may.mayRun ? nil : PasswordRule(schemas: schemas(of: job))
    case .execution(let run):
      let may = rights(over: run.job, in: run.id)
      // A requester could hide anything from the approver behind a mask.
      let decides = may.mayApprove && run.awaitsApproval && run.approval?.role != .admin
      if may.mayChange || decides || may.mayRun && run.creator == principal.name { return nil }
      let hasValues = !run.payload.isEmpty || !run.parameters.isEmpty
      return PasswordRule(schemas: hasValues ? schemas(of: run.job) : [])
    case .plan(let job, let needsApproval):
      let may = rights(over: job)
      return may.mayChange || may.mayApprove && needsApproval && isReview ? nil : PasswordRule()
    case .module(let name): return principal.rights.operates(module: name) ? nil : PasswordRule()
    case .event(let event):
      let name = principal.name
      let own = node.readMachine { $0.visibility(for: name, as: .operator).view(of: event) }
      return own == nil ? PasswordRule(isEvent: true) : nil
    }
  }

  private func rights(over job: String, in record: String = "") -> JobRights {
    let own = principal.rights
    return node.readMachine { $0.rights(own, overJob: job, in: record) } ?? JobRights()
  }

  private mutating func schemas(of job: String) -> [Bytes] {
    let found =
      schemasByJob[job] ?? node.readMachine { $0.auditMasking(ofJobs: [job]).schemas } ?? []
    schemasByJob[job] = found
    return found
  }
}

/// The second visit.
private struct PasswordHider: PasswordVisitor {
  var rules: ArraySlice<PasswordRule?>
  let events: [(pattern: String, source: Bytes)]
  var parsed: [Bytes: [PasswordSchema]] = [:]

  mutating func rule(for holder: PasswordHolder) -> PasswordRule? {
    guard let next = rules.popFirst() else { return PasswordRule() }
    return next
  }

  mutating func passwords(_ rule: PasswordRule, event: String?) -> Passwords {
    let own = parse(rule.schemas)
    guard let event else { return Passwords(own) }
    let types = parse(events.filter { EventPattern.matches($0.pattern, event) }.map(\.source))
    return rule.isEvent ? Passwords(types) : Passwords(own, forEvent: types)
  }

  private mutating func parse(_ sources: [Bytes]) -> [PasswordSchema] {
    var all: [PasswordSchema] = []
    for source in sources {
      let found = parsed[source] ?? PasswordSchema(source).map { [$0] } ?? []
      parsed[source] = found
      all += found
    }
    return all
  }
}
