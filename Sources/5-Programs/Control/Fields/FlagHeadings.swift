internal import MessageSchema

/// A heading in the help, with the names of its flags, without dashes and in order.
package struct FlagHeading {
  package var title: String
  package var flags: [String]
  /// The word after `--help` that selects the heading, or empty if the first page shows it.
  package var subject = ""

  /// - Parameter flags: names separated by spaces.
  init(_ title: String, _ flags: String) {
    (self.title, self.flags) = (title, flags.split(separator: " ").map(String.init))
  }
}

/// A command with so many flags that its help needs headings. Unlisted flags are "Other options".
package protocol HasFlagHeadings {
  static var headings: [FlagHeading] { get }
}

extension JobCreate: HasFlagHeadings {
  static var headings: [FlagHeading] {
    FieldGroup.allCases.map { group in
      var flags = JobOptions.rows.filter { $0.group == group }.flatMap { row -> [String] in
        // Only `job update` has the flags that change or remove part of a value.
        let single =
          ["env", "step"].contains(row.flag) ? ["set-\(row.flag)", "unset-\(row.flag)"] : []
        return [row.flag] + single + (row.clearFlag.map { [$0] } ?? [])
      }
      if group == .data { flags = ["param", "unset-param"] + flags }
      // A common setting, but also the first one that people look for among the timeouts.
      if group == .attempts { flags.insert("attempt-timeout", at: 0) }
      if group == .common { flags.append("dry-run") }
      let subjects: [FieldGroup: String] = [
        .common: "", .target: "hosts", .requests: "approval", .process: "environment",
        .attempts: "timeouts",
      ]
      var heading = FlagHeading(group.title, flags.joined(separator: " "))
      heading.subject = subjects[group] ?? group.rawValue
      return heading
    }
  }
}

extension JobUpdate: HasFlagHeadings {
  static var headings: [FlagHeading] { JobCreate.headings }
}

extension ScheduleCreate: HasFlagHeadings {
  static var headings: [FlagHeading] {
    [
      FlagHeading("Common settings", "job cron every at zone overlap dry-run"),
      FlagHeading("Start, end and timing", "start end max-runs anchor jitter spread"),
      FlagHeading(
        "Exclusions and pauses",
        "calendar no-calendars exclude no-exclusions pause-on-failure enable"),
      FlagHeading(
        "Missed and buffered runs", "catch-up catch-up-window catch-up-limit lateness buffer-limit"),
      FlagHeading("Executions", "payload content-type queue priority"),
    ]
  }
}

extension ScheduleUpdate: HasFlagHeadings {
  static var headings: [FlagHeading] { ScheduleCreate.headings }
}

extension ExecutionRun: HasFlagHeadings {
  static var headings: [FlagHeading] {
    [
      FlagHeading("Common options", "wait payload on delay queue priority label dry-run"),
      FlagHeading(
        "Start and finish times", "not-before start-by start-within finish-by finish-within"),
      FlagHeading(
        "Hosts",
        "prefer target wave wave-percent canary wave-pause stop-after wait-for-host seen-within"),
      FlagHeading("Children", "parent children child-policy"),
      FlagHeading("Deduplication", "dedup-key on-duplicate dedup-pointer dedup-window force"),
      FlagHeading("Pools and keys", "pool concurrency-key fairness-key fairness-weight"),
      FlagHeading(
        "Timeouts", "attempt-timeout total-timeout progress-timeout kill-grace without-contact"),
      FlagHeading(
        "Retries",
        """
        retries backoff retry-delay retry-multiplier retry-max-delay retry-jitter final-exit-code \
        on-lost lost-limit
        """),
    ]
  }
}

extension JobRun: HasFlagHeadings {
  static var headings: [FlagHeading] { ExecutionRun.headings }
}

extension RunShortcut: HasFlagHeadings {
  static var headings: [FlagHeading] {
    ExecutionRun.headings + [FlagHeading("One-off commands", "user directory env no-wait")]
  }
}

extension ConsumerCreate: HasFlagHeadings {
  static var headings: [FlagHeading] {
    [
      FlagHeading("Common settings", "events all-events filter job dry-run"),
      FlagHeading("Starting position", "from-start from since"),
      FlagHeading("More event filters", "source key system"),
      FlagHeading(
        "Delivery", "mode max-in-flight ack-timeout coalesce max-reentries lagging-after"),
      FlagHeading(
        "Retries",
        "max-deliveries backoff retry-delay retry-multiplier retry-max-delay retry-jitter"),
    ]
  }
}

extension ResourceUpdate: HasFlagHeadings where Resource.Flags == ConsumerOptions {
  static var headings: [FlagHeading] { ConsumerCreate.headings }
}
