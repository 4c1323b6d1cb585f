import Sandbox

/// Adds a hint to the error of a program that ran into one of its attempt's limits, because the
/// program cannot know where the limit comes from. The error keeps the program's last line, and the
/// hint says what to do.
enum HostHint {
  /// The restrictions that an attempt's isolation imposes.
  struct Surroundings: Hashable, Sendable {
    var sandbox: SandboxPolicy?
    var usesUserNamespace = false
    var keepsBackground = false
    var hiddenPaths: [String] = []
    /// The attempt's own directories, which stay visible inside hidden directories.
    var ownPaths: [String] = []
  }

  static let fileSize =
    """
    the job exceeded its file size limit, which is 1 GiB for handlers unless you set \
    \"fileBytes\" in the job's \"resources\"
    """
  static let privileges =
    """
    sudo and su may be unable to gain privileges inside a job: set the job's \"user\" instead, \
    and allow that user on the worker with --worker-users
    """
  fileprivate static let withoutNamespace =
    """
    run the job with a \"user\" on a worker that runs as root, or start this worker with \
    --worker-isolation none
    """
  static let owners =
    """
    on a worker that does not run as root, other users' files appear to be owned by 'nobody', \
    so ssh rejects them: use another configuration file with 'ssh -F', \(withoutNamespace)
    """
  static let ping =
    """
    ping cannot gain the capability that it needs inside this job: add the job's group to the \
    sysctl net.ipv4.ping_group_range
    """
  static let automount =
    """
    if this directory is automounted and the job runs in a sandbox, mention the directory in \
    the job's command or in an environment variable, so that it is mounted before the job starts
    """

  /// Returns a warning if the command of a job in a user namespace mentions a tool that inspects
  /// processes. Such tools do not fail there, but silently find nothing.
  static func blindTool(in command: String, keepsBackground: Bool) -> String? {
    let words = command.split { !$0.isLetter && $0 != "-" }
    let unseen =
      keepsBackground ? "that were not started by a job with keepBackground" : "outside this job"
    return ["start-stop-daemon", "fuser", "lsof"].first { words.contains($0[...]) }.map {
      "\($0) cannot inspect processes \(unseen), so it may report a running program as stopped: "
        + withoutNamespace
    }
  }

  /// Returns the error message to show: `lastLine` (the last line of standard error), followed by a
  /// hint if one applies. Returns nil if there is neither.
  static func explain(
    _ lastLine: String, _ ended: HandlerExit, in surroundings: Surroundings = Surroundings(),
    isLaunched: Bool = false
  ) -> String? {
    if lastLine.isEmpty, !ended.exceededFileSize { return nil }
    var hint: String?
    // These are the C library's message for EFBIG, and the error messages of sudo, su and ssh.
    if ended.exceededFileSize || lastLine.contains("File too large") {
      hint = fileSize
    } else if isLaunched, lastLine.hasPrefix("sudo: ") || lastLine.hasPrefix("su: ") {
      hint = nil  // The job's user applies to the launcher, and not to its command.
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
    } else {
      hint = surroundings.hint(for: lastLine)
    }
    let lastLine = String(lastLine.prefix(1_000))
    guard let hint else { return lastLine.isEmpty ? nil : lastLine }
    return lastLine.isEmpty ? hint : "\(lastLine) (\(hint))"
  }
}

extension HostHint.Surroundings {
  /// The messages of the C library, curl and ssh when there is no network or no name server.
  private static let networkErrors = [
    "Network is unreachable", "Connection refused", "Could not resolve host", "Failed to connect",
    "Temporary failure in name resolution", "Name or service not known",
    "Cannot assign requested address",
  ]
  private static let refusals = ["Permission denied", "Operation not permitted"]
  private static let absences = ["No such file or directory", "Directory nonexistent"]
  private static let readOnly = "Read-only file system"

  /// - Parameter hiddenPaths: empty if the host hides nothing from jobs outside a sandbox.
  init(_ start: HandlerStart, hiddenPaths: [String]) {
    self.init(
      sandbox: start.sandbox,
      usesUserNamespace: !hiddenPaths.isEmpty && !HostFiles.isRoot && start.sandbox == nil,
      keepsBackground: start.keepsBackground, hiddenPaths: hiddenPaths,
      ownPaths: start.readable + [start.scratch].compactMap(\.self))
  }

  /// Returns a hint if the isolation may have caused the error in this line.
  fileprivate func hint(for line: String) -> String? {
    func has(_ texts: [String]) -> Bool { texts.contains(where: line.contains) }
    if keepsBackground, has(["3: Bad file descriptor", "4: Bad file descriptor"]) {
      return """
        a command with keepBackground cannot use file descriptors 3 and 4 to report a result or \
        events
        """
    }
    if has(Self.refusals + Self.absences + [Self.readOnly]), !has(ownPaths),
      let path = hiddenPaths.first(where: { line.names(path: $0) })
    {
      return "the worker's isolation hides \(path) from jobs"
    }
    guard let sandbox else {
      guard usesUserNamespace, line.contains("/proc/"), has(Self.refusals) else { return nil }
      return "the worker's isolation prevents jobs from inspecting other processes: "
        + HostHint.withoutNamespace
    }
    if line.contains(Self.readOnly) {
      return "the job runs in a sandbox, where it can write only to its writable paths (--writable)"
    }
    if !sandbox.hasNetwork, has(Self.networkErrors) {
      return "the job runs in a sandbox without network access: allow it with --network"
    }
    if has(Self.absences), !has(ownPaths), has(["/tmp/", "/dev/", "/proc/"]) {
      return "the job runs in a sandbox, which has its own /tmp, /dev and /proc"
    }
    guard has(Self.refusals + ["Address family not supported"]) else { return nil }
    return "the job runs in a sandbox, which has no privileges and hides keys, devices and sockets"
  }
}

extension String {
  /// Whether this text mentions `path` or a path inside it, as opposed to a longer name with the
  /// same prefix.
  fileprivate func names(path: String) -> Bool {
    ranges(of: path).contains { range in
      range.upperBound == endIndex || "/:'\"’ ".contains(self[range.upperBound])
    }
  }
}
