internal import Messages
internal import Units

/// The position of a log search. It consists of the tokens of other lists, so it is valid on every node.
/// It grants nothing, because each read checks the caller's rights again.
struct LogSearchCursor: Equatable {
  /// The run that is being searched or was searched last, and when it was created.
  var run = ""
  var time: Instant?
  /// The token of the page that lists the next run, or nil if there are no more runs.
  var list: String? = ""
  /// The token of the next page of the run's log, or nil if the log has been searched to its end.
  var log: String?

  init(_ request: SearchLogsRequest) throws(Failure) {
    if request.pageToken.isEmpty { return }
    let parts = request.pageToken.split(separator: ".", omittingEmptySubsequences: false)
      .map { $0 == "_" ? nil : String($0) }
    if parts.count == 5 {
      (run, list, log) = (parts[1] ?? "", parts[3], parts[4])
      time = Int64(parts[2] ?? "").flatMap { $0 >> 57 == 0 ? Instant(microseconds: $0) : nil }
    }
    guard token(for: request) == request.pageToken else {
      throw .field(
        "page_token", .pageTokenInvalid,
        "the page token is invalid, or belongs to another search: start the search again")
    }
  }

  func token(for request: SearchLogsRequest) -> String {
    let fields = [run, time.map { "\($0.microseconds)" } ?? "", list ?? "_", log ?? "_"]
    let search = [request.text, request.execution, request.job, "\(request.matchCase)"]
    let check = ContentHash(of: Bytes((search + fields).joined(separator: "\n").utf8))
    return ([String(check.description.suffix(8))] + fields).joined(separator: ".")
  }
}

extension SearchLogsRequest {
  func check() throws(Failure) {
    try require(
      (1...1_024).contains(text.utf8.count) && !text.hasControlBytes, "text",
      "invalid search text: use 1 to 1024 bytes, without line breaks or other control characters")
    try require(execution.isEmpty != job.isEmpty, "job", "give either a job or an execution")
    try require(pageSize <= 1_000, "page_size", "the page is too large: the limit is 1000")
  }
}
