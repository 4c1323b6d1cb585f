import Foundation
import Sandbox
import TestKit
import Testing
import Units

/// Two nodes side by side. Their supervisors have a mount namespace in which the test's directory is
/// `/srv`, because a sandbox would not see anything in `/tmp` anyway.
struct TestHost {
  enum User: CaseIterable { case root, plain }

  static let isPossible = getuid() == 0 && NodeFiles.mayHide && HostFiles.isDirectory("/srv")
  static let hasSandbox = isPossible && landlock >= 2
  /// The kernel's version of Landlock; 0 without it.
  static let landlock =
    (try? ScratchTests.shell(
      "python3 -c 'import ctypes; exit(max(0, ctypes.CDLL(None).syscall(444, None, None, 1)))'"))
    ?? 0
  static let guest = HostUser(name: "guest", id: 4_250, group: 4_251, groups: [4_251, 4_252])

  let temporary: TemporaryDirectory
  private let owner: Int

  /// - Parameters:
  ///   - setUp: a command for root in the supervisors' namespace.
  ///   - rights: further flags of `setpriv` for the supervisors.
  init(_ user: User, setUp: String = "true", rights: String = "") throws {
    temporary = try TemporaryDirectory()
    owner = user == .root ? 0 : NodeFiles.user
    let script = """
      #!/bin/sh
      exec unshare --mount sh -c 'mount --bind \(temporary.path) /srv && \(setUp) && exec "$@"' sh \
      setpriv --reuid=\(owner) --regid=\(owner) --clear-groups \(rights) /srv/SandboxHost "$@"
      """
    try script.write(toFile: temporary.path + "/text", atomically: true, encoding: .utf8)
    try prepare(
      """
      install text supervisor; cp '\(Products.sandboxHost)' .; chmod 755 .; mkdir out
      for node in nodes/n1 nodes/n2; do
        for part in scratch/1 scratch/2 scratch/3 bundles/1 bundles/2 bundles/3; do
          mkdir -p $node/worker/$part/work
          echo secret > $node/worker/$part/file
        done
        echo secret | tee $node/log > $node.key
        chmod 600 $node/worker/scratch/*/file
      done
      """)
  }

  /// Runs a script in the test's directory, and gives what it makes to the supervisors' user.
  func prepare(_ script: String) throws {
    let all = "set -e; umask 022; cd \(temporary.path)\n\(script)\nchown -hR \(owner):\(owner) ."
    try #require(try ScratchTests.shell(all) == 0)
  }

  func node(
    _ name: String = "n1", isolates: Bool = true, controlGroups: Bool = true
  ) throws -> SupervisorFixture {
    let data = "/srv/nodes/" + name
    let fixture = try SupervisorFixture(
      program: temporary.path + "/supervisor", controlGroups: controlGroups, in: temporary,
      directory: data + "/worker", hiding: [data, data + ".key"], isolates: isolates)
    _ = try fixture.features()
    return fixture
  }
}

extension HandlerStart {
  /// Gives it a directory and a bundle of a `TestHost`.
  mutating func place(_ number: Int = 1, sandbox: SandboxPolicy? = nil) {
    readable = ["\(directory)/bundles/\(number)"]
    scratch = "\(directory)/scratch/\(number)"
    directory += "/scratch/\(number)/work"
    self.sandbox = sandbox
  }
}
