public import Units

/// The hosts whose calls without credentials this node has refused since the cluster closed itself. A
/// program that runs once a month is missing from the report that the operator saw before the upgrade.
public struct LockedOutCallers: Sendable {
  private var hosts: [String: (last: Instant, method: String)] = [:]

  private static let period = TimeSpan.hours(24 * 31)
  private static let retention = TimeSpan.hours(24)
  private static let maxHosts = 50

  mutating func add(_ host: String, calling method: String, closed: Instant, at now: Instant) {
    guard closed != .epoch, now < closed + Self.period else { return }
    if hosts[host] == nil { hosts = hosts.filter { now - $1.last < Self.retention } }
    if hosts[host] != nil || hosts.count < Self.maxHosts { hosts[host] = (now, method) }
  }

  /// The hosts that were refused in the last day, each with its latest call.
  public func recent(at now: Instant) -> [(host: String, last: Instant, method: String)] {
    hosts.filter { now - $1.last < Self.retention }.map { ($0, $1.last, $1.method) }
      .sorted { $0.host < $1.host }
  }
}
