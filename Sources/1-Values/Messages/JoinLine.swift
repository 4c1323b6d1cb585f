package import Units

/// The shell command that joins a host to the cluster as a worker.
package struct JoinLine {
  package var host: String
  package var endpoints: [String]
  package var labels: [Label] = []
  package var users: [String] = []
  package var queues: [String] = []
  /// Additional flags for `clusterd worker`.
  package var flags: [String] = []
  /// The data directory of a foreground worker, or nil for the default.
  package var data: String?
  package var token: AccessToken?
  /// Whether `token` is a ticket, which the worker redeems for a certificate.
  package var isTicket = false
  /// Whether `host` names a pool of workers, which choose their own names.
  package var isPool = false
  /// Whether the worker also takes the jobs that do not select it.
  package var isGeneral = false
  /// The CA certificates in PEM format. Empty if the cluster does not use TLS.
  package var authority = ""

  package static let hostNameRule = "use 1 to 90 letters, digits, '.', '_' and '-'"

  package init(host: String, endpoints: [String]) {
    (self.host, self.endpoints) = (host, endpoints)
  }

  package static func isHostName(_ name: String) -> Bool {
    name.wholeMatch(of: /[A-Za-z0-9][A-Za-z0-9._\-]{0,89}/.matchingSemantics(.unicodeScalar)) != nil
  }

  package var principal: String { "\(isPool ? "pool" : "worker")-\(host.lowercased())" }

  /// What the credential says about its worker.
  package var machine: Machine {
    var machine = Machine(kind: isPool ? .pool : .worker, name: host, ticket: isTicket)
    machine.labels = (isPool ? [] : [Label("host", host)]) + labels
    if !isGeneral, !isPool, queues.isEmpty { machine.labels.append(Label("only-selected", "true")) }
    return machine
  }

  package var service: String { command("sudo carillon-join") }

  package var foreground: String {
    // Only root can switch to other users, and those users cannot access root's home directory.
    let (sudo, index) =
      users.isEmpty ? ("", "\"$HOME\"/.local/state/carillon-") : ("sudo ", "/var/lib/carillon-")
    let directory = data.map(JoinLine.quoted) ?? index + JoinLine.quoted("worker-\(host)")
    return command("\(sudo)clusterd worker --data \(directory)")
  }

  /// Builds the command. The token is passed on standard input, because every user can see
  /// arguments, and sudo logs environment variables.
  private func command(_ program: String) -> String {
    var words =
      ["--endpoint", endpoints.joined(separator: ",")] + (isPool ? [] : ["--name", host])
    for label in machine.labels {
      words += ["--label", "\(label.key)=\(label.value)"]
    }
    for queue in queues { words += ["--queue", queue] }
    if !users.isEmpty { words += ["--worker-users", users.joined(separator: ",")] }
    return command(program, words + flags)
  }

  /// The command line, with the token and the CA on its standard input.
  package func command(_ program: String, _ words: [String]) -> String {
    let line = ([program] + words.map(JoinLine.quoted)).joined(separator: " ")
    let input =
      (token.map { [$0.secret] } ?? []) + authority.split(separator: "\n").map(String.init)
    if input.isEmpty { return line }
    let flag = isTicket ? "--ticket-stdin" : "--credentials-stdin"
    return (["\(line) \(flag) <<'END'"] + input + ["END"]).joined(separator: "\n")
  }

  package static func quoted(_ word: String) -> String {
    word.hasPrefix("=") ? word.shellQuoted : word.shellWord(allowing: "_-./:,=@")
  }
}

extension Host {
  /// Whether the host has had a worker that also takes the jobs that do not select it. Joining the host
  /// again must not take those away from it.
  package var takesAnyJob: Bool {
    connection == nil && !labels.contains { $0.key == "only-selected" }
  }
}
