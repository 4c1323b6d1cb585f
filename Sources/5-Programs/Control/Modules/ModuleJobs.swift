internal import Messages

/// The jobs of a module in the cluster.
struct ModuleJobs {
  let all: [Job]
  /// The jobs that belong to the module but are not defined in its manifest.
  let attached: [Job]

  init(of module: Module, on cluster: Cluster) async throws {
    all = try await Listing<Job> { size, token in
      let page: ListJobsResponse = try await cluster.read(
        Methods.JobService.listJobs,
        ListJobsRequest(pageSize: size, pageToken: token, filter: "module = \"\(module.name)\""))
      return (page.jobs, page.nextPageToken)
    }.items
    let declared = Set(module.handlers.map(\.job) + module.listeners.map(\.job))
    attached = all.filter { !declared.contains($0.name) }
  }
}
