internal import Messages
internal import Units

/// The shell command that joins a host to the cluster as a worker.
package struct JoinLine {
  var host: String
  var endpoints: [String]
  var labels: [Label] = []
  var users: [String] = []
  var queues: [String] = []
  /// Additional flags for `clusterd worker`.
  var flags: [String] = []
  /// The data directory of a foreground worker, or nil for the default.
  var data: String?
  var token: AccessToken?
  /// The CA certificates in PEM format. Empty if the cluster does not use TLS.
  var authority = ""

  var service: String { command("sudo carillon-join") }

  var foreground: String {
    // Only root can switch to other users, and those users cannot access root's home directory.
    let (sudo, index) =
      users.isEmpty ? ("", "\"$HOME\"/.local/state/carillon-") : ("sudo ", "/var/lib/carillon-")
    let directory = data.map(JoinLine.quoted) ?? index + JoinLine.quoted("worker-\(host)")
    return command("\(sudo)clusterd worker --data \(directory)")
  }

  /// Builds the command. The token is passed on standard input, because every user can see
  /// arguments, and sudo logs environment variables.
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

  package static func quoted(_ word: String) -> String {
    word.hasPrefix("=") ? word.shellQuoted : word.shellWord(allowing: "_-./:,=@")
  }
}
