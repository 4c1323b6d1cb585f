internal import Control
internal import Definitions
internal import Messages
internal import Queries
internal import Recovery
internal import Sandbox
internal import StateMachine
internal import Units

/// Reads a cluster and a backup with the same queries, so that both have the same findings.
extension UpgradeInput {
  static func read(_ cluster: Cluster) async throws -> UpgradeInput {
    let status: ClusterStatus = try await cluster.read(
      Methods.ClusterService.getStatus, GetStatusRequest())
    var input = UpgradeInput(
      origin: "cluster \(status.cluster)", machineVersion: UInt32(clamping: status.machineVersion),
      members: status.members)
    try await input.fill(from: .cluster(cluster))
    // Only an admin can read the report, and everybody is one in an open cluster.
    let caller: WhoAmIResponse? = try? await cluster.read(
      Methods.AccessService.whoAmI, WhoAmIRequest())
    input.access = caller.map { AccessReport(enabled: $0.accessEnabled) }
    if caller?.accessEnabled == false {
      input.access = try await cluster.read(
        Methods.AccessService.getAccessReport, GetAccessReportRequest())
    }
    return input
  }

  static func read(backup path: String) async throws -> UpgradeInput {
    var line = ProgressLine("reading")
    let loaded: (report: BackupReport, machine: StateMachine)
    do {
      loaded = try PrivateDirectory.with { directory in
        try offline { () throws(RecoveryFailure) in
          try Backups.load(path, through: directory + "/state") { line.show($0, of: $1) }
        }
      }
    } catch let failure as HostFiles.Failure {
      throw Problem("\(failure)", hint: "set TMPDIR to a writable directory", status: .disk)
    }
    line.clear()
    let (report, machine) = loaded
    var input = UpgradeInput(
      origin: "the backup \(path), taken at \(report.taken)", machineVersion: report.machineVersion,
      members: [ClusterMember(name: report.nodeName, version: report.software)])
    try await input.fill(from: .state(machine))
    input.access = AccessReport(enabled: machine.access.isOn)
    guard !input.isUpgraded else { return input }
    input.storedMigration = machine.jobMigration
    // The list omits the jobs of a disabled module.
    for module in input.modules where module.state == .disabled {
      for name in module.declaredJobs where input.jobs[name] == nil {
        input.jobs[name] = machine.writtenJob(name)
        input.jobs[name]?.module = module.name
      }
    }
    return input
  }

  private mutating func fill(from reader: Reader) async throws {
    let listed = try await Listing<Job>(limit: .max) { size, token in
      let page: ListJobsResponse = try await reader.read(
        Methods.JobService.listJobs, .listJobs, ListJobsRequest(pageSize: size, pageToken: token))
      // The response has no total if the caller sees only some jobs.
      guard !page.counts.isEmpty else {
        throw Problem(
          "your access is limited to some jobs, but the upgrade of one job can depend on others",
          hint: "use a token that can view the whole cluster", status: .notPermitted)
      }
      return (page.jobs, page.nextPageToken)
    }
    let kept = listed.items.filter { !$0.hasWarning(.jobDeleted) }
    jobs = Dictionary(kept.map { ($0.name, $0) }) { $1 }
    guard !isUpgraded else { return }
    staysOpen = Terminal.variable("CARILLON_INSECURE") == "true"
    let allSchedules = try await Listing<Schedule>(limit: .max) { size, token in
      let page: ListSchedulesResponse = try await reader.read(
        Methods.ScheduleService.listSchedules, .listSchedules,
        ListSchedulesRequest(pageSize: size, pageToken: token))
      return (page.schedules, page.nextPageToken)
    }
    schedules = Dictionary(grouping: allSchedules.items, by: \.job)
    modules = try await Listing<Module>(limit: .max) { size, token in
      let page: ListModulesResponse = try await reader.read(
        Methods.ModuleService.listModules, .listModules,
        ListModulesRequest(pageSize: size, pageToken: token))
      return (page.modules, page.nextPageToken)
    }.items
    workers = try await Listing<Messages.Worker>(limit: .max) { size, token in
      let page: ListWorkersResponse = try await reader.read(
        Methods.WorkerService.listWorkers, .listWorkers,
        ListWorkersRequest(pageSize: size, pageToken: token))
      return (page.workers, page.nextPageToken)
    }.items
    settings = try await reader.read(
      Methods.SettingsService.getSettings, .getSettings, GetSettingsRequest())
    let hosts = try await Listing<Messages.Host>(limit: .max) { size, token in
      let page: ListHostsResponse = try await reader.read(
        Methods.HostService.listHosts, .listHosts,
        ListHostsRequest(pageSize: size, pageToken: token))
      return (page.hosts, page.nextPageToken)
    }
    hasSSHHosts = hosts.items.contains { $0.connection != nil || $0.definition != nil }
  }
}

private enum Reader {
  case cluster(Cluster)
  case state(StateMachine)

  func read<Response: WireMessage>(
    _ method: Messages.Method, _ kind: QueryKind, _ request: some WireMessage
  ) async throws -> Response {
    switch self {
    case .cluster(let cluster): return try await cluster.read(method, request)
    case .state(let machine):
      guard case .answer(let bytes) = machine.begin(Query(kind, request.encoded())) else {
        throw Problem("the state in the backup cannot answer the query \(kind)", status: .software)
      }
      return try Response(decoding: bytes)
    }
  }
}
