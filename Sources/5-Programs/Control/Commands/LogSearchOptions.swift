internal import ArgumentParser
internal import Messages
internal import Units

/// The flags with which `execution logs` searches, and the search itself.
struct LogSearchOptions: ParsableArguments {
  @Option(help: ArgumentHelp("Show only the lines that contain this text.", valueName: "text"))
  var search: String?
  @Flag(help: "Search all stored runs of the job, newest first.") var allRuns = false
  @Flag(help: "Distinguish between upper and lower case in the search.") var matchCase = false
  @Option(
    name: .customLong("continue"),
    help: ArgumentHelp(
      "Continue a search that stopped early, using the token that it printed.", valueName: "token"))
  var place: String?

  func validate() throws {
    guard search == nil, allRuns || matchCase || place != nil else { return }
    throw ValidationError("--all-runs, --match-case and --continue require --search")
  }

  func run(in name: String, on cluster: Cluster, where keeps: (LogLine) -> Bool) async throws {
    var request = SearchLogsRequest(text: search ?? "", matchCase: matchCase, pageSize: 1_000)
    // The token names its run, because the job may have a newer one by now.
    let parts = place?.split(separator: ":", maxSplits: 1).map(String.init) ?? []
    let run = parts.count == 2 ? parts[0] : name
    request.execution = allRuns ? "" : try await ExecutionID.resolve(run, on: cluster)
    (request.job, request.pageToken) = (allRuns ? name : "", parts.last ?? "")
    let isText = cluster.output == .table || cluster.output == .wide
    let end = TimeText.now() + (cluster.limit ?? .seconds(30))
    // A call that timed out would return no token, so a short --timeout applies only between calls.
    let (method, timeout) = (
      Methods.ExecutionService.searchLogs, max(cluster.timeout, .seconds(15))
    )
    var (page, shownRun, runs) = (SearchLogsResponse(), "", UInt64(0))
    repeat {
      page = try await cluster.read(method, request, timeout: timeout)
      for match in page.matches {
        guard var line = match.line, keeps(line) else { continue }
        if isText, allRuns, match.run != shownRun {
          Terminal.print("Run \(match.run), \(line.time.map(TimeText.minute) ?? "")")
        }
        if line.part.isEmpty, line.attempt > 1 {
          (line.part, line.attempt) = ("attempt \(line.attempt)", 1)
        }
        Terminal.print(isText ? LogText.line(line) : match.json)
        shownRun = match.run
      }
      Terminal.warn(page.warnings)
      (request.pageToken, runs) = (page.nextPageToken, runs + UInt64(page.searchedRuns))
    } while !request.pageToken.isEmpty && TimeText.now() < end
    guard request.pageToken.isEmpty else {
      let time = page.lastRunTime.map { " of \(TimeText.minute($0))" } ?? ""
      let token = (allRuns ? "" : request.execution + ":") + request.pageToken
      throw Problem(
        "the search reached its time limit at run \(page.lastRun)\(time); there may be more matches",
        hint: "repeat the command with --continue \(token), or allow more time with --timeout",
        status: .tryAgain)
    }
    guard shownRun.isEmpty else { return }
    let scope = allRuns ? NumberText.count(runs, "run") : "run \(page.lastRun)"
    let hint = allRuns || name == page.lastRun ? "" : "; --all-runs searches all runs of a job"
    Terminal.printError("no \(place == nil ? "" : "more ")matches in \(scope)\(hint)")
  }
}
