import GRPC
import Glibc
import Messages
import TestKit
import Testing
import Units

/// Operations that `clusterctl` starts and follows, while the leader or `clusterctl` itself dies.
extension ProcessTests {
  @Suite struct OperationFailoverTests {
    @Test func requeueAndBackfillMakeEachExecutionOnceThoughTheLeaderIsKilled() async throws {
      try await LiveCluster.run { cluster in
        // A requeue has no rate, and may end between the look at its progress and the kill.
        var wasInterrupted = false
        for round in 1...4 where !wasInterrupted {
          wasInterrupted = try await requeue(round * 4_000, of: "job\(round)", cluster)
        }
        #expect(wasInterrupted, "every requeue ended before its leader did")
        try await backfill(cluster)
        try await interrupt(cluster)
      }
    }

    private func requeue(_ count: Int, of job: String, _ cluster: LiveCluster) async throws -> Bool
    {
      try await cluster.makeJob(job, queue: job)
      for _ in 0..<count / 200 {
        let _: EnqueueBatchResponse = try await cluster.write(
          Methods.ExecutionService.enqueueBatch,
          EnqueueBatchRequest(requests: Array(repeating: EnqueueRequest(job: job), count: 200)))
      }
      // Both commands count first, on a thread of low priority that a busy machine keeps waiting.
      let purge = try await cluster.ctl("queue", "purge", job, "--yes", "--timeout", "150s")
      try #require(purge.status == 0, "\(purge.text)")

      let leader = try await cluster.leader()
      async let command = cluster.ctl(
        "execution", "requeue", "--job", job, "--state", "cancelled", "--yes", "--timeout", "150s")
      async let killing = kill(leader, during: "REQUEUE", of: job, cluster)
      // A command that has failed explains more than the wait for its operation does.
      let (status, text) = try await command
      try #require(status == 0, "\(text)")
      let wasInterrupted = try await killing
      let all = "\(count / 1_000),000"
      #expect(text.contains("\(all) of \(all) executions requeued"), "\(text)")

      let executions = try await list(job, cluster)
      let old = executions.filter { $0.state == .cancelled }.map(\.id)
      let sources = executions.filter { $0.state != .cancelled }.map(\.requeuedFrom)
      #expect(old.count == count && sources.count == count)
      #expect(Set(old).symmetricDifference(sources).count == 0)
      // Who names executions that cannot be cancelled is told so.
      let late = try await cluster.ctl("execution", "cancel", old[0], old[1])
      #expect(late.status == 1 && late.text.contains("2 of 2 executions failed"), "\(late.text)")
      return wasInterrupted
    }

    private func backfill(_ cluster: LiveCluster) async throws {
      try await cluster.makeJob("daily", queue: "daily")
      let made = try await cluster.ctl(
        "schedule", "create", "noon", "--job", "daily", "--cron", "0 12 * * *")
      try #require(made.status == 0, "\(made.text)")
      let leader = try await cluster.leader()
      // 900 days, which take three seconds at this rate. No worker runs them, and a backfill waits
      // while 1,000 are live.
      async let command = cluster.ctl(
        "schedule", "backfill", "noon", "--from", "2018-01-01", "--until", "2020-06-19",
        "--overlap", "allow", "--rate", "30/100ms", "--yes")
      #expect(try await kill(leader, during: "BACKFILL", cluster))
      // The command waits for the runs.
      #expect(try await cluster.ctl("queue", "purge", "daily", "--yes").status == 0)
      let (status, text) = try await command
      #expect(status == 1 && text.contains("900 scheduled runs backfilled, 900 failed"), "\(text)")
      let times = try await list("daily", cluster).filter { $0.origin == .backfill }
        .compactMap { $0.due?.dueTime }.sorted()
      let first = CivilDate(year: 2018, month: 1, day: 1).daysSinceEpoch
      #expect(times.count == 900)
      #expect(zip(times, first...).allSatisfy { $0.seconds == $1 * 86_400 + 43_200 })
    }

    /// A signal ends `clusterctl`, and not the operation.
    private func interrupt(_ cluster: LiveCluster) async throws {
      let command = try Program(
        Products.clusterctl,
        ["schedule", "backfill", "noon", "--from", "9d", "--overlap", "allow", "--rate", "1/h"]
          + ["--yes", "--endpoint", cluster.addresses.map(\.description).joined(separator: ",")],
        log: cluster.directory.path + "/interrupted.log")
      try await eventually("an operation", within: .seconds(10)) {
        command.output.contains("Ctrl-C")
      }
      command.kill(SIGTERM)
      #expect(try await command.exitStatus(within: .seconds(5)) == 128 + SIGTERM)
      let id = String(try #require(command.output.firstMatch(of: /operation cancel (\w+)/)).1)
      // As a shell asks for the completions of a word.
      let endpoint = cluster.addresses[0].description
      let offered = try Program(
        Products.clusterctl,
        ["---completion", "operation", "wait", "--", "positional@0", "5", "0"]
          + ["clusterctl", "operation", "wait", "--endpoint", endpoint, ""],
        log: cluster.directory.path + "/completion.log")
      #expect(try await offered.exitStatus(within: .seconds(5)) == 0, "\(offered.output)")
      #expect(try await cluster.ctl("operation", "wait", id, "--timeout", "1s").status == 75)
      #expect(try await cluster.ctl("operation", "cancel", String(id.suffix(8))).status == 0)
      #expect(try await cluster.ctl("operation", "wait", id).status == 1)
    }

    /// Kills the leader once the newest operation of a kind has done something, and starts it again
    /// after that operation, or after a backfill's last run was created. Returns whether another
    /// leader had to do the rest.
    private func kill(
      _ leader: Int, during kind: String, of job: String = "", _ cluster: LiveCluster
    ) async throws -> Bool {
      var id = ""
      try await eventually("a first step", within: .seconds(40)) {
        let page: ListOperationsResponse = try await cluster.read(
          Methods.OperationService.listOperations,
          ListOperationsRequest(pageSize: 1, filter: "kind = \(kind)"))
        guard let newest = page.operations.first,
          job.isEmpty || newest.selection?.filter.contains(job) == true
        else { return false }
        id = newest.id
        return newest.done > 0 || newest.liveRuns > 0
      }
      cluster.kill(leader)
      try await cluster.waitForExit(of: leader)
      let killed = Instant.wallClock
      var ended: Instant?
      try await eventually("the operation's end", within: .seconds(30)) {
        let operation: Operation? = try? await cluster.read(
          Methods.OperationService.getOperation, GetOperationRequest(operation: id))
        ended = operation?.endTime
        if operation?.liveRuns == 900 {
          ended = try await list("daily", cluster).compactMap(\.createTime).max()
        }
        return ended != nil
      }
      try cluster.start(leader)
      try await cluster.waitForAllVoters()
      return try #require(ended) > killed
    }

    private func list(_ job: String, _ cluster: LiveCluster) async throws -> [Execution] {
      var executions: [Execution] = []
      var request = ListExecutionsRequest(pageSize: 1_000, job: job)
      repeat {
        let page: ListExecutionsResponse = try await cluster.longPage(request)
        executions += page.executions
        request.pageToken = page.nextPageToken
      } while !request.pageToken.isEmpty
      return executions
    }
  }
}
