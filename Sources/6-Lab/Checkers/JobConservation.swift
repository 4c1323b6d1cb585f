public import Units

/// Checks promises 1, 2 and 3 for executions. An acknowledged enqueue creates exactly one
/// execution, and a rejected enqueue creates none. An execution ends in exactly one state, which
/// matches the response to its worker. Executions that a schedule fired or that have ended are not
/// lost. Attempts are numbered without gaps and stop after the first success.
///
/// - Complexity: O(n log n) in the history's length.
public struct JobConservation: Sendable {
  /// Whether all executions must have ended. Set this if the run had time to drain.
  public var mustHaveEnded: Bool

  /// Executions created after this index had no time to end, and are exempt.
  public var mustHaveEndedThrough: LogIndex?

  /// Whether the history includes all workers, so that one of them must have run each successful
  /// execution.
  public var hasAllWorkers: Bool

  public init(
    mustHaveEnded: Bool = true, mustHaveEndedThrough: LogIndex? = nil, hasAllWorkers: Bool = false
  ) {
    self.mustHaveEnded = mustHaveEnded
    self.mustHaveEndedThrough = mustHaveEndedThrough
    self.hasAllWorkers = hasAllWorkers
  }

  public func check(_ history: History) -> [Violation] {
    checkEnqueues(history) + history.finals.flatMap(check) + checkReads(history)
      + checkReports(history) + checkEndings(history) + checkFired(history) + checkRuns(history)
  }

  /// Checks that every successful execution was run by a worker.
  private func checkRuns(_ history: History) -> [Violation] {
    guard hasAllWorkers else { return [] }
    let run = Set(history.effects.map(\.execution))
    return history.finals.compactMap { final in
      guard final.attempts.contains(where: \.isSuccess), !run.contains(final.execution) else {
        return nil
      }
      return violation("\(final.execution) succeeded, but no worker ran it")
    }
  }

  private func violation(_ text: String) -> Violation { Violation(.jobConservation, text) }

  private func checkEnqueues(_ history: History) -> [Violation] {
    var found: [Violation] = []
    var byMarker: [UInt64: [RecordID]] = [:]
    var known: Set<RecordID> = []
    for final in history.finals {
      if !known.insert(final.execution).inserted {
        found.append(violation("execution \(final.execution) is listed twice"))
      }
      if let marker = final.marker { byMarker[marker, default: []].append(final.execution) }
    }
    var asked: Set<UInt64> = []
    // Another call with the same marker may have succeeded.
    let tried = Set(history.enqueues.lazy.filter { $0.outcome != .refused }.map(\.marker))
    for enqueue in history.enqueues {
      let isFirst = asked.insert(enqueue.marker).inserted
      let executions = byMarker[enqueue.marker] ?? []
      switch enqueue.outcome {
      case .acknowledged(let id):
        if executions.isEmpty {
          found.append(
            violation("acknowledged execution \(id) with marker \(enqueue.marker) is lost"))
        } else if !executions.contains(id) {
          found.append(
            violation(
              "marker \(enqueue.marker) was acknowledged as \(id), but exists as \(executions[0])"))
        }
      case .refused:
        if !tried.contains(enqueue.marker), let id = executions.first {
          found.append(violation("marker \(enqueue.marker) was rejected, but exists as \(id)"))
        }
      case .unknown: break
      }
      if isFirst, executions.count > 1 {
        found.append(violation("marker \(enqueue.marker) has \(executions.count) executions"))
      }
    }
    for final in history.finals {
      if let marker = final.marker, !asked.contains(marker) {
        found.append(violation("no client requested \(final.execution) with marker \(marker)"))
      }
    }
    return found
  }

  private func check(_ final: History.Final) -> [Violation] {
    var found: [Violation] = []
    if mustHaveEnded, final.execution.index <= mustHaveEndedThrough ?? final.execution.index,
      !final.state.isTerminal
    {
      found.append(violation("\(final.execution) is still \(final.state.rawValue)"))
    }
    for (index, attempt) in final.attempts.enumerated() where attempt.number != UInt32(index + 1) {
      found.append(
        violation(
          "attempt \(attempt.number) of \(final.execution) is listed at position \(index + 1)"))
      break
    }
    if let success = final.attempts.firstIndex(where: \.isSuccess) {
      if success != final.attempts.count - 1 {
        found.append(
          violation("\(final.execution) ran again after attempt \(success + 1) succeeded"))
      }
      if final.state.isTerminal, final.state != .completed {
        found.append(
          violation("\(final.execution) succeeded, but its state is \(final.state.rawValue)"))
      }
    } else if final.state == .completed {
      found.append(violation("\(final.execution) is completed without a successful attempt"))
    }
    return found
  }

  /// Checks that terminal states never change: a read that began after a terminal state was
  /// observed must return the same state.
  private func checkReads(_ history: History) -> [Violation] {
    var found: [Violation] = []
    let ends = history.executionReads.filter(\.state.isTerminal).sorted { $0.order < $1.order }
    var ended: [RecordID: History.State] = [:]
    var next = 0
    for read in history.executionReads.sorted(by: { $0.began < $1.began }) {
      while next < ends.count, ends[next].order < read.began {
        if ended[ends[next].execution] == nil { ended[ends[next].execution] = ends[next].state }
        next += 1
      }
      if let state = ended[read.execution], state != read.state {
        found.append(
          violation(
            "\(read.execution) was \(state.rawValue), but later \(read.state.rawValue)"))
      }
    }
    var seen: [RecordID: Set<History.State>] = [:]
    for read in ends { seen[read.execution, default: []].insert(read.state) }
    for final in history.finals {
      for state in History.State.allCases
      where state != final.state && seen[final.execution]?.contains(state) == true {
        found.append(
          violation(
            """
            \(final.execution) was \(state.rawValue), but its final state is \
            \(final.state.rawValue)
            """))
      }
    }
    return found
  }

  /// Checks that a terminal state in the response to a worker's report is the execution's final
  /// state. Other states are not checked, because they may repeat the response to an earlier
  /// attempt.
  private func checkReports(_ history: History) -> [Violation] {
    var finals: [RecordID: History.State] = [:]
    for final in history.finals { finals[final.execution] = final.state }
    var events: [RecordID: History.State] = [:]
    for ending in history.endings { events[ending.execution] = ending.state }
    var found: [Violation] = []
    for report in history.reports {
      guard case .acknowledged(let reported) = report.outcome, reported.isTerminal else { continue }
      let words =
        "\(report.execution) was confirmed as \(reported.rawValue) under token \(report.token)"
      if let state = finals[report.execution], state != reported {
        found.append(violation("\(words), but its final state is \(state.rawValue)"))
      } else if finals[report.execution] == nil, !finals.isEmpty {
        found.append(violation("\(words), but is lost"))
      }
      if let state = events[report.execution], state != reported {
        found.append(violation("\(words), but its event says \(state.rawValue)"))
      }
    }
    return found
  }

  /// Checks that no execution that a schedule of the history fired is lost.
  private func checkFired(_ history: History) -> [Violation] {
    guard !history.finals.isEmpty else { return [] }
    let known = Set(history.finals.map(\.execution))
    // The final sweep does not cover other clients' schedules.
    let others = Set(history.uncheckedSchedules.filter { $0.reason != .uncertain }.map(\.name))
    var found: [Violation] = []
    for decision in history.decisions where !others.contains(decision.schedule) {
      switch decision.kind {
      case .execution(let id), .madeUp(let id):
        if !known.contains(id) {
          found.append(violation("\(id), which '\(decision.schedule)' fired, is lost"))
        }
      case .skipped: break
      }
    }
    return found
  }

  /// Checks that each execution ends once, and that its event reports the right state.
  private func checkEndings(_ history: History) -> [Violation] {
    var found: [Violation] = []
    var ended: [RecordID: History.Ending] = [:]
    for ending in history.endings {
      guard let known = ended.updateValue(ending, forKey: ending.execution) else { continue }
      // Two subscribers may see the same event, but two different events mean that it ended twice.
      if known.event != ending.event {
        found.append(
          violation(
            """
            \(ending.execution) ended twice: \(known.state.rawValue), then \
            \(ending.state.rawValue)
            """))
      }
    }
    guard history.hasAllEndings else { return found }
    for final in history.finals where final.state.isTerminal {
      switch ended[final.execution]?.state {
      case final.state: break
      case let state?:
        found.append(
          violation(
            "\(final.execution) is \(final.state.rawValue), but its event says \(state.rawValue)"))
      case nil:
        found.append(violation("no event reports that \(final.execution) ended"))
      }
    }
    return found
  }
}
