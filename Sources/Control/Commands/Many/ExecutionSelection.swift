internal import ArgumentParser
internal import Messages
internal import Units

/// The flags that select executions, for a list or for an operation. All of them must hold; of one
/// that is repeated, any value.
struct ExecutionSelection: ParsableArguments {
  @Option(help: "Only of this job; may be repeated.", completion: Completion.jobs)
  var job: [String] = []
  @Option(
    help: """
      pending, running, completed, failed, timeout, cancelled, delayed, blocked or expired; may be \
      repeated.
      """, completion: .list(Execution.State.allCases.dropFirst().map { ChoiceText.name($0) }))
  var state: [String] = []
  @Option(help: "Only in this queue.", completion: Completion.queues) var queue: String?
  @Option(
    help: "Only those whose current or last attempt ran on this host; may be repeated.",
    completion: Completion.hosts)
  var host: [String] = []
  @Option(help: "Only those whose current or last attempt ran on this worker; may be repeated.")
  var worker: [String] = []
  @Option(
    help: ArgumentHelp("Only with this label; may be repeated.", valueName: "key=value"))
  var label: [String] = []
  @Option(help: ArgumentHelp("Only where the error contains this, in any case.", valueName: "text"))
  var error: String?
  @Flag(help: "Only dead letters: failed for good, and neither requeued nor discarded.")
  var deadLetters = false
  @Option(
    help: """
      Created since: a span before now, yesterday, 06:00, or a time (local unless it has Z or an \
      offset).
      """)
  var since: String?
  @Option(help: "Created before: a span or a time, as for --since.") var until: String?
  @Option(help: "Only executions that match (AIP-160).") var filter: String?

  /// Whether no flag is given.
  var isEmpty: Bool {
    job.isEmpty && state.isEmpty && label.isEmpty && host.isEmpty && worker.isEmpty && !deadLetters
      && [queue, error, since, until, filter].allSatisfy { $0 == nil }
  }

  /// A list takes an empty `--job` as none.
  private var jobs: [String] { ChoiceText.split(job).filter { !$0.isEmpty } }

  /// The request for a list. A single job or state has a field of its own, which nodes of every
  /// release serve.
  func listRequest(now: Instant, on cluster: Cluster) async throws -> ListExecutionsRequest {
    var (request, states) = (ListExecutionsRequest(), try states())
    if states.count == 1 { request.state = states.removeFirst() }
    if jobs.count == 1 { request.job = jobs[0] }
    let terms = try terms(states: states, moments: .local(.past, now: now))
    let names = jobs.count == 1 ? [] : try await JobName.resolve(jobs, on: cluster)
    request.filter = FilterText.all(terms + [FilterText.any("job", names)])
    return request
  }

  /// The filter for an operation; empty only if no flag is given.
  func operationFilter(on cluster: Cluster) async throws -> String {
    try refuseEmptyValues()
    let terms = try terms(states: states(), moments: .local(.past))
    let names = try await JobName.resolve(jobs, on: cluster)
    return FilterText.all(terms + [FilterText.any("job", names)])
  }

  /// An unset variable in a script must not widen what an operation touches.
  func refuseEmptyValues() throws(Problem) {
    let values =
      ChoiceText.split(job).map { ("--job", $0) }
      + [("--queue", queue ?? "-"), ("--error", error ?? "-"), ("--filter", filter ?? "-")]
    for (flag, value) in values where value.allSatisfy(\.isWhitespace) {
      throw Problem("\(flag) is empty", hint: "give it a value, or leave it out", status: .usage)
    }
  }

  func states() throws(Problem) -> [Execution.State] {
    var states: [Execution.State] = []
    for text in ChoiceText.split(state) {
      let state: Execution.State = try ChoiceText.read(text, "state")
      if !states.contains(state) { states.append(state) }
    }
    return states
  }

  /// All terms but those for jobs. The user's own filter is first, so that the place of a mistake
  /// in it is the place that the cluster names.
  func terms(states: [Execution.State], moments: MomentText) throws(Problem) -> [String] {
    var terms = [filter ?? "", FilterText.any("state", states.compactMap(\.protoName))]
    if let queue { terms.append(FilterText.term("queue", queue)) }
    for (field, names) in [("host", host), ("worker", worker)] {
      // An empty name would select every execution that has not started.
      if names.contains("") {
        throw Problem(
          "--\(field) is empty", hint: "give it a value, or leave it out", status: .usage)
      }
      if !names.isEmpty { terms.append(FilterText.any(field, names)) }
    }
    terms += try labelTerms()
    if error == "*" {
      throw Problem(
        "a filter cannot search for '*' alone", hint: "for any error: --filter 'error:*'",
        status: .usage)
    }
    if let error, !error.isEmpty { terms.append(FilterText.term("error", error, by: ":")) }
    if deadLetters { terms.append("dead_letter = true") }
    var (start, end): (Instant?, Instant?)
    if let since { start = try moments.read(since, "--since").local }
    if let until { end = try moments.read(until, "--until").local }
    if let start, let end { try Problem.check(from: start, "--since", until: end) }
    if let start { terms.append(FilterText.term("create_time", TimeText.utc(start), by: ">=")) }
    if let end { terms.append(FilterText.term("create_time", TimeText.utc(end), by: "<")) }
    return terms
  }

  private func labelTerms() throws(Problem) -> [String] {
    var keys: [String] = []
    var values: [String: [String]] = [:]
    for text in label {
      let label = try Label(flag: text)
      guard FilterText.isPlain(label.key) else {
        throw Problem(
          "a filter cannot name the label '\(label.key)'",
          hint: "a key in a filter has no spaces, quotes, parentheses or any of = ! < > : \\",
          status: .usage)
      }
      if values[label.key] == nil { keys.append(label.key) }
      values[label.key, default: []].append(label.value)
    }
    return keys.map { FilterText.any("labels.\($0)", values[$0] ?? []) }
  }
}

extension Label {
  /// Reads the value of `--label`.
  init(flag text: String, of name: String = "--label") throws(Problem) {
    let scalars = text.unicodeScalars
    guard let sign = scalars.firstIndex(of: "="), sign != scalars.startIndex else {
      throw Problem("\(name) '\(text)' is not key=value", hint: "as in rack=b4", status: .usage)
    }
    self.init(String(scalars[..<sign]), String(scalars[sign...].dropFirst()))
  }
}

/// Jobs as filters name them.
enum JobName {
  /// The names of jobs that are given by name or id. A misspelled one is refused, since a filter
  /// would silently match nothing; a deleted job counts while executions of it are kept.
  static func resolve(_ texts: [String], on cluster: Cluster) async throws -> [String] {
    var names: [String] = []
    for text in texts {
      do {
        let job: Job = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: text))
        names.append(job.name)
      } catch let problem as Problem where problem.status == .missing {
        let page: ListExecutionsResponse = try await cluster.read(
          Methods.ExecutionService.listExecutions,
          ListExecutionsRequest(pageSize: 1, filter: FilterText.term("job", text)))
        if page.executions.isEmpty { throw problem }
        names.append(text)
      }
    }
    return names
  }
}
