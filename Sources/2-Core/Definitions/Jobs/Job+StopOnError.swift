package import Messages

/// Builds `stopOnError` into the text of a command, which every worker and launcher passes on (decision
/// 0096). Nothing here adds a line, so error messages keep their line numbers.
extension Job {
  /// Precedes a command that writes into a pipe. It turns SIGPIPE into a success, and restores `$?`.
  /// Most shells report that signal as 141, ksh as 269, and yash as 397.
  private static let beforeWriter = """
    \u{20}({ carillon_status=$?; trap '{ case $? in (141|269|397) exit 0;; esac; } 2>/dev/null' EXIT; \
    [ $carillon_status = 0 ] || (exit $carillon_status); } 2>/dev/null && :; (\u{20}
    """

  /// Gives bash the `echo` and the environment of dash.
  /// The trap keeps bash from replacing itself with the last program, and an array is not exported.
  private static let likeDash = """
    echo() { local IFS=" "; if [ "${1-}" = -n ]; then printf %b "${*:2}"; else printf "%b\\n" "$*"; fi; \
    }; trap : ERR; SHLVL=();\u{20}
    """

  /// The command as under `set -e` and `pipefail`. A single statement without a pipeline is unchanged.
  package var commandThatStopsOnError: String {
    let syntax = ShellSyntax(command)
    guard syntax.hasPipeline else {
      return syntax.hasSeveralStatements ? "set -e; " + rewritten(syntax) : command
    }
    let script = "set -eo pipefail; " + rewritten(syntax)
    let name = shell.isEmpty ? "/bin/sh" : shell
    guard ["sh", "ash", "dash"].contains(name.split(separator: "/").last) else { return script }
    let problem = """
      the command has not started, because its pipeline needs a shell with pipefail: install bash where \
      the command runs, or set stopOnError: false to ignore the failures before a |
      """
    return """
      set -- \(quoted(name)) \(quoted(script)); \
      if "$1" -o pipefail -c : 2>/dev/null; then exec "$1" -c "$2"; fi; \
      for carillon_shell in /bin/bash bash; do if command -v $carillon_shell >/dev/null; then \
      exec $carillon_shell --posix +B -c \(quoted(Job.likeDash))"$2" "$1"; fi; done; \
      echo '\(problem)' >&2; exit 127
      """
  }

  /// The command, changed so that it stops at a failed `cd` and tolerates SIGPIPE.
  private func rewritten(_ syntax: ShellSyntax) -> String {
    let (text, writers) = (Array(command.utf8), syntax.writers)
    // `$-` lacks the `e` after a `set +e`.
    var insertions = syntax.uncheckedDirectoryChanges.map {
      (index: $0, text: " || case $- in (*e*) exit;; (*) false;; esac")
    }
    for writer in writers {
      // These read a state of the shell that a subshell lacks.
      let readsShell =
        text[writer].starts(with: "jobs".utf8) && text[writer].dropFirst(4).first ?? 0 <= 0x20
        || writer.contains { text[$0..<writer.upperBound].starts(with: "PIPESTATUS".utf8) }
      if readsShell { continue }
      let (before, after) =
        Job.feedsTest(writer, among: writers, in: text)
        ? ("{ ( ", " ) || :; }") : (Job.beforeWriter, " ) )")
      insertions += [(writer.lowerBound, before), (writer.upperBound, after)]
    }
    var (result, index) = ([UInt8](), 0)
    for insertion in insertions.sorted(by: { $0.index < $1.index }) {
      result += text[index..<insertion.index] + insertion.text.utf8
      index = insertion.index
    }
    return String(decoding: result + text[index...], as: UTF8.self)
  }

  /// Whether the writer's pipeline ends in a grep that prints nothing. Such a pipeline asks a question,
  /// and a writer's exit code, such as that of diff, would turn a match into the opposite answer.
  private static func feedsTest(_ writer: Range<Int>, among writers: [Range<Int>], in text: [UInt8])
    -> Bool
  {
    var rest = text[writer.upperBound...].drop(while: " \t\n\\|&".utf8.contains)
    while let next = writers.first(where: { $0.lowerBound == rest.startIndex }) {
      rest = text[next.upperBound...].drop(while: " \t\n\\|&".utf8.contains)
    }
    let words = rest.prefix { !";\n&`".utf8.contains($0) }
      .split(whereSeparator: " \t>)".utf8.contains).map { String(decoding: $0, as: UTF8.self) }
    // A path, variables or a wrapper such as sudo can precede the program.
    let program = words.firstIndex {
      $0.hasSuffix("grep") || $0.split(separator: "/").last == "rg"
    }
    guard let program else { return false }
    let options = words[(program + 1)...].prefix { $0.hasPrefix("-") }
    return words.contains("/dev/null")
      || options.contains { $0 == "--quiet" || !$0.hasPrefix("--") && $0.contains("q") }
  }

  private func quoted(_ text: String) -> String {
    let parts = text.utf8.split(separator: UInt8(ascii: "'"), omittingEmptySubsequences: false)
    return "'" + parts.map { String(decoding: $0, as: UTF8.self) }.joined(separator: "'\\''") + "'"
  }
}
