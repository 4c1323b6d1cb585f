internal import Cron
internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import StateMachine
internal import Units

extension Checks {
  /// Checks the windows' expressions and time zones. Apply rejects too many windows, and a window
  /// without an expression.
  func windows(_ windows: [ExclusionWindow], at field: String) throws(Failure) {
    for (index, window) in windows.prefix(WindowCheck.maxCount).enumerated() {
      if !window.cron.isEmpty { try windowStart(window.cron, at: "\(field)[\(index)].cron") }
      _ = try zone(window.zone, at: "\(field)[\(index)].zone")
    }
  }

  func windowStart(_ text: String, at field: String) throws(Failure) {
    guard case .cron = try recurrence(text, anchor: .epoch, at: field) else {
      throw .field(
        field, .cronSyntax,
        "a window cannot start with @every: use a cron expression, such as '0 22 * * *'")
    }
  }

  func calendar(_ calendar: Messages.Calendar?) throws(Failure) {
    _ = try zone(calendar?.zone ?? "", at: "calendar.zone")
    try windows(calendar?.windows ?? [], at: "calendar.windows")
  }
}

extension ServiceContext {
  /// Registers a write whose check needs the time zone data.
  func registerWrite<Request: WireMessage & SendableMetatype>(
    _ router: inout Router, _ method: Messages.Method, _ kind: CommandKind, reading _: Request.Type,
    check: @escaping @Sendable (Request, Checks) throws(Failure) -> Void
  ) {
    node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      let checks = Checks(node, for: call.request)
      handle(call, method, kind) { (body) throws(Failure) in
        try check(Request(decoding: body), checks)
        return nil
      }
    }
  }
}
