import Gateway
import HTTPTypes
import Messages
import Units

/// `/logs`: searches the logs of one run, or of a job's runs from the newest to the oldest.
struct LogSearchPage {
  private let context: RequestContext
  private let request: SearchLogsRequest

  static func render(_ context: RequestContext) async throws -> Page {
    let input = context.input
    let request = SearchLogsRequest(
      text: input["q"], execution: input["execution"], job: input["job"].trimmed,
      matchCase: input["case"] == "1", pageToken: input["page"])
    let search = LogSearchPage(context: context, request: request)
    let run = try await context.executionIfStored(request.execution)
    var page = Page("Search logs", refresh: 0, [search.form(for: run)])
    if request.text.isEmpty || (request.job + request.execution).isEmpty { return page }
    do {
      page.content += try await search.results()
    } catch let problem as HTTPProblem where problem.status.kind == .clientError {
      page.content += .callout(.failed, .failure(problem.failure))
      page.status = problem.status
    }
    return page
  }

  private func form(for run: Execution?) -> HTML {
    var about: HTML = "Find a text in the output of a job's runs, starting with the newest."
    let jobs: HTML = #"<datalist id="job-names" data-from="\#(Link("search", "jobs"))"></datalist>"#
    var scope: HTML = """
      <div><label for="by-job">Job</label><input id="by-job" name="job" required list="job-names" \
      value="\(value: request.job)" autocomplete="off" spellcheck="false" autocapitalize="off">\
      \(if: !context.isOnlyRunner, jobs)</div>
      """
    if let run {
      let all = context.here.firstPage.with("execution", "").with("job", run.job)
      about = .line("One run of \(HTML.job(run.job))", .link("Search all runs of this job", all))
      scope = #"<input type="hidden" name="execution" value="\#(run.id)">"#
    }
    return """
      \(HTML.heading("Search logs", about: about))<form class="search-bar" action="\(Link("logs"))">\
      <div class="words"><label for="by-text">Text</label><input id="by-text" name="q" required \
      value="\(value: request.text)" spellcheck="false" autocapitalize="off"></div>\(scope)<label>\
      <input type="checkbox" name="case" value="1"\(if: request.matchCase, " checked")> Match case\
      </label><button class="main">Search</button></form>
      """
  }

  private func results() async throws -> HTML {
    let method = Methods.ExecutionService.searchLogs
    let found: SearchLogsResponse = try await context.read(method, request)
    var html = HTML.warnings(found.warnings)
    for id in Set(found.matches.map(\.run)).sorted(by: >) {
      let run = try await context.executionIfStored(id)
      let rows = found.matches.filter { $0.run == id }.compactMap(\.line).map { row($0, in: id) }
      html += """
        <section class="matches"><h2>\(HTML.execution(id)) \(run?.badge) \
        \(HTML.time(run?.createTime))</h2><ol>\(rows)</ol></section>
        """
    }
    let count = found.matches.count.of((request.pageToken.isEmpty ? "" : "more ") + "matching line")
    let last: HTML = "run \(HTML.execution(found.lastRun)) (\(HTML.time(found.lastRunTime)))"
    guard found.nextPageToken.isEmpty else {
      let further = context.here.with("page", found.nextPageToken)
      let button: HTML = #"<a class="button" href="\#(further)">Search further</a>"#
      return html + .callout(.quiet, "\(count). The search stopped at \(last).", actions: button)
    }
    let extent: HTML = "\(if: !request.job.isEmpty && !found.lastRun.isEmpty, ", back to \(last)")"
    return html + .callout(.quiet, "\(count). The search is complete\(extent).")
  }

  private func row(_ line: LogLine, in run: String) -> HTML {
    let part = Link.execution(run).with("part", line.execution).with("attempt", "\(line.attempt)")
    let source = line.part.isEmpty && line.attempt > 1 ? "attempt \(line.attempt)" : line.source
    return """
      <li\(if: line.stream == .stderr, #" class="stderr""#)>\
      <a href="\(part.with("line", "\(line.offset)"))">\(HTML.exactTime(line.time))\
      \(HTML.muted(.excerpt(source, bytes: 60)))<code>\(excerpt(of: line.text))</code></a></li>
      """
  }

  /// Returns up to 160 characters around the first match in a line, and marks that match.
  private func excerpt(of line: String) -> HTML {
    let fold = { (text: String) in Bytes((request.matchCase ? text : text.uppercased()).utf8) }
    // Changing the case can change a character's length, so each byte records its character.
    let all = line.unicodeScalars.map { String($0) }
    let folded = all.map(fold)
    let owners = folded.indices.flatMap { repeatElement($0, count: folded[$0].count) }
    let bytes = Bytes(folded.joined()).firstRange(of: fold(request.text))
    let match = bytes.map { owners[$0.lowerBound]..<owners[$0.upperBound - 1] + 1 } ?? 0..<0
    let shown = all[max(0, min(all.count - 160, match.lowerBound - 50))...].prefix(160)
    let mark = match.clamped(to: shown.indices)
    return """
      \(if: shown.startIndex > 0, "…")\(shown[..<mark.lowerBound].joined())\
      <mark>\(shown[mark].joined())</mark>\(shown[mark.upperBound...].joined())\
      \(if: shown.endIndex < all.count, "…")
      """
  }
}
