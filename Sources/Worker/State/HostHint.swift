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
  private static let withoutNamespace =
    "run the job on a root worker with a \"user\", or start this worker with --worker-isolation none"
  static let owners =
    "in a job of a worker that is not root, other users' files seem to belong to nobody, and ssh "
    + "refuses them: name another file with 'ssh -F', \(withoutNamespace)"
  static let ping =
    "ping gains no capability in this job: allow its group in the sysctl net.ipv4.ping_group_range"
  static let automount =
    "if this is an automounted directory and the job has a sandbox, name the directory in the job's "
    + "command or in a variable, so that it is mounted before the start"

  /// A warning if the command names a tool that inspects processes, for a job in a user namespace.
  /// There these tools do not fail, but find nothing.
  static func blindTool(in command: String) -> String? {
    let words = command.split { !$0.isLetter && $0 != "-" }
    return ["start-stop-daemon", "fuser", "lsof"].first { words.contains($0[...]) }.map {
      "\($0) cannot inspect processes outside this job, and may take a running program for stopped: "
        + withoutNamespace
    }
  }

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
    } else if lastLine.hasPrefix("ping"),
      ["cap_net_raw", "Operation not permitted"].contains(where: lastLine.contains)
    {
      hint = ping
    } else if lastLine.contains("Too many levels of symbolic links") {
      hint = automount
    }
    let lastLine = String(lastLine.prefix(1_000))
    guard let hint else { return lastLine.isEmpty ? nil : lastLine }
    return lastLine.isEmpty ? hint : "\(lastLine) (\(hint))"
  }
}
