import ArgumentParser
import Client
import GRPC
import Messages
import NIOCore
import NIOPosix
import SystemClock
import Units

/// `bench due`: measures how late executions are granted when many schedules are due at once.
struct DueCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "due",
    abstract: "Measure how late executions start when many schedules are due at once.",
    discussion: """
      Spreads the schedules over 100 jobs. One worker with a capacity of 1,000 completes each \
      execution as soon as it arrives. Lateness is measured from the scheduled time until the \
      worker receives the execution. The jobs are deleted at the end.
      """)

  @Option(help: "Node addresses, comma-separated.") var endpoint: String
  @Option(help: "Number of schedules.") var schedules = 10_000
  @Option(help: "Process IDs of the nodes, comma-separated, to measure their CPU time.")
  var pids = ""
  @OptionGroup var clientFlags: ClientFlags

  private static let jobs = 100
  /// Executions that take longer than this count as lost.
  private static let completionTimeout = TimeSpan.seconds(60)

  func run() async throws {
    guard (1...100_000).contains(schedules) else {
      throw ValidationError("--schedules must be between 1 and 100000")
    }
    let processes = ProcessCPU(
      pids: pids.isEmpty ? [] : try Target.list(pids, "--pids") { Int($0) })
    let run = NeighboursRun(
      addresses: try Target.list(endpoint, "--endpoint") { Address($0) },
      options: try clientFlags.options(), seconds: 1, rate: 1, extent: .full)
    let client = try await run.connect()
    for job in 0..<DueCommand.jobs {
      try await client.makeJob("due-\(job)", queue: "due", handler: LifecycleLoad.handler)
    }
    let due = Instant(seconds: WallClock.now.seconds + 5 + Int64(schedules / 1_000))
    try await client.each(0..<schedules) { number in
      var schedule = Schedule(
        name: "s\(number)", job: "due-\(number % DueCommand.jobs)", timing: .atTime(due))
      // Runs of one job with the same values would wait for each other.
      schedule.payload = Bytes("\(number)".utf8)
      try await client.write(
        Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule).encoded())
    }
    guard WallClock.now < due else {
      throw BenchFailure(
        "creating the schedules took past their scheduled time: use fewer --schedules")
    }
    let before = processes.seconds() ?? 0
    let late = try await lateness(client, due)
    let cpu = (processes.seconds() ?? 0) - before
    for job in 0..<DueCommand.jobs { try await client.deleteJob("due-\(job)") }
    await client.calls.close()
    func milliseconds(_ index: Int) -> String { "\(late[index].milliseconds) ms" }
    print(
      """
      \(late.count) schedules due at once; lateness: first \(milliseconds(0)), median \
      \(milliseconds(late.count / 2)), last \(milliseconds(late.count - 1))
      """
        + (pids.isEmpty
          ? "" : "; \(Int(cpu * 1e6 / Double(late.count))) us of CPU per execution"))
  }

  /// Returns the lateness of each execution, sorted. Throws if an execution is missing or arrives
  /// twice.
  private func lateness(_ client: WorkloadClient, _ due: Instant) async throws -> [TimeSpan] {
    let loop = client.calls.eventLoop
    let done = loop.makePromise(of: [TimeSpan].self)
    let wanted = schedules
    loop.execute {
      var late: [TimeSpan] = []
      var seen: Set<String> = []
      let connection = client.connection(to: client.leader, Turn(eventLoop: loop))
      let worker = LifecycleWorker(
        name: "due", queue: "due", connection: connection, capacity: 1_000)
      func end(_ error: String?) {
        worker.close()
        connection.close()
        if let error { return done.fail(BenchFailure(error)) }
        done.succeed(late.sorted())
      }
      worker.onLease = { lease in
        late.append(WallClock.now - due)
        if !seen.insert(lease.schedule).inserted { end("schedule \(lease.schedule) ran twice") }
      }
      worker.onCompleted = { _, error in
        if let error { return end(error) }
        if seen.count == wanted, late.count == wanted { end(nil) }
      }
      worker.open { if let error = $0 { done.fail(BenchFailure(error)) } }
      loop.assumeIsolated().scheduleTask(
        in: .microseconds((due - WallClock.now + DueCommand.completionTimeout).microseconds)
      ) { done.fail(BenchFailure("only \(late.count) of \(wanted) executions arrived in time")) }
    }
    return try await done.futureResult.get()
  }
}
