internal import CLinux
internal import Glibc

/// Starts the user's browser. No shell is involved, so a URL cannot inject a command.
struct Browser {
  var variable: (String) -> String? = Terminal.variable

  /// A graphical browser may run until it is closed, so one that is still running after this many
  /// milliseconds counts as started.
  private static let patience = 2_000

  private var hasDisplay: Bool {
    ["DISPLAY", "WAYLAND_DISPLAY"].contains { variable($0)?.isEmpty == false }
  }

  /// Returns the command lines to try. `BROWSER` is a colon-separated list in which `%s` stands for
  /// the URL.
  func commands(for url: String) -> [[String]] {
    let named = (variable("BROWSER") ?? "").split(separator: ":").compactMap { entry -> [String]? in
      let words = entry.split(separator: " ").map(String.init)
      guard let program = words.first else { return nil }
      let rest = words.dropFirst().map {
        $0.split(separator: "%s", omittingEmptySubsequences: false).joined(separator: url)
      }
      return [program] + rest + (rest == Array(words.dropFirst()) ? [url] : [])
    }
    return named.isEmpty && hasDisplay ? [["xdg-open", url]] : named
  }

  /// Opens the URL. Returns false if there is no browser to try, and throws if every browser fails.
  func open(_ url: String) async throws(Problem) -> Bool {
    var failures: [String] = []
    for words in commands(for: url) {
      guard let failure = await run(words) else { return true }
      failures.append("\(words[0]) \(failure)")
    }
    if failures.isEmpty { return false }
    throw Problem("cannot open a browser: \(failures.joined(separator: "; "))", status: .failed)
  }

  /// Runs a browser. Returns a description of the failure, or nil on success.
  private func run(_ words: [String]) async -> String? {
    var process: pid_t = 0
    let error = Browser.spawn(words, &process)
    guard error == 0 else {
      return "could not be started: \(unsafe String(cString: strerror(error)))"
    }
    var waited = 0
    // Without a display, the browser uses the terminal, so wait until it exits.
    while !hasDisplay || waited < Browser.patience {
      var status: Int32 = 0
      if unsafe waitpid(process, &status, WNOHANG) != 0 {
        if status == 0 { return nil }
        return status & 0x7F == 0
          ? "exited with status \(status >> 8)" : "was killed by signal \(status & 0x7F)"
      }
      guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { break }
      waited += 20
    }
    return nil
  }

  /// Starts a process, and returns 0 or an errno. The argument and environment arrays are
  /// NULL-terminated copies that stay valid until the function returns.
  private static func spawn(_ words: [String], _ process: inout pid_t) -> Int32 {
    let arguments = unsafe words.map { unsafe strdup($0) } + [nil]
    let variables = unsafe environment().map { unsafe strdup($0) } + [nil]
    defer { unsafe (arguments + variables).forEach { unsafe free($0) } }
    // Otherwise the browser would inherit this thread's blocked signals and the ignored SIGPIPE.
    var attributes = posix_spawnattr_t()
    var signals = sigset_t()
    unsafe posix_spawnattr_init(&attributes)
    defer { unsafe posix_spawnattr_destroy(&attributes) }
    unsafe sigemptyset(&signals)
    unsafe posix_spawnattr_setsigmask(&attributes, &signals)
    unsafe sigaddset(&signals, SIGPIPE)
    unsafe posix_spawnattr_setsigdefault(&attributes, &signals)
    unsafe posix_spawnattr_setflags(
      &attributes, Int16(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF))
    return unsafe posix_spawnp(&process, words[0], nil, &attributes, arguments, variables)
  }

  /// Returns this process's environment without the user's token, which a browser would keep for as
  /// long as it runs.
  private static func environment() -> [String] {
    var variables: [String] = []
    // The list ends with NULL (environ(7)).
    while let entry = unsafe environ[variables.count] {
      variables.append(unsafe String(cString: entry))
    }
    return variables.filter { !$0.hasPrefix("CARILLON_TOKEN=") }
  }
}
