internal import Messages
internal import Units

enum HostText {
  /// Returns `online`, or a text such as `AWAY since 03:36:10 (the worker stopped responding)`.
  static func state(of host: Host, now: Instant) -> String {
    guard let since = host.awayTime else { return "online" }
    return "AWAY since \(TimeText.moment(since, now: now)) (\(reason(of: host)))"
  }

  static func table(_ hosts: [Host], wide: Bool) -> Table {
    let now = TimeText.now()
    let columns: [Table.Column] = [
      .init("HOST"), .init("STATE"), .init("BUSY", .right), .init("WORKERS"), .init("VERSION"),
      .init("REASON"),
    ]
    var table = Table(columns + (wide ? [.init("LABELS")] : []))
    for host in hosts {
      let state = host.awayTime.map { "AWAY since \(TimeText.moment($0, now: now))" } ?? "online"
      let workers = host.workers.prefix(3) + (host.workers.count > 3 ? ["…"] : [])
      let cells = [
        host.name, state, "\(host.running)/\(host.capacity)", workers.joined(separator: ","),
        host.softwareVersion, reason(of: host),
      ]
      table.add(cells + (wide ? [labels(of: host).joined(separator: ",")] : []))
    }
    return table
  }

  static func lines(_ host: Host) -> [String] {
    let now = TimeText.now()
    func moment(_ time: Instant?) -> String { time.map { TimeText.moment($0, now: now) } ?? "" }
    let fields = FieldLine.all([
      "state": state(of: host, now: now), "workers": host.workers.joined(separator: ", "),
      "running": "\(host.running)", "capacity": "\(host.capacity)",
      "labels": labels(of: host).joined(separator: ", "), "jobs": host.jobs.joined(separator: ", "),
      "version": host.softwareVersion, "booted": moment(host.bootTime),
      "joined": moment(host.createTime), "expires": moment(host.expireTime),
    ])
    return ["host \(host.name)"] + fields
  }

  private static func labels(of host: Host) -> [String] {
    host.labels.map { "\($0.key)=\($0.value)" }
  }

  private static func reason(of host: Host) -> String {
    switch host.awayReason {
    case .disconnected: "the worker was stopped"
    case .lost: "the worker stopped responding"
    case .silent:
      "the worker stopped responding while running \(NumberText.count(UInt64(host.running), "attempt"))"
    case .unspecified, .unrecognized: ""
    }
  }
}
