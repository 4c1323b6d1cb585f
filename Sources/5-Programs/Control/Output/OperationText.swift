internal import Messages
internal import Units

/// Formats bulk operations and their progress.
enum OperationText {
  /// Returns a count such as `412 executions` or `at least 20,000 scheduled runs`.
  static func count(_ operation: Operation) -> String {
    let noun =
      switch operation.kind {
      case .backfill: "scheduled run"
      case .discard: "dead letter"
      // Only the requeue of a consumer's events has a subject.
      case .requeue where !operation.subject.isEmpty: "dead letter"
      case .replay: "event"
      default: "execution"
      }
    return (operation.counting ? "at least " : "") + NumberText.count(operation.total, noun)
  }

  private static func handled(_ operation: Operation) -> UInt64 {
    operation.done + operation.failed + operation.skipped
  }

  private static func leftOut(_ operation: Operation) -> String {
    (operation.liveRuns > 0 ? ", \(NumberText.grouped(operation.liveRuns)) unfinished" : "")
      + (operation.failed > 0 ? ", \(NumberText.grouped(operation.failed)) failed" : "")
      + (operation.skipped > 0 ? ", \(NumberText.grouped(operation.skipped)) skipped" : "")
  }

  /// Returns the progress line that is redrawn while the operation runs.
  static func progress(_ operation: Operation) -> String {
    if operation.counting { return "counting: \(NumberText.grouped(operation.total)) so far" }
    let handled = handled(operation)
    return "\(NumberText.grouped(handled)) of \(NumberText.grouped(operation.total))  "
      + ProgressLine.bar(handled, operation.total) + leftOut(operation)
      + (operation.estimate.map { ", about \(TimeText.duration($0)) left" } ?? "")
  }

  /// Returns a line such as `operation … SUCCEEDED in 0.31 s: 410 of 412 executions requeued, 2
  /// skipped`, followed by the errors.
  static func summary(_ operation: Operation) -> [String] {
    let verb =
      switch operation.kind {
      case .requeue: "requeued"
      case .discard: "discarded"
      case .cancel, .purge: "cancelled"
      case .reprioritize: "set to priority \(operation.priority)"
      case .backfill: "backfilled"
      case .replay: "replayed"
      default: "done"
      }
    var line = "operation \(operation.id) \(operation.state.protoName ?? "")"
    if !operation.cancelledBy.isEmpty { line += " by \(People.name(operation.cancelledBy))" }
    if let start = operation.createTime, let end = operation.endTime {
      line += " \(operation.state == .succeeded ? "in" : "after") \(TimeText.duration(end - start))"
    }
    line += ": \(NumberText.grouped(operation.done)) of \(count(operation)) \(verb)"
    var lines = [line + leftOut(operation)]
    lines += operation.itemErrors.map { "  " + text($0) }
    lines += operation.failedRuns.map { run in
      "  \(TimeText.utc(run.dueTime ?? .epoch))  \(run.execution)  \(run.state)"
        + (run.completedAs.isEmpty ? "" : ", since completed as \(run.completedAs)")
    }
    let shown = UInt64(lines.count - 1)
    if shown > 0, operation.failed > shown {
      lines.append("  … and \(NumberText.grouped(operation.failed - shown)) more")
    }
    return lines + nextSteps(operation)
  }

  /// Returns the commands that deal with the failed and the remaining runs of a backfill.
  private static func nextSteps(_ backfill: Operation) -> [String] {
    var lines: [String] = []
    let open = backfill.failedRuns.filter(\.completedAs.isEmpty)
    if !open.isEmpty || backfill.kind == .backfill && backfill.failed > backfill.failedRuns.count {
      // Without --failed, a requeue includes cancelled runs.
      let hasCancelled = open.contains { $0.state == "CANCELLED" }
      lines.append("to list the runs:       clusterctl execution list --backfill \(backfill.id)")
      lines.append(
        "to rerun failed runs:   clusterctl execution requeue --backfill \(backfill.id)"
          + (hasCancelled ? "" : " --failed"))
    }
    if let start = backfill.remainingRange?.startTime, let end = backfill.remainingRange?.endTime {
      lines.append(
        "to resume the backfill: clusterctl schedule backfill \(backfill.subject) "
          + "--from \(TimeText.utc(start)) --until \(TimeText.utc(end))"
          + (backfill.error?.reason == "RUNS_FAILED" ? " --stop-on-failure" : "")
          + (backfill.again ? " --again" : backfill.owedOnly ? " --owed" : ""))
    }
    return lines
  }

  private static func text(_ error: ItemError) -> String {
    let place = error.field.isEmpty || error.message.contains(error.field) ? "" : "\(error.field): "
    return "\(place)\(error.message)  (\(error.reason))"
  }

  /// Returns the summary, followed by the details of the request.
  static func lines(_ operation: Operation, now: Instant) -> [String] {
    var lines = summary(operation)
    func add(_ key: String, _ value: String?) {
      if let value, !value.isEmpty { lines.append(FieldLine.text(key, value)) }
    }
    add("what", operation.description)
    add("subject", operation.subject)
    add("filter", operation.selection?.filter)
    if let start = operation.range?.startTime {
      let end = operation.range?.endTime.map(TimeText.utc) ?? "the newest event"
      add("range", "\(TimeText.utc(start)) until \(end)")
    }
    let creator = operation.creator.isEmpty ? "" : " by \(People.name(operation.creator))"
    add("started", operation.createTime.map { TimeText.moment($0, now: now) + creator })
    add("ended", operation.endTime.map { TimeText.moment($0, now: now) })
    if operation.state == .running { add("progress", progress(operation)) }
    add("error", operation.error.map(text))
    return lines
  }

  static func table(_ operations: [Operation], wide: Bool) -> Table {
    let now = TimeText.now()
    var table = Table(
      [
        .init("ID"), .init("KIND"), .init("STATE"), .init("DONE", .right), .init("TOTAL", .right),
        .init("FAILED", .right), .init("SKIPPED", .right), .init("STARTED"),
      ] + (wide ? [.init("BY")] : []) + [.init("WHAT")], width: wide ? nil : Terminal.width)
    for operation in operations {
      let cells = [
        operation.id, operation.kind.protoName ?? "", operation.state.protoName ?? "",
        NumberText.grouped(operation.done),
        NumberText.grouped(operation.total) + (operation.counting ? "+" : ""),
        NumberText.grouped(operation.failed), NumberText.grouped(operation.skipped),
        operation.createTime.map { TimeText.moment($0, now: now) } ?? "–",
      ]
      table.add(cells + (wide ? [People.name(operation.creator)] : []) + [operation.description])
    }
    return table
  }

  /// Returns the reason why a finished operation gives exit status 1, or nil if it succeeded for
  /// every item.
  static func problem(_ ended: Operation) -> Problem? {
    switch ended.state {
    case .succeeded where ended.failed == 0: nil
    case .succeeded:
      Problem(
        "\(NumberText.grouped(ended.failed)) of \(count(ended)) failed",
        hint: "see 'clusterctl operation get \(ended.id)'", status: .failed)
    case .cancelled:
      Problem(
        "operation \(ended.id) was cancelled; the changes that it had made remain", status: .failed)
    default:
      Problem(
        "operation \(ended.id) failed" + (ended.error.map { ": \($0.message)" } ?? ""),
        code: ended.error?.reason ?? "", status: .failed)
    }
  }
}
