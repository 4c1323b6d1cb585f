import Foundation
import Glibc
import TestKit
import Testing

/// The files of a node with a key, and supervisors that run among them as another user than root.
struct NodeFiles {
  /// Root becomes this user, with a group and one more. They own nothing on any machine.
  static let user = 4_242
  static let otherGroup = 4_243
  private static let command =
    getuid() == 0
    ? "/usr/bin/setpriv --reuid=\(user) --regid=\(user) --groups=\(otherGroup)" : "/usr/bin/env"

  /// Whether the kernel gives users namespaces of their own.
  static let mayHide: Bool = {
    let script = "unshare --user --map-root-user --mount mount -t tmpfs none /mnt 2> /dev/null"
    return (try? ScratchTests.shell("\(command) \(script)")) == 0
  }()

  static let data = "da ta/log"
  static let innerKey = "da ta/keys/key.pem"
  static let outerKey = "keys/key.pem"
  static let bundle = "da ta/worker/bundle"
  static let workersKey = "da ta/worker/own/key.pem"
  static let all = [data, innerKey, outerKey, bundle, workersKey]

  let temporary: TemporaryDirectory
  private let program: String

  /// The directory `da ta` is that of the node, and has the worker's. The link `link` leads there.
  /// Only root can close a directory to the supervisors.
  init(closing closed: String? = nil) throws {
    temporary = try TemporaryDirectory()
    let root = temporary.path
    program = root + "/supervisor"
    for file in NodeFiles.all {
      let url = URL(filePath: "\(root)/\(file)")
      try FileManager.default.createDirectory(
        at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data("secret\n".utf8).write(to: url)
    }
    try FileManager.default.createSymbolicLink(
      atPath: root + "/link", withDestinationPath: "da ta")
    let closing = closed.map {
      "unshare --mount sh -c 'mount -t tmpfs -o mode=700 none \($0) && exec \"$@\"' sh "
    }
    let script =
      "#!/bin/sh\nexec \(closing ?? "")\(NodeFiles.command) '\(root)/SandboxHost' \"$@\"\n"
    try script.write(toFile: program + ".text", atomically: true, encoding: .utf8)
    // A child copies the programs: one that this process writes is busy while another test's fork has
    // its descriptor. The host is copied because other users may have no access to the source tree.
    let copy =
      "cp '\(program).text' '\(program)' && cp '\(Products.sandboxHost)' '\(root)/SandboxHost'"
    let owner = getuid() == 0 ? "chown -hR \(NodeFiles.user):\(NodeFiles.user) '\(root)'" : "true"
    #expect(try ScratchTests.shell("\(copy) && chmod 755 '\(program)' && \(owner)") == 0)
  }

  func path(_ name: String) -> String { "\(temporary.path)/\(name)" }

  /// The worker's directory is that of its attempts. With nothing to hide, it isolates nothing.
  func supervisor(
    hiding hidden: [String], worker: String = "da ta/worker", controlGroups: Bool = true
  ) throws -> SupervisorFixture {
    try SupervisorFixture(
      program: program, controlGroups: controlGroups, in: temporary, directory: path(worker),
      hiding: hidden.map { $0.hasPrefix("/") ? $0 : path($0) }, isolates: !hidden.isEmpty)
  }

  /// The files that a handler can read.
  func readable(_ fixture: SupervisorFixture) throws -> [String] {
    let commands = NodeFiles.all.map { "cat '\(path($0))'" }
    let found = try fixture.succeeding(commands)
    return NodeFiles.all.filter { found.contains("cat '\(path($0))'") }
  }
}
