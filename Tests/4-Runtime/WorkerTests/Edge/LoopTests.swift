import Foundation
import GRPC
import Messages
import TestKit
import Testing
import Units

@testable import Worker

/// The whole worker over a real stream: sockets, supervisor, handlers, files.
@Suite struct LoopTests {
  static let example = Repository.path("cluster/examples/datacenter")

  /// A script that prints a line, and then waits for `openGate`.
  private static let gate = #"echo up; read -r go; until [ -e "$go" ]; do sleep 0.02; done"#

  private func leaseGated(_ cluster: FakeCluster) async throws -> UInt64 {
    try await cluster.lease("gated") { $0.payload = Bytes("\(cluster.directory)/go".utf8) }
  }

  private func openGate(_ cluster: FakeCluster) throws {
    try Data().write(to: URL(fileURLWithPath: cluster.directory + "/go"))
  }

  /// A ustar archive of a directory, as any tar makes it.
  static func tar(_ directory: String) throws -> Bytes {
    let process = Foundation.Process()
    process.executableURL = URL(fileURLWithPath: "/bin/tar")
    process.arguments = ["--format=ustar", "-cf", "-", "-C", directory, "."]
    let pipe = Pipe()
    process.standardOutput = pipe
    try process.run()
    let bytes = Bytes(pipe.fileHandleForReading.readDataToEndOfFile())
    process.waitUntilExit()
    return bytes
  }

  @Test func runsTheExampleModule() async throws {
    let bundle = try LoopTests.tar(LoopTests.example)
    let hash = ContentHash(of: bundle).description
    try await FakeCluster.run { cluster in
      try await cluster.on { $0.bundles[hash] = bundle }
      let first = try await cluster.lease("sync-inventory") {
        $0.bundle = hash
        $0.module = "datacenter"
        $0.handlerPath = "jobs/sync-inventory.py"
      }
      let sync = try await cluster.completion(first)
      #expect(String(decoding: sync.result, as: UTF8.self) == "{\"machines\":412,\"new\":9}")
      #expect(sync.events.filter { $0.name == "vm.created" }.count == 9)
      #expect(sync.events.last?.name == "inventory.synced")
      #expect((sync.report?.duration ?? .zero) > .zero)
      let lines = try await cluster.on { $0.lines.map(\.text) }
      #expect(
        lines == [
          "reading 412 machines from inventory.csv", "9 new, 2 changed, 2 gone, 401 unchanged",
        ])
      let progress = try await cluster.on { $0.progress.map(\.percent) }
      // Only the newest progress is sent while an earlier report is not answered.
      #expect(!progress.isEmpty)

      let created = try #require(sync.events.first)
      let second = try await cluster.lease("on-vm-created") {
        $0.bundle = hash
        $0.handlerPath = "events/on-vm-created.sh"
        $0.payload =
          Bytes("{\"event\":\"vm.created\",\"key\":\"\(created.key)\",\"payload\":".utf8)
          + created.payload + Bytes("}".utf8)
      }
      let written = try await cluster.completion(second)
      #expect(written.events.map(\.name) == ["cmdb.updated"])
      #expect(String(decoding: written.result, as: UTF8.self).contains("405"))
      // The bundle is fetched once and kept read-only.
      #expect(try await cluster.on { $0.downloads } == 1)
      let kept = "\(cluster.directory)/worker/bundles/\(hash)/jobs/sync-inventory.py"
      let mode = try FileManager.default.attributesOfItem(atPath: kept)[.posixPermissions]
      #expect(mode as? Int == 0o555)
    }
  }

  /// A power cut can leave a file whose name was written, but not its bytes. Or somebody wrote into
  /// the file.
  @Test(arguments: [true, false])
  func fetchesADamagedBundleAgain(_ restarts: Bool) async throws {
    let bundle = try LoopTests.tar(LoopTests.example)
    let hash = ContentHash(of: bundle).description
    try await FakeCluster.run { cluster in
      try await cluster.on { $0.bundles[hash] = bundle }
      @Sendable func run() async throws -> String {
        let token = try await cluster.lease("sync-inventory") {
          $0.bundle = hash
          $0.handlerPath = "jobs/sync-inventory.py"
        }
        return String(decoding: try await cluster.completion(token).result, as: UTF8.self)
      }
      let first = try await run()
      #expect(first.contains("412"))
      let kept = "\(cluster.directory)/worker/bundles/\(hash)/jobs/sync-inventory.py"
      try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: kept)
      try Data().write(to: URL(fileURLWithPath: kept))
      if restarts { try await cluster.restartWorker() }
      #expect(try await run() == first)
      #expect(try await run() == first)
      #expect(try await cluster.on { $0.downloads } == 2)
    }
  }

  /// The worker cannot create its scratch directory, and takes no work until it can.
  @Test func takesNoWorkWithoutAScratchDirectory() async throws {
    try await FakeCluster.run(
      ["quick": "true"],
      prepare: { directory in
        try FileManager.default.createDirectory(
          atPath: directory + "/worker", withIntermediateDirectories: true)
        try Data().write(to: URL(fileURLWithPath: directory + "/worker/scratch"))
      }
    ) { cluster in
      let token = try await cluster.lease("quick")
      try await Task.sleep(for: .milliseconds(300))
      #expect(try await cluster.on { $0.hellos.isEmpty })
      try FileManager.default.removeItem(atPath: cluster.directory + "/worker/scratch")
      _ = try await cluster.completion(token)
    }
  }

  @Test func handlerSurvivesALostConnection() async throws {
    let script = Self.gate + "; echo '{\"ok\":true}' >&3"
    try await FakeCluster.run(["gated": script]) { cluster in
      let token = try await leaseGated(cluster)
      _ = try await cluster.await { $0.lines.isEmpty ? nil : true }
      try await cluster.on {
        $0.hellos = []
        $0.call?.fail(Status(.unavailable, "the node goes down"))
      }
      let hello = try await cluster.await { $0.hellos.first }
      try openGate(cluster)
      let completion = try await cluster.completion(token)
      #expect(String(decoding: completion.result, as: UTF8.self) == "{\"ok\":true}")
      #expect(hello.session == "S1")
      #expect(hello.held.map(\.token) == [token])
      #expect(hello.lastGrant == token)
    }
  }

  @Test func sendsAllOutputOfAHandler() async throws {
    let chatty = "seq 40000; echo 'TOTAL: 3 rejected'"
    let python = "exec python3 -c \"import time; print('copying volume 7'); time.sleep(600)\""
    try await FakeCluster.run(["chatty": chatty, "python": python]) { cluster in
      let first = try await cluster.lease("chatty")
      let end = try await cluster.completion(first)
      let lines = try await cluster.on { $0.lines.map(\.text) }
      #expect(lines == (1...40_000).map(String.init) + ["TOTAL: 3 rejected"])
      #expect(end.report?.logBytes == 228_912)
      #expect(end.report?.logDroppedBytes == 0)
      // By default Python would buffer the line until it exits.
      _ = try await cluster.lease("python")
      _ = try await cluster.await { $0.lines.last?.text == "copying volume 7" ? true : nil }
    }
  }

  @Test func beatsRenewTheLease() async throws {
    try await FakeCluster.run(["gated": Self.gate], ttl: .seconds(4)) { cluster in
      let token = try await leaseGated(cluster)
      // The fourth beat comes after the first lease has run out.
      _ = try await cluster.await { $0.beats >= 4 ? true : nil }
      try openGate(cluster)
      _ = try await cluster.completion(token)
    }
  }

  @Test func killsAHandlerWhoseLeaseIsVoid() async throws {
    let script = "trap '' TERM; echo $$; while :; do sleep 0.05; done"
    try await FakeCluster.run(["stubborn": script]) { cluster in
      let token = try await cluster.lease("stubborn")
      let pid = try await cluster.await { $0.lines.first.flatMap { Int32($0.text) } }
      try await cluster.on {
        $0.send(.cancel(WorkResponse.Cancel(execution: "E1", token: token, void: true)))
      }
      _ = try await cluster.await { _ in kill(pid, 0) == 0 ? nil : true }
      #expect(try await cluster.on { $0.failed.isEmpty && $0.completed.isEmpty })
    }
  }

  @Test func reportsACancellation() async throws {
    try await FakeCluster.run(["waits": "echo up; exec sleep 600"]) { cluster in
      let token = try await cluster.lease("waits")
      _ = try await cluster.await { $0.lines.isEmpty ? nil : true }
      try await cluster.on {
        $0.send(
          .cancel(
            WorkResponse.Cancel(execution: "E1", token: token, reason: "by ada", grace: .seconds(5))
          ))
      }
      let failure = try await cluster.failure(token)
      #expect(failure.outcome == .cancelled)
      #expect(failure.error == "by ada")
    }
  }

  @Test func reportsWhyAHandlerCannotStart() async throws {
    try await FakeCluster.run { cluster in
      let missing = try await cluster.failure(try await cluster.lease("no-such"))
      #expect(missing.error.contains("handler file 'no-such' not found"))
      let outside = try await cluster.failure(try await cluster.lease("../../../bin/sh"))
      #expect(outside.error.contains("use a relative path within the module"))
      let bytes = Bytes("not a tar".utf8)
      let hash = ContentHash(of: bytes).description
      try await cluster.on { $0.bundles[hash] = bytes }
      let damaged = try await cluster.failure(try await cluster.lease("x") { $0.bundle = hash })
      #expect(damaged.reason == "BUNDLE_CORRUPT")
      let other = ContentHash(of: [1]).description
      try await cluster.on { $0.bundles[other] = bytes }
      let swapped = try await cluster.failure(try await cluster.lease("x") { $0.bundle = other })
      #expect(swapped.error.contains(hash))
    }
  }

  @Test func handlerGetsPayloadConfigAndEnvironment() async throws {
    let script = """
      test "$(cat)" = payload && test "$(cat $CARILLON_PAYLOAD)" = payload || exit 3
      test "$(cat $CARILLON_CONFIG)" = '{"a":1}' || exit 4
      test "$HOME" = "$PWD" && touch here || exit 5
      echo "$CARILLON_EXECUTION $CARILLON_ATTEMPT $CARILLON_TOKEN $CARILLON_JOB $CARILLON_SCHEDULE"
      echo "$CARILLON_DUE $CARILLON_RESULT_FD $CARILLON_EVENTS_FD $PWD"
      """
    try await FakeCluster.run(["told": script]) { cluster in
      let token = try await cluster.lease("told") {
        $0.payload = Bytes("payload".utf8)
        $0.config = Bytes("{\"a\":1}".utf8)
        $0.job = "j"
        $0.due = DueTime(schedule: "nightly", dueTime: Instant(seconds: 60))
      }
      let completion = try await cluster.completion(token)
      #expect(completion.report?.duration != nil)
      let lines = try await cluster.on { $0.lines.map(\.text) }
      #expect(lines.first == "E1 1 \(token) j nightly")
      #expect(lines.last?.hasPrefix("1970-01-01T00:01:00.000000Z 3 4 /") == true)
      let work = try #require(lines.last?.split(separator: " ").last)
      _ = try await cluster.await { _ in
        FileManager.default.fileExists(atPath: String(work)) ? nil : true
      }
    }
  }

  @Test func drainWaitsThenInterrupts() async throws {
    let handlers = ["gated": Self.gate, "endless": "echo up; exec sleep 600"]
    try await FakeCluster.run(handlers) { cluster in
      let short = try await leaseGated(cluster)
      let endless = try await cluster.lease("endless")
      _ = try await cluster.await { $0.lines.count == 2 ? true : nil }
      try await cluster.on { $0.worker?.drain(within: .hours(1)) }
      try openGate(cluster)
      _ = try await cluster.completion(short)
      #expect(try await cluster.on { $0.failed.isEmpty })
      try await cluster.on { $0.worker?.drain(within: .milliseconds(50)) }
      #expect(try await cluster.failure(endless).outcome == .interrupted)
      _ = try await cluster.await { $0.isFinished ? true : nil }
    }
  }

  @Test func replacesAKilledSupervisor() async throws {
    try await FakeCluster.run(["waits": "echo up; exec sleep 600", "quick": "true"]) { cluster in
      let token = try await cluster.lease("waits")
      _ = try await cluster.await { $0.lines.isEmpty ? nil : true }
      // Finds the supervisor of this worker by the directory in its arguments.
      let own = cluster.directory + "/worker"
      let pids = try FileManager.default.contentsOfDirectory(atPath: "/proc").compactMap(Int32.init)
      for pid in pids {
        let line = FileManager.default.contents(atPath: "/proc/\(pid)/cmdline") ?? Data()
        if String(decoding: line, as: UTF8.self).contains("sandbox-supervisor\0\(own)") {
          kill(pid, SIGKILL)
        }
      }
      #expect(try await cluster.failure(token).reason == "SUPERVISOR")
      _ = try await cluster.completion(try await cluster.lease("quick"))
    }
  }
}
