import Sandbox

/// A program that runs into a limit of its attempt does not know where the limit comes from. The
/// error keeps its last line and adds a hint that says what to do.
enum HostHint {
  /// What an attempt's isolation keeps it from.
  struct Surroundings: Hashable, Sendable {
    var sandbox: SandboxPolicy?
    var usesUserNamespace = false
    var keepsBackground = false
    var hiddenPaths: [String] = []
    /// The attempt's own directories, which it sees within the hidden ones.
    var ownPaths: [String] = []
  }

  static let fileSize =
    "files of a handler are limited, to 1 GiB where \"fileBytes\" under the job's \"resources\" says "
    + "nothing else"
  static let privileges =
    "sudo and su cannot gain privileges in every job: give the job a \"user\", which a worker allows "
    + "with --worker-users"
  fileprivate static let withoutNamespace =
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
  static func blindTool(in command: String, keepsBackground: Bool) -> String? {
    let words = command.split { !$0.isLetter && $0 != "-" }
    let unseen =
      keepsBackground ? "that no job with keepBackground has started" : "outside this job"
    return ["start-stop-daemon", "fuser", "lsof"].first { words.contains($0[...]) }.map {
      "\($0) cannot inspect processes \(unseen), and may take a running program for stopped: "
        + withoutNamespace
    }
  }

  /// Returns the error that people see: `lastLine`, the last line on standard error, with a hint if
  /// one is known. Nil if there is nothing to say.
  static func explain(
    _ lastLine: String, _ ended: HandlerExit, in surroundings: Surroundings = Surroundings()
  ) -> String? {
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
    } else {
      hint = surroundings.hint(for: lastLine)
    }
    let lastLine = String(lastLine.prefix(1_000))
    guard let hint else { return lastLine.isEmpty ? nil : lastLine }
    return lastLine.isEmpty ? hint : "\(lastLine) (\(hint))"
  }
}

extension HostHint.Surroundings {
  /// The wording of the C library, curl and ssh when there is no network or no name server.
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
      return "a command with keepBackground has no descriptors 3 and 4 for a result and events"
    }
    if has(Self.refusals + Self.absences + [Self.readOnly]), !has(ownPaths),
      let path = hiddenPaths.first(where: { line.names(path: $0) })
    {
      return "the worker's isolation hides \(path) from jobs"
    }
    guard let sandbox else {
      guard usesUserNamespace, line.contains("/proc/"), has(Self.refusals) else { return nil }
      return "the worker's isolation keeps a job from inspecting other processes: "
        + HostHint.withoutNamespace
    }
    if line.contains(Self.readOnly) {
      return "the job runs in a sandbox, where it can write only to its writable paths (--writable)"
    }
    if !sandbox.hasNetwork, has(Self.networkErrors) {
      return "the job runs in a sandbox without the network: allow it with --network"
    }
    if has(Self.absences), !has(ownPaths), has(["/tmp/", "/dev/", "/proc/"]) {
      return "the job runs in a sandbox, which has its own /tmp, /dev and /proc"
    }
    guard has(Self.refusals + ["Address family not supported"]) else { return nil }
    return "the job runs in a sandbox, which has no privileges and hides keys, devices and sockets"
  }
}

extension String {
  /// Whether this text has the path or one below it, and not only a longer name that begins alike.
  fileprivate func names(path: String) -> Bool {
    ranges(of: path).contains { range in
      range.upperBound == endIndex || "/:'\"’ ".contains(self[range.upperBound])
    }
  }
}
