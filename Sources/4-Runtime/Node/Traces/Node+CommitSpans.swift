import Messages
import StateMachine
import Telemetry
import Units

/// Records the span of a command, from its proposal until it has been applied.
extension Node {
  /// Returns a completion that also records the span, and remembers it as the cause of the records
  /// that the command created.
  func tracingCommit(
    of command: Command, _ completion: @escaping NodeCompletion, _ traces: NodeTraces
  ) -> NodeCompletion {
    guard let parent = parent(of: command, traces) else { return completion }
    let (kind, start) = (command.header.kind, Clock.now)
    return { [weak self] answer in
      if case .success(let bytes) = answer.result {
        for id in Node.records(madeBy: kind, bytes).compactMap({ RecordID(text: $0) })
        where traces.causes[id] == nil {
          self?.remember(id, RecentCauses.Entry(parent: parent), traces)
        }
      }
      if parent.isSampled {
        var span = TraceSpan(
          "commit", .local, parent.child(), parent: parent, from: start, to: Clock.now)
        span.set("carillon.command", "\(kind)")
        if answer.position.index > .zero {
          span.set("carillon.index", number: answer.position.index.rawValue)
          span.set("carillon.term", number: answer.position.term.rawValue)
        }
        if case .failure(let failure) = answer.result {
          span.set("carillon.reason", failure.reason.rawValue)
          if failure.code == .unavailable { span.fail(failure.reason.rawValue) }
        }
        traces.tracer.record(span)
      }
      completion(answer)
    }
  }

  /// Returns the parent span of a command. A report that ends an attempt belongs to the attempt's
  /// span, unless the reporting call is already in that trace.
  private func parent(of command: Command, _ traces: NodeTraces) -> SpanContext? {
    let call = SpanContext(traceparent: command.header.trace)
    var report: (execution: String, token: UInt64)?
    switch command.header.kind {
    case .complete:
      report = (try? CompleteExecutionRequest(decoding: command.body))?.complete.map {
        ($0.execution, $0.token)
      }
    case .fail:
      report = (try? FailExecutionRequest(decoding: command.body))?.fail.map {
        ($0.execution, $0.token)
      }
    default: break
    }
    guard let report, let id = RecordID(text: report.execution), let entry = traces.causes[id],
      entry.token == report.token, let attempt = entry.attempt, attempt.trace != call?.trace
    else { return call }
    return attempt
  }

  /// Returns the IDs of the events and executions in a response that apply stores without a trace
  /// context.
  private static func records(madeBy kind: CommandKind, _ answer: Bytes) -> [String] {
    switch kind {
    case .complete: (try? CompleteExecutionResponse(decoding: answer))?.created ?? []
    case .publishEvents, .callHook:
      (try? PublishEventsResponse(decoding: answer))?.items.filter { !$0.duplicate }.map(\.id) ?? []
    case .triggerSchedule: [(try? TriggerScheduleResponse(decoding: answer))?.execution ?? ""]
    default: []
    }
  }

  func remember(_ id: RecordID, _ entry: RecentCauses.Entry, _ traces: NodeTraces) {
    traces.causes.set(id, entry) { id in readMachine { $0.holder(of: id) } != nil }
  }
}
