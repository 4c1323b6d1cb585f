import Gateway
import Messages

/// The parts that all list pages share: the filter in the URL, the search box and pagination.
struct Listing {
  static let pageSize: UInt32 = 50

  private let here: Link
  /// The search text as the user typed it.
  let typed: String
  /// The filter that is sent to the API.
  let filter: String
  let pageToken: String
  /// The module that is selected in the module switch, if the switch applies to this list.
  private let module: String
  private var problem: Failure?

  /// - Parameter field: the field in which plain words are searched.
  /// - Parameter terms: the page's own conditions, which are added to the typed filter.
  init(_ context: RequestContext, searching field: String, within terms: [String] = []) {
    self.init(
      context, at: context.here, typed: FilterText.search(context.input["filter"], in: field),
      within: terms, problem: nil)
  }

  /// Creates a listing for a page that converts the typed text to a filter itself. `problem` is an
  /// error in the page's other controls.
  init(
    _ context: RequestContext, at here: Link, typed search: String, within terms: [String],
    problem: Failure?
  ) {
    (self.here, self.problem) = (here, problem)
    typed = context.input["filter"].trimmed
    filter = FilterText.all(terms + [search])
    pageToken = context.input["page"]
    module = terms.contains(context.moduleTerm) ? context.module : ""
  }

  var isRefused: Bool { problem != nil }

  /// Reads one page. If the filter or page token is invalid, the list is empty and the error
  /// appears below the search box.
  mutating func read<Answer: WireMessage>(
    _ method: Messages.Method, _ request: some WireMessage, _ context: RequestContext
  ) async throws -> Answer {
    guard problem == nil else { return Answer() }
    do {
      return try await context.read(method, request)
    } catch let refusal as HTTPProblem where refusal.failure.code == .invalidArgument {
      problem = refusal.failure
      return Answer()
    }
  }

  /// Sorts the records by name if they all fit on one page. Otherwise they keep the API's order,
  /// newest first.
  func sorted<Record>(_ records: [Record], more next: String, by name: (Record) -> String)
    -> [Record]
  {
    pageToken.isEmpty && next.isEmpty ? records.sorted { name($0) < name($1) } : records
  }

  func box(example: String, more: HTML = "") -> HTML {
    let kept = here.query.pairs.filter { $0.name != "filter" && !$0.name.hasPrefix("page") }
    return """
      <form class="filter" id="filter" action="\(here.withoutQuery)" data-keep>\(Form.hidden(kept))\
      \(input(example: example))<button>Filter</button>\(more)</form>\(refusal)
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

  /// - Parameter parameter: the name of the page token's parameter. A second list on a page needs
  ///   its own, which must begin with `page`.
  func pager(_ next: String, _ note: ListNote? = nil, parameter: String = "page") -> HTML {
    var parts: [HTML] = []
    if !here.query[parameter].isEmpty {
      parts.append(.link("First page", here.with(parameter, "")))
    }
    if !next.isEmpty {
      let hasStopped = note?.stoppedEarly == true
      if let note, hasStopped {
        parts.append(.muted("The search stopped after \(note.scanned.grouped) records."))
      }
      parts.append(
        .link(hasStopped ? "Continue searching" : "Next page", here.with(parameter, next)))
    }
    let id = parameter == "page" ? "pager" : parameter
    return #"<p class="pager" id="\#(id)">\#(HTML(parts, separator: " "))</p>"#
  }

  /// Returns the message for an empty list.
  func nothing(_ noun: String, otherwise hint: HTML) -> HTML {
    if isRefused { return "Fix the filter, or \(HTML.link("show all", here.withoutQuery))." }
    if !module.isEmpty {
      return
        "No matching \(noun)s in module \(module). Use the switch above to choose another module."
    }
    if typed.isEmpty && pageToken.isEmpty { return hint }
    return "No matching \(noun)s on this page. \(HTML.link("Show all", here.withoutQuery))"
  }
}
