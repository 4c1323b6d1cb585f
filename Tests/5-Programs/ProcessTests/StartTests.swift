import Certificates
import Foundation
import GRPC
import Glibc
import NIOCore
import NIOPosix
import NetworkTestKit
import TestKit
import Testing
import Units

/// A node that cannot start says why in one sentence and exits with the matching status.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct StartTests {
    /// Runs a start that must fail within ten seconds. Returns the exit status and the last line of
    /// output.
    private func refused(
      _ arguments: [String], environment: [String: String] = [:]
    ) async throws -> (Int32?, String) {
      let directory = try TemporaryDirectory()
      let program = try Program(
        Products.clusterd, arguments, environment: environment, log: directory.path + "/log")
      let status = try await program.exitStatus(within: .seconds(10))
      let lines = program.output.split(separator: "\n")
      return (status, lines.last.map(String.init) ?? "")
    }

    @Test func errorNamesTheLineOfAMisspeltSetting() async throws {
      let directory = try TemporaryDirectory()
      let path = directory.path + "/clusterd.json"
      try "{\n  \"worker\": 4\n}\n".write(toFile: path, atomically: true, encoding: .utf8)
      let (status, message) = try await refused(["--config", path, "--data", directory.path + "/d"])
      #expect(status == 78)
      #expect(
        message
          == "clusterd: \(path), line 2: unknown setting 'worker'; did you mean 'workers'? Otherwise, "
          + "remove it or comment it out with //. 'clusterd check --keys' lists the settings of release "
          + Release.version)
    }

    @Test(
      arguments: [
        (#"{"workers": true}"#, "workers: expected an integer (set in FILE, line 1)"),
        (
          #"{"workers": four}"#,
          "FILE, line 1: invalid value 'four': strings must be in double quotes"
        ),
        ("{\n\"name\": \"M\u{FFFF}nchen\"}", "FILE, line 2: the byte 0xfc is not UTF-8"),
        (
          #"{"drain": {"seconds": "2h"}}"#, "drain.seconds: 7200s is out of range: use 0ms to 3600s"
        ),
        (#"{"log": {"level": "loud"}}"#, "log.level: invalid value 'loud': use one of"),
        (#"{"pacing": "sometimes"}"#, "pacing: "),
        (#"{"electionTimeout": 2}"#, "electionTimeout: 2ms is out of range: use 200ms to 5s"),
      ] as [(String, String)])
    func errorNamesThePlaceOfAnInvalidSetting(_ text: String, _ expected: String) async throws {
      let directory = try TemporaryDirectory()
      let path = directory.path + "/clusterd.json"
      // U+FFFF stands for the byte 0xFC, an ü in a legacy code page.
      let bytes = text.unicodeScalars.flatMap { $0 == "\u{FFFF}" ? [0xFC] : Array("\($0)".utf8) }
      try Data(bytes).write(to: URL(filePath: path))
      let (status, message) = try await refused(["--config", path, "--data", directory.path + "/d"])
      #expect(status == 78)
      #expect(
        message.hasPrefix("clusterd: " + expected.replacingOccurrences(of: "FILE", with: path)),
        "\(message)")
    }

    /// The exit statuses in `docs/reference/configuration.md`.
    @Test(
      arguments: [
        (["--listen", "nowhere"], 78), (["--workers", "5000"], 78), (["--log-level", "loud"], 78),
        (["--workers", "many"], 64), (["--workers"], 64), (["--worker", "4"], 64),
        (["worker", "--slots", "5000"], 64),
      ] as [([String], Int32)])
    func exitStatusTellsAnInvalidSettingFromAnInvalidFlag(
      _ arguments: [String], _ expected: Int32
    ) async throws {
      let directory = try TemporaryDirectory()
      let (status, message) = try await refused(arguments + ["--data", directory.path + "/d"])
      #expect(status == expected, "\(message)")
    }

    @Test func errorNamesTheVariableThatWasUsed() async throws {
      let directory = try TemporaryDirectory()
      let path = directory.path + "/clusterd.json"
      // UTF-16 with a byte order mark, as PowerShell saves it. A null counts as no setting.
      let text = "\u{FEFF}{\r\n  \"workers\": 4, \"name\": null\r\n}"
      let utf16 = text.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
      try Data(utf16).write(to: URL(filePath: path))
      let program = try Program(
        Products.clusterd, ["--config", path, "--data", directory.path + "/d"],
        environment: ["CARILLON_WORKERS": "vier"], log: directory.path + "/log")
      #expect(try await program.exitStatus(within: .seconds(10)) == 78)
      #expect(
        program.output.hasSuffix(
          "clusterd: workers: expected an integer (set by CARILLON_WORKERS)\n"))
    }

    @Test func errorNamesAPortInUse() async throws {
      let channel = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
        .bind(host: "127.0.0.1", port: 0).get()
      let port = try #require(channel.localAddress?.port)
      let directory = try TemporaryDirectory()
      let (status, message) = try await refused([
        "--listen", "127.0.0.1:\(port)", "--data", directory.path + "/d", "--found",
      ])
      try await channel.close()
      #expect(status == 69)
      #expect(
        message == "clusterd: cannot listen on 127.0.0.1:\(port): the port is already in use; "
          + "free the address, or choose another one with --listen")
    }

    @Test func errorNamesTheProcessThatUsesADirectory() async throws {
      let directory = try TemporaryDirectory()
      let ports = try await Ports.free(2)
      let data = directory.path + "/d"
      let holder = try Program(
        Products.clusterd, ["--listen", "\(ports[0])", "--data", data, "--found"],
        log: directory.path + "/log")
      try await eventually("a node that listens", within: .seconds(10)) {
        holder.output.contains("listening")
      }
      let (status, message) = try await refused([
        "--listen", "\(ports[1])", "--data", data, "--found",
      ])
      #expect(status == 75)
      #expect(message.contains("process \(holder.pid)") && message.contains(data), "\(message)")
      holder.kill(SIGTERM)
      #expect(try await holder.exitStatus(within: .seconds(15)) == 0)
    }

    @Test func publicAddressNeedsAllowPlaintext() async throws {
      let directory = try TemporaryDirectory()
      let (status, message) = try await refused([
        "--listen", "0.0.0.0:7600", "--data", directory.path + "/d", "--found",
      ])
      #expect(status == 78)
      #expect(
        message
          == "clusterd: 0.0.0.0:7600 is not a loopback address, and this node has no certificates: "
          + "enable TLS with --tls-directory, listen on 127.0.0.1, or use --allow-plaintext on a "
          + "trusted private network")
    }

    // MARK: Certificates

    /// Makes `pki` with the nodes n1 and n2 and the client alice, `other` with another authority,
    /// `old` with certificates that have ended, and `early` with some that are not valid yet.
    private func makeCertificates(in folder: String) throws {
      let now = Instant(seconds: Int64(Date().timeIntervalSince1970))
      func make(_ name: String, _ nodes: [String], at time: Instant) throws {
        _ = try CertificateDirectory(path: "\(folder)/\(name)").create(
          nodes: nodes.map { .init(name: $0, hosts: ["127.0.0.1"]) }, clients: ["alice"], days: 30,
          at: time)
      }
      try make("pki", ["n1", "n2"], at: now)
      try make("other", ["n1"], at: now)
      try make("old", ["n1"], at: now - .hours(40 * 24))
      try make("early", [], at: now)
      try make("early", ["n1"], at: now + .hours(48))
    }

    @Test func errorSaysWhyCertificatesCannotBeUsed() async throws {
      let directory = try TemporaryDirectory()
      let folder = directory.path
      try makeCertificates(in: folder)
      try "{}".write(toFile: folder + "/text", atomically: true, encoding: .utf8)
      let own = ["--tls-directory", "\(folder)/pki/n1"]
      func check(_ arguments: [String], data: String = "", _ expected: String) async throws {
        let (status, message) = try await refused(
          ["--listen", "127.0.0.1:0", "--found", "--data", data.isEmpty ? folder + "/d" : data]
            + arguments)
        #expect(status == 78, "\(arguments): \(message)")
        #expect(message.contains(expected), "\(arguments): \(message)")
      }
      try await check(
        own + ["--tls-authority", "\(folder)/other/authority.pem"],
        "which is not in \(folder)/other/authority.pem")
      try await check(
        ["--tls-directory", "\(folder)/pki/n2"],
        "/pki/n2/certificate.pem belongs to node 'n2', but this node is 'n1'")
      try await check(
        ["--tls-directory", "\(folder)/pki/alice"],
        "/pki/alice/certificate.pem is a client certificate, not a node certificate")
      try await check(
        ["--tls-directory", "\(folder)/old/n1"], "/old/n1/certificate.pem expired on ")
      try await check(
        ["--tls-directory", "\(folder)/early/n1"], "/early/n1/certificate.pem is not valid until ")
      try await check(
        own + ["--tls-key", "\(folder)/pki/n2/key.pem"],
        "/pki/n2/key.pem does not match the certificate \(folder)/pki/n1/certificate.pem")
      try await check(
        own + ["--tls-certificate", "\(folder)/text"],
        "/text contains no certificate in PEM format")
      try await check(
        ["--tls-directory", "\(folder)/pki/n9"], "/pki/n9/authority.pem cannot be read")
      try await check(
        ["--tls-directory", "\(folder)/text"],
        "tls.directory: \(folder)/text is a file: specify the directory that contains "
          + "certificate.pem, key.pem and authority.pem (set by --tls-directory)")
      try await check(
        ["--tls-directory", ""], "tls.directory: the path is empty (set by --tls-directory)")
      try await check(
        ["--tls-certificate", "\(folder)/pki/n1/certificate.pem"],
        "tls.certificate: tls.key and tls.authority must also be set; alternatively, "
          + "tls.directory sets all three files (set by --tls-certificate)")
      try await check(
        own + ["--tls-minimum", "1.1"],
        "tls.minimum: invalid TLS version '1.1': use one of 1.2, 1.3 (set by --tls-minimum)")
      try await check(
        ["--tls-minimum", "1.2"], "tls.minimum: this setting has no effect without certificates")
      try await check(
        own, data: "\(folder)/pki/n1/d",
        "/pki/n1 also contains \(folder)/pki/n1/d: move the key to a directory of its own")
      #expect(!FileManager.default.fileExists(atPath: folder + "/pki/n1/d"))
    }

    @Test func aDirectoryOfCertificatesOverridesVariablesOfClients() async throws {
      let directory = try TemporaryDirectory()
      let folder = directory.path
      try makeCertificates(in: folder)
      let client = [
        "CARILLON_TLS_AUTHORITY": "\(folder)/other/authority.pem",
        "CARILLON_TLS_CERTIFICATE": "\(folder)/other/alice/certificate.pem",
        "CARILLON_TLS_KEY": "\(folder)/other/alice/key.pem",
      ]
      // The certificate of n2 is refused, which shows that it was read.
      let wrongName = "/pki/n2/certificate.pem belongs to node 'n2'"
      let arguments = ["--found", "--data", folder + "/d", "--listen"]
      let flag = try await refused(
        arguments + ["127.0.0.1:0", "--tls-directory", "\(folder)/pki/n2"], environment: client)
      #expect(flag.0 == 78 && flag.1.contains(wrongName), "\(flag.1)")

      let file = folder + "/clusterd.json"
      try #"{"tls": {"directory": "\#(folder)/pki/n2", "minimum": 1.3}}"#.write(
        toFile: file, atomically: true, encoding: .utf8)
      let cleared = try await refused(
        arguments + ["127.0.0.1:0", "--config", file], environment: client.mapValues { _ in "" })
      #expect(cleared.0 == 78 && cleared.1.contains(wrongName), "\(cleared.1)")

      // Clients have the authority alone, which turns TLS on for no node.
      let authority = client.filter { $0.key == "CARILLON_TLS_AUTHORITY" }
      let plain = try await refused(arguments + ["0.0.0.0:7600"], environment: authority)
      #expect(plain.0 == 78 && plain.1.contains("this node has no certificates"), "\(plain.1)")
    }

    @Test func developmentNodeUsesCertificates() async throws {
      let directory = try TemporaryDirectory()
      let folder = directory.path
      try makeCertificates(in: folder)
      let address = try #require(try await Ports.free(1).first)
      let node = try Program(
        Products.clusterd,
        [
          "dev", "--listen", "\(address)", "--data", folder + "/d", "--tls-directory",
          folder + "/pki/n1",
        ], log: folder + "/log")
      try await eventually("a node that listens", within: .seconds(10)) {
        node.output.contains("transport=tls")
      }
      func jobs(_ authority: [String]) async throws -> (Int32?, String) {
        let program = try Program(
          Products.clusterctl,
          ["job", "list", "--endpoint", "\(address)", "--timeout", "5s"] + authority,
          log: folder + "/jobs\(authority.count)")
        return (try await program.exitStatus(within: .seconds(10)), program.output)
      }
      try await eventually("an answer over TLS") {
        try await jobs(["--tls-authority", folder + "/pki/authority.pem"]).0 == 0
      }
      let plain = try await jobs([])
      #expect(plain.0 != 0 && plain.1.contains("only accepts TLS connections"), "\(plain.1)")
      node.kill(SIGTERM)
      #expect(try await node.exitStatus(within: .seconds(15)) == 0)
    }

    @Test func refusesToStartWithoutADataDirectory() async throws {
      let (status, message) = try await refused(["--listen", "127.0.0.1:0"])
      #expect(status == 64)
      #expect(
        message
          == "clusterd: no data directory specified: use --data, CARILLON_DATA, or 'data' in the "
          + "configuration file")
    }

    @Test func emptyDirectoryNeedsFoundOrJoin() async throws {
      let directory = try TemporaryDirectory()
      let (status, message) = try await refused([
        "--listen", "127.0.0.1:0", "--data", directory.path + "/d",
      ])
      #expect(status == 78)
      #expect(message.contains("--found") && message.contains("--join"), "\(message)")
    }

    @Test func refusesADamagedIdentity() async throws {
      let directory = try TemporaryDirectory()
      let data = directory.path + "/d"
      try FileManager.default.createDirectory(atPath: data, withIntermediateDirectories: true)
      try "not an identity".write(
        toFile: data + "/identity", atomically: true, encoding: .utf8)
      let (status, message) = try await refused([
        "--listen", "127.0.0.1:0", "--data", data, "--found",
      ])
      #expect(status == 65)
      #expect(message.contains(data), "\(message)")
    }
  }
}
