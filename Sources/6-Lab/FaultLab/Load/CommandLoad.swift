internal import Messages
internal import Units

/// Shell commands on the nodes' real workers: jobs that are scheduled every second, and one attempt
/// that lasts for the whole run.
///
/// The commands write the time to files, because the cluster shows an execution as running even if its
/// process never started. They read `/proc/uptime`, which is the clock of `System.now` and is not
/// affected by clock faults.
struct CommandLoad: Sendable {
  struct Outcome: Sendable {
    /// The start times of each scheduled job, in ascending order.
    var starts: [[Monotonic]]
    /// Whether the process of the long attempt was still running at the end.
    var keptAttempt: Bool
  }

  let folder: String

  /// The flags of a node that runs the commands.
  static let flags = ["--workers", "8", "--worker-queues", queue]
  private static let queue = "failover-commands"
  static let prefix = "failover-command-"
  /// There are several jobs, so that each worker gets runs.
  private static let scheduled = (1...3).map { "\(prefix)\($0)" }
  private static let long = prefix + "long"
  private static let jobs = scheduled + [long]

  /// Creates the jobs, and waits until each has started once.
  func start(_ client: LabClient) async throws {
    for name in CommandLoad.jobs {
      var job = Job(name: name, queue: CommandLoad.queue)
      job.command = "cat /proc/uptime >>\(file(name).shellQuoted)"
      if name == CommandLoad.long {
        job.command = "while \(job.command); do sleep 1; done"
        job.retry = RetryPolicy(retries: 0, onLost: .fail)
      } else {
        job.schedule = SetUp.cron
      }
      let _: Job = try await client.write(Methods.JobService.createJob, CreateJobRequest(job: job))
    }
    let _: EnqueueResponse = try await client.write(
      Methods.ExecutionService.enqueue, EnqueueRequest(job: CommandLoad.long))
    for name in CommandLoad.jobs {
      guard await waitForLine(of: name, after: .zero, within: .seconds(30)) else {
        throw LabError(.unavailable, "job '\(name)' did not write to \(file(name)) within 30 s")
      }
    }
  }

  /// Deletes the jobs, and returns what they recorded.
  func stop(_ client: LabClient) async -> Outcome {
    let isKept = await waitForLine(of: CommandLoad.long, after: System.now, within: .seconds(5))
    for name in CommandLoad.jobs {
      let _: Messages.Empty? = try? await client.write(
        Methods.JobService.deleteJob, DeleteJobRequest(job: name, liveExecutions: .cancel))
    }
    return Outcome(starts: CommandLoad.scheduled.map(times), keptAttempt: isKept)
  }

  private func file(_ job: String) -> String { "\(folder)/\(job).times" }

  private func times(of job: String) -> [Monotonic] {
    (System.text(file(job)) ?? "").split(separator: "\n")
      .compactMap { line in Double(line.prefix { $0 != " " }) }
      .map { Monotonic(nanoseconds: UInt64($0 * 1e9)) }.sorted()
  }

  private func waitForLine(of job: String, after time: Monotonic, within limit: TimeSpan) async
    -> Bool
  {
    let last = System.now + limit
    while !times(of: job).contains(where: { $0 > time }) {
      guard System.now < last else { return false }
      try? await Task.sleep(for: .milliseconds(100))
    }
    return true
  }
}
