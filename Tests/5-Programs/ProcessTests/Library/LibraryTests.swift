import Carillon
import Foundation
import GRPC
import Messages
import NetworkTestKit
import TestKit
import Testing
import Units

/// The Swift library against real nodes.
extension ProcessTests {
  @Suite(.timeLimit(.minutes(3))) struct LibraryTests {
    private struct Broken: Error {}

    private let seen = Sightings()

    private func withCluster(
      isStarted: Bool = true,
      _ body: (LiveCluster, CarillonClient, inout CarillonWorker) async throws -> Void
    ) async throws {
      try await LiveCluster.run(isStarted: isStarted) { cluster in
        defer { seen.add("release") }
        if isStarted { try await waitForNewestVersion(cluster) }
        var worker = CarillonWorker(cluster.libraryEndpoints, options: seen.options)
        worker.drainTime = .seconds(1)
        try await body(
          cluster, CarillonClient(cluster.libraryEndpoints, options: seen.options), &worker)
      }
    }

    private func waitForNewestVersion(_ cluster: LiveCluster) async throws {
      try await eventually("machine version 10") { try await cluster.status().machineVersion >= 10 }
    }

    @Test func theGuidesProgramRuns() async throws {
      let source = URL(filePath: Repository.path("Tests/4-Runtime/LibraryExample/main.swift"))
      let text = try String(contentsOf: source, encoding: .utf8)
      let page = try ManualPage("guides/libraries")
      #expect(page.blocks(of: "swift").contains(String(text.dropLast())))
      try await LiveCluster.run { cluster in
        let program = try Program(
          Products.directory + "/library-example", [],
          environment: ["CARILLON_ENDPOINTS": cluster.libraryEndpoints],
          log: cluster.directory.path + "/example.log")
        #expect(try await program.exitStatus(within: .seconds(20)) == 0)
        #expect(program.output.contains("Ticket(number: 7)"))
      }
    }

    @Test func clientAndWorkerOutliveTheOnlyNodeThatTheyWereGiven() async throws {
      try await withCluster { cluster, _, _ in
        let leader = try await cluster.leader()
        let endpoint = cluster.addresses[leader].description
        let client = try await CarillonClient(endpoint, options: seen.options)
        var worker = CarillonWorker(endpoint, options: seen.options)
        worker.handle("before") { _ in 1 }
        worker.handle("after") { _ = try await $0.client.publish("moved", ["n": 1]) }
        try await worker.running {
          #expect(try await client.finish("before").state == .completed)
          cluster.kill(leader)
          #expect(try await client.finish("after").state == .completed)
          for try await event in client.events("moved", from: 0).prefix(1) {
            #expect(event.name == "moved")
          }
        }
      }
    }

    @Test func eachMistakeEndsOnlyItsAttempt() async throws {
      try await withCluster { _, client, worker in
        worker.handle("throws") { _ in throw Broken() }
        worker.handle("no-json") { _ in Double.nan }
        worker.handle("large") { _ in String(repeating: "x", count: 2 << 20) }
        worker.handle("payload") { try $0.payload(as: [String].self) }
        worker.handle("event") { try $0.emit("no name") }
        worker.handle("secret") { try $0.secret("other") }
        worker.handle("follow-up") { try $0.enqueue("absent", 1) }
        worker.handle("final") { context in
          context.noRetry()
          throw Broken()
        }
        try await worker.running {
          for (name, error) in [
            "throws": "Broken()", "no-json": "cannot encode the result as JSON",
            "large": "exceeds the size limit",
            "payload": "cannot decode the payload as Array<String>", "event": "invalid event name",
            "secret": "no secret", "follow-up": "'absent'",
          ] {
            let ended = try await client.finish(name)
            #expect(
              ended.state == .failed && ended.error.contains(error), "\(name): \(ended.error)")
            #expect(ended.attempts.last?.exitCode ?? 0 == 0)
            #expect(throws: CarillonError.self) { try ended.result(as: [String: Int].self) }
          }
          let final = try await client.finish("final") { $0.retry = RetryPolicy(retries: 5) }
          #expect(final.attempts.count == 1)
        }
        let missing = await #expect(throws: CarillonError.self) {
          try await client.enqueue("missing")
        }
        #expect(missing?.code == .notFound)
      }
    }

    @Test func reportsReachTheCluster() async throws {
      try await withCluster { _, client, worker in
        worker.handle("reports") { [seen] context in
          seen.add("reports")
          if seen.count("reports") == 1 { return try context.snooze(for: .seconds(1)) }
          if seen.count("reports") == 2 { return try context.hold(for: .seconds(1), scope: .job) }
          context.log("hello")
          try context.emit("ticket.opened", ["n": context.payload(as: Int.self)], notBefore: .epoch)
        }
        worker.handle("floods") { context in
          for _ in 0..<1_000 { context.log(String(repeating: "x", count: 999)) }
        }
        worker.handle("child") { _ in 2 }
        worker.handle("parent") { try $0.children.map { try $0.result(as: Int.self) } }
        worker.labels = ["host": "db1"]
        worker.handle("item") { [seen] in seen.add("\($0.host) \(try $0.item(as: Int.self) ?? 0)") }
        try await worker.running(concurrency: 16) {
          let ended = try await client.finish("reports")
          #expect(ended.state == .completed && seen.count("reports") == 3, "\(ended.error)")
          #expect(try await client.log(of: ended.id).contains("hello"))
          for _ in 1...2 {
            try await client.publish("ticket.closed", ["n": 8], idempotencyKey: "once")
          }
          try await client.publish("ticket.closed", ["n": 9])
          var numbers: [Int?] = []
          for try await event in client.events("ticket.*", from: 0).prefix(3) {
            numbers.append(try event.payload(as: [String: Int].self)["n"])
          }
          #expect(numbers == [7, 8, 9])

          let flood = try await client.finish("floods") { $0.logs = LogPolicy(limitBytes: 600_000) }
          #expect(
            flood.state == .completed && flood.logBytes <= 600_000
              && (400_000..<420_000).contains(flood.logDroppedBytes),
            "\(flood.logDroppedBytes)")

          for name in ["child", "parent", "item"] {
            try await client.ensure(Job(name: name, handler: name))
          }
          let parent = try await client.enqueue("parent") {
            $0.children = Array(repeating: EnqueueRequest(job: "child"), count: 120)
          }
          #expect(try await client.wait(for: parent).result(as: [Int].self).reduce(0, +) == 240)

          let step = FlowStep(name: "item", payload: Bytes("[4,5]".utf8), forEach: "/payload")
          try await client.ensure(Job(name: "each", steps: [step]))
          _ = try await client.wait(for: client.enqueue("each"))
          #expect(seen.count("db1 4") == 1 && seen.count("db1 5") == 1)
        }
      }
    }

    @Test(.tags(.underLoad))
    func handlersThatBlockAreAbandonedUpToABound() async throws {
      try await withCluster { cluster, client, worker in
        worker.handle("blocks") { [seen] _ in seen.block(until: "release") }
        worker.handle("quick") { _ in }
        try await worker.running(concurrency: 16) {
          func block(_ count: Int) async throws {
            let first = try await client.start("blocks") {
              $0.timeouts = Timeouts(attempt: .milliseconds(400), killGrace: .milliseconds(10))
            }
            let ids = try await withThrowingTaskGroup(of: String.self) { group in
              for _ in 1..<count { group.addTask { try await client.enqueue("blocks") } }
              var ids = [first]
              while let id = try await group.next() { ids.append(id) }
              return ids
            }
            for id in ids { #expect(try await client.wait(for: id).state == .timeout) }
            #expect(try await client.log(of: ids[0]).contains("may still be running"))
          }
          try await block(79)
          #expect(try await client.finish("quick").state == .completed)
          try await block(1)
          let waiting = try await client.start("quick")
          try await eventually("a worker that has room and asks for no work") {
            let list: ListWorkersResponse = try await cluster.read(
              Methods.WorkerService.listWorkers, ListWorkersRequest())
            return list.workers.contains { $0.seenTime != nil }
          }
          #expect(try await client.execution(waiting).state == .pending)
          #expect(seen.count("more than 64 cancelled handlers") == 1)
          seen.add("release")
          #expect(try await client.wait(for: waiting).state == .completed)
        }
      }
    }

    @Test func cancellationsDrainsAndLostLeasesCancelTheTask() async throws {
      try await withCluster { cluster, client, worker in
        worker.handle("sleeps") { [seen] context in
          seen.add("sleeps")
          try context.progress(40, "asleep")
          defer { seen.add("cancelled \(context.isCancelled)") }
          try await Task.sleep(for: .seconds(600))
        }
        worker.handle("finishes") { [seen] _ in
          seen.add("finishes")
          try await seen.wait(for: "draining")
        }
        var (short, long) = ("", "")
        try await worker.running {
          let id = try await client.start("sleeps")
          try await eventually("progress") {
            try await client.execution(id).progress?.percent == 40
          }
          try await client.cancel(id)
          #expect(try await client.wait(for: id).state == .cancelled)
          (short, long) = try await (client.start("finishes"), client.start("sleeps"))
          try await seen.wait(for: "sleeps", times: 2)
          try await seen.wait(for: "finishes")
        }
        #expect(try await client.execution(short).state == .completed)
        #expect(try await client.execution(long).attempts.map(\.outcome) == [.interrupted])
        try await worker.running {
          try await seen.wait(for: "sleeps", times: 3)
          cluster.killAll()
          try await seen.wait(for: "cancelled true", times: 3)
        }
      }
    }

    @Test func anAbsentClusterIsWaitedForAndALeadersDeathRepeatsNothing() async throws {
      try await withCluster(isStarted: false) { cluster, client, worker in
        worker.handle("once") { [seen] context in seen.add("ran \(context.execution)") }
        worker.handle("outlasts") { [seen] _ in try await seen.wait(for: "ran", times: 150) }
        try await worker.running(concurrency: 32) {
          async let started = client.start("outlasts")
          try await seen.wait(for: "cannot open a session with the cluster")
          try await seen.wait(for: "no response from the cluster")
          try await cluster.startAll(founding: true)
          let id = try await started
          async let outlasting = client.wait(for: id)
          var ids = [try await client.start("once")]
          try await seen.wait(for: "ran")
          let leader = try await cluster.leader()
          try await withThrowingTaskGroup(of: String.self) { group in
            for _ in 0..<30 { group.addTask { try await client.enqueue("once") } }
            while let id = try await group.next() {
              ids.append(id)
              if ids.count <= 120 { group.addTask { try await client.enqueue("once") } }
              if ids.count == 50 { cluster.kill(leader) }
            }
          }
          let outcomes = try await outlasting.attempts.map(\.outcome)
          #expect(outcomes == [.completed])
          #expect(ids.allSatisfy { seen.count("ran \($0)") == 1 })
          let listed = try await client.executions(job: "once").reduce(into: [String]()) {
            $0.append($1.id)
          }
          #expect(listed.sorted() == ids.sorted())
        }
      }
    }

    @Test func tlsTokensSecretsAndSignals() async throws {
      let directory = try TemporaryDirectory()
      let (path, address) = (directory.path, try await Ports.free(1)[0].description)
      let script = """
        set -e; cd '\(path)'; export HOME="$PWD" PATH='\(Products.directory)':"$PATH"
        clusterctl cert init pki --node n1=127.0.0.1
        clusterctl secret key new secret.key
        exec clusterd --name n1 --data data --listen \(address) --found --workers 0 \
          --key-file secret.key --tls-directory pki/n1
        """
      let node = try Program("/bin/sh", ["-c", script], log: path + "/node.log")
      defer { node.kill(SIGKILL) }
      var options = seen.options
      options.authority = path + "/pki/authority.pem"
      let environment = [
        "CARILLON_ENDPOINTS": address, "CARILLON_TLS_AUTHORITY": options.authority ?? "",
        "HOME": path,
      ]
      let setup = try Program(
        "/bin/sh",
        [
          "-c",
          """
          until printf hunter2hunter2 | "$0" secret set password; do sleep 0.2; done
          "$0" access enable --no-login
          """, Products.directory + "/clusterctl",
        ], environment: environment, log: path + "/setup.log")
      try #require(
        try await setup.exitStatus(within: .seconds(15)) == 0, "\(node.output)\(setup.output)")

      func worker(_ options: ConnectionOptions) -> CarillonWorker {
        var worker = CarillonWorker(address, options: options)
        worker.handle("leaks") { context in
          let secret = try context.secret("password")
          context.log("it is \(secret), \(secret.count) letters")
          return [secret]
        }
        return worker
      }
      let refusal = await #expect(throws: CarillonError.self) { try await worker(options).run() }
      #expect(refusal?.code == .unauthenticated)

      options.token = setup.output.firstMatch(of: /cl_\w{33}/).map { String($0.output) }
      let (client, allowed) = (try await CarillonClient(address, options: options), worker(options))
      async let stopped: Void = allowed.run()
      let ended = try await client.finish("leaks") {
        $0.secrets = [SecretReference(name: "password")]
      }
      let log = try await client.log(of: ended.id)
      #expect(ended.state == .failed && ended.error.contains("one of the job's secrets"))
      #expect(log.contains("it is ***, 14 letters") && !"\(log) \(ended)".contains("hunter2"))
      kill(getpid(), SIGTERM)
      try await stopped
    }
  }
}
