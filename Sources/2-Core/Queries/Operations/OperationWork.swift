import Definitions
import Messages
public import StateMachine
package import Units

/// The leader's next task for an operation.
public enum OperationWork: Sendable {
  /// A query whose result is an `OperationStepCommand`.
  case query(QueryStep)
  /// The scheduler should compute at most `maximum` scheduled times. The schedule is nil if it no
  /// longer exists, or is no longer needed.
  case dueTimes(ScheduleState?, maximum: Int)
}

extension StateMachine {
  /// The maximum number of executions or scheduled times in one step. A full step occupies the
  /// event loop for about a millisecond.
  package static let maxPerStep = 100

  /// Returns the number of items that a rate allows in 20 ms, because steps cannot follow each
  /// other much faster than that.
  package static func maxPerStep(spacedBy spacing: TimeSpan) -> Int {
    spacing > .zero ? max(1, Int(20_000 / spacing.microseconds)) : .max
  }

  /// Implements `QueryKind.operationCount`.
  func countOperation(_ body: Bytes, principal: String?) throws(Failure) -> QueryStep {
    guard let start = StartOperationCommand(body[...]) else { return .refused(.unreadable("")) }
    let spec = start.spec
    if let selection = spec.events {
      do throws(Refusal) {
        return try countEvents(start, selection, principal: principal)
      } catch {
        return .refused(error)
      }
    }
    let visibility = visibility(for: principal, as: .operator)
    if spec.kind == .purge || spec.kind == .reprioritize,
      !self.visibility(for: principal).shows(queue: spec.subject)
    {
      return .refused(.notFound(.queue, name: spec.subject))
    }
    do throws(Refusal) { try check(spec) } catch { return .refused(error) }
    guard spec.ids.isEmpty else {
      let owners = spec.ids.compactMap {
        spec.kind == .discard ? deadLetters.job(of: $0) : job(ofLive: $0)
      }
      let tally = Tally(complete: UInt64(owners.count { visibility.shows(job: $0) }))
      return .answer(StartOperationCommand(spec, tally).encoded())
    }
    return count(try spec.selection(visibility), after: start.tally) {
      .answer(StartOperationCommand(spec, $0).encoded())
    }
  }

  package func count(
    _ selection: ExecutionFilter, after before: Tally,
    then: @escaping @Sendable (Tally) -> QueryStep
  ) -> QueryStep {
    var tally = before
    if tally.end == .none { tally.end = RecordID(index: index.next(), position: 0) }
    let maximum = ExecutionSearch.maxExamined
    let goal = ExecutionSearch.Goal(maximum: maximum) { [tally] result in
      var tally = tally
      tally.count += UInt64(result.matches.count)
      tally.counted = result.next
      tally.isComplete = result.next == .none
      return then(tally)
    }
    return plan(
      selection, among: tally.ids(after: tally.counted), isDescending: false, maximum: maximum
    )
    .begin(goal)
  }
}

extension Tally {
  package func ids(after last: RecordID) -> Range<UInt64> {
    min(last.rawValue + 1, end.rawValue)..<end.rawValue
  }
}
