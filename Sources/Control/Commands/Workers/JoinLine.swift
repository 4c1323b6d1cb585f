internal import Messages
internal import Units

/// The shell command by which a host becomes a worker.
struct JoinLine {
  var host: String
  var endpoints: [String]
  var labels: [Label] = []
  var users: [String] = []
  var queues: [String] = []
  /// Further flags of `clusterd worker`.
  var flags: [String] = []
  /// The directory of a worker in the foreground; nil for the default.
  var data: String?
  var token: AccessToken?
  /// Certificates in PEM; empty in plain text.
  var authority = ""

  var service: String { command("sudo carillon-join") }

  var foreground: String {
    // Only root can become other users, and they cannot reach into its home.
    let (sudo, index) =
      users.isEmpty ? ("", "\"$HOME\"/.local/state/carillon-") : ("sudo ", "/var/lib/carillon-")
    let directory = data.map(JoinLine.quoted) ?? index + JoinLine.quoted("worker-\(host)")
    return command("\(sudo)clusterd worker --data \(directory)")
  }

  /// The token goes to standard input: every user sees arguments, and sudo logs variables.
  private func command(_ program: String) -> String {
    var words = ["--endpoint", endpoints.joined(separator: ","), "--name", host]
    for label in [Label("host", host)] + labels {
      words += ["--label", "\(label.key)=\(label.value)"]
    }
    for queue in queues { words += ["--queue", queue] }
    if !users.isEmpty { words += ["--worker-users", users.joined(separator: ",")] }
    let line = ([program] + (words + flags).map(JoinLine.quoted)).joined(separator: " ")
    let input =
      (token.map { [$0.secret] } ?? []) + authority.split(separator: "\n").map(String.init)
    if input.isEmpty { return line }
    return (["\(line) --credentials-stdin <<'END'"] + input + ["END"]).joined(separator: "\n")
  }

  static func quoted(_ word: String) -> String {
    let isPlain = word.allSatisfy {
      $0.isASCII && ($0.isLetter || $0.isNumber || "_-./:,=@".contains($0))
    }
    if isPlain, !word.isEmpty, !word.hasPrefix("=") { return word }
    return "'" + word.unicodeScalars.map { $0 == "'" ? "'\\''" : String($0) }.joined() + "'"
  }
}
