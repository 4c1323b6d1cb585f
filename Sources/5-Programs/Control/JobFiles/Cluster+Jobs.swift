package import Messages

extension StoredJobs {
  /// Up to this many jobs are read one by one, instead of listing all.
  private static let maxSingleReads = 20

  /// - Parameter names: The jobs to read, or nil for all. Jobs that do not exist are omitted.
  static func read(_ names: [String]?, on cluster: Cluster) async throws -> StoredJobs {
    var stored = StoredJobs(settings: try await cluster.settings())
    var (jobs, schedules) = ([Job](), [Schedule]())
    if let names, names.count <= maxSingleReads {
      for name in Set(names) {
        do {
          let job: Job = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: name))
          guard !jobs.contains(where: { $0.id == job.id }) else { continue }
          jobs.append(job)
          if job.isInService { schedules += try await cluster.allSchedules(of: job.name) }
        } catch let problem as Problem where problem.status == .missing {
          continue
        }
      }
    } else {
      jobs = try await cluster.allJobs()
      schedules = try await cluster.allSchedules()
    }
    stored.jobs = Dictionary(jobs.map { ($0.name, $0) }) { $1 }
    stored.schedules = Dictionary(grouping: schedules, by: \.job)
    for name in Set(jobs.map(\.module)) where !name.isEmpty {
      do {
        let module: Module = try await cluster.read(
          Methods.ModuleService.getModule, GetModuleRequest(module: name))
        stored.declared.formUnion(module.handlers.map(\.job) + module.listeners.map(\.job))
        for listener in module.listeners { stored.events[listener.job] = listener.event }
      } catch let problem as Problem where problem.status == .missing {
        // A job created by an earlier release may have outlived its module.
        continue
      }
    }
    return stored
  }
}

extension Cluster {
  package func allJobs(filter: String = "", limit: Int = .max) async throws -> [Job] {
    try await Listing<Job>(limit: limit) { size, token in
      let page: ListJobsResponse = try await read(
        Methods.JobService.listJobs,
        ListJobsRequest(pageSize: size, pageToken: token, filter: filter))
      return (page.jobs, page.nextPageToken)
    }.items
  }

  package func allSchedules(of job: String = "", limit: Int = .max) async throws -> [Schedule] {
    try await Listing<Schedule>(limit: limit) { size, token in
      let page: ListSchedulesResponse = try await read(
        Methods.ScheduleService.listSchedules,
        ListSchedulesRequest(pageSize: size, pageToken: token, job: job))
      return (page.schedules, page.nextPageToken)
    }.items
  }

  package func settings() async throws -> Settings {
    try await read(Methods.SettingsService.getSettings, GetSettingsRequest())
  }
}
