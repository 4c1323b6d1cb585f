internal import Cron
internal import Messages
internal import StateMachine

/// A default that changes for stored jobs too, because the earlier one gave wrong results.
struct ChangedDefault {
  var code: String
  /// False if the change concerns most jobs, and few of them need an edit. They are then not listed.
  var needsAction = true
  var text: String
  var affects: (MigratedJob) -> Bool

  static func findings(_ input: UpgradeInput) -> [ClusterFinding] {
    let jobs = input.migratedJobs
    return all.compactMap { change in
      let names = jobs.filter(change.affects).map(\.old.name)
      guard !names.isEmpty else { return nil }
      return ClusterFinding(
        code: change.code, needsAction: change.needsAction, text: change.text,
        subjects: change.needsAction ? names : [])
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
        code: "FAILED_CD",
        text: "These jobs will stop if the cd in a line such as 'cd DIRECTORY && PROGRAM' fails."
      ) {
        $0.commands.contains {
          $0.stopOnError != false && $0.hasSeveralStatements
            && !ShellSyntax($0.command).uncheckedDirectoryChanges.isEmpty
        }
      },
      ChangedDefault(
        code: "STARTS_ONCE", needsAction: false,
        text: """
          A command without retries will start at most once. It waits an hour for a silent worker, and \
          becomes a dead letter if it is lost, unless you set retry.onLost: repeat. A stopping node or \
          worker will wait five minutes for its attempts.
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
      ChangedDefault(
        code: "BACKGROUND_PROCESSES", needsAction: false,
        text: """
          A command will fail if it leaves background processes behind. Its log says "left running" \
          today. Add 'wait', waitForBackground or keepBackground.
          """
      ) { $0.commands.contains { $0.isCommand && !$0.keepBackground && !$0.waitForBackground } },
      ChangedDefault(
        code: "BACKGROUND_COMMANDS",
        text: "These jobs start a command with '&', so check that they wait for it."
      ) {
        $0.commands.contains {
          $0.runsInShell && !$0.keepBackground && !$0.waitForBackground
            && ShellSyntax($0.command).hasBackgroundCommand
        }
      },
      ChangedDefault(
        code: "UNCALLED_FUNCTIONS", needsAction: false,
        text: """
          A script that only defines a function will fail instead of doing nothing. Name the function \
          in its handler, as in sync.py#run.
          """
      ) { job in
        [".py", ".js", ".mjs", ".cjs", ".ts"].contains(where: job.new.handler.hasSuffix)
      },
      ChangedDefault(
        code: "DROPPED_RESULTS", needsAction: false,
        text: """
          An attempt will fail without a retry if its result cannot be stored, if its result or an event \
          contains one of its secrets, or if its worker cuts off work that it has not awaited.
          """
      ) { !$0.new.handler.isEmpty || !$0.new.allSecrets.isEmpty },
      ChangedDefault(
        code: "WAVES",
        text: """
          These jobs will start no further wave after a host has failed. If their waves only spread the \
          load, set target.stopAfter: 10000.
          """
      ) { $0.new.stopsWavesByDefault },
      ChangedDefault(
        code: "DEDUPLICATION_KEYS",
        text: """
          Requests for these jobs will be duplicates only if their payloads are equal. If all requests \
          must be duplicates, set deduplication.key to a constant right after the upgrade.
          """
      ) { $0.new.deduplicatesByPayload && $0.source != .django },
      ChangedDefault(
        code: "OVERLAP", needsAction: false,
        text: """
          A schedule's overlap policy will also apply while another run of its job has the same values, \
          such as a manual run. To let them overlap, set overlap: allow.
          """
      ) { $0.schedules.contains(where: \.yieldsToOtherRuns) },
      ChangedDefault(
        code: "RESOURCE_LIMITS",
        text: """
          These jobs set resource limits, so they will not run on SSH hosts or in the workers of \
          libraries, which cannot enforce them. Remove the limits of a job that runs there.
          """
      ) { $0.new.setsResourceLimits },
      ChangedDefault(
        code: "LOST_CONNECTIONS",
        text: """
          A lost connection will not be a success, even if its exit code is among the successExitCodes. \
          For a command that reboots its host, set expectReboot.
          """
      ) { job in
        let codes = job.new.successExitCodes
        return codes.contains(255)
          || !codes.isEmpty && job.commands.contains { !$0.launcher.isEmpty }
      },
      ChangedDefault(
        code: "RECIPIENTS", needsAction: false,
        text: """
          A new recipient will be rejected until 'clusterctl notification setup' has set up a way to \
          reach it. Stored recipients are kept.
          """
      ) { $0.new.notify?.to.isEmpty == false },
      ChangedDefault(
        code: "IMPORTS", needsAction: false,
        text: """
          An import will need --on, and will fail instead of skipping a line that it cannot import, or \
          a protection of a timer that Carillon cannot enforce.
          """
      ) { $0.source == .imported },
      ChangedDefault(
        code: "WINDOWS_LINE_ENDS",
        text: """
          These jobs have commands with Windows line ends. They keep them, but a changed command will be \
          rejected until you convert its line ends.
          """
      ) { $0.commands.contains { $0.launcher != "http" && $0.command.hasWindowsLineEnds } },
      ChangedDefault(
        code: "AMBIGUOUS_WEEKDAYS",
        text: """
          These jobs have a cron expression with '?' and numbered days of the week. It keeps its \
          meaning, but a new one will be rejected, so name the days, as in FRI.
          """
      ) { job in
        job.schedules.contains {
          guard case .cron(let text) = $0.timing else { return false }
          return (try? CronExpression(parsing: text))?.ambiguousDays != nil
        }
      },
      ChangedDefault(
        code: "FOLDED_COMMANDS", needsAction: false,
        text: "A YAML file will be rejected if YAML joins a command's lines, or cuts it at ' #'."
      ) {
        $0.source.replacesJobs && $0.source != .unknown && $0.commands.contains(where: \.isCommand)
      },
      ChangedDefault(
        code: "DISABLED_JOBS", needsAction: false,
        text: """
          A disabled job or schedule will stay disabled if you replace it without 'enabled: true'.
          """
      ) { $0.old.enabled == false || $0.schedules.contains { $0.enabled == false } },
      ChangedDefault(
        code: "SECRET_BYTES", needsAction: false,
        text: """
          'secret set' will remove a byte order mark and the final line ends from a value of one line, \
          unless you pass --exact. Stored secrets are kept.
          """
      ) { !$0.new.allSecrets.isEmpty },
      ChangedDefault(
        code: "OPERATORS", needsAction: false,
        text: "'doctor' will fail until 'notification setup' has --operators or --no-operators."
      ) { _ in true },
    ]
  }
}

extension MigratedJob {
  /// The migrated job's command, or those of its steps, each with its settings.
  fileprivate var commands: [Job] {
    new.steps.isEmpty ? [new] : new.steps.map { new.running(step: $0.name) }
  }
}
