internal import Logging
internal import Messages
internal import Queries
internal import StateMachine
internal import Units

/// Counts the correctly signed calls of hooks that this node has rejected. The counts stay in memory,
/// and reach the leader as findings of `Diagnosis`. Use it only on the event loop.
final class HookRejections {
  private struct Entry {
    var count: UInt64 = 0
    var first: Instant
    var last = Instant.epoch
    var logged = Instant.epoch
    var reason = ""
  }

  /// A route is reported until it has had no rejection for this long.
  private static let retention = TimeSpan.hours(24)
  /// Beyond this number of routes, the one with the oldest rejection is forgotten.
  private static let maxRoutes = 200
  private static let logInterval = TimeSpan.seconds(10)

  private var routes: [String: Entry] = [:]

  func add(_ route: String, reason: String, at now: Instant, logger: Logger) {
    var entry =
      routes.removeValue(forKey: route).flatMap { now - $0.last < Self.retention ? $0 : nil }
      ?? Entry(first: now)
    (entry.count, entry.last, entry.reason) = (entry.count + 1, now, reason.prefix(bytes: 300))
    if now < entry.logged || now - entry.logged >= Self.logInterval {
      entry.logged = now
      logger.warning(
        "rejected a correctly signed call of a hook",
        metadata: ["route": "\(route)", "reason": "\(entry.reason)", "count": "\(entry.count)"])
    }
    if routes.count >= Self.maxRoutes, let oldest = routes.min(by: { $0.1.last < $1.1.last }) {
      routes[oldest.key] = nil
    }
    routes[route] = entry
  }

  func findings(of node: String, at now: Instant) -> [DiagnoseResponse] {
    routes.filter { now - $1.last < Self.retention }.sorted { $0.key < $1.key }.map {
      route, entry in
      let calls = entry.count == 1 ? "call" : "calls"
      var finding = Finding.warning(
        """
        \(route): Node \(node) has rejected \(entry.count) correctly signed \(calls) of this hook \
        since \(entry.first.sentenceText), most recently because \(entry.reason).
        """,
        """
        Fix the cause, and have the sender deliver the calls again, because the cluster has not kept \
        them. This warning ends after a day without rejections.
        """
      ).of(node, "hooks")
      (finding.subject, finding.lastLossTime) = (route, entry.last)
      return finding
    }
  }
}
