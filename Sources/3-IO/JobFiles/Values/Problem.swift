/// An error of clusterctl, with a message, an optional excerpt, a hint and a code.
package struct Problem: Error, Hashable {
  package var message: String
  /// Lines that show where the mistake is, such as an expression with a caret under it.
  package var excerpt: [String] = []
  package var hint: String?
  /// The server's error code, such as `INVALID_ARGUMENT, CRON_OUT_OF_RANGE`. Empty for a local
  /// error.
  package var code = ""
  package var status = ExitStatus.software
  /// The path of the rejected request field, or empty if the error names none.
  package var field = ""
  /// For a rejected filter: the position of the mistake, in Unicode scalars from 1.
  package var filterPosition: Int?
  /// The name of the job that does not exist, if that is the error.
  package var unknownJob: String?
  /// The new name of a job, if an apply was rejected for using its old name.
  package var renamedTo: String?
  /// Whether a retry may succeed, at another node or a moment later.
  package var isTransient = false

  /// Whether the call may have taken effect even though no response arrived.
  package var isUnanswered: Bool { isTransient || code.hasPrefix("DEADLINE_EXCEEDED") }

  package init(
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
  package static func noJob(_ name: String, _ message: String, hint: String? = nil) -> Problem {
    var problem = Problem(message, hint: hint, status: .missing)
    problem.unknownJob = name
    return problem
  }

  /// Rejects a limit below 1, because a page size of 0 would let the server choose.
  package static func check(rows limit: Int) throws {
    guard limit < 1 else { return }
    throw Problem("invalid limit \(limit)", hint: "-n must be at least 1", status: .usage)
  }

  /// The text for standard error, without a trailing line break.
  package var text: String {
    var lines = ["error: \(message)"]
    for line in excerpt { lines.append("  \(line)") }
    if let hint { lines.append("hint: \(hint)") }
    if !code.isEmpty { lines[lines.count - 1] += "  (\(code))" }
    return lines.joined(separator: "\n")
  }
}
