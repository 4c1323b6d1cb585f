import Definitions
import Messages
public import StateMachine
public import Units

/// The data from which a host's list entry is built.
private struct HostEntry {
  var name: String
  var listing: HostRecord.Listing?
  /// The indexes of the host's sessions, oldest first.
  var sessions: [Int] = []
}

extension StateMachine {
  /// The hosts that `ListHosts` shows as AWAY, in no particular order. O(hosts + sessions).
  var absentHosts: [AlertReport.AbsentHost] {
    hostEntries().values.compactMap { host in
      awayTime(of: host).map {
        AlertReport.AbsentHost(name: host.name, since: $0, isAdded: connectedHost(host.name) != nil)
      }
    }
  }

  /// Returns the given sessions whose host has an absent-host alert.
  public func sessionsOnAbsentHosts(among ids: [RecordID]) -> Set<RecordID> {
    guard !ids.isEmpty else { return [] }
    let absent = Set(absentHosts.map(\.name))
    return Set(
      ids.filter { id in
        sessions.index(of: id).map { absent.contains(sessions[$0].hostLabel) } ?? false
      })
  }

  package func awayTime(ofHost name: String) -> Instant? {
    awayTime(of: .init(name: name, listing: hosts[name]?.listing, sessions: sessions(onHost: name)))
  }

  private func hostEntries() -> [UInt64: HostEntry] {
    var entries = hosts.records.compactMapValues { record in
      record.listing.map { HostEntry(name: $0.name, listing: $0) }
    }
    for name in hosts.maintenance.all.map(\.host) + hosts.added.all.map(\.name)
    where entries[HostTable.key(name)] == nil {
      entries[HostTable.key(name)] = HostEntry(name: name)
    }
    for index in sessions.sessions.indices {
      let name = sessions[index].hostLabel
      entries[HostTable.key(name), default: HostEntry(name: name)].sessions.append(index)
    }
    return entries
  }

  func hostNames(matching selector: LabelSelector) -> [String] {
    hostEntries().values.filter { workers(of: $0).contains { selector.matches($0) } }.map(\.name)
  }

  private func isOnline(_ host: HostEntry) -> Bool {
    connectedHost(host.name).map { awayReason(of: $0) == nil }
      ?? host.sessions.contains { sessions[$0].silentSince == nil }
  }

  private func awayTime(of host: HostEntry) -> Instant? {
    guard !isOnline(host) else { return nil }
    // If only the workers are missing, their hosts have the alert.
    if let added = connectedHost(host.name) { return added.status.awaySince }
    return (host.sessions.map { sessions[$0].silentSince } + [host.listing?.left])
      .compactMap(\.self).max() ?? hosts.maintenance[host.name]?.start
  }

  /// Returns the host's current sessions or, if it has none, its last ones. The newest comes last.
  private func workers(of host: HostEntry) -> [SessionState] {
    (host.sessions.isEmpty ? flows.departed[host.name] : host.sessions.map { sessions[$0] })
      + (connectedHost(host.name).map { [$0.identity] } ?? [])
  }

  private func message(of entry: HostEntry, remote: [Int32]) -> Host {
    let workers = workers(of: entry)
    var host = Host(name: entry.name)
    host.state = isOnline(entry) ? .online : .away
    host.awayTime = awayTime(of: entry)
    if host.state == .away {
      host.awayReason =
        !entry.sessions.isEmpty ? .silent : entry.listing?.isLost == true ? .lost : .disconnected
    }
    if entry.sessions.isEmpty { host.expireTime = entry.listing?.expires }
    host.workers = Array(Set(workers.map(\.name)).sorted().prefix(StateMachine.maxNamesPerHost))
    for index in entry.sessions {
      host.running &+= UInt32(clamping: sessions[index].leases.count)
      if sessions[index].silentSince == nil { host.capacity &+= sessions[index].capacity }
    }
    host.softwareVersion = workers.last?.version ?? ""
    host.labels = workers.last?.allLabels ?? []
    host.definition = hosts.added[entry.name]?.definition
    host.owners = access.teams.hosts[entry.name]
    host.definition?.owners = access.teams.hosts[entry.name]
    host.bootTime = workers.compactMap(\.capabilities.bootTime).last
    host.createTime = entry.listing?.joined ?? workers.first?.opened
    if let added = connectedHost(entry.name) { describe(added, remote: remote, in: &host) }
    host.maintenance = hosts.maintenance[entry.name]?.message
    func isDrained(_ name: String) -> Bool {
      hosts.maintenance.availability(of: name) == .closed
        && attempts(needing: name, remote: remote).isEmpty
    }
    host.drained = isDrained(entry.name) && aliases(of: entry.name).allSatisfy(isDrained)
    return host
  }

  func getHost(_ request: GetHostRequest, _ visibility: Visibility) -> QueryStep {
    let name = request.host
    let entry = HostEntry(
      name: name, listing: hosts[name]?.listing,
      sessions: sessions(onHost: name).filter { shows(sessions[$0], to: visibility) })
    guard shows(host: name, to: visibility),
      entry.listing != nil || !entry.sessions.isEmpty || hosts.maintenance[name] != nil
        || hosts.added[name] != nil
    else {
      return .refused(.notFound(.host, name: name))
    }
    var host = message(of: entry, remote: remoteAttempts)
    host.work = work(on: name, visibility)
    host.aliases = Array(
      aliases(of: name).filter { shows(host: $0, to: visibility) }.prefix(Self.maxNamesPerHost))
    let own = workers(onHost: name)
    let visible = jobs.order.filter { job in
      isListed(job, in: "", visibility)
        && demands(ofJob: job).contains {
          $0.selectors.flatMap(\.namedHosts).contains(name)
            || (!$0.selectors.isEmpty || $0.hosts > 1) && isServed($0, by: own)
        }
    }
    host.jobs = Array(visible.map { jobs[job: $0].name }.sorted().prefix(Self.maxNamesPerHost))
    return .answer(host.encoded())
  }

  /// Returns the jobs whose required placement names the host.
  fileprivate func jobs(naming host: String) -> [Int32] {
    let label = LabelSelector.key(LabelSelector.hostKey, host)
    return jobs.order.filter { job in
      let selectors = jobs[version: jobs[job: job].current].requirements?.selectors ?? []
      return !jobs[job: job].isDeleting
        && selectors.contains { $0.indexedLabels?.contains(label) == true }
    }
  }

  /// Lists the hosts, apart from those of other teams. Hosts have no ids, so a page token holds the hash
  /// of the last name.
  func listHosts(_ request: ListHostsRequest, _ visibility: Visibility) throws(Failure) -> QueryStep
  {
    var page = try Page(
      of: "hosts", request.pageSize, request.pageToken, request.filter, "create_time",
      fields: [
        "name", .init("state", .oneOf(["ONLINE", "AWAY"])), .init("away_time", .time),
        .init("maintenance", .flag), "labels.",
      ])
    let entries = hostEntries().filter { shows(host: $1.name, to: visibility) }.mapValues { entry in
      var entry = entry
      entry.sessions.removeAll { !shows(sessions[$0], to: visibility) }
      return entry
    }
    let away = entries.values.count { !isOnline($0) }
    var rest = entries.values.sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }[...]
    if page.after != 0 {
      guard let last = rest.firstIndex(where: { HostTable.key($0.name) == page.after }) else {
        throw .field(
          "page_token", .pageTokenInvalid,
          """
          the last host on the previous page is no longer listed: start again without a page \
          token
          """)
      }
      rest = rest[(last + 1)...]
    }
    page.after = 0
    let remote = remoteAttempts
    let selected = page.select(
      rest, key: { HostTable.key($0.name) }, { message(of: $0, remote: remote) },
      { host, field in
        switch field {
        case "name", "labels.host": return .text(host.name)
        case "state": return .text(isOnline(host) ? "ONLINE" : "AWAY")
        case "maintenance": return .flag(hosts.maintenance[host.name] != nil)
        case "away_time": return awayTime(of: host).map { .time($0) } ?? .none
        default: return label(field, workers(of: host).last?.allLabels ?? [])
        }
      })
    let counts = [
      Count(name: "ONLINE", count: UInt64(entries.count - away)),
      Count(name: "AWAY", count: UInt64(away)),
    ]
    return .answer(
      ListHostsResponse(
        hosts: selected.messages, nextPageToken: selected.token, counts: counts, note: selected.note
      ).encoded())
  }

  func demands(ofSchedule index: Int) -> [HostDemand] {
    jobs.slot(of: schedules[index].job).map {
      demands(ofJob: $0, queue: ownQueue(ofSchedule: index))
    } ?? []
  }
}

extension Rendering {
  static func warnings(aboutForgetting host: String, in machine: StateMachine) -> [String] {
    let names = machine.jobs(naming: host).map { machine.jobs[job: $0].name }.sorted()
    guard !names.isEmpty else { return [] }
    let shown = names.prefix(5).joined(separator: ", ")
    let rest = names.count > 5 ? " and \(names.count - 5) more" : ""
    return [
      """
      the placement of these jobs still names host '\(host)': \(shown)\(rest). Move each job \
      with 'clusterctl job update JOB --on HOST'
      """
    ]
  }
}

/// Evaluates the `host` terms of a filter over jobs or schedules. Their values are written like `--on`.
struct HostFilter {
  private var selected: [String: (names: [String], workers: [SessionState])] = [:]

  init(_ filter: Filter, in machine: StateMachine) {
    for term in filter.terms where term.field == "host" {
      guard let selector = try? LabelSelector(HostSelector.text([term.text]), "") else { continue }
      let names = machine.hostNames(matching: selector)
      selected[term.text] = (selector.namedHosts, names.flatMap(machine.workers(onHost:)))
    }
  }

  static func check(_ filter: Filter) throws(Failure) {
    for term in filter.terms where term.field == "host" {
      let isEquality = term.op == .equal || term.op == .notEqual
      let selector = HostSelector.text([term.text])
      guard let problem = isEquality ? LabelSelector.problem(of: selector) : "use = or !=" else {
        continue
      }
      throw .field(
        "filter", .fieldInvalid, "invalid filter for the hosts '\(term.text)': \(problem)")
    }
  }

  /// A job matches if it can run on one of the hosts, or if it names one that may not exist.
  func value(_ demands: [HostDemand], in machine: StateMachine) -> Filter.Value {
    let named = demands.flatMap(\.selectors).flatMap(\.namedHosts)
    let matching = selected.filter { _, hosts in
      named.contains(where: hosts.names.contains)
        || demands.contains { machine.isServed($0, by: hosts.workers) }
    }
    let work = demands.count * selected.values.reduce(10) { $0 + 4 * $1.workers.count }
    return .among(Array(matching.keys), work: work)
  }
}
