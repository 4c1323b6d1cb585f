internal import GRPC
internal import Logging
internal import Messages
internal import NIOCore
internal import Node
internal import Telemetry
internal import Units

/// Implements `SetLogLevel`. Every change expires, so that a forgotten one cannot fill a disk.
final class LogLevelChanges {
  struct Change: Equatable {
    var level: Logger.Level
    var parts: [DaemonPart]
    var span: TimeSpan
  }

  static let usualDuration = TimeSpan.hours(1)
  static let maxDuration = TimeSpan.hours(7 * 24)

  private unowned let node: Node
  private var timer: Scheduled<Void>?

  init(node: Node) { self.node = node }

  static func change(_ request: SetLogLevelRequest) throws(Failure) -> Change {
    guard let level = Logger.Level(rawValue: request.level) else {
      throw unknown("level", request.level, Logger.Level.allCases.map(\.rawValue))
    }
    let parts = DaemonPart.allCases.filter { request.label.isEmpty || $0.rawValue == request.label }
    guard !parts.isEmpty else {
      throw unknown("label", request.label, DaemonPart.allCases.map(\.rawValue))
    }
    let duration = request.expiresAfter ?? .zero
    guard (.zero...maxDuration).contains(duration) else {
      throw Failure.field(
        "expires_after", .fieldInvalid,
        """
        invalid duration \(duration): must be between 0s and 7 days; to change the level \
        permanently, set log.level in the configuration
        """
      )
    }
    return Change(level: level, parts: parts, span: duration == .zero ? usualDuration : duration)
  }

  private static func unknown(_ field: String, _ text: String, _ names: [String]) -> Failure {
    Failure.field(
      field, .fieldInvalid,
      "unknown value '\(text.prefix(bytes: 40))': use one of \(names.joined(separator: ", "))")
  }

  func apply(_ request: SetLogLevelRequest, _ call: NodeCall) throws(Failure) {
    let change = try LogLevelChanges.change(request)
    guard let handler = node.logger.handler as? DaemonLogHandler else {
      throw Failure(
        .failedPrecondition, .notReady,
        "the log level of this process cannot be changed while it is running")
    }
    handler.levels.set(change.level, of: change.parts, until: node.turn.now + change.span)
    var fields: Logger.Metadata = [
      "to": "\(change.level)", "parts": LogLevelChanges.names(change.parts),
      "by": "\(call.requester.principal.name)",
    ]
    if change.level != handler.levels.configured { fields["for"] = "\(change.span)" }
    handler.write(.notice, "log level changed", fields)
    node.auditLater(call)
    watch(handler)
  }

  private func watch(_ handler: DaemonLogHandler) {
    timer?.cancel()
    guard let end = handler.levels.nextEnd else { return }
    // The timer's clock may run slightly ahead of the turn's clock.
    let wait = max(end - node.turn.now, .zero) + .milliseconds(1)
    timer = node.turn.eventLoop.assumeIsolated().scheduleTask(in: .microseconds(wait.microseconds))
    {
      [weak self, weak node] in
      guard let self, let node else { return }
      let parts = handler.levels.expire(at: node.turn.now)
      if !parts.isEmpty {
        handler.write(
          .notice, "log level restored",
          ["to": "\(handler.levels.configured)", "parts": LogLevelChanges.names(parts)])
      }
      watch(handler)
    }
  }

  private static func names(_ parts: [DaemonPart]) -> Logger.MetadataValue {
    .string(parts.map(\.rawValue).joined(separator: ","))
  }
}
