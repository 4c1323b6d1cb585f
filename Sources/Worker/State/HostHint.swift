import Sandbox

/// A program that runs into a limit of its attempt does not know where the limit comes from. The
/// error keeps its last line and adds a hint that says what to do.
enum HostHint {
  static let fileSize =
    "files of a handler are limited, to 1 GiB where \"fileBytes\" under the job's \"resources\" says "
    + "nothing else"
  static let privileges =
    "sudo and su cannot gain privileges in every job: give the job a \"user\", which a worker allows "
    + "with --worker-users"
  static let owners =
    "where a node's files are hidden from handlers, root's files seem to belong to nobody, and ssh "
    + "refuses them: give this one to the worker's user, or name another one with 'ssh -F'"

  /// Returns the error that people see: `lastLine`, the last line on standard error, with a hint if
  /// one is known. Nil if there is nothing to say.
  static func explain(_ lastLine: String, _ ended: HandlerExit) -> String? {
    var hint: String?
    // The wording of the C library for EFBIG, and that of sudo, su and ssh for their refusals.
    if ended.exceededFileSize || lastLine.contains("File too large") {
      hint = fileSize
    } else if lastLine.hasPrefix("sudo: ") || lastLine.hasPrefix("su: ")
      || lastLine.contains("no new privileges")
    {
      hint = privileges
    } else if lastLine.hasPrefix("Bad owner or permissions on ") {
      hint = owners
    }
    let lastLine = String(lastLine.prefix(1_000))
    guard let hint else { return lastLine.isEmpty ? nil : lastLine }
    return lastLine.isEmpty ? hint : "\(lastLine) (\(hint))"
  }
}
