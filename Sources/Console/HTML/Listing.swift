import Gateway
import Messages
import Units

/// What the pages of lists share: the filter in the address, its box, and paging.
struct Listing {
  static let pageSize: UInt32 = 50

  private let here: Link
  /// As it was typed.
  let typed: String
  /// For the API.
  let filter: String
  let pageToken: String
  /// Of the switch, if this list obeys it.
  private let module: String
  private var problem: Failure?

  /// - Parameter field: what a bare word is looked for in.
  /// - Parameter terms: what the page asks for beside the typed filter.
  init(_ visit: RequestContext, searching field: String, within terms: [String] = []) {
    self.init(
      visit, at: visit.here, typed: FilterText.search(visit.input["filter"], in: field),
      within: terms, problem: nil)
  }

  /// For a page that makes a filter of the typed text itself, and may have a `problem` with its controls.
  init(
    _ visit: RequestContext, at here: Link, typed search: String, within terms: [String],
    problem: Failure?
  ) {
    (self.here, self.problem) = (here, problem)
    typed = visit.input["filter"].trimmed
    filter = FilterText.all(terms + [search])
    pageToken = visit.input["page"]
    module = terms.contains(visit.moduleTerm) ? visit.module : ""
  }

  var isRefused: Bool { problem != nil }

  /// A filter or page that the node cannot read gives an empty list, with the reason beside the box.
  mutating func read<Answer: WireMessage>(
    _ method: Messages.Method, _ request: some WireMessage, _ visit: RequestContext
  ) async throws -> Answer {
    guard problem == nil else { return Answer() }
    do {
      return try await visit.read(method, request)
    } catch let refusal as HTTPProblem where refusal.failure.code == .invalidArgument {
      problem = refusal.failure
      return Answer()
    }
  }

  /// The API lists the newest first. A list that is complete on one page reads better by name.
  func sorted<Record>(_ records: [Record], more next: String, by name: (Record) -> String)
    -> [Record]
  {
    pageToken.isEmpty && next.isEmpty ? records.sorted { name($0) < name($1) } : records
  }

  func box(example: String) -> HTML {
    let kept = here.query.pairs.filter { $0.name != "filter" && !$0.name.hasPrefix("page") }
    return """
      <form class="filter" id="filter" action="\(here.withoutQuery)" data-keep>\(Form.hidden(kept))\
      \(input(example: example))<button>Filter</button></form>\(refusal)
      """
  }

  func input(example: String) -> HTML {
    let isWrong = problem?.reason == .filterSyntax && !typed.isEmpty
    let state: HTML = #" aria-invalid="true" aria-describedby="filter-problem""#
    return """
      <input name="filter" aria-label="Filter" value="\(value: typed)" placeholder="\(example)" \
      spellcheck="false" autocapitalize="off"\(if: isWrong, state)>
      """
  }

  var refusal: HTML {
    guard let problem else { return "" }
    return #"<div class="problem" id="filter-problem">\#(HTML.failure(problem, in: filter))</div>"#
  }

  /// - Parameter parameter: another that begins with `page`, for a page's second list.
  func pager(_ next: String, _ note: ListNote? = nil, parameter: String = "page") -> HTML {
    var parts: [HTML] = []
    if !here.query[parameter].isEmpty {
      parts.append(.link("First page", here.with(parameter, "")))
    }
    if !next.isEmpty {
      let hasStopped = note?.stoppedEarly == true
      if let note, hasStopped {
        parts.append(.muted("The search stopped after examining \(note.scanned.grouped)."))
      }
      parts.append(.link(hasStopped ? "Search further" : "Next page", here.with(parameter, next)))
    }
    let id = parameter == "page" ? "pager" : parameter
    return #"<p class="pager" id="\#(id)">\#(HTML(parts, separator: " "))</p>"#
  }

  /// What an empty list says.
  func nothing(_ noun: String, otherwise hint: HTML) -> HTML {
    if isRefused { return "Correct the filter, or \(HTML.link("show all", here.withoutQuery))." }
    if !module.isEmpty {
      return "No \(noun) of the module \(module) matches. The switch above shows other modules."
    }
    if typed.isEmpty && pageToken.isEmpty { return hint }
    return "No \(noun) on this page matches. \(HTML.link("Show all", here.withoutQuery))"
  }
}
