import Foundation
import Sandbox
import TestKit
import Testing
import Units

/// What a handler can do to another one and to its node. Each probe also runs without isolation,
/// where it has to succeed.
@Suite(.serialized, .enabled(if: TestHost.hasSandbox, "needs root, namespaces and Landlock"))
struct IsolationTests {
  private static let worker = "/srv/nodes/n1/worker"
  private static let files = [
    "ls ../.. | grep 2", "cat ../../2/file", "cat \(worker)/bundles/2/file",
    "touch ../../2/work/new",
    "ls /srv/nodes/n1 | grep log", "cat /srv/nodes/n1/log", "cat /srv/nodes/n1.key",
    "chmod u+w \(worker)/bundles/1/file", "echo >> \(worker)/bundles/1/file",
    "cat /srv/nodes/n2/log", "cat /srv/nodes/n2.key", "cat /srv/nodes/n2/worker/scratch/2/file",
  ]
  private static let own = ["cat ../file \(worker)/bundles/1/file", "touch new && mv new .."]

  enum Mode: CaseIterable { case off, host, sandbox }

  @Test(arguments: TestHost.User.allCases, Mode.allCases)
  func handlerAgainstItsNeighbours(_ user: TestHost.User, _ mode: Mode) throws {
    let host = try TestHost(user)
    let node = try host.node(isolates: mode != .off)
    _ = try host.node("n2")
    let other = try node.start("exec sleep 600") { $0.place(2) }
    let victim = try node.await { if case .started(other, let pid) = $0 { pid } else { nil } }
    let supervisor = node.supervisor.pid
    let links = [
      "cat /proc/\(victim)/cwd/../file", "cat /proc/\(victim)/fd/0",
      "cat /proc/\(supervisor)/root/srv/nodes/n1/log",
    ]
    let environments = [victim, supervisor].map { "grep PATH /proc/\($0)/environ" }
    let signals = ["kill -KILL \(victim)", "kill -TERM \(supervisor)"]
    // Outside a sandbox, it depends on the kernel what root can be kept from.
    let isRootOnHost = user == .root && mode == .host
    let processes = isRootOnHost ? (TestHost.landlock >= 6 ? links : []) : links + environments
    let probes = Self.own + Self.files + processes + signals
    let found = try node.succeeding(probes) {
      $0.place(sandbox: mode == .sandbox ? SandboxPolicy() : nil)
    }
    #expect(found == (mode == .off ? probes : mode == .host ? Self.own + signals : Self.own))
    if mode == .sandbox { #expect(SupervisorFixture.isAlive(victim)) }
  }

  @Test(arguments: TestHost.User.allCases)
  func writablePathExposesNothing(_ user: TestHost.User) throws {
    let host = try TestHost(user)
    _ = try host.node("n2")
    let node = try host.node()
    let moves = ["nodes", "nodes/n1", "nodes/n1.key"].map {
      "mv /srv/\($0) /srv/x && mv /srv/x /srv/\($0)"
    }
    let allowed = Self.own + ["touch /srv/nodes/new && ln -f /srv/nodes/new /srv/out/new"]
    let probes = allowed + Self.files + moves + ["ln /srv/nodes/n1.key /srv/out/key"]
    let found = try node.succeeding(probes) {
      $0.place(sandbox: SandboxPolicy(writablePaths: ["/srv"]))
    }
    #expect(found == allowed)
    #expect(try host.node(isolates: false).succeeding(probes) { $0.place() } == probes)

    try host.prepare("ln -s nodes/n1 link")
    for (path, reason) in [
      ("/srv/link", "is inside the files of a node"),
      ("/srv/nodes/n2/log", "is inside the files of a node"),
      ("/srv/absent", "does not exist"), ("/", "would defeat"), ("/sys/fs", "would defeat"),
    ] {
      let attempt = try node.start("true") {
        $0.place(sandbox: SandboxPolicy(writablePaths: [path]))
      }
      #expect(try node.refusal(of: attempt).hasPrefix("the writable path \(path) \(reason)"))
    }
  }

  @Test(arguments: TestHost.User.allCases)
  func sandboxAgainstItsHost(_ user: TestHost.User) throws {
    let host = try TestHost(user)
    try host.prepare("mkfifo pipe")
    let node = try host.node(isolates: false)
    let abstract = "\\0" + host.temporary.path
    let server = """
      import socket, time
      unix = [socket.create_server(name, family=socket.AF_UNIX) for name in ("/srv/socket", "\(abstract)")]
      tcp = socket.create_server(("127.0.0.1", 0))
      print(tcp.getsockname()[1], end="", flush=True)
      time.sleep(600)
      """
    let port = try node.firstOutput(of: node.start("python3 -c '\(server)'") { $0.place(2) })
    func connect(_ family: String, _ address: String) -> String {
      "python3 -Sc 'from _socket import *; socket(\(family)).connect(\(address))'"
    }
    let network = connect("AF_INET", "(\"127.0.0.1\", \(port))")
    let probes = [
      network, connect("AF_UNIX", "\"/srv/socket\""), connect("AF_UNIX", "\"\(abstract)\""),
      "touch /srv/out/new", "chmod 755 /srv/out", "true <> /srv/pipe",
      "ls \(host.temporary.path)/text", "unshare --user true",
      "grep '^Cap.*[1-9]' /proc/self/status",
      "test -d /proc/$PPID", "grep ' /proc ' /proc/mounts | tail -n 1 | grep -w rw",
    ]
    #expect(try node.succeeding(probes) { $0.place() } == probes)
    #expect(try node.succeeding(probes) { $0.place(sandbox: SandboxPolicy()) } == [])
    #expect(
      try node.succeeding(probes) { $0.place(sandbox: SandboxPolicy(hasNetwork: true)) } == [
        network
      ])
  }

  @Test(arguments: TestHost.User.allCases)
  func keyStaysHiddenWhenItIsReplaced(_ user: TestHost.User) throws {
    let host = try TestHost(user)
    try host.prepare("rm nodes/n1.key")
    let node = try host.node()
    for change in ["echo a > nodes/n1.key", "echo b > out/key; ln -sf ../out/key nodes/n1.key"] {
      try host.prepare(change)
      let probes = ["test -e /srv/nodes/n1.key", "cat /srv/nodes/n1.key", "cat /srv/out/key"]
      #expect(try node.succeeding(probes) { $0.place() } == [probes[0]])
    }
  }

  @Test func whatRootMountsReachesTheHostAndTheCoversDoNot() throws {
    let node = try TestHost(.root, setUp: "mount --make-rshared /").node()
    func mounts() throws -> Set<Substring> {
      let text = try String(contentsOfFile: "/proc/\(node.supervisor.pid)/mounts", encoding: .utf8)
      return Set(text.split(separator: "\n").map { $0.split(separator: " ")[1] })
    }
    let before = try mounts()
    let work = ["mount -t tmpfs none /srv/out", "touch /srv/out/a && chown 7:7 /srv/out/a"]
    #expect(try node.succeeding(work + ["cat /srv/nodes/n1/log"]) { $0.place() } == work)
    #expect(try mounts().subtracting(before) == ["/srv/out"])
  }

  @Test(.enabled(if: HostFiles.isDirectory("/etc/ssh"), "no ssh"))
  func settingsOfSSHBelongToTheHandler() throws {
    let folder = "/etc/ssh/ssh_config.d"
    let setUp =
      "mount -t tmpfs none /etc/ssh && mkdir \(folder) && echo Port 7 > \(folder)/a.conf"
      + " && echo Include \(folder)/a.conf > /etc/ssh/ssh_config"
    let probes = ["grep 7 \(folder)/*.conf", "test -O \(folder)/a.conf"]
    #expect(try TestHost(.plain, setUp: setUp).node().succeeding(probes) { $0.place() } == probes)
  }

  /// While it is set up, a handler holds mounts of the host that have no covers.
  @Test func noDescriptorOfTheStartServesAsADirectory() throws {
    let node = try TestHost(.root, setUp: "mount --make-rshared /").node()
    for number in 5...30 {
      let attempt = try node.start("true") {
        $0.place()
        $0.directory = "/proc/self/fd/\(number)"
      }
      #expect(try node.refusal(of: attempt).hasPrefix("the working directory"))
    }
  }

  /// Like root in a container.
  @Test func hostWithoutNamespacesSaysSoAndRunsHandlers() throws {
    let node = try TestHost(.root, rights: "--bounding-set=-sys_admin").node()
    #expect(try !node.features().contains(.sandbox))
    #expect(try node.unenforced().contains("the node's files hidden (cannot create namespaces"))
    #expect(try node.succeeding(Self.own) { $0.place() } == Self.own)
    let attempt = try node.start("true") { $0.place(sandbox: SandboxPolicy()) }
    #expect(
      try node.refusal(of: attempt).hasPrefix(
        "sandboxes are not available on this host (cannot create"))
  }
}
