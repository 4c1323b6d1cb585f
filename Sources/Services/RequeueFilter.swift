internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// What a filter beside the ids of a requeue leaves of them. Other methods refuse that pair, but earlier
/// releases accepted it here.
struct RequeueFilter: Sendable {
  /// Nil without a filter.
  private var matches: Set<RecordID>?
  /// Why the filter cannot be read. It then matches nothing, since work must not run again by mistake.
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
        done(.success(RequeueFilter(matches: [], mistake: error.message)))
      }
    }
  }

  func keeps(_ execution: RecordID) -> Bool { matches?.contains(execution) ?? true }

  /// Apply knows only `failed_only` as the reason why an execution is left out.
  func warnings(about request: RequeueExecutionsRequest) -> AnswerWarnings? {
    let warnings =
      request.ignoredFieldWarnings()
      + (mistake.map { ["nothing is requeued, because of the \($0)"] } ?? [])
    guard matches != nil else {
      return AnswerWarnings(warnings, in: \RequeueExecutionsResponse.warnings)
    }
    let why = "it does not match selection.filter" + (request.failedOnly ? ", or did not fail" : "")
    return AnswerWarnings(RequeueExecutionsResponse.self) { answer in
      answer.warnings += warnings
      for index in answer.items.indices {
        answer.items[index].error?.reason = "EXECUTION_NOT_SELECTED"
        answer.items[index].error?.message = why
      }
    }
  }
}
