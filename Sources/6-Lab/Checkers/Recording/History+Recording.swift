internal import Units

extension History {
  /// Converts a recording into the form that the checkers of individual promises read.
  /// `ScheduleReconstruction` adds the schedules and decisions.
  public init(_ recording: Recording) { self.init(recording, recording.requests) }

  init(_ recording: Recording, _ requests: [LoggedRequest]) {
    self.init()
    for call in recording.calls { addCall(call) }
    // Retries under one key count as one request, from the start of the first call to the first
    // response.
    for request in requests {
      guard case .publish(let marker) = request.operation else { continue }
      let outcome: Outcome<UInt64> =
        switch request.answer {
        case .event(let offset)?: .acknowledged(offset)
        case nil: .unknown
        default: .refused
        }
      publishes.append(
        Publish(marker: marker, began: request.began, ended: request.ended, outcome: outcome))
    }
    var records: [UInt32: [Received]] = [:]
    var processes: [UInt32] = []
    var complete: Set<UInt32> = []
    func add(_ record: Received, _ process: UInt32) {
      if records[process] == nil { processes.append(process) }
      records[process, default: []].append(record)
    }
    for entry in recording.observations {
      switch entry.observation {
      case .grant(let execution, let token, let attempt):
        grants.append(
          Grant(
            order: entry.order, execution: execution, token: token, worker: "\(entry.process)",
            attempt: attempt))
      case .effect(let execution, let token, let isAccepted):
        effects.append(
          Effect(
            execution: execution, token: token, isAccepted: isAccepted,
            worker: "\(entry.process)"))
      case .resumed(let offset): add(.resumed(from: offset), entry.process)
      case .event(let event):
        add(
          .event(
            offset: event.offset, id: event.id, marker: event.marker, digest: event.digest,
            details: EventDetails(
              name: event.name, key: event.key, time: event.time, cause: event.cause)),
          entry.process)
        if let state = event.endState {
          endings.append(Ending(execution: event.cause, state: state, event: event.id))
        }
      case .skipped(let first, let last): add(.skipped(first: first, last: last), entry.process)
      case .end(let offset):
        add(.end(offset: offset), entry.process)
        complete.insert(entry.process)
      case .final(let final): finals.append(final)
      case .consumer: break
      }
    }
    for process in processes {
      subscribers.append(
        Subscriber(
          name: "\(process)", records: records[process] ?? [],
          isComplete: complete.contains(process)))
    }
    hasAllEndings = !complete.isEmpty
  }

  private mutating func addCall(_ call: Call) {
    switch call.operation {
    case .enqueue(let marker, _, _):
      let outcome: Outcome<RecordID>
      switch call.outcome {
      case .acknowledged(.execution(let id, isNew: true)): outcome = .acknowledged(id)
      // Another execution holds the deduplication key, so this call created none.
      case .acknowledged, .refused: outcome = .refused
      case .unknown: outcome = .unknown
      }
      enqueues.append(Enqueue(marker: marker, outcome: outcome))
    case .readExecution(let execution, let freshness):
      // A stale read may return an earlier state, so it proves nothing.
      guard freshness == .linearizable, case .state(let state)? = call.answer else { return }
      executionReads.append(
        ExecutionRead(began: call.began, order: call.ended, execution: execution, state: state))
    case .report(let execution, let token, let isSuccess):
      let outcome: Outcome<State>
      switch call.outcome {
      case .acknowledged(.state(let state)): outcome = .acknowledged(state)
      case .acknowledged, .refused: outcome = .refused
      case .unknown: outcome = .unknown
      }
      reports.append(
        Report(
          began: call.began, ended: call.ended, execution: execution, token: token,
          isSuccess: isSuccess, outcome: outcome))
    case .publish(let marker):
      guard call.outcome == .refused, call.key.isEmpty else { return }
      publishes.append(
        Publish(marker: marker, began: call.began, ended: call.ended, outcome: .refused))
    case .define, .openSession, .renew: break
    }
  }
}
