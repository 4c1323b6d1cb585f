internal import GRPC
internal import Messages
internal import Units

/// The cluster calls that `ConsoleLink` needs.
protocol ConsoleSource {
  func consoleStatus() async throws -> ClusterStatus
  func identity() async throws -> WhoAmIResponse
  func signIn(_ request: SignInRequest) async throws
  /// Returns the host on which a member runs, or nil if it is this machine.
  func remoteHost(of member: ClusterMember) -> String?
}

/// The URL of a page in a node's console.
struct ConsoleLink {
  var node: String
  /// The plain URL of the page, which contains no secret.
  var page: String
  /// The URL that the browser opens: the page itself, or a sign-in URL that redirects to it.
  var url: String
  /// False if the URL is the loopback address of another machine, where an unrelated local program
  /// might respond.
  var isReachable = true
  /// Notes to show to the user.
  var notes: [String] = []

  static func make(path: String, node: String?, from source: some ConsoleSource) async throws
    -> ConsoleLink
  {
    let path = try normalized(path)
    let status = try await source.consoleStatus()
    var consoles: [(member: ClusterMember, address: Address, remote: String?)] = []
    for member in try candidates(in: status, node: node) {
      let address = try consoleAddress(of: member)
      consoles.append((member, address, address.isLoopback ? source.remoteHost(of: member) : nil))
    }
    let (member, address, remote) = consoles.first { $0.remote == nil } ?? consoles[0]
    let page = member.consoleUrl + path
    var link = ConsoleLink(node: member.name, page: page, url: page)
    if let remote {
      link.isReachable = false
      link.notes.append(
        """
        the console of \(member.name) listens only on the loopback address of \(remote); \
        forward the port first: ssh -N -L \(address):\(address) \(remote)
        """)
    }
    do {
      if let ticket = try await ticket(from: source, hasLeader: !status.leader.isEmpty) {
        let next = encoded(basePath(of: member) + path, keeping: "")
        link.url = "\(member.consoleUrl)/sign-in?next=\(next)#ticket=\(ticket.secret)"
      }
    } catch let problem as Problem {
      // The console is needed most when the cluster is unhealthy, so a failed sign-in is not fatal.
      link.notes.append(
        "automatic sign-in failed: \(problem.message); the page will ask for a token")
    }
    return link
  }

  /// Returns a one-time sign-in ticket, or nil if access control is disabled.
  private static func ticket(from source: some ConsoleSource, hasLeader: Bool) async throws
    -> AccessToken?
  {
    guard try await source.identity().accessEnabled else { return nil }
    guard hasLeader else { throw Problem("the cluster has no leader", status: .noLeader) }
    let new = NewToken()
    try await source.signIn(SignInRequest(secretHash: new.hash, ticket: true))
    return new.token
  }

  // MARK: Which console

  /// Returns at least one member that serves a console, starting with the node that responded.
  private static func candidates(in status: ClusterStatus, node: String?) throws(Problem)
    -> [ClusterMember]
  {
    let serving = status.members.filter { !$0.consoleUrl.isEmpty }
    let turnOn = "start clusterd with --console, or set \"console\": true in its configuration"
    guard let node else {
      guard !serving.isEmpty else {
        throw Problem("no reachable node serves the console", hint: turnOn, status: .unavailable)
      }
      return serving.filter { $0.name == status.node } + serving.filter { $0.name != status.node }
    }
    if let member = serving.first(where: { $0.name == node }) { return [member] }
    guard let member = status.members.first(where: { $0.name == node }) else {
      let names = status.members.map(\.name).joined(separator: ", ")
      throw Problem(
        "member '\(node)' not found", hint: "the members are \(names)", status: .missing)
    }
    let others = "these nodes serve the console: " + serving.map(\.name).joined(separator: ", ")
    guard member.uptime != nil else {
      throw Problem(
        "\(node) is not responding", hint: serving.isEmpty ? nil : others, status: .unavailable)
    }
    throw Problem(
      "\(node) does not serve the console", hint: serving.isEmpty ? turnOn : "\(turnOn); \(others)",
      status: .unavailable)
  }

  /// Returns the part of the URL after the port, which is the node's `consolePath`.
  private static func basePath(of member: ClusterMember) -> String {
    let parts = member.consoleUrl.split(separator: "/", omittingEmptySubsequences: false)
    return parts.dropFirst(3).map { "/\($0)" }.joined()
  }

  /// Parses a member's console URL. Only `http(s)://HOST:PORT[/PATH]` is accepted, because xdg-open
  /// passes other schemes to other programs.
  private static func consoleAddress(of member: ClusterMember) throws(Problem) -> Address {
    let url = member.consoleUrl
    let base = basePath(of: member)
    guard let scheme = ["http://", "https://"].first(where: { url.hasPrefix($0) }),
      let address = Address(String(url.dropFirst(scheme.count).dropLast(base.count))),
      encoded(address.host, keeping: ":") == address.host, encoded(base, keeping: "/") == base
    else {
      throw Problem(
        "\(member.name) reports an invalid console URL: '\(url.prefix(100))'",
        hint: "correct console or consoleHosts in that node's configuration", status: .data)
    }
    return address
  }

  // MARK: Paths

  /// Returns the path with one leading slash, and percent-encodes the characters that a URL may not
  /// contain.
  private static func normalized(_ path: String) throws(Problem) -> String {
    guard !path.hasPrefix("//"), !path.hasPrefix("http://"), !path.hasPrefix("https://") else {
      throw Problem(
        "invalid console path '\(path.prefix(100))'",
        hint: "give only the path, without scheme and host, such as /executions", status: .usage)
    }
    return encoded(path.utf8.first == 0x2F ? path : "/" + path, keeping: "/?#%&=:@+,;!$()*")
  }

  private static func encoded(_ text: String, keeping kept: String) -> String {
    PercentCoding.encode(text.utf8, keeping: kept)
  }
}
