internal import ArgumentParser
package import Messages
internal import Units

/// The flags that select executions for a list or an operation. An execution must match all flags,
/// and any one value of a repeated flag.
struct ExecutionSelection: ParsableArguments {
  @Option(help: "Select executions of this job. Can be repeated.", completion: Completion.jobs)
  var job: [String] = []
  @Option(
    help: """
      Select executions in this state: pending, running, completed, failed, timeout, cancelled, \
      delayed, blocked or expired. Can be repeated.
      """, completion: .list(Execution.State.allCases.dropFirst().map { ChoiceText.name($0) }))
  var state: [String] = []
  @Option(help: "Select executions in this queue.", completion: Completion.queues) var queue:
    String?
  @Option(
    help: "Select executions whose current or last attempt ran on this host. Can be repeated.",
    completion: Completion.hosts)
  var host: [String] = []
  @Option(
    help: "Select executions whose current or last attempt ran on this worker. Can be repeated.",
    completion: Completion.workers)
  var worker: [String] = []
  @Option(
    help: ArgumentHelp(
      "Select executions with this label. Can be repeated.", valueName: "key=value"))
  var label: [String] = []
  @Option(
    help: ArgumentHelp(
      "Select executions whose error contains this text, ignoring case.", valueName: "text"))
  var error: String?
  @Option(
    help: ArgumentHelp(
      "Select the runs of this backfill operation, and their requeues.", valueName: "id"),
    completion: Completion.operations)
  var backfill: String?
  @Flag(
    help:
      "Select dead letters: executions that failed permanently and were not requeued or discarded.")
  var deadLetters = false
  @Option(
    help: ArgumentHelp(
      """
      Select executions created since this time, such as 24h (ago), yesterday, 06:00 or \
      2027-03-27T02:30. Times are local unless they have Z or an offset.
      """, valueName: "time"))
  var since: String?
  @Option(
    help: ArgumentHelp(
      "Select executions created before this time, written as for --since.", valueName: "time"))
  var until: String?
  @Option(help: "Select executions that match this filter, such as 'priority = 1'.") var filter:
    String?

  /// Whether no flag is given.
  var isEmpty: Bool {
    job.isEmpty && state.isEmpty && label.isEmpty && host.isEmpty && worker.isEmpty && !deadLetters
      && [queue, error, since, until, filter, backfill].allSatisfy { $0 == nil }
  }

  /// The selected jobs. A list ignores an empty `--job`.
  private var jobs: [String] { ChoiceText.split(job).filter { !$0.isEmpty } }

  /// Returns the request for a list. A single job or state goes in its own field.
  func listRequest(now: Instant, on cluster: Cluster) async throws -> ListExecutionsRequest {
    var (request, states) = (ListExecutionsRequest(), try states())
    if states.count == 1 { request.state = states.removeFirst() }
    if jobs.count == 1 { request.job = jobs[0] }
    let terms = try terms(states: states, moments: .local(.past, now: now))
    let names = jobs.count == 1 ? [] : try await JobName.resolve(jobs, on: cluster)
    request.filter = FilterText.all(terms + [FilterText.any("job", names)])
    return request
  }

  /// Returns the filter for an operation, which is empty only if no flag is given.
  func operationFilter(on cluster: Cluster) async throws -> String {
    try refuseEmptyValues()
    let terms = try terms(states: states(), moments: .local(.past))
    let names = try await JobName.resolve(jobs, on: cluster)
    return FilterText.all(terms + [FilterText.any("job", names)])
  }

  /// Rejects empty values, because an unset variable in a script must not widen an operation.
  func refuseEmptyValues() throws(Problem) {
    let values =
      ChoiceText.split(job).map { ("--job", $0) }
      + [("--queue", queue ?? "-"), ("--error", error ?? "-"), ("--filter", filter ?? "-")]
    for (flag, value) in values where value.allSatisfy(\.isWhitespace) {
      throw Problem("\(flag) is empty", hint: "give it a value, or omit the flag", status: .usage)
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

  /// Returns all terms except those for jobs. The user's own filter comes first, so that the
  /// cluster reports the right position for a mistake in it.
  func terms(states: [Execution.State], moments: MomentText) throws(Problem) -> [String] {
    var terms = [filter ?? "", FilterText.any("state", states.compactMap(\.protoName))]
    if let queue { terms.append(FilterText.term("queue", queue)) }
    for (field, names) in [("host", host), ("worker", worker)] {
      // An empty name would select every execution that has not started.
      if names.contains("") {
        throw Problem(
          "--\(field) is empty", hint: "give it a value, or omit the flag", status: .usage)
      }
      if !names.isEmpty { terms.append(FilterText.any(field, names)) }
    }
    if let backfill {
      guard let id = RecordID(text: backfill) else {
        throw Problem(
          "--backfill: invalid operation ID '\(backfill)'",
          hint: "use the 13-character ID from 'clusterctl operation list --kind backfill'",
          status: .usage)
      }
      terms.append(FilterText.term("backfill", id.text))
    }
    terms += try labelTerms()
    if error == "*" {
      throw Problem(
        "--error cannot search for '*' alone", hint: "to match any error, use --filter 'error:*'",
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
          "the label key '\(label.key)' cannot be used in a filter",
          hint:
            "a key in a filter cannot contain spaces, quotes, parentheses or any of = ! < > : \\",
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
  package init(flag text: String, of name: String = "--label") throws(Problem) {
    let scalars = text.unicodeScalars
    guard let sign = scalars.firstIndex(of: "="), sign != scalars.startIndex else {
      throw Problem(
        "invalid \(name) '\(text)'", hint: "use key=value, such as rack=b4", status: .usage)
    }
    self.init(String(scalars[..<sign]), String(scalars[sign...].dropFirst()))
  }
}

/// Resolves jobs to the names that filters use.
enum JobName {
  /// Returns the names of jobs given by name or id. An unknown job is an error, because a filter
  /// would silently match nothing. A deleted job is accepted while its executions are kept.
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
