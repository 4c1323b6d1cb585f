internal import Messages
internal import StateMachine

/// A default that changes for stored jobs too, because the earlier one gave wrong results.
struct ChangedDefault {
  var code: String
  /// False if the change concerns most jobs, and few of them need an edit.
  var needsAction = true
  var text: String
  var affects: (MigratedJob) -> Bool

  static func findings(_ input: UpgradeInput) -> [ClusterFinding] {
    let jobs = input.migratedJobs
    return all.compactMap { change in
      let names = jobs.filter(change.affects).map(\.old.name)
      guard !names.isEmpty else { return nil }
      return ClusterFinding(
        code: change.code, needsAction: change.needsAction, text: change.text, subjects: names)
    }
  }

  private static var all: [ChangedDefault] {
    [
      ChangedDefault(
        code: "PIPELINES",
        text: """
          A command will fail if any program of a pipeline fails, as grep does when it finds nothing. \
          Write (PROGRAM || true) where that is expected. The hosts and images of these jobs need bash.
          """
      ) { $0.commands.contains { $0.stopOnError != false && $0.hasPipeline } },
      ChangedDefault(
        code: "STATEMENTS",
        text: """
          These jobs have stopOnError: true, which will also apply to the statements on one line, as in \
          'a; b'.
          """
      ) {
        $0.commands.contains {
          $0.stopOnError == true && $0.hasSeveralStatements && !$0.hasShellLines
        }
      },
      ChangedDefault(
        code: "STARTS_ONCE", needsAction: false,
        text: """
          A command without retries will start at most once. If its attempt is lost, it becomes a dead \
          letter, and it waits an hour for a worker that does not respond. To keep repeating such a job \
          elsewhere, set retry.onLost: repeat. A stopping node or worker will wait five minutes for its \
          attempts.
          """
      ) { job in
        let (retry, steps) = (job.new.retry ?? RetryPolicy(), job.new.steps)
        return retry.onLost == .unspecified
          && (job.new.isCommand && retry.retries ?? 0 == 0
            || steps.contains {
              !$0.runsJob && !$0.isCleanup && $0.retries ?? retry.retries ?? 0 == 0
            })
      },
      ChangedDefault(
        code: "MEMORY_LIMITS", needsAction: false,
        text: "An attempt that runs out of memory will use a retry, like any other failure."
      ) { $0.new.resources?.memoryBytes ?? 0 > 0 },
    ]
  }
}

extension MigratedJob {
  /// The migrated job's command, or those of its steps, each with its settings.
  fileprivate var commands: [Job] {
    new.steps.isEmpty ? [new] : new.steps.map { new.running(step: $0.name) }
  }
}
