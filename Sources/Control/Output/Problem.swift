/// An error of clusterctl: one sentence, the place, a hint and the code.
struct Problem: Error, Hashable {
  var message: String
  /// Lines that show the place, such as an expression and a caret under it.
  var excerpt: [String] = []
  var hint: String?
  /// `INVALID_ARGUMENT, CRON_OUT_OF_RANGE`; empty if the error is not the server's.
  var code = ""
  var status = ExitStatus.software
  /// The path of the request's field that was refused; empty if the error names none.
  var field = ""
  /// For a rejected filter: the position of the mistake, in Unicode scalars from 1.
  var filterPosition: Int?
  /// The name of the job that does not exist, if that is the error.
  var unknownJob: String?
  /// Whether a retry may succeed, at another node or a moment later.
  var isTransient = false

  /// Whether the call may have had its effect, and only the answer is missing.
  var isUnanswered: Bool { isTransient || code.hasPrefix("DEADLINE_EXCEEDED") }

  init(
    _ message: String, excerpt: [String] = [], hint: String? = nil, code: String = "",
    status: ExitStatus
  ) {
    self.message = message
    self.excerpt = excerpt
    self.hint = hint
    self.code = code
    self.status = status
  }

  /// Returns an error that gets suggestions of similar job names, unless it has a hint.
  static func noJob(_ name: String, _ message: String, hint: String? = nil) -> Problem {
    var problem = Problem(message, hint: hint, status: .missing)
    problem.unknownJob = name
    return problem
  }

  /// Refuses a limit below 1: as a page's size, 0 would mean that the server chooses.
  static func check(rows limit: Int) throws {
    guard limit < 1 else { return }
    throw Problem("-n \(limit) lists nothing", hint: "from 1 up", status: .usage)
  }

  /// For standard error, without a line end after the last line.
  var text: String {
    var lines = ["error: \(message)"]
    for line in excerpt { lines.append("  \(line)") }
    if let hint { lines.append("hint: \(hint)") }
    if !code.isEmpty { lines[lines.count - 1] += "  (\(code))" }
    return lines.joined(separator: "\n")
  }
}
