import Masking
import Messages
import Units

extension Job {
  /// The fields that `definition` describes by hand, or that other parts of the job's page show.
  /// Every other field is described by its form row.
  private static let handWrittenFacts: Set = [
    "handler", "module", "queue", "priority", "description", "enabled", "schedule", "zone",
    "config",
    "payload_schema", "steps", "command", "input", "environment", "secrets", "labels",
    "indexed_labels", "pools", "timeouts.attempt", "concurrency.limit", "retry.retries",
    "retry.backoff", "retry.delay", "retry.max_delay", "retry.jitter_percent",
    "retry.multiplier_permille", "rate", "rate.burst", "rate.key_pointer", "target", "target.wave",
    "target.wave_pause", "target.stop_after", "target.wait_for_host", "target.seen_within",
    "target.wave_percent", "target.canary", "retention.keep_last", "launcher", "launcher_options",
  ]

  private static let derivedRows = JobRow.all.filter { row in
    let isRetentionRule = row.path.wholeMatch(of: /retention\.\w+\.(age|count|bytes)/) != nil
    return !handWrittenFacts.contains(row.path) && !isRetentionRule
  }

  /// Returns the job's settings, except its command, schedules, configuration and schema.
  func definition(_ context: RequestContext) -> HTML {
    let limit = concurrency?.limit ?? 0
    var facts: [(String, HTML?)] = [
      ("Handler", "\(HTML.code(handler))\(if: !runtime.isEmpty, ", a \(runtime) function")"),
      ("Module", context.link(module: module)),
      ("Queue", "\(context.link(queue: queue)), priority \(priority)"),
    ]
    // A job whose steps all run other jobs has no attempts, so these defaults would mislead.
    if steps.isEmpty || hasStepCommands {
      facts += [
        ("Attempt timeout", timeouts?.attempt.map { .duration($0) } ?? "none"),
        ("Retries", "\(retry?.retries ?? 0)"), ("Retry delay", waits),
      ]
    }
    facts += [
      ("Max concurrent runs", limit == 0 ? "no limit" : "\(limit)"), ("Runs on", target?.html),
      ("Rate", rate.map { .text($0.summary) }), ("Pools", PoolPages.links(pools)),
    ]
    facts += derivedFacts
    facts += [
      ("Labels", .labels(labels)),
      ("Indexed labels", .labels(indexedLabels.map { Label($0.key, $0.pointer) })),
      ("Retention", .retention(retention)),
      ("Version", "\(version), updated \(HTML.time(updateTime))"),
      ("Owner", .excerpt(owner)),
    ]
    return .facts(isCommand ? launchFacts + facts : facts + launchFacts)
  }

  /// The job's command with its passwords hidden, or nothing if the job has no command.
  var commandBlock: HTML { Job.block(Passwords.hiding(inText: command)) }

  /// The short forms of the parameters, with the passwords in their defaults hidden.
  var shownParameters: [String] {
    JobParameters(schema: Passwords().hiding(in: payloadSchema))?.all.map(\.text) ?? []
  }

  /// The fields that are set and have no hand-written fact.
  var derivedFacts: [(String, HTML?)] { JobRow.facts(of: withoutPasswords, Job.derivedRows) }

  private var waits: HTML? {
    guard let retry, setsWaits || retry.retries ?? 0 > 0 else { return nil }
    let factor =
      retry.multiplierPermille == 0
      ? "doubling" : "multiplied by \(FormValues.text(ofThousandths: retry.multiplierPermille))"
    let growth = retry.backoff == .fixed ? "" : ", \(factor) up to \(retry.maxDelay?.exact ?? "5m")"
    let jitter = setsWaits ? retry.jitterPercent : JobEditor.defaultJitter
    return "\(retry.delay?.exact ?? "1s")\(growth)\(if: jitter > 0, ", with \(jitter)% jitter")"
  }

  /// What the job's process receives, with the passwords hidden.
  var launchFacts: [(String, HTML?)] {
    [
      ("Parameter definitions", HTML(shownParameters.map { .code($0) }, separator: ", ")),
      ("Launcher", .code(launcher)),
      ("Launcher options", Job.block(launcherOptions)),
      ("Standard input", Job.block(Passwords.hiding(inText: input))),
      ("Environment variables", Job.block(environment)),
      ("Secrets", HTML(secrets.map { .code($0.text) }, separator: ", ")),
    ]
  }

  private static func block(_ variables: [Label]) -> HTML {
    let lines = Passwords.hiding(inVariables: variables).map { "\($0.key)=\($0.value)" }
    return block(lines.joined(separator: "\n"))
  }

  private static func block(_ text: String) -> HTML {
    text.isEmpty ? "" : #"<pre class="document">\#(text)</pre>"#
  }
}
