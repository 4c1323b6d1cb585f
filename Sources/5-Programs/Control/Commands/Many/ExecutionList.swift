internal import ArgumentParser
internal import Messages
internal import Units

struct ExecutionList: WatchableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list",
    abstract: "List executions, newest first, with the reason why each is waiting or failed.",
    discussion: """
      A search that cannot use an index stops after 30s or --timeout, with exit status 75.

      Examples:
        clusterctl execution list --state pending
        clusterctl execution list --job report --state failed --since 24h
        clusterctl execution list --host db1
        clusterctl execution list --backfill 0000000D80001 --failed
        clusterctl execution list --state failed,timeout --error 'disk quota' --until yesterday
      """, aliases: ["ls"])

  @OptionGroup var watching: WatchOption
  @OptionGroup var global: GlobalOptions
  @OptionGroup(title: "Selection") var selection: ExecutionSelection
  @Flag(
    inversion: .prefixedNo,
    help: """
      Also list the hosts, items and command steps of each run. By default, only a table for --job \
      omits them, unless you also select by state, host, worker, error or filter.
      """)
  var parts: Bool?
  @Flag(help: "The same as --state failed,timeout,expired.") var failed = false
  @Flag(help: "List the oldest executions first.") var oldestFirst = false
  @Option(
    name: .limit, help: ArgumentHelp("The maximum number of executions to list.", valueName: "n"))
  var limit = 50
  @Option(
    name: .customLong("continue"),
    help: ArgumentHelp(
      "Continue a search that stopped early, using the token that it printed.", valueName: "token"))
  var place: String?

  /// Scripts rely on complete lists, so the formats that they read include the parts by default.
  func omitsParts(in format: OutputFormat) -> Bool {
    if let parts { return !parts }
    return [.table, .wide].contains(format) && !selection.job.isEmpty && selection.error == nil
      && (selection.state + selection.host + selection.worker).isEmpty && selection.filter == nil
      && !selection.deadLetters && !failed
  }

  func run(on cluster: Cluster) async throws {
    try Problem.check(rows: limit)
    var search = ExecutionPager(limit: limit, patience: cluster.limit ?? .seconds(30))
    var now = TimeText.now()
    if let place { (now, search.token) = try ExecutionPager.read(place: place) }
    var selection = selection
    if failed { selection.state += ["failed", "timeout", "expired"] }
    var request = try await selection.listRequest(now: now, on: cluster)
    request.omitParts = omitsParts(in: cluster.output)
    if oldestFirst { request.orderBy = "create_time asc" }
    var line = ProgressLine("searching")
    do {
      defer { line.clear() }
      while !search.isOver {
        (request.pageSize, request.pageToken) = (search.pageSize, search.token)
        let start = TimeText.now()
        let page: ListExecutionsResponse = try await cluster.read(
          Methods.ExecutionService.listExecutions, request)
        search.add(page, took: TimeText.now() - start)
        if search.scanned > 0 { line.show(search.statistics) }
      }
    } catch let problem as Problem {
      throw problem.showing(filter: request.filter)
    }
    Printer(format: cluster.output).list(search.found, names: \.id) {
      ExecutionText.table($0, wide: $1, ofBackfill: selection.backfill != nil)
    }
    if let problem = search.problem(now: now) { throw problem }
    if !search.token.isEmpty {
      let end = oldestFirst ? "oldest" : "newest"
      Terminal.printError(Listing<Execution>.notice(search.found.count, end, "-n"))
    }
  }
}

/// Collects the pages of a list, including those where the cluster stopped early, until there are
/// enough executions or the search has taken too long.
struct ExecutionPager {
  let limit: Int
  let patience: TimeSpan
  var token = ""
  private(set) var found: [Execution] = []
  private(set) var scanned: UInt64 = 0
  private var searchTime = TimeSpan.zero
  private var isComplete = false

  init(limit: Int, patience: TimeSpan) {
    self.limit = limit
    self.patience = patience
  }

  var isOver: Bool { isComplete || searchTime >= patience }
  var pageSize: UInt32 { UInt32(min(1_000, limit - found.count)) }
  var statistics: String {
    "\(NumberText.grouped(scanned)) examined, \(NumberText.grouped(UInt64(found.count))) found"
  }

  mutating func add(_ page: ListExecutionsResponse, took duration: TimeSpan) {
    found += page.executions
    token = page.nextPageToken
    isComplete = token.isEmpty || found.count >= limit
    if let note = page.note, note.stoppedEarly {
      scanned += note.scanned
      searchTime = searchTime + duration
    }
  }

  /// Returns an error that explains how to continue, or nil if the search is complete.
  ///
  /// - Parameter now: the time from which durations were counted. It is part of the `--continue`
  ///   token, because a page token is valid for one filter only.
  func problem(now: Instant) -> Problem? {
    if isComplete { return nil }
    return Problem(
      """
      the search stopped after \(TimeText.duration(searchTime)) with \(statistics); there may \
      be more matches
      """,
      hint: """
        add --continue \(now.microseconds).\(token) to continue, or narrow the search with \
        --job, --state or --since
        """, status: .tryAgain)
  }

  static func read(place: String) throws(Problem) -> (now: Instant, token: String) {
    let parts = place.split(separator: ".", maxSplits: 1)
    guard parts.count == 2, parts[0].count <= 17, let time = UInt64(parts[0]) else {
      throw Problem(
        "invalid --continue token '\(place)'",
        hint: "copy the token from the message of the search that stopped",
        status: .usage)
    }
    return (Instant(microseconds: Int64(time)), String(parts[1]))
  }
}
