internal import Glibc
internal import Units

/// Starts the user's browser. No shell is involved, so nothing in an address can be a command.
struct Browser {
  var variable: (String) -> String? = Terminal.variable

  /// A graphical browser may run until it is closed. One that still runs after this many
  /// milliseconds has started.
  private static let patience = 2_000

  private var hasDisplay: Bool {
    ["DISPLAY", "WAYLAND_DISPLAY"].contains { variable($0)?.isEmpty == false }
  }

  /// The command lines to try. `BROWSER` is a list separated by colons, in which `%s` stands for the
  /// address.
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

  /// Returns false if there is no browser to try, and throws if none has started.
  func open(_ url: String) async throws(Problem) -> Bool {
    var failures: [String] = []
    for words in commands(for: url) {
      guard let failure = await run(words) else { return true }
      failures.append("\(words[0]) \(failure)")
    }
    if failures.isEmpty { return false }
    throw Problem("no browser has started: \(failures.joined(separator: "; "))", status: .failed)
  }

  /// Returns what went wrong, if anything did.
  private func run(_ words: [String]) async -> String? {
    var process: pid_t = 0
    let error = Browser.spawn(words, &process)
    guard error == 0 else { return "cannot be run: \(unsafe String(cString: strerror(error)))" }
    var waited = 0
    // Without a display the browser has the terminal, until it ends.
    while !hasDisplay || waited < Browser.patience {
      var status: Int32 = 0
      if unsafe waitpid(process, &status, WNOHANG) != 0 {
        if status == 0 { return nil }
        return status & 0x7F == 0
          ? "ended with status \(status >> 8)" : "was ended by signal \(status & 0x7F)"
      }
      guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { break }
      waited += 20
    }
    return nil
  }

  /// Returns 0 or an errno. The pointers are copies that end with NULL and live until it returns.
  private static func spawn(_ words: [String], _ process: inout pid_t) -> Int32 {
    let arguments = unsafe words.map { unsafe strdup($0) } + [nil]
    let variables = unsafe environment().map { unsafe strdup($0) } + [nil]
    defer { unsafe (arguments + variables).forEach { unsafe free($0) } }
    // The browser would inherit that this thread blocks signals, and that SIGPIPE is ignored.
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

  /// This process's variables without the user's token, which a browser would keep for as long as it
  /// runs.
  private static func environment() -> [String] {
    var variables: [String] = []
    // The list ends with NULL (environ(7)).
    while let entry = unsafe environ[variables.count] {
      variables.append(unsafe String(cString: entry))
    }
    return variables.filter { !$0.hasPrefix("CARILLON_TOKEN=") }
  }
}
