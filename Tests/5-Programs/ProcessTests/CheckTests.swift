import Foundation
import GRPC
import Glibc
import NetworkTestKit
import TestKit
import Testing
import Units

/// `clusterd check` says what a start would say, and changes nothing.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct CheckTests {
    let directory: TemporaryDirectory
    var data: String { directory.path + "/d" }

    init() throws { directory = try TemporaryDirectory() }

    private func run(
      _ arguments: [String], as program: [String] = [Products.clusterd]
    ) async throws -> (status: Int32?, text: String) {
      let started = try Program(
        program[0], program.dropFirst() + arguments, log: "\(directory.path)/\(UUID().uuidString)")
      return (try await started.exitStatus(within: .seconds(10)), started.output)
    }

    /// Expects a check and a start to end with the same status and last line.
    private func expectRefusal(
      _ arguments: [String], _ status: Int32, _ words: String,
      as program: [String] = [Products.clusterd]
    ) async throws {
      let check = try await run(["check", "--before-start"] + arguments, as: program)
      let start = try await run(arguments, as: program)
      #expect(check.status == status && start.status == status, "\(check) \(start)")
      #expect(check.text.contains(words), "\(check.text)")
      #expect(check.text.split(separator: "\n").last == start.text.split(separator: "\n").last)
    }

    private func startNode(at address: Address) async throws -> Program {
      let node = try Program(
        Products.clusterd, ["--listen", "\(address)", "--data", data, "--found"],
        log: "\(directory.path)/\(UUID().uuidString)")
      try await eventually("a node that leads") { node.output.contains("loaded time zones") }
      return node
    }

    private func stop(_ node: Program) async throws {
      node.kill(SIGTERM)
      #expect(try await node.exitStatus(within: .seconds(15)) == 0)
    }

    /// Every file's name, size and time of change.
    private func listing() async throws -> String {
      try await run([data, "-printf", "%p %s %C@\\n"], as: ["/usr/bin/find"]).text
    }

    @Test func fileMayHaveCommentsAndNoUnknownKeys() async throws {
      let path = directory.path + "/clusterd.json"
      let text = """
        // The node's "settings"
        {
          "data": "\(directory.path)//d",  // with two slashes
          "workers": "4", "log": { "level": "ERROR" },
          // "gone": true
        }
        """
      try text.write(toFile: path, atomically: true, encoding: .utf8)
      let passed = try await run(["check", "--config", path, "--found", "--listen", "127.0.0.1:0"])
      #expect(passed.status == 0 && passed.text == "n1 can start\n", "\(passed)")
      #expect(!FileManager.default.fileExists(atPath: data))
      try await expectRefusal(["--config", path], 78, "contains no node data")
      try await expectRefusal(
        ["--config", path, "--tls-directory", path + "s"], 78, "cannot be read")
      try text.replacing("// \"gone", with: "\"retired").write(
        toFile: path, atomically: true, encoding: .utf8)
      try await expectRefusal(
        ["--config", path], 78,
        "line 5: unknown setting 'retired'; remove it or comment it out with //")
      #expect(try await run(["check", "--keys"]).text.contains("CARILLON_LOG_FORMAT"))
    }

    @Test func worksBesideARunningNodeAndRefusesNewerData() async throws {
      let ports = try await Ports.free(2)
      let node = try await startNode(at: ports[0])
      let same = ["--listen", "\(ports[0])", "--data", data]
      #expect(try await run(["check"] + same).status == 0)
      // Only bound, never connected to: the address is reserved for documentation.
      let mistyped = try await run(["check", "--metrics", "192.0.2.1:7690"] + same)
      #expect(
        mistyped.status == 69 && mistyped.text.contains("not belong to this host"), "\(mistyped)")
      let twice = try await run(["check", "--metrics", "\(ports[0])"] + same)
      #expect(twice.status == 69 && twice.text.contains("its own port"), "\(twice)")
      try await expectRefusal(same, 75, "process \(node.pid) is using")
      let other = ["--listen", "\(ports[0])", "--data", data + "2", "--found"]
      let warned = try await run(["check"] + other)
      #expect(warned.status == 0 && warned.text.contains("warning: cannot listen"), "\(warned)")
      try await expectRefusal(other, 69, "the port is already in use")
      try await stop(node)
      let before = try await listing()
      #expect(try await run(["check", "--before-start"] + same).status == 0)
      #expect(try await listing() == before)
      // The identity as a release with the next format would write it.
      var identity = Bytes(try Data(contentsOf: URL(filePath: data + "/identity")).prefix(48))
      identity[8] += 1
      identity.append(littleEndian: CRC32C(identity).value)
      try Data(identity + [0, 0, 0, 0]).write(to: URL(filePath: data + "/identity"))
      try await expectRefusal(same, 65, "use the release that wrote this directory")
    }

    @Test func nodeWithWorkersEndsWithItsStatus() async throws {
      let ports = try await Ports.free(2)
      let node = try await startNode(at: ports[0])
      let second = try await run([
        "--listen", "\(ports[1])", "--data", data + "2", "--workers", "1", "--found", "--join",
        "\(ports[0])",
      ])
      #expect(second.status == 78, "\(second)")
      try await stop(node)
    }

    @Test(.enabled(if: getuid() == 0, "only root can give files away"))
    func saysWhoOwnsTheData() async throws {
      let address = try #require(try await Ports.free(1).first)
      let copy = directory.path + "/clusterd"
      try FileManager.default.copyItem(atPath: Products.clusterd, toPath: copy)
      try FileManager.default.setAttributes(
        [.posixPermissions: 0o755], ofItemAtPath: directory.path)
      let (nobody, flags) = (
        OtherUserTests.switching + [copy], ["--listen", "\(address)", "--data", data]
      )
      try await stop(try await startNode(at: address))
      try await expectRefusal(
        flags, 74, "\(data) belongs to root, but this node runs as nobody", as: nobody)
      _ = try await run(["-R", "nobody:", data], as: ["/bin/chown"])
      #expect(try await run(["check"] + flags, as: nobody).text == "n1 can start\n")
      // Root may start there, and is told what that does.
      let spoiler = try Program(Products.clusterd, flags, log: directory.path + "/root.log")
      try await eventually("a node that listens") { spoiler.output.contains("listening") }
      #expect(spoiler.output.contains("run 'chown -R nobody: \(data)'"))
      try await stop(spoiler)
      // What root has made so far is readable, unlike a new file of the log.
      let warned = try await run(["check"] + flags, as: nobody)
      #expect(warned.status == 0 && warned.text.contains("belongs to root"), "\(warned)")
      _ = try await run(["-R", "root:", data + "/log"], as: ["/bin/chown"])
      try await expectRefusal(flags, 74, "run 'chown -R nobody: \(data)' as root", as: nobody)
    }
  }
}
