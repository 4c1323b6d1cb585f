internal import GRPC
internal import Messages
internal import Units

/// What a `ConsoleLink` needs to know of a cluster.
protocol ConsoleSource {
  func consoleStatus() async throws -> ClusterStatus
  func identity() async throws -> WhoAmIResponse
  func signIn(_ request: SignInRequest) async throws
  /// The machine on which a member runs; nil for this one.
  func remoteHost(of member: ClusterMember) -> String?
}

/// The address of a page of some node's console.
struct ConsoleLink {
  var node: String
  /// The page's own address, which holds no secret.
  var page: String
  /// What the browser opens: the page, or an address that signs in and leads to it.
  var url: String
  /// False for the loopback address of another machine. Here, something else may listen at it.
  var isReachable = true
  /// For the user.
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
        "the console of \(member.name) listens on the loopback address of \(remote); forward it "
          + "first: ssh -N -L \(address):\(address) \(remote)")
    }
    do {
      if let ticket = try await ticket(from: source, hasLeader: !status.leader.isEmpty) {
        let next = encoded(basePath(of: member) + path, keeping: "")
        link.url = "\(member.consoleUrl)/sign-in?next=\(next)#ticket=\(ticket.secret)"
      }
    } catch let problem as Problem {
      // The console is needed most when the cluster is unwell, so this ends nothing.
      let why =
        problem.code.hasPrefix("UNIMPLEMENTED")
        ? "this cluster cannot sign a browser in yet" : "you are not signed in: \(problem.message)"
      link.notes.append("\(why); the page will ask for a token")
    }
    return link
  }

  /// Nil without access control.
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

  /// At least one member with a console, the node that has answered first.
  private static func candidates(in status: ClusterStatus, node: String?) throws(Problem)
    -> [ClusterMember]
  {
    let serving = status.members.filter { !$0.consoleUrl.isEmpty }
    let turnOn = "start clusterd with --console, or set \"console\": true in its configuration"
    guard let node else {
      guard !serving.isEmpty else {
        throw Problem("no node that answers serves a console", hint: turnOn, status: .unavailable)
      }
      return serving.filter { $0.name == status.node } + serving.filter { $0.name != status.node }
    }
    if let member = serving.first(where: { $0.name == node }) { return [member] }
    guard let member = status.members.first(where: { $0.name == node }) else {
      let names = status.members.map(\.name).joined(separator: ", ")
      throw Problem("there is no member '\(node)'", hint: "there are \(names)", status: .missing)
    }
    let others = "these serve one: " + serving.map(\.name).joined(separator: ", ")
    guard member.uptime != nil else {
      throw Problem(
        "\(node) does not answer", hint: serving.isEmpty ? nil : others, status: .unavailable)
    }
    throw Problem(
      "\(node) serves no console", hint: serving.isEmpty ? turnOn : "\(turnOn); \(others)",
      status: .unavailable)
  }

  /// What follows the port: the node's `consolePath`.
  private static func basePath(of member: ClusterMember) -> String {
    let parts = member.consoleUrl.split(separator: "/", omittingEmptySubsequences: false)
    return parts.dropFirst(3).map { "/\($0)" }.joined()
  }

  /// Accepts only `http(s)://HOST:PORT[/PATH]`, because xdg-open hands other schemes to other programs.
  private static func consoleAddress(of member: ClusterMember) throws(Problem) -> Address {
    let url = member.consoleUrl
    let base = basePath(of: member)
    guard let scheme = ["http://", "https://"].first(where: { url.hasPrefix($0) }),
      let address = Address(String(url.dropFirst(scheme.count).dropLast(base.count))),
      encoded(address.host, keeping: ":") == address.host, encoded(base, keeping: "/") == base
    else {
      throw Problem(
        "\(member.name) reports '\(url.prefix(100))' as its console, which is no address",
        hint: "correct console or consoleHosts in its configuration", status: .data)
    }
    return address
  }

  // MARK: Paths

  /// With one slash in front, and without characters that a URL may not have.
  private static func normalized(_ path: String) throws(Problem) -> String {
    guard !path.hasPrefix("//"), !path.hasPrefix("http://"), !path.hasPrefix("https://") else {
      throw Problem(
        "'\(path.prefix(100))' is no path of the console",
        hint: "leave scheme and host away, as in /executions", status: .usage)
    }
    return encoded(path.utf8.first == 0x2F ? path : "/" + path, keeping: "/?#%&=:@+,;!$()*")
  }

  /// Percent-encodes all but the unreserved characters of RFC 3986 and those in `kept`.
  private static func encoded(_ text: String, keeping kept: String) -> String {
    var result = ""
    for byte in text.utf8 {
      let character = Character(Unicode.Scalar(byte))
      if byte < 0x80,
        character.isLetter || character.isNumber || ("-._~" + kept).contains(character)
      {
        result.append(character)
      } else {
        result += (byte < 16 ? "%0" : "%") + String(byte, radix: 16, uppercase: true)
      }
    }
    return result
  }
}
