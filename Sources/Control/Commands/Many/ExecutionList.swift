internal import ArgumentParser
internal import Messages
internal import Units

struct ExecutionList: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List executions, newest first, and why each one waits.",
    discussion: """
      A search that no index serves ends after 30s or --timeout, with exit status 75.

      Examples:
        clusterctl execution list --state pending
        clusterctl execution list --job report --state failed --since 24h
        clusterctl execution list --host db1
        clusterctl execution list --state failed,timeout --error 'disk quota' --until yesterday
      """, aliases: ["ls"])

  @OptionGroup var global: GlobalOptions
  @OptionGroup(title: "Selection") var selection: ExecutionSelection
  @Flag(help: "List the oldest first.") var oldestFirst = false
  @Option(name: [.customShort("n"), .long], help: "The most executions to list, from 1.")
  var limit = 50
  @Option(
    name: .customLong("continue"),
    help: ArgumentHelp("Go on where the same command stopped.", valueName: "place"))
  var place: String?

  func run(on cluster: Cluster) async throws {
    try Problem.check(rows: limit)
    var search = ExecutionPager(limit: limit, patience: cluster.limit ?? .seconds(30))
    var now = TimeText.now()
    if let place { (now, search.token) = try ExecutionPager.read(place: place) }
    var request = try await selection.listRequest(now: now, on: cluster)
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
      ExecutionText.table($0, wide: $1)
    }
    if let problem = search.problem(now: now) { throw problem }
    if !search.token.isEmpty {
      let end = oldestFirst ? "oldest" : "newest"
      Terminal.printError(Listing<Execution>.notice(search.found.count, end, "-n"))
    }
  }
}

/// Collects the pages of a list, also those where the cluster stopped early, until there are enough
/// executions or those pages have taken too long.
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

  /// Where the search gave up and how to go on; nil if it did not.
  ///
  /// - Parameter now: from which spans were counted. It is a part of the place, because a page token
  ///   holds for one filter only.
  func problem(now: Instant) -> Problem? {
    if isComplete { return nil }
    return Problem(
      "the search stopped after \(TimeText.duration(searchTime)) with \(statistics); there may be more",
      hint: "add --continue \(now.microseconds).\(token) to go on from there, "
        + "or narrow it by --job, --state or --since", status: .tryAgain)
  }

  static func read(place: String) throws(Problem) -> (now: Instant, token: String) {
    let parts = place.split(separator: ".", maxSplits: 1)
    guard parts.count == 2, parts[0].count <= 17, let time = UInt64(parts[0]) else {
      throw Problem(
        "--continue: '\(place)' is no place", hint: "copy it from where the search stopped",
        status: .usage)
    }
    return (Instant(microseconds: Int64(time)), String(parts[1]))
  }
}
