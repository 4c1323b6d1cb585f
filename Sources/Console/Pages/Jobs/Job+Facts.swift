import Messages
import Units

extension Job {
  /// All of it but its schedules, configuration and schema.
  func definition(_ visit: RequestContext) -> HTML {
    let limit = concurrency?.limit ?? 0
    var facts: [(String, HTML?)] = [
      ("Handler", "\(HTML.code(handler))\(if: !runtime.isEmpty, ", a \(runtime) function")"),
      ("Module", visit.link(module: module)),
      ("Queue", "\(visit.link(queue: queue)), priority \(priority)"),
      ("Timeout of an attempt", timeouts?.attempt.map { .duration($0) } ?? "none"),
      ("Start within", Job.exact(timeouts?.startWithin)),
      ("Without contact", Job.exact(timeouts?.withoutContact).map { "it goes on for \($0)" }),
      ("Retries", "\(retry?.retries ?? 0)"), ("Waits between attempts", waits),
      ("If an attempt is cut off", retry?.onLost == .fail ? "the execution fails" : nil),
      (
        "Most cut off in a row",
        retry.flatMap { $0.lostLimit == 0 ? nil : .text("\($0.lostLimit)") }
      ),
    ]
    if !steps.isEmpty {
      // It has no attempts, so these defaults would mislead.
      let ofAttempts = ["Timeout of an attempt", "Retries", "Waits between attempts"]
      facts.removeAll { ofAttempts.contains($0.0) }
    }
    facts += JobRow.facts(of: self, JobRow.givingUp) + flowFacts
    facts += [
      ("At a time", limit == 0 ? "any number" : "\(limit)"), ("Limits", limits),
      ("Labels", .labels(labels)),
      ("Indexed labels", .labels(indexedLabels.map { Label($0.key, $0.pointer) })),
      ("Retention", .retention(retention)), ("Version", "\(version), of \(HTML.time(updateTime))"),
      ("Owner", .excerpt(owner)),
    ]
    facts.insert(
      contentsOf: requestFacts + limitFacts, at: facts.firstIndex { $0.0 == "Limits" } ?? 0)
    return .facts(isCommand ? launchFacts + facts : facts + launchFacts)
  }

  private var waits: HTML? {
    guard let retry, setsWaits || retry.retries ?? 0 > 0 else { return nil }
    let factor =
      retry.multiplierPermille == 0
      ? "doubling" : "times \(Double(retry.multiplierPermille) / 1_000)"
    let growth = retry.backoff == .fixed ? "" : ", \(factor) up to \(retry.maxDelay?.exact ?? "5m")"
    let jitter = setsWaits ? retry.jitterPercent : JobEditor.defaultJitter
    return "\(retry.delay?.exact ?? "1s")\(growth)\(if: jitter > 0, ", with \(jitter) % jitter")"
  }

  private var limits: HTML {
    let all = resources.orEmpty
    func size(_ bytes: UInt64, _ what: String) -> HTML? {
      bytes == 0 ? nil : .text("\(ByteCount(bytes)) \(what)")
    }
    func count(_ count: UInt32, _ what: String) -> HTML? {
      count == 0 ? nil : "\(count.grouped) \(what)"
    }
    return .line(
      size(all.memoryBytes, "of memory"), Job.exact(all.cpuTime).map { "\($0) of CPU time" },
      count(all.cpuPermille, "thousandths of a core"), count(all.processes, "processes"),
      count(all.openFiles, "open files"), size(all.fileBytes, "a file"),
      size(all.scratchBytes, "in its directory"), all.strict ? "only where all are enforced" : nil)
  }

  private static func exact(_ duration: TimeSpan?) -> HTML? {
    duration.flatMap { $0 > .zero ? .text($0.exact) : nil }
  }

  /// What its page says about its process, its place, its protection and its notices.
  private var launchFacts: [(String, HTML?)] {
    let variables = environment.map { "\($0.key)=\(Passwords.hiding($0.value, named: $0.key))" }
    let network = resources?.network == true ? "with" : "without"
    return [
      ("Command", Job.block(Passwords.hiding(inText: command))), ("Shell", .code(shell)),
      ("Standard input", Job.block(Passwords.hiding(inText: input))),
      ("Variables", Job.block(variables.joined(separator: "\n"))),
      ("User", .code(user)), ("Directory", .code(directory)),
      ("Background processes", backgroundFact),
      ("At boot", atBoot ? "on each host that may run it" : nil),
      ("Only on", .code(placement.orEmpty.required)),
      ("Preferably on", .code(placement.orEmpty.preferred)),
      ("Isolation", isolation == .sandbox ? "in a sandbox, \(network) the network" : nil),
      ("Writable", Job.list(writablePaths)), ("Secrets", Job.list(secrets.map(\.text))),
      ("Default masking", masking?.defaults.map { $0 ? "on" : "off" }),
      ("Also masked", Job.list(masking.orEmpty.rules)), ("Notices", notify.map(Job.notices)),
    ]
  }

  private var backgroundFact: HTML? {
    if keepBackground { return "keep running after the command has exited" }
    return waitForBackground ? "it waits for them" : nil
  }

  private static func notices(_ policy: NotifyPolicy) -> HTML {
    .line(
      list(policy.to), .text(policy.on.map(\.typedWord).joined(separator: ", ")),
      policy.longerThan.map { "may run \(HTML.duration($0))" },
      policy.startWithin.map { "may wait \(HTML.duration($0))" },
      policy.successWithin.map { "needs a success every \(HTML.duration($0))" },
      policy.remindEvery.map { "a reminder every \(HTML.duration($0))" })
  }

  private static func block(_ text: String) -> HTML {
    text.isEmpty ? "" : #"<pre class="document">\#(text)</pre>"#
  }

  private static func list(_ texts: [String]) -> HTML {
    HTML(texts.map { .code($0) }, separator: ", ")
  }
}
