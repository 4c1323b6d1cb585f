import Foundation
import GRPC
import Glibc
import Messages
import TestKit
import Testing
import Units

/// Developers who work as root do not notice what works only for root.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct OtherUserTests {
    /// What runs a program as another user than root. Only root has to switch.
    static let switching =
      getuid() == 0
      ? ["/usr/bin/setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"] : []

    /// Whether the kernel gives that user namespaces.
    static let hasNamespaces: Bool = {
      let mount = "unshare --user --map-root-user --mount mount -t tmpfs none /mnt"
      let command = (switching + [mount]).joined(separator: " ")
      return (try? shell(command + " 2> /dev/null")) == 0
    }()

    private static func shell(_ script: String) throws -> Int32 {
      let process = try Process.run(URL(filePath: "/bin/sh"), arguments: ["-c", script])
      process.waitUntilExit()
      return process.terminationStatus
    }

    /// Other users may have no access to the source tree, so they run a copy.
    private static func clusterd(in programs: TemporaryDirectory) throws -> [String] {
      let clusterd = programs.path + "/clusterd"
      try FileManager.default.copyItem(atPath: Products.clusterd, toPath: clusterd)
      return switching + [clusterd]
    }

    @Test func clusterRunsAsAnUnprivilegedUser() async throws {
      let programs = try TemporaryDirectory()
      let command = try Self.clusterd(in: programs)
      try await LiveCluster.run(clusterd: command) { cluster in
        try await cluster.makeJob("others", queue: "others")
        // Calls reach the leader through each node. A node that is restarted after a kill can
        // connect to the others.
        let leader = try await cluster.leader()
        cluster.kill(leader)
        try await cluster.waitForExit(of: leader)
        try cluster.start(leader)
        try await cluster.waitForAllVoters()
        try await cluster.makeJob("more", queue: "others")
        for node in 0..<3 {
          #expect(try #require(cluster.owner(node)) == (getuid() == 0 ? 65534 : getuid()))
        }
      }
    }

    /// Tries what would let it become a node, and then does its work.
    static let handler = """
      #!/bin/sh
      data="${PWD%/worker/*}"
      key="${data%/*}/pki/${data##*/}/key.pem"
      parent() { sed -n 's/^PPid:[[:space:]]*//p' "/proc/$1/status"; }
      # Above the handler are its keeper, the supervisor and the node.
      node=$(parent "$(parent $PPID)")
      echo "node: $(cat "/proc/$node/comm")"
      echo "process: $node;"
      try() { if "$@" > /dev/null 2>&1; then echo "allowed: $*"; else echo "refused"; fi; }
      try ls "$data"
      try cat "$key"
      try ls "${key%/*}"
      try cat "/proc/$node/environ"
      try ls "/proc/$node/root/"
      try ls "/proc/$node/cwd/"
      try ln -s "${key%/*}" "$data/worker/bundles/incoming/link"
      try mv "${key%/*/*}" "$data.moved"
      test "$(cat)" = "$(cat "$CARILLON_PAYLOAD")" && test -x "$CARILLON_BUNDLE/jobs/curious.sh" \
        && mv "$CARILLON_PAYLOAD" . && touch scratch && echo "works"
      printf '{"done":true}' >&3
      """
    static let manifest = """
      {"name": "curious", "version": "1.0.0", "capabilities": {"jobs": {"handlers": [
        {"name": "curious", "handler": "jobs/curious.sh", "timeout": 60000}]}}}
      """

    @Test(.enabled(if: OtherUserTests.hasNamespaces, "this kernel gives users no namespaces"))
    func handlerCannotBecomeANode() async throws {
      let programs = try TemporaryDirectory()
      let command = try Self.clusterd(in: programs)
      try await LiveCluster.run(clusterd: command, workers: 1, isStarted: false) { cluster in
        let root = cluster.directory.path
        let names = ["n1", "n2", "n3"]
        let made = try Program(
          Products.clusterctl,
          ["cert", "init", root + "/pki"] + names.flatMap { ["--node", "\($0)=127.0.0.1"] },
          log: root + "/cert.log")
        #expect(try await made.exitStatus(within: .seconds(10)) == 0, "\(made.output)")
        if getuid() == 0 { #expect(try Self.shell("chown -R 65534:65534 '\(root)/pki'") == 0) }
        for (node, name) in names.enumerated() {
          // The test itself calls in plain text.
          let flags = ["--tls-directory", "\(root)/pki/\(name)", "--allow-plaintext"]
          try cluster.start(node, founding: node == 0, flags)
        }
        try await cluster.waitForAllVoters()
        let module = root + "/curious"
        try FileManager.default.createDirectory(
          atPath: module + "/jobs", withIntermediateDirectories: true)
        try Self.manifest.write(toFile: module + "/module.json", atomically: true, encoding: .utf8)
        let script = module + "/jobs/curious.sh"
        try Self.handler.write(toFile: script, atomically: true, encoding: .utf8)
        try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: script)
        let applied = try await cluster.ctl("module", "apply", module)
        #expect(applied.status == 0, "\(applied.text)")
        let ran = try await cluster.ctl("execution", "run", "curious", "--wait")
        #expect(ran.status == 0, "\(ran.text)")
        #expect(ran.text.contains("node: clusterd"), "\(ran.text)")
        #expect(ran.text.components(separatedBy: "refused").count - 1 == 8, "\(ran.text)")
        #expect(!ran.text.contains("allowed:"), "\(ran.text)")
        #expect(ran.text.contains("works"), "\(ran.text)")
        // The kernel gives these files to root if it may not write a core dump.
        let process = ran.text.components(separatedBy: "process: ").last?.prefix { $0 != ";" } ?? ""
        let file = try FileManager.default.attributesOfItem(atPath: "/proc/\(process)/environ")
        #expect((file[.ownerAccountID] as? NSNumber)?.uint32Value == 0)
        for node in 0..<3 { #expect(!cluster.log(node).contains("can read this node's key")) }
        try await eventually("scratch directories that are removed", within: .seconds(5)) {
          (0..<3).allSatisfy { Directory.names(cluster.data[$0] + "/worker/scratch").isEmpty }
        }
      }
    }
  }
}
