internal import Messages
internal import Node
internal import StateMachine
internal import Units

extension ServiceContext {
  /// Commits the rejection of a completion or a failure before the worker learns of it, so that the
  /// worker cannot drop the lease first. `respond` gets the rejection, or the commit's temporary error.
  /// - Parameter field: the number of the report's field in `request`.
  func record(
    _ failure: Failure, of request: Bytes, field: Int = 3, _ header: CommandHeader,
    respond: @escaping (Failure) -> Void
  ) {
    guard header.kind == .complete || header.kind == .fail,
      let report = WireView(request).messages(field).last,
      let command = node.readMachine({ $0.command(recording: failure, of: report, header) })
    else { return respond(failure) }
    node.submit(command, for: nil) {
      if case .failure(let other) = $0.result { respond(other) } else { respond(failure) }
    }
  }

  /// Fails a unary write, which may be a report.
  func reject(_ call: NodeCall, _ kind: CommandKind, _ failure: Failure, at position: LogPosition) {
    guard kind == .complete || kind == .fail,
      let session = RecordID(text: WireView(call.request).text(1))
    else { return call.fail(failure, at: position) }
    record(failure, of: call.request, header(kind, of: call, session: session)) {
      call.fail($0, at: position)
    }
  }
}
