internal import ArgumentParser
internal import Client
internal import GRPC
internal import Messages
internal import Units

struct DoctorCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "doctor", abstract: "Check the cluster for problems and suggest fixes.",
    discussion: """
      Checks the quorum, progress, versions and Linux control groups (cgroups). On each node, it checks \
      for impairments, and checks the clock, \
      replication lag, disk sync latency, free space, open file limit, certificate and time zone data. \
      Also warns about unhealthy jobs, jobs that an upgrade has changed, absent hosts, hosts that have left \
      their inventory, undelivered notifications, lagging consumers and expiring tokens. The command works \
      even if the cluster has no leader.

      The check 'operators' fails until 'clusterctl notification setup' has named operators, or has \
      declared with --no-operators that there are none.

      Exits with status 0 if no check failed (there may be warnings), 1 if a check failed, and \
      2 if no node responds.

      Examples:
        clusterctl doctor
        clusterctl doctor --node n2 -o wide
        clusterctl doctor -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Option(
    help: ArgumentHelp("Check only this node and its view of the cluster.", valueName: "name"))
  var node: String?

  func run(on cluster: Cluster) async throws {
    let roster = try await Roster(cluster)
    let (chosen, id) = (try roster.chosen(node), roster.status.cluster)
    var report = DoctorReport()
    let direct = await concurrently(chosen) { member -> Result<[DiagnoseResponse], Problem>? in
      guard let address = member.address else { return nil }
      return await DoctorCommand.diagnose("", at: address, of: id, cluster)
    }
    var relays: [Address] = []
    for (member, result) in zip(chosen, direct) {
      guard let result, let address = member.address else { continue }
      try report.add(result, of: member.name)
      if case .success = result { relays.append(address) }
    }
    // Behind a port forward, this program cannot reach every member, so it asks one to relay.
    let hidden = chosen.filter { $0.address == nil && !report.isDown($0.name) }
    let relay = relays.first ?? roster.members.compactMap(\.address).first
    let relayed = await concurrently(hidden) { member -> Result<[DiagnoseResponse], Problem>? in
      guard let relay else { return nil }
      return await DoctorCommand.diagnose(member.name, at: relay, of: id, cluster)
    }
    for (member, result) in zip(hidden, relayed) {
      if case .failure(let problem)? = result, problem.status == .notPermitted { throw problem }
      let findings = try? result?.get()
      try report.add(
        findings.map { .success($0) } ?? .failure(Problem(member.failure, status: .unavailable)),
        of: member.name)
    }
    report.addQuorumIfMissing(roster.status)
    if !roster.status.leader.isEmpty { await DoctorCommand.checkRecords(&report, roster, cluster) }
    let findings = report.findings(of: chosen.map(\.name))
    switch cluster.output {
    case .table, .wide:
      Terminal.print(
        DoctorReport.lines(findings, all: cluster.output == .wide).joined(separator: "\n"))
    case .json, .yaml, .name:
      let shown = cluster.output == .name ? findings.filter { $0.verdict != .good } : findings
      Printer(format: cluster.output).list(shown, names: DoctorReport.name) { _, _ in Table([]) }
    }
    let bad = findings.filter { $0.verdict == .bad }.map(DoctorReport.name)
    guard bad.isEmpty else {
      throw Problem("failed checks: \(bad.joined(separator: ", "))", status: .failed)
    }
  }

  /// Adds the findings that come from lists. They are left out if a list cannot be read quickly, so that
  /// an unhealthy cluster still gets its report.
  private static func checkRecords(
    _ report: inout DoctorReport, _ roster: Roster, _ cluster: Cluster
  )
    async
  {
    var quick = cluster
    quick.timeout = min(cluster.timeout, .seconds(3))
    if let hosts = try? await HostList.read("", on: quick) {
      report.addDepartedHosts(among: hosts.items)
    }
    // A cluster that is still being upgraded does not know the filter's field.
    if roster.status.machineVersion >= 13,
      let jobs = try? await quick.allJobs(filter: "changed_by_upgrade = true")
    {
      report.addJobsChangedByUpgrade(jobs)
    }
  }

  private static func diagnose(
    _ node: String, at address: Address, of id: String, _ cluster: Cluster
  ) async -> Result<[DiagnoseResponse], Problem> {
    await cluster.only(at: address, of: id, within: cluster.timeout) { client, options in
      var findings: [DiagnoseResponse] = []
      let request = DiagnoseRequest(node: node).encoded()
      for try await message in client.stream(
        Methods.MaintenanceService.diagnose.path, request, options)
      {
        findings.append(try DiagnoseResponse(decoding: message))
        if findings.count == 1_024 { break }
      }
      return findings
    }
  }
}
