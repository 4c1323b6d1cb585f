import Messages
import Units

/// The query in the URL of the executions list.
struct ExecutionQuery {
  struct View {
    let key: String
    let title: String
    let term: String
    /// The names of the API's counts whose sum is the view's total.
    var counts: [String] = []
  }

  static let views = [
    View(key: "", title: "All", term: ""),
    View(key: "running", title: "Running", term: "state = RUNNING", counts: ["RUNNING"]),
    View(key: "waiting", title: "Waiting", term: FilterText.waiting, counts: ["WAITING"]),
    View(key: "blocked", title: "Blocked", term: "state = BLOCKED"),
    View(key: "dead", title: "Unresolved failures", term: "dead_letter = true"),
    View(
      key: "failed", title: "Failed", term: FilterText.unsuccessful,
      counts: ["FAILED", "TIMEOUT", "EXPIRED"]),
    View(key: "completed", title: "Completed", term: "state = COMPLETED", counts: ["COMPLETED"]),
    View(key: "cancelled", title: "Cancelled", term: "state = CANCELLED", counts: ["CANCELLED"]),
  ]

  static let fields = [
    "state", "job", "queue", "schedule", "priority", "dead_letter", "create_time", "end_time",
    "parent", "error", "module", "approval", "labels", "status", "moduleId", "jobId", "completedAt",
    "createdAt", "host", "worker", "backfill", "creator",
  ]

  let search: TypedSearch
  let time: TimeWindow
  /// The typed text, converted to a filter.
  let typed: String
  /// The filter terms from the page's controls.
  let terms: [String]
  let isOldestFirst: Bool
  /// Whether the list includes steps, hosts, items and children.
  let showsParts: Bool
  /// The term that also omits the steps and children that run other jobs, which `omit_parts` keeps. It is
  /// empty if the list may lack their parents, because those belong to another job or module.
  let topLevelTerm: String

  init(_ context: RequestContext) async throws {
    let (bar, state) = (SearchBar(context.input), context.input["state"])
    search = TypedSearch(context.input["filter"], fields: ExecutionQuery.fields)
    time = TimeWindow(context.input, now: context.now)
    typed =
      search.isFilter
      ? search.filter(offset: bar.offset)
      : try await ExecutionQuery.filter(for: search.words, context)
    let view = ExecutionQuery.views.first { $0.key == state }
    terms =
      [
        context.moduleTerm, bar.jobTerm("job"),
        FilterText.term("host", context.input["host"].trimmed),
        view?.term ?? FilterText.term("state", state.uppercased()),
      ] + time.terms("create_time")
    isOldestFirst = context.input["order"] == "create_time"
    let all = FilterText.terms(of: FilterText.all(terms.filter { $0 != view?.term } + [typed]))
    let used = Set(all.flatMap { $0.split(separator: " OR ") }.map { $0.prefix { $0.isLetter } })
    // Only parts have errors, hosts and workers, and the overview's counts by state include them.
    let needsParts = !used.isSubset(of: ["job", "module", "schedule", "backfill", "create", "dead"])
    showsParts = Bool(context.input["parts"]) ?? needsParts
    let seesParents = used.isDisjoint(with: ["job", "module"]) && context.overCluster.may(.viewer)
    topLevelTerm = !showsParts && seesParents ? "NOT parent:*" : ""
  }

  /// Converts words to a filter. Job names and errors each have an index, but a search in both
  /// cannot use one. Most words occur in only one of the two, so this checks which.
  private static func filter(for words: [String], _ context: RequestContext) async throws -> String
  {
    var (terms, namesJobs) = ([String](), false)
    for word in words {
      let (part, inError) = (word.lowercased(), FilterText.term("error", word, ":"))
      // Twenty names of the maximum length fit in one filter.
      let list: ListJobsResponse = try await context.read(
        Methods.JobService.listJobs,
        ListJobsRequest(pageSize: 20, filter: FilterText.term("name", part.prefix(bytes: 256), ":"))
      )
      let hasAll = list.nextPageToken.isEmpty
      if hasAll, list.jobs.isEmpty {
        terms.append(inError)
      } else if hasAll, !namesJobs, try await matchesNothing(inError, context) {
        terms.append(list.jobs.map { FilterText.term("job", $0.name) }.joined(separator: " OR "))
        namesJobs = true
      } else {
        let inNames = spellings(of: part, in: list.jobs).map { FilterText.term("job", $0, ":") }
        terms.append((inNames + [inError]).joined(separator: " OR "))
      }
    }
    return FilterText.all(terms)
  }

  /// Returns a lower-case word, and a few ways in which the names of jobs spell it. Filters over
  /// executions distinguish case.
  private static func spellings(of word: String, in jobs: [Job]) -> [String] {
    let found = jobs.compactMap { job -> String? in
      let range = Array(job.name.lowercased().utf8).firstRange(of: Array(word.utf8))
      return range.map { String(decoding: Array(job.name.utf8)[$0], as: UTF8.self) }
    }
    return [word] + Set(found).subtracting([word]).sorted().prefix(3)
  }

  private static func matchesNothing(_ term: String, _ context: RequestContext) async throws -> Bool
  {
    let list = try await context.executions(term, maximum: 1)
    return list.executions.isEmpty && list.nextPageToken.isEmpty
  }
}
