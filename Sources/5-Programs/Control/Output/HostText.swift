internal import Messages
internal import Units

enum HostText {
  /// Returns `online`, or a text such as `AWAY since 03:36:10 (the worker stopped responding)`.
  static func state(of host: Host, now: Instant) -> String {
    presence(of: host, now: now) + (host.awayReason == .unspecified ? "" : " (\(reason(of: host)))")
  }

  private static func presence(of host: Host, now: Instant) -> String {
    guard let since = host.awayTime else { return host.state == .away ? "AWAY" : "online" }
    return "AWAY since \(TimeText.moment(since, now: now))"
  }

  static func table(_ hosts: [Host], wide: Bool) -> Table {
    let now = TimeText.now()
    let columns: [Table.Column] = [
      .init("HOST"), .init("STATE"), .init("BUSY", .right), .init("WORKERS"), .init("VERSION"),
      .init("REASON"),
    ]
    let hasTeams = hosts.contains { $0.owners != nil }
    let extra: [String] = (hasTeams ? ["TEAMS"] : []) + (wide ? ["LABELS"] : [])
    var table = Table(columns + extra.map { Table.Column($0) })
    for host in hosts {
      let state = presence(of: host, now: now)
      let workers = host.workers.prefix(3) + (host.workers.count > 3 ? ["…"] : [])
      var cells = [
        host.name, state + (host.maintenance == nil ? "" : ", \(maintenance(of: host))"),
        "\(host.running)/\(host.capacity)", workers.joined(separator: ","),
        host.softwareVersion, reason(of: host),
      ]
      if hasTeams {
        let owners = host.owners ?? HostOwners()
        cells.append(owners.shared ? "shared" : owners.teams.joined(separator: ","))
      }
      table.add(cells + (wide ? [labels(of: host).joined(separator: ",")] : []))
    }
    return table
  }

  static func lines(_ host: Host) -> [String] {
    let now = TimeText.now()
    func moment(_ time: Instant?) -> String { time.map { TimeText.moment($0, now: now) } ?? "" }
    let connection = host.definition?.connection ?? HostConnection()
    let isUnused = host.connection == nil && host.definition != nil
    let fields = FieldLine.all([
      "state": state(of: host, now: now), "workers": host.workers.joined(separator: ", "),
      "running": "\(host.running)", "capacity": "\(host.capacity)",
      "labels": labels(of: host).joined(separator: ", "), "jobs": host.jobs.joined(separator: ", "),
      "maintenance": maintenance(of: host), "note": host.maintenance?.note ?? "",
      "version": host.softwareVersion, "booted": moment(host.bootTime),
      "joined": moment(host.createTime), "expires": moment(host.expireTime),
      "aliases": host.aliases.joined(separator: ", "),
      "via": connection.launcher + (isUnused ? " (not used, because the host has a worker)" : ""),
      "secret": connection.secret,
      "served by": connection.workerSelector,
      "options": connection.options.map { "\($0.key)=\($0.value)" }.joined(separator: ", "),
      "allowed users": connection.users.joined(separator: ", "),
      "recorded key": host.connectionTest?.hostKey ?? "",
    ])
    let teams = FieldLine.all(["teams": host.owners?.inWords ?? ""])
    let work = host.work.map { "  " + line($0, now: now) }
    return ["host \(host.name)"] + fields + teams + work
  }

  /// Says who can use a host. `owners` is nil if the cluster has no teams.
  static func users(of host: String, _ owners: HostOwners?) -> String {
    let start = "host '\(host)' can be used by"
    guard let owners else {
      return """
        \(start) everybody who may create a job, unless its key or its worker's role is limited; to \
        keep people apart, see 'clusterctl team create --help'
        """
    }
    if owners.shared { return "\(start) every team" }
    if owners.teams.isEmpty {
      return "\(start) no team: to change that, run 'clusterctl host update \(host) --team NAME'"
    }
    let noun = owners.teams.count == 1 ? "team" : "the teams"
    return "\(start) \(noun) \(owners.inWords), but by no other team"
  }

  static func aliasLines(of host: Host?) -> [String] {
    guard let names = host?.aliases, !names.isEmpty else { return [] }
    return ["the maintenance also covers the machine's other names: \(JobFolder.list(names))"]
  }

  private static func maintenance(of host: Host) -> String {
    host.maintenance.map { (host.drained ? "DRAINED" : "DRAINING") + ScheduleText.end(of: $0) }
      ?? ""
  }

  static func line(_ work: Host.Work, now: Instant) -> String {
    let end = work.usualEndTime.map {
      $0 < now ? "takes longer than usual" : "usually ends at \(TimeText.moment($0, now: now))"
    }
    return
      "\(work.execution) (\(work.job)), since \(TimeText.moment(work.startTime ?? now, now: now)): "
      + (work.obstacle.isEmpty ? end ?? "its usual duration is unknown" : work.obstacle)
  }

  static func lines(_ preview: PreviewDrainResponse, for duration: TimeSpan, now: Instant)
    -> [String]
  {
    let (work, length) = (preview.host?.work ?? [], TimeText.duration(duration))
    var lines =
      aliasLines(of: preview.host) + ["in progress: \(work.count)"]
      + work.map { "  " + line($0, now: now) }
    lines.append(
      "scheduled or waiting runs that need this host within \(length): \(preview.runCount)")
    if !preview.runs.isEmpty {
      lines += ScheduleForecast.table(preview.runs, wide: false, now: now).lines.map { "  " + $0 }
    }
    let quiet = preview.quietTime.map {
      "from \(TimeText.moment($0, now: now))"
        + (work.isEmpty ? "" : ", if the work in progress has ended")
    }
    let none = "none before \(TimeText.moment(preview.searchEndTime ?? now, now: now))"
    return lines + ["next \(length) that disturb nothing: \(quiet ?? none)"]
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
    case .unreachable where host.connectionTest?.error.isEmpty == false:
      host.connectionTest?.error ?? ""
    case .unreachable: "the connection is being tested"
    case .noWorker: "no connected worker can serve the host"
    case .unspecified, .unrecognized: ""
    }
  }
}
