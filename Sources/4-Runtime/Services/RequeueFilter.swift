internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Narrows a requeue's IDs by a filter in the same request. Other methods reject that combination,
/// but earlier releases accepted it here.
struct RequeueFilter: Sendable {
  /// The executions that match, or nil if there is no filter.
  private var matches: Set<RecordID>?
  /// The reason why the filter is invalid. An invalid filter matches nothing, since work must not
  /// run again by mistake.
  private var mistake: String?

  static func apply(
    of request: RequeueExecutionsRequest, _ call: NodeCall, _ node: Node,
    then done: @escaping (Result<RequeueFilter, Failure>) -> Void
  ) {
    guard let selection = request.selection, !selection.filter.isEmpty else {
      return done(.success(RequeueFilter()))
    }
    node.query(Query(.matchingExecutions, selection.encoded()), for: call) { answer in
      do throws(Failure) {
        let ids = try Selection(decoding: answer.result.get()).ids
        done(.success(RequeueFilter(matches: Set(ids.compactMap { RecordID(text: $0) }))))
      } catch {
        guard error.code == .invalidArgument else { return done(.failure(error)) }
        let mistake = error.violations.first?.description ?? error.message
        done(.success(RequeueFilter(matches: [], mistake: mistake)))
      }
    }
  }

  func keeps(_ execution: RecordID) -> Bool { matches?.contains(execution) ?? true }

  /// Also corrects the errors of skipped items, because apply assumes that `failed_only` caused
  /// every skip.
  func warnings(about request: RequeueExecutionsRequest) -> AnswerWarnings? {
    let warnings =
      mistake.map { ["nothing was requeued because the filter is invalid: \($0)"] } ?? []
    guard matches != nil else {
      return AnswerWarnings(warnings, in: \RequeueExecutionsResponse.warnings)
    }
    let why =
      "the execution does not match the filter" + (request.failedOnly ? ", or did not fail" : "")
    return AnswerWarnings(RequeueExecutionsResponse.self) { answer in
      answer.warnings += warnings
      for index in answer.items.indices {
        answer.items[index].error?.reason = "EXECUTION_NOT_SELECTED"
        answer.items[index].error?.message = why
      }
    }
  }
}
