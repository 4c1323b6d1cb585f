package import Messages

/// Jobs and schedules as they are stored in the cluster.
package struct StoredJobs: Sendable {
  package var jobs: [String: Job]
  /// The schedules, keyed by job name.
  package var schedules: [String: [Schedule]]
  /// The names of the jobs that a module's manifest defines.
  package var declared: Set<String>
  /// The event pattern of each listener that a manifest defines.
  package var events: [String: String]
  package var settings: Settings

  package init(
    jobs: [String: Job] = [:], schedules: [String: [Schedule]] = [:], declared: Set<String> = [],
    events: [String: String] = [:], settings: Settings = Settings()
  ) {
    (self.jobs, self.schedules, self.declared) = (jobs, schedules, declared)
    (self.events, self.settings) = (events, settings)
  }

  package func spec(of job: Job) -> JobSpec { JobSpec(job, schedules[job.name] ?? [], settings) }

  /// Returns the owner's jobs that are not among `names`, even if they cannot be deleted now.
  package func surplus(of owner: String, besides names: Set<String>) -> [Job] {
    jobs.values.filter { $0.owner == owner && !names.contains($0.name) && !$0.isDeleted }
      .sorted { $0.name < $1.name }
  }
}
