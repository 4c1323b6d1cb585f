import Definitions
public import Messages
public import StateMachine
import Units

extension FreezeState {
  var message: FreezeRecord {
    let shown: FreezeRequest.Scope =
      switch scope {
      case .schedules: .schedules
      case .queues: .queues
      case .modules: .modules
      case .everything: .everything
      }
    return FreezeRecord(
      id: Rendering.text(id), scope: shown, filter: filterText,
      pause: Pause(
        note: note, author: author, startTime: start, untilTime: plannedEnd, permanent: isPermanent),
      endTime: ended, endedBy: endedBy, leftOut: leftOut, touches: touches, madeUp: madeUp)
  }

  /// The wait reason of an execution that this freeze keeps from starting.
  var waiting: Waiting {
    let detail =
      "frozen by \(author)" + (plannedEnd.map { " until \($0)" } ?? "")
      + (note.isEmpty ? "" : ": \(note)")
    return Waiting(reason: .frozen, detail: detail, on: [id.text], untilTime: plannedEnd)
  }

  private var plannedEnd: Instant? { until == .distantFuture ? nil : until }
}

/// Queries for freezes. Every viewer sees all freezes, because a freeze may be the reason why the
/// viewer's own work is waiting.
extension StateMachine {
  /// The active freezes, newest first.
  public var freezesInForce: [FreezeRecord] { freezes.inForce.reversed().map(\.message) }

  func listFreezes(_ request: ListFreezesRequest) throws(Failure) -> QueryStep {
    let page = try Page(
      of: "freezes", request.pageSize, request.pageToken, "", "", fields: [],
      path: request.includeEnded ? "ended" : "")
    let selected = page.select(
      freezes.all, key: { $0.id.rawValue }, isShown: { request.includeEnded || $0.ended == nil },
      { $0.message }, { _, _ in .none })
    return .answer(
      ListFreezesResponse(freezes: selected.messages, nextPageToken: selected.token).encoded())
  }
}
