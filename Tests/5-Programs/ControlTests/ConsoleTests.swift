import GRPC
import Messages
import TestKit
import Testing
import Units

@testable import Control

/// Which address `clusterctl console` opens, and with what.
@Suite(.tags(.waits)) struct ConsoleTests {
  /// A cluster whose n2 answers.
  final class StandIn: ConsoleSource {
    var status = ClusterStatus(leader: "n1", node: "n2")
    var hasAccessControl = false
    var refusal: Problem?
    var remote: Set<String> = []
    var signIns: [SignInRequest] = []

    /// - Parameter consoles: of n1, n2 and so on; nil for a node that is down.
    init(_ consoles: [String?] = ["https://n1:7680", "https://n2:7680"]) {
      for (index, console) in consoles.enumerated() {
        var member = ClusterMember(name: "n\(index + 1)")
        member.consoleUrl = console ?? ""
        member.uptime = console == nil ? nil : .seconds(1)
        status.members.append(member)
      }
    }

    func consoleStatus() -> ClusterStatus { status }
    func identity() -> WhoAmIResponse { WhoAmIResponse(accessEnabled: hasAccessControl) }
    func remoteHost(of member: ClusterMember) -> String? {
      remote.contains(member.name) ? "\(member.name).example" : nil
    }

    func signIn(_ request: SignInRequest) throws {
      if let refusal { throw refusal }
      signIns.append(request)
    }

    func link(_ path: String = "/", node: String? = nil) async throws -> ConsoleLink {
      try await ConsoleLink.make(path: path, node: node, from: self)
    }
  }

  @Test func prefersTheNodeThatAnswers() async throws {
    let cluster = StandIn()
    #expect(try await cluster.link().url == "https://n2:7680/")
    #expect(try await cluster.link(node: "n1").url == "https://n1:7680/")
    #expect(try await StandIn(["http://[::1]:7680", ""]).link().url == "http://[::1]:7680/")
    #expect(cluster.signIns.isEmpty)
  }

  @Test(arguments: [
    ("jobs", "/jobs"), ("", "/"), ("/executions/X#a2:18", "/executions/X#a2:18"),
    (#"/executions?filter=job = "ä"&x=%20"#, "/executions?filter=job%20=%20%22%C3%A4%22&x=%20"),
    ("/\\host\n", "/%5Chost%0A"), ("@host", "/@host"),
  ])
  func pathStaysOnTheConsole(_ path: String, _ expected: String) async throws {
    #expect(try await StandIn().link(path).url == "https://n2:7680" + expected)
  }

  @Test(
    arguments: [
      (["", ""], nil, "/", "--console"),
      (["https://n1:1", ""], "n2", "/", "these nodes serve the console: n1"),
      ([nil, "https://n2:1"], "n1", "/", "n1 is not responding"),
      (["", ""], "n9", "/", "the members are n1, n2"),
      (["file:///etc:1"], nil, "/", "invalid console URL"),
      (["https://a@b:1"], nil, "/", "invalid console URL"),
      (["https://n1:1"], nil, "//host", "invalid console path"),
      (["https://n1:1"], nil, "https://host/", "invalid console path"),
    ] as [([String?], String?, String, String)])
  func saysWhyThereIsNoAddress(
    _ consoles: [String?], _ node: String?, _ path: String, _ text: String
  )
    async
  {
    let problem = await #expect(throws: Problem.self) {
      _ = try await StandIn(consoles).link(path, node: node)
    }
    #expect(problem?.text.contains(text) == true, "\(problem?.text ?? "")")
  }

  @Test func signsInWithAFreshTicket() async throws {
    let cluster = StandIn()
    cluster.hasAccessControl = true
    let link = try await cluster.link("/executions/X?a=1&b=%20#a2:18")
    let start =
      "https://n2:7680/sign-in?next=%2Fexecutions%2FX%3Fa%3D1%26b%3D%2520%23a2%3A18#ticket="
    #expect(link.url.hasPrefix(start), "\(link.url)")
    let ticket = try AccessToken(checking: String(link.url.dropFirst(start.count)))
    #expect(cluster.signIns == [SignInRequest(secretHash: ticket.hash.bytes, ticket: true)])
    #expect(link.page == "https://n2:7680/executions/X?a=1&b=%20#a2:18")
    #expect(try await !cluster.link().url.contains(ticket.secret))
  }

  @Test(arguments: [
    ("UNAUTHENTICATED", "n1", "refused"),
    ("", "", "no leader"),
  ])
  func opensThePlainPageWithoutATicket(_ code: String, _ leader: String, _ why: String) async throws
  {
    let cluster = StandIn()
    cluster.hasAccessControl = true
    cluster.status.leader = leader
    cluster.refusal = Problem("refused", code: code, status: .unavailable)
    let link = try await cluster.link("/jobs")
    #expect(link.url == "https://n2:7680/jobs")
    #expect(link.notes.first?.hasSuffix("\(why); the page will ask for a token") == true)
  }

  @Test func loopbackOfAnotherMachineNeedsAForward() async throws {
    let cluster = StandIn(["https://n1:7680", "http://127.0.0.1:7682"])
    cluster.remote = ["n1", "n2"]
    #expect(try await cluster.link().node == "n1")
    let link = try await cluster.link(node: "n2")
    #expect(!link.isReachable)
    #expect(
      link.notes.first?.hasSuffix("ssh -N -L 127.0.0.1:7682:127.0.0.1:7682 n2.example") == true)
    cluster.remote = []
    #expect(try await cluster.link().node == "n2")
  }

  @Test(
    arguments: [
      ("127.0.0.1:1", "127.0.0.1", nil), ("here:1", "there", nil), ("0.0.0.0:1", "here", nil),
      ("there:1", "127.0.0.1", "there"), ("0.0.0.0:1", "there", "there"),
    ] as [(String, String, String?)])
  func findsTheMachineOfAMember(_ member: String, _ endpoint: String, _ expected: String?) {
    let endpoints = [Address(host: endpoint, port: 1)]
    #expect(ThisMachine.remoteHost(of: member, endpoints: endpoints) { $0 == "here" } == expected)
  }

  @Test(
    arguments: [
      ([:], []), (["DISPLAY": ""], []), (["WAYLAND_DISPLAY": "w"], [["xdg-open", "U;$x"]]),
      (["BROWSER": "lynx"], [["lynx", "U;$x"]]),
      (
        ["BROWSER": "a --url=%s -n::b -t", "DISPLAY": ":0"],
        [["a", "--url=U;$x", "-n"], ["b", "-t", "U;$x"]]
      ),
    ] as [([String: String], [[String]])])
  func choosesTheBrowser(_ variables: [String: String], _ expected: [[String]]) {
    #expect(Browser(variable: { variables[$0] }).commands(for: "U;$x") == expected)
  }

  @Test func triesEachBrowserUntilOneStarts() async throws {
    func open(_ list: String) async throws -> Bool {
      try await Browser(variable: { $0 == "BROWSER" ? list : nil }).open("a b;c")
    }
    #expect(try await !open(""))
    // `test` succeeds only if the address arrives as one argument.
    #expect(try await open("/no/such/program:false:test -n"))
    let problem = await #expect(throws: Problem.self) {
      _ = try await open("/no/such/program:false")
    }
    #expect(
      problem?.message
        == "cannot open a browser: /no/such/program could not be started: No such file or directory; "
        + "false exited with status 1")
  }
}
