import Messages
import Sandbox
import Testing
import Units

@testable import Worker

@Suite struct ProcessPoolTests {
  private struct Bench {
    var pool = ProcessPool(slots: 4, hostMemory: ByteCount(4_000))
    var now = Monotonic.zero
    var lease = Lease(bundle: "b", launch: Launch(reuse: true, jobId: "job"))
    var start = HandlerStart(
      attempt: 0, arguments: [], environment: [], directory: "", deadline: .zero)

    @discardableResult
    mutating func begin(_ token: UInt64) -> [ProcessPool.Effect] {
      (lease.token, start.attempt) = (token, token)
      pool.reserve(for: lease, now: now)
      return pool.start(start, lease, now: now)
    }

    mutating func finish(_ token: UInt64, memory: UInt64 = 1) -> [ProcessPool.Effect] {
      let number = pool.number(for: token) ?? 0
      _ = pool.receive(.started(attempt: number, pid: 9))
      _ = pool.receive(ended(number, memory: ByteCount(memory)))
      return pool.release(token, now: now)
    }

    @discardableResult
    mutating func run(_ token: UInt64, memory: UInt64 = 1) -> [ProcessPool.Effect] {
      begin(token)
      return finish(token, memory: memory)
    }
  }

  @Test func processServesOnlyTheSameJobWithTheSameSetup() {
    let changes: [(inout Bench) -> Void] = [
      { _ in }, { $0.lease.launch?.jobId = "other" }, { $0.lease.jobVersion = 2 },
      { $0.lease.bundle = "c" }, { $0.lease.masking = MaskingPolicy(rules: ["x"]) },
      { $0.start.secretFiles = ["a": [1]] }, { $0.start.sandbox = SandboxPolicy() },
      { $0.now = .zero + ProcessPool.maxAge }, { _ = $0.pool.drain() }, { $0.begin(7) },
    ]
    for (index, change) in changes.enumerated() {
      var bench = Bench()
      bench.run(1)
      change(&bench)
      bench.begin(2)
      #expect((bench.pool.number(for: 2) == 1) == (index == 0), "change \(index)")
    }
  }

  @Test(arguments: [false, true]) func attemptRestartsOnlyIfItsCallWasNotAccepted(accepted: Bool) {
    var bench = Bench()
    bench.run(1)
    bench.begin(2)
    if accepted { _ = bench.pool.receive(.started(attempt: 1, pid: 9)) }
    let expected: ProcessPool.Effect = accepted ? .report(ended(2)) : .restart(token: 2)
    #expect(bench.pool.receive(ended(1)) == [.removeFiles(process: 1), expected])
  }

  @Test func processThatDiesWhileReservedIsReplaced() {
    var bench = Bench()
    bench.run(1)
    bench.lease.token = 2
    bench.pool.reserve(for: bench.lease, now: .zero)
    #expect(bench.pool.bundles == ["b"])
    #expect(bench.pool.receive(ended(1)) == [.removeFiles(process: 1)])
    #expect(bench.begin(2) == [.restart(token: 2)])
    #expect(bench.pool.bundles.isEmpty)
  }

  @Test func stopReachesOnlyTheCurrentAttemptAndEndsTheProcessEvenIfItIsLate() {
    var bench = Bench()
    bench.run(1)
    bench.begin(2)
    let first = SupervisorCommand.terminate(attempt: 1, grace: .zero)
    #expect(bench.pool.translate(first) == nil)
    #expect(bench.pool.translate(.terminate(attempt: 2, grace: .zero)) == first)
    #expect(bench.finish(2) == ending(1))
  }

  @Test func idleProcessesAreBoundedInNumberAndMemory() {
    for (count, memory): (UInt64, UInt64) in [(17, 1), (3, 400), (1, 1_001)] {
      var bench = Bench()
      for token in 1...count {
        bench.lease.launch?.jobId = "\(token)"
        let expected = token == count ? ending(1) : []
        #expect(bench.run(token, memory: memory) == expected)
      }
    }
  }

  @Test func leakingProcessEndsBeforeItReachesItsLimit() {
    var bench = Bench()
    bench.start.limits.memory = ByteCount(100)
    bench.run(1, memory: 80)
    #expect(bench.run(2, memory: 90) == [])
    #expect(bench.run(3, memory: 91) == ending(1))
  }
}

private func ended(_ number: UInt64, memory: ByteCount? = nil) -> SupervisorReport {
  .ended(HandlerExit(attempt: number, reason: .exited, exitCode: 0, signal: 0, idleMemory: memory))
}

private func ending(_ number: UInt64) -> [ProcessPool.Effect] {
  [.send(.terminate(attempt: number, grace: .zero))]
}
