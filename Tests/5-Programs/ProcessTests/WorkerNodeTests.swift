import Certificates
import Foundation
import GRPC
import Glibc
import Messages
import NetworkTestKit
import TestKit
import Testing
import Units

/// The node whose worker runs a handler dies. The attempt is lost, and the worker of another node
/// runs the job again.
extension ProcessTests {
  @Suite struct WorkerNodeTests {
    static let manifest = """
      {"name": "slow", "version": "1.0.0", "capabilities": {"jobs": {"handlers": [
        {"name": "slow", "handler": "jobs/slow.sh", "timeout": 60000, "retries": 2}]}}}
      """
    /// Writes a line when it begins and when it ends to the file that its payload names. No attempt
    /// ends before the second one has begun. That one takes long enough for a surviving first one to end.
    static let handler = """
      #!/bin/sh
      file=$(cat "$CARILLON_PAYLOAD" | tr -d '"')
      echo "begin $CARILLON_ATTEMPT $CARILLON_TOKEN" >> "$file"
      while [ -e "$file" ] && ! grep -q '^begin 2 ' "$file"; do sleep 0.1; done
      [ "$CARILLON_ATTEMPT" = 1 ] || sleep 0.5
      echo "end $CARILLON_ATTEMPT $CARILLON_TOKEN" >> "$file"
      """

    private func makeModule(
      _ folder: String, _ name: String, _ manifest: String, _ handler: String
    ) throws {
      try FileManager.default.createDirectory(
        atPath: folder + "/jobs", withIntermediateDirectories: true)
      try manifest.write(toFile: folder + "/module.json", atomically: true, encoding: .utf8)
      try handler.write(toFile: folder + "/jobs/\(name).sh", atomically: true, encoding: .utf8)
    }

    private func push(
      _ cluster: LiveCluster, name: String = "slow", manifest: String = Self.manifest,
      handler: String = Self.handler
    ) async throws {
      let folder = cluster.directory.path + "/" + name
      try makeModule(folder, name, manifest, handler)
      let endpoints = cluster.addresses.map(\.description).joined(separator: ",")
      let program = try Program(
        Products.clusterctl, ["module", "apply", folder, "--endpoint", endpoints],
        log: cluster.directory.path + "/apply.log")
      #expect(try await program.exitStatus(within: .seconds(10)) == 0, "\(program.output)")
    }

    @Test func keepsEveryLineOfEveryAttempt() async throws {
      let manifest = """
        {"name": "chatty", "version": "1.0.0", "capabilities": {"jobs": {"handlers": [
          {"name": "chatty", "handler": "jobs/chatty.sh", "timeout": 60000, "retries": 1}]}}}
        """
      // The lines are spread over some time, so that they arrive in several chunks. The first
      // attempt fails.
      let handler = """
        #!/bin/sh
        for i in 1 2 3; do echo "$CARILLON_ATTEMPT slow $i"; sleep 0.3; done
        i=0
        while [ $i -lt 3000 ]; do i=$((i + 1)); echo "$CARILLON_ATTEMPT fast $i"; done
        [ "$CARILLON_ATTEMPT" = 2 ]
        """
      let wanted = (1...2).flatMap { attempt in
        (1...3).map { "\(attempt) slow \($0)" } + (1...3_000).map { "\(attempt) fast \($0)" }
      }
      try await LiveCluster.run(workers: 1) { cluster in
        try await push(cluster, name: "chatty", manifest: manifest, handler: handler)
        let endpoints = cluster.addresses.map(\.description).joined(separator: ",")
        func lines(_ command: [String]) async throws -> [String] {
          let program = try Program(
            Products.clusterctl, command + ["--endpoint", endpoints],
            log: cluster.directory.path + "/\(command.joined(separator: "-")).log")
          #expect(
            try await program.exitStatus(within: .seconds(40)) == 0, "\(program.output.suffix(400))"
          )
          return program.output.split(separator: "\n").compactMap { line in
            let words = line.split(separator: " ").suffix(3)
            let isOurs =
              words.count == 3
              && words.dropFirst().first.map { $0 == "slow" || $0 == "fast" } ?? false
            return isOurs ? words.joined(separator: " ") : nil
          }
        }
        let followed = try await lines(["execution", "run", "chatty", "--wait"])
        #expect(followed.count == wanted.count)
        #expect(followed == wanted)
        for attempt in 1...2 {
          let kept = try await lines(
            ["execution", "logs", "chatty", "--attempt", "\(attempt)"])
          #expect(kept == wanted.filter { $0.hasPrefix("\(attempt) ") }, "attempt \(attempt)")
        }
      }
    }

    /// The node accepts nothing but TLS, so its own worker and an external one must speak it.
    @Test func workersRunJobsOverTLS() async throws {
      let directory = try TemporaryDirectory()
      let folder = directory.path
      let pki = CertificateDirectory(path: folder + "/pki")
      let now = Instant(seconds: Int64(Date().timeIntervalSince1970))
      _ = try pki.create(
        nodes: [.init(name: "n1", hosts: ["127.0.0.1"])], clients: ["tickets"], days: nil, at: now)
      let address = try #require(try await Ports.free(1).first)
      let trust = ["--endpoint", "\(address)", "--tls-authority", folder + "/pki/authority.pem"]
      func startNode(workers: Int) throws -> Program {
        // A stop that waits for a connection to end would take a minute.
        try Program(
          Products.clusterd,
          [
            "--name", "n1", "--listen", "\(address)", "--data", folder + "/n1", "--found",
            "--workers", "\(workers)", "--tls-directory", folder + "/pki/n1",
          ], environment: ["CARILLON_DRAIN_SECONDS": "60"], log: folder + "/n1.log")
      }
      func ctl(_ arguments: String...) async throws -> String {
        let log = folder + "/ctl-\(UUID().uuidString.prefix(8))"
        let program = try Program(Products.clusterctl, arguments + trust, log: log)
        let status = try await program.exitStatus(within: .seconds(20))
        #expect(status == 0, "\(arguments): \(program.output)")
        return program.output
      }
      func stop(_ program: Program) async throws {
        program.kill(SIGTERM)
        #expect(try await program.exitStatus(within: .seconds(5)) == 0, "\(program.output)")
      }

      var node = try startNode(workers: 0)
      _ = try await ctl("member", "list", "--wait-voters", "1", "--timeout", "60s")
      let manifest = """
        {"name": "greet", "version": "1.0.0", "capabilities": {"jobs": {"handlers": [
          {"name": "greet", "handler": "jobs/greet.sh", "timeout": 60000}]}}}
        """
      try makeModule(folder + "/greet", "greet", manifest, "#!/bin/sh\necho hello\n")
      _ = try await ctl("module", "apply", folder + "/greet")
      let own = folder + "/pki/tickets"
      let worker = try Program(
        Products.clusterd,
        ["worker", "--name", "tickets", "--data", folder + "/w"] + trust + [
          "--tls-certificate", own + "/certificate.pem", "--tls-key", own + "/key.pem",
        ], log: folder + "/w.log")
      #expect(try await ctl("execution", "run", "greet", "--wait").contains("hello"))
      _ = try pki.renew(["tickets"], days: nil, at: now)
      try await eventually("the renewed certificate in use", within: .seconds(15)) {
        worker.output.contains("reloaded the certificate files")
      }
      #expect(try await ctl("execution", "run", "greet", "--wait").contains("hello"))
      try await stop(worker)
      try await stop(node)

      node = try startNode(workers: 1)
      _ = try await ctl("member", "list", "--wait-voters", "1", "--timeout", "60s")
      #expect(try await ctl("execution", "run", "greet", "--wait").contains("hello"))
      try await stop(node)
    }

    @Test func runsTheJobElsewhereIfItsNodeIsKilled() async throws {
      try await LiveCluster.run(workers: 1) { cluster in
        let before: Settings = try await cluster.read(
          Methods.SettingsService.getSettings, GetSettingsRequest())
        var wanted = before
        wanted.sessionTtl = .seconds(3)
        wanted.killGrace = .seconds(1)
        let _: Settings = try await cluster.write(
          Methods.SettingsService.updateSettings, UpdateSettingsRequest(settings: wanted))
        try await push(cluster)
        let file = cluster.directory.path + "/ran"
        var request = EnqueueRequest()
        request.job = "slow"
        request.payload = Bytes("\"\(file)\"".utf8)
        let enqueued: EnqueueResponse = try await cluster.write(
          Methods.ExecutionService.enqueue, request)
        let get = GetExecutionRequest(execution: enqueued.execution)
        var execution = Execution()
        func lines() -> [String] {
          let text = (try? String(contentsOfFile: file, encoding: .utf8)) ?? ""
          return text.split(separator: "\n").map(String.init)
        }
        try await eventually("a handler that runs", within: .seconds(10)) { lines().count == 1 }
        execution = try await cluster.read(Methods.ExecutionService.getExecution, get)
        #expect(execution.state == .running)
        let name = try #require(execution.attempts.last?.worker)
        let node = try #require(["n1", "n2", "n3"].firstIndex(of: name), "worker '\(name)'")
        cluster.kill(node)
        try await eventually("the execution's end", within: .seconds(40)) {
          execution = try await cluster.read(Methods.ExecutionService.getExecution, get)
          return execution.state != .running && execution.state != .pending
            && execution.state != .delayed
        }
        #expect(execution.state == .completed)
        #expect(execution.attempts.map(\.outcome) == [.lost, .completed])
        #expect(execution.attempts.last?.worker != name)
        // The handler died with its node, so only the second attempt reached its end.
        #expect(lines().count { $0.hasPrefix("end ") } == 1, "\(lines())")
        #expect(lines().last?.hasPrefix("end 2 ") == true, "\(lines())")
        try cluster.start(node)
        try await cluster.waitForAllVoters()
      }
    }
  }
}
