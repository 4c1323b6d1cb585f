import Definitions
import Messages
import StateMachine
import Units

/// The fields that an execution filter may use.
enum ExecutionField: Int, CaseIterable {
  case state, job, queue, schedule, priority, deadLetter, createTime, endTime, error, module,
    parent, approval, host, worker, backfill, creator, dismissed, label

  /// The fields in the order of the cases, so that a term's index in this list is the case's raw
  /// value.
  static let all: [Filter.Field] = [
    .init("state", .oneOf(ExecutionState.allCases.map(\.name))), "job", "queue", "schedule",
    .init("priority", .number), .init("dead_letter", .flag), .init("create_time", .time),
    .init("end_time", .time), .init("error", .prose), "module", "parent",
    .init("approval", .oneOf(["WAITING", "APPROVED", "REFUSED", "EXPIRED"])), "host", "worker",
    "backfill", "creator", .init("dismissed", .flag), "labels.",
  ]

  /// The records that contain the field's value.
  fileprivate var parts: Candidate.Parts {
    switch self {
    case .state, .createTime, .endTime, .error, .approval, .host, .worker: .state
    case .job, .queue, .schedule, .parent, .backfill, .creator, .label: .creation
    case .priority: [.state, .creation]
    case .deadLetter: .deadLetter
    case .dismissed: .requeueLink
    case .module: []
    }
  }
}

extension Filter.Term {
  var executionField: ExecutionField { ExecutionField(rawValue: place) ?? .label }
  var labelKey: Substring { field.dropFirst("labels.".count) }
  var isEquality: Bool { op == .equal && !isNegated }

  func names(_ id: RecordID) -> Bool { text.utf8.count == 13 && text == id.text }
}

extension NewExecutionRecord {
  /// Returns the execution's schedule in the same form as `text`: an id, `job/name` or a plain
  /// name.
  fileprivate func schedule(spelledLike text: String) -> String {
    let schedule = inherited?.schedule ?? schedule
    let scheduleName = inherited?.scheduleName ?? scheduleName
    if schedule == .none { return "" }
    if text.utf8.count == 13, text == schedule.text { return text }
    return text.utf8.contains(UInt8(ascii: "/")) ? "\(jobName)/\(scheduleName)" : scheduleName
  }
}

/// Selects the executions for a list or an operation. It combines a filter expression with the
/// other conditions in the request.
package struct ExecutionFilter: Sendable {
  let filter: Filter
  var visibility: Visibility
  /// If set, only the runner's own executions match among the jobs that it may only run.
  var runner: RunnerView?
  var job: RecordID?
  /// The queue's name; empty matches any queue.
  var queue = ""
  /// The schedule's name or id; empty matches any schedule.
  var schedule = ""
  var onlyDeadLetters = false
  var excludesRequeued = false
  var sparesBegunFlows = false
  /// Set for a cancellation of waiting work. See `isSparedByCancellation`.
  package var sparesStartedFlows = false
  var excludesOwnParts = false
  /// Excludes one-off commands, and the parts of flows, which only their parent's requeue repeats.
  var onlyRequeueable = false
  /// The hosts that a requeue names. It selects the fleet runs that have failed on one of them.
  package var fleetHosts: [String] = []
  /// Whether a completed execution matches only if it is a flow with failed parts.
  var requiresFailure = false
  /// The states in which an execution may match.
  private(set) var states: [ExecutionState]
  /// The jobs that currently have the names used in the filter.
  var jobNames: [RecordID: String] = [:]
  /// From this id on, only executions of the jobs in `jobNames` match.
  var onlyNamedJobsSince: RecordID?
  /// Maps jobs to their modules. It is empty unless the filter uses the `module` field.
  private var directory = JobDirectory()

  init(_ filter: Filter, _ visibility: Visibility) {
    self.filter = filter
    self.visibility = visibility
    states = ExecutionState.allCases.filter { state in
      filter.verdict { ExecutionFilter.value($0.executionField, in: state) } != false
    }
    let isUndecided = filter.requiredTerms.contains {
      $0.executionField == .approval && $0.isEquality && $0.text == "WAITING"
    }
    if isUndecided { states = states.filter { $0 == .blocked } }
    onlyDeadLetters = filter.requiredTerms.contains {
      $0.executionField == .deadLetter && $0.text == ($0.isNegated ? "false" : "true")
        && ($0.op == .equal || $0.op == .has)
    }
  }

  var namesRunner: Bool {
    filter.terms.contains { $0.executionField == .host || $0.executionField == .worker }
  }

  /// Whether the filter picks out single parts of a run, by their parent or by where they run.
  package var namesParts: Bool {
    namesRunner || filter.terms.contains { $0.executionField == .parent }
  }

  /// Prepares the `module` field. An execution counts as part of the module that its job currently
  /// belongs to.
  mutating func findModules(in jobs: JobDirectory) {
    if filter.terms.contains(where: { $0.executionField == .module }) { directory = jobs }
  }

  mutating func keepStates(where isKept: (ExecutionState) -> Bool) {
    states = states.filter(isKept)
  }

  /// The live states in `states`, as a mask of `LiveBrief.state` bits.
  package var liveStates: UInt8 {
    (states.contains(.pending) ? LiveBrief.pending : 0)
      | (states.contains(.running) ? LiveBrief.running : 0)
      | (states.contains(.delayed) ? LiveBrief.delayed : 0)
      | (states.contains(.blocked) ? LiveBrief.blocked : 0)
  }

  /// Returns the value of a field if the state alone determines it, and `unknown` otherwise.
  private static func value(_ field: ExecutionField, in state: ExecutionState) -> Filter.Value {
    switch field {
    case .state: .text(state.name)
    case .endTime where !state.isTerminal: .none
    case .error where !state.isTerminal || state == .completed: .text("")
    case .host where !state.isTerminal && state != .running: .text("")
    case .worker where !state.isTerminal && state != .running: .text("")
    case .deadLetter where state != .failed && state != .timeout: .flag(false)
    case .dismissed where state != .failed && state != .timeout: .flag(false)
    default: .unknown
    }
  }

  /// The records that are enough to decide the filter. Once they are read, `verdict` never returns
  /// nil.
  var parts: Candidate.Parts {
    var parts = filter.terms.reduce(Candidate.Parts()) { $0.union($1.executionField.parts) }
    if !queue.isEmpty || !schedule.isEmpty { parts.insert(.creation) }
    if excludesOwnParts || onlyRequeueable || runner != nil { parts.insert(.creation) }
    if requiresFailure { parts.insert(.state) }
    if onlyDeadLetters { parts.insert(.deadLetter) }
    if !fleetHosts.isEmpty { parts.insert(.archive) }
    if excludesRequeued { parts.insert(.requeueLink) }
    return parts
  }

  /// Returns whether an execution matches, or nil if that depends on records that have not been
  /// read yet.
  func verdict(_ execution: Candidate) -> Bool? {
    guard !execution.isGone, !execution.isSpared, job ?? execution.job == execution.job,
      visibility.shows(job: execution.job)
    else { return false }
    if let since = onlyNamedJobsSince, execution.id >= since, jobNames[execution.job] == nil {
      return false
    }
    var isOpen = false
    func fails(_ verdict: Bool?) -> Bool {
      if verdict == nil { isOpen = true }
      return verdict == false
    }
    let parts = execution.parts
    if states.count < ExecutionState.allCases.count, fails(execution.state.map(states.contains)) {
      return false
    }
    if let runner, runner.mayOnlyRun(execution.job),
      fails(execution.creation.map { $0.principal == runner.principal })
    {
      return false
    }
    if !queue.isEmpty, fails(execution.queue.map { $0 == queue }) { return false }
    if !schedule.isEmpty,
      fails(execution.creation.map { $0.schedule(spelledLike: schedule) == schedule })
    {
      return false
    }
    if onlyDeadLetters, fails(parts.contains(.deadLetter) ? execution.isDeadLetter : nil) {
      return false
    }
    if excludesRequeued, fails(parts.contains(.requeueLink) ? execution.requeuedAs == nil : nil) {
      return false
    }
    if requiresFailure, execution.state ?? .completed == .completed,
      fails(execution.ended.map { $0.state.isFailure || $0.hasIgnoredFailures })
    {
      return false
    }
    if excludesOwnParts, fails(execution.creation.map { !$0.options.isOwnPart }) { return false }
    if onlyRequeueable,
      fails(
        execution.creation.map {
          !$0.options.isChild && $0.jobName != OneOffJob.name(for: execution.job)
        })
    {
      return false
    }
    if fails(filter.verdict { value($0, of: execution) }) { return false }
    return isOpen ? nil : true
  }

  private func value(_ term: Filter.Term, of execution: Candidate) -> Filter.Value {
    let field = term.executionField
    let byState = execution.state.map { ExecutionFilter.value(field, in: $0) } ?? .unknown
    guard case .unknown = byState else { return byState }
    // A fleet run counts as the work of a host only if its requeue would touch no other host.
    if onlyRequeueable, field == .host, term.isEquality, execution.state == .failed,
      let end = execution.ended?.flow?.value, end.kind == .hosts
    {
      if !fleetHosts.isEmpty, !execution.parts.contains(.archive) { return .unknown }
      let isLast = end.lacksOneHost && end.failed + end.away == [term.text]
      if isLast || execution.failedHosts.contains(term.text) { return .text(term.text) }
    }
    let value: Filter.Value? =
      switch field {
      case .state: nil
      case .job where term.names(execution.job): .text(term.text)
      case .job:
        (jobNames[execution.job] ?? visibility.renamed.latest[execution.job]?.new
          ?? execution.creation?.jobName).map { .text($0) }
      case .queue: execution.queue.map { .text($0) }
      case .schedule: execution.creation.map { .text($0.schedule(spelledLike: term.text)) }
      case .priority: execution.priority.map { .number(UInt64($0)) }
      // Use the dead letter record, because the execution's own record does not show whether it was
      // requeued or discarded.
      case .deadLetter: execution.parts.contains(.deadLetter) ? .flag(execution.isDeadLetter) : nil
      case .dismissed: execution.parts.contains(.requeueLink) ? .flag(execution.isDismissed) : nil
      case .createTime: execution.created.map { .time($0) }
      case .endTime: execution.ended.map { .time($0.ended) }
      case .error: execution.ended.map { .text(Rendering.error(of: $0.last)) }
      case .module: .text(directory.target(of: execution.job).module)
      case .approval: execution.approval.map { .text($0.protoName ?? "") }
      case .host: execution.runner.map { .text($0.host) }
      case .worker: execution.runner.map { .text($0.worker) }
      case .parent:
        execution.creation.map { .text(Rendering.text($0.options.flow?.parent ?? .none)) }
      case .creator: execution.creation.map { .text($0.principal) }
      case .backfill: execution.creation.map { .text(Rendering.text($0.ownBackfill)) }
      case .label: execution.creation.map { label(term, in: $0.labels) }
      }
    return value ?? .unknown
  }

  private func label(_ term: Filter.Term, in labels: [Label]) -> Filter.Value {
    let key = term.labelKey
    return labels.first { $0.key == key }.map { .text($0.value) } ?? .none
  }

  // MARK: Narrowing a search

  /// The range of creation times that a match can have, or nil if no time can match.
  var created: ClosedRange<Instant>? {
    var (minimum, maximum) = (Instant.epoch, Instant.distantFuture)
    for term in filter.requiredTerms where !term.isNegated && term.op != .notEqual {
      guard let time = term.time else { continue }
      if term.op != .greater, term.op != .greaterOrEqual {
        // An execution that ended before some time was also created before that time.
        maximum = min(maximum, term.op == .less ? time - .microseconds(1) : time)
      }
      if term.executionField == .createTime, term.op != .less, term.op != .lessOrEqual {
        minimum = max(minimum, term.op == .greater ? time + .microseconds(1) : time)
      }
    }
    return minimum <= maximum ? minimum...maximum : nil
  }

  /// Returns the groups of equality terms on a field. A match must satisfy at least one term in
  /// each group.
  func alternatives(_ field: ExecutionField) -> [[Filter.Term]] {
    filter.requiredGroups.filter { $0.allSatisfy { $0.executionField == field && $0.isEquality } }
  }

  /// Whether every execution that `LiveSearch` selects can be expected to match. Wrongly returning
  /// true only makes a page shorter.
  var isDecidedInMemory: Bool {
    let groups = filter.requiredGroups
    guard !visibility.isLimited, schedule.isEmpty, !excludesOwnParts,
      groups.joined().count == filter.terms.count
    else {
      return false
    }
    return groups.allSatisfy { group in
      group.allSatisfy { $0.executionField == .state }
        || group.count == 1 && group[0].executionField == .createTime && !group[0].isNegated
        || group == alternatives(.job).first && job == nil
        || group == alternatives(.queue).first && queue.isEmpty
    }
  }
}
