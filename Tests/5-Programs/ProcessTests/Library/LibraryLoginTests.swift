import Foundation
import GRPC
import NetworkTestKit
import TestKit
import Testing

/// Programs of the Swift library on a new cluster, without a token or a CA certificate of their own.
extension ProcessTests {
  @Suite(.timeLimit(.minutes(3))) struct LibraryLoginTests {
    private let directory: TemporaryDirectory
    private let address: String

    init() async throws {
      directory = try TemporaryDirectory()
      address = try await Ports.free(1)[0].description
    }

    /// All programs have `directory` as their HOME, because their logs are there.
    private func start(
      _ name: String, _ arguments: [String] = [], with variables: [String: String] = [:]
    ) throws -> Program {
      let defaults = ["CARILLON_INSECURE": "false", "CARILLON_ENDPOINTS": "", "CARILLON_TOKEN": ""]
      return try Program(
        "\(Products.directory)/\(name)", arguments, environment: defaults.merging(variables) { $1 },
        log: "\(directory.path)/\(name)-\(UUID()).log")
    }

    private func found() async throws -> Program {
      let data = directory.path + "/data"
      let node = try start(
        "clusterd", ["--listen", address, "--data", data, "--found", "--workers", "0"])
      try await eventually("the node leads") { node.output.contains("leading") }
      return node
    }

    private func failure(with variables: [String: String]) async throws -> String {
      let program = try start("library-example", with: variables)
      let status = try await program.exitStatus(within: .seconds(20))
      #expect(status != nil && status != 0, "\(program.output)")
      return program.output
    }

    @Test func theGuidesProgramUsesTheFoundersLoginExceptInsideAJob() async throws {
      let node = try await found()
      defer { node.kill(SIGKILL) }
      for endpoints in ["", address] {
        let program = try start("library-example", with: ["CARILLON_ENDPOINTS": endpoints])
        #expect(try await program.exitStatus(within: .seconds(20)) == 0, "\(program.output)")
        #expect(program.output.contains("Ticket(number: 7)"))
      }
      #expect(try await failure(with: ["CARILLON_TOKEN": "7"]).contains("no endpoint"))
      let inJob = try await failure(with: ["CARILLON_TOKEN": "7", "CARILLON_ENDPOINTS": address])
      #expect(inJob.contains("access control is on"))
    }

    @Test func aWorkerThatStartsBeforeItsClusterFindsTheLogin() async throws {
      let worker = try start("scripted-worker", with: ["CARILLON_ENDPOINTS": address])
      try await eventually("the worker waits") { !worker.output.isEmpty }
      let node = try await found()
      defer { node.kill(SIGKILL) }
      try await eventually("the worker is listed") {
        try #require(worker.status == nil, "\(worker.output)")
        let list = try start("clusterctl", ["worker", "list", "-o", "name", "--endpoint", address])
        return try await list.exitStatus(within: .seconds(10)) == 0 && !list.output.isEmpty
      }
      #expect(worker.status == nil, "\(worker.output)")
    }

    @Test func aDamagedFileIsNamedButNotQuoted() async throws {
      let folder = directory.path + "/.config/carillon"
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      try Data(#"[{"token": "cl_hunter2"#.utf8).write(to: URL(filePath: folder + "/logins.json"))
      for endpoints in ["", address] {
        let output = try await failure(with: ["CARILLON_ENDPOINTS": endpoints])
        #expect(output.contains("logins.json is damaged") && !output.contains("hunter2"))
      }
    }
  }
}
