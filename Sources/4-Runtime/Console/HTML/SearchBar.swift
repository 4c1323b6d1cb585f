import HTTPTypes
import HummingbirdCore
import Messages
import NIOCore
import Units

/// The controls above a list of executions or events. They make up one GET form, to which
/// `search.js` adds time zones and suggestions.
struct SearchBar {
  private let input: Parameters

  init(_ input: Parameters) { self.input = input }

  /// The UTC offset of the dates in the typed filter, in minutes.
  var offset: Int16 { Int16(input["filter.offset"]) ?? 0 }

  /// Returns a filter that compares `field` with the typed job name, as typed or in lower case.
  func jobTerm(_ field: String) -> String {
    let name = input["job"].trimmed
    return Set([name, name.lowercased()]).sorted().map { FilterText.term(field, $0) }.joined(
      separator: " OR ")
  }

  var job: HTML {
    """
    <div><label for="by-job">Job</label><input id="by-job" name="job" value="\(value: input["job"])" \
    placeholder="Any job" list="job-names" autocomplete="off" spellcheck="false" autocapitalize="off">\
    <datalist id="job-names" data-from="\(Link("search", "jobs"))"></datalist></div>
    """
  }

  func text(_ name: String, _ label: String, example: String) -> HTML {
    """
    <div><label for="by-\(name)">\(label)</label><input id="by-\(name)" name="\(name)" \
    value="\(value: input[name])" placeholder="\(example)" spellcheck="false" autocapitalize="off"></div>
    """
  }

  /// Returns a drop-down list. If the URL has a value that is not among the choices, that value is
  /// added.
  func choice(_ name: String, _ label: String, _ choices: [(String, String)]) -> HTML {
    let current = input[name]
    let all = choices + (choices.contains { $0.0 == current } ? [] : [(current, current)])
    let options = all.map { value, label -> HTML in
      #"<option value="\#(value: value)"\#(if: value == current, " selected")>\#(label)</option>"#
    }
    return """
      <div><label for="by-\(name)">\(label)</label>\
      <select id="by-\(name)" name="\(name)">\(options)</select></div>
      """
  }

  /// - Parameter kept: the parameters that the page's links set, which the form must preserve.
  func html(_ page: Link, _ listing: Listing, example: String, kept: [String], _ controls: [HTML])
    -> HTML
  {
    let hidden = input.pairs.filter { (kept + ["filter.offset"]).contains($0.name) }
    return """
      <form class="search-bar" id="filter" action="\(page)" \
      data-keep>\(Form.hidden(hidden))<div class="words"><span aria-hidden="true">Search or \
      filter</span>\(listing.input(example: example))</div>\(controls)<button>Filter</button></form>\(listing.refusal)
      """
  }

  /// Returns a notice that the search stopped early. It appears above the rows, so that a short
  /// list is not mistaken for the full result.
  static func unfinished(_ note: ListNote?, noun: String, found: Int, further: Link) -> HTML {
    guard let note, note.stoppedEarly else { return "" }
    return .callout(
      .quiet,
      """
      The search stopped after \(note.scanned.of(noun)) and found \(found). There may be more \
      matches.
      """,
      actions: #"<a class="button" href="\#(further)">Continue searching</a>"#)
  }

  /// Serves `/search/jobs`: the job names that match the typed text.
  static func suggestJobs(_ context: RequestContext) async throws -> Response {
    let part = FilterText.term(
      "name", context.input["q"].trimmed.lowercased().prefix(bytes: 128), ":")
    let module = FilterText.term("module", context.input["module"])
    let list: SummarizeJobsResponse = try await context.read(
      Methods.JobService.summarizeJobs,
      SummarizeJobsRequest(pageSize: 50, filter: FilterText.all([part, module])))
    let names = ByteBuffer(string: list.jobs.map(\.name).joined(separator: "\n"))
    return Response(
      status: .ok, headers: [.contentType: "text/plain; charset=utf-8", .cacheControl: "no-store"],
      body: ResponseBody(byteBuffer: names))
  }
}

extension Link {
  /// The link without its pagination parameters.
  var firstPage: Link {
    query.pairs.filter { $0.name.hasPrefix("page") }.reduce(self) { $0.with($1.name, "") }
  }
}
