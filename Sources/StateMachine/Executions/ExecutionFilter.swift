import Messages
import Units

/// A live or ended execution in a list.
struct ListedExecution: Sendable {
  var id: RecordID
  var job: RecordID
  var live: LiveExecution.Decoded?
  var ended: FinishedExecution?
  /// Nil until it is read.
  var creation: NewExecutionRecord?

  func state(at time: Instant) -> ExecutionState {
    ended?.state ?? live?.execution.state(at: time) ?? .pending
  }
}

/// The filter of a list of executions, in two parts. The first needs only the records that a list
/// scans, the second needs `NewExecutionRecord` as well.
struct ExecutionFilter: Sendable {
  private let request: ListExecutionsRequest
  private let time: Instant
  private let visibility: Visibility
  private var early = Filter()
  private var late = Filter()

  init(_ request: ListExecutionsRequest, _ filter: Filter, _ visibility: Visibility, time: Instant)
  {
    self.visibility = visibility
    self.request = request
    self.time = time
    early.replaceTerms(with: filter.terms.filter { ExecutionFilter.isEarly($0.field) })
    late.replaceTerms(with: filter.terms.filter { !ExecutionFilter.isEarly($0.field) })
  }

  private static func isEarly(_ field: String) -> Bool {
    ["state", "create_time", "end_time"].contains(field)
  }

  /// Whether there is a second part.
  var needsCreationRecord: Bool {
    !late.terms.isEmpty || !request.queue.isEmpty || !request.schedule.isEmpty
  }

  /// Whether the filter can exclude an execution.
  var isSelective: Bool {
    needsCreationRecord || !early.terms.isEmpty || request.state != .unspecified
      || request.deadLettersOnly || visibility.isLimited
  }

  var needsDeadLetters: Bool { late.terms.contains { $0.field == "dead_letter" } }

  /// Whether only dead letters match.
  var wantsDeadLetters: Bool {
    request.deadLettersOnly
      || late.terms.contains {
        $0.field == "dead_letter" && $0.text == ($0.isNegated ? "false" : "true")
          && ($0.op == .equal || $0.op == .has)
      }
  }

  func passes(_ execution: ListedExecution) -> Bool {
    guard visibility.shows(job: execution.job) else { return false }
    let state = execution.state(at: time)
    if request.state != .unspecified && request.state != Rendering.state(state) { return false }
    if request.deadLettersOnly && !(execution.ended?.isDeadLetter ?? false) { return false }
    if early.terms.isEmpty { return true }
    return early.matches { field in
      switch field {
      case "state": .text(state.name)
      case "create_time":
        .time(execution.ended?.created ?? execution.live?.execution.created ?? .epoch)
      default: execution.ended.map { .time($0.ended) } ?? .none
      }
    }
  }

  /// - Parameter isDeadLetter: from the index of dead letters, because the execution's own record
  ///   does not show that it was requeued or discarded.
  func passes(_ creation: NewExecutionRecord, isDeadLetter: Bool) -> Bool {
    if !request.queue.isEmpty && creation.queue != request.queue { return false }
    if !request.schedule.isEmpty && creation.scheduleName != request.schedule
      && creation.schedule.text != request.schedule
    {
      return false
    }
    return late.matches { field in
      switch field {
      case "job": return .text(creation.jobName)
      case "queue": return .text(creation.queue)
      case "schedule": return .text(creation.scheduleName)
      case "priority": return .number(UInt64(creation.priority))
      case "dead_letter": return .flag(isDeadLetter)
      default:
        let key = field.dropFirst("labels.".count)
        return creation.labels.first { $0.key == key }.map { .text($0.value) } ?? .none
      }
    }
  }
}
