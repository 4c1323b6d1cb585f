public import Messages

extension Import {
  /// Returns, for each of `jobs`, the name of an enabled job among `deleted` that it may replace. A line
  /// can change beyond recognition, so any job of the same set qualifies, preferably one with the same
  /// schedule.
  public func replacedJobs(among deleted: [Job]) -> [String?] {
    var names: [[String?]: String] = [:]
    for job in deleted where job.enabled != false {
      names[[job.importSet]] = job.name
      names[[job.importSet, job.schedule]] = job.name
    }
    return jobs.map { names[[$0.job.importSet, $0.job.schedule]] ?? names[[$0.job.importSet]] }
  }
}
