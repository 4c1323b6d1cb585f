import ArgumentParser
import Carillon
import Glibc
import Messages
import NIOPosix

/// `bench handlers`: compares the rate of executions that start a process with the rate of starting
/// processes directly.
struct HandlersCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "handlers",
    abstract: "Compare command jobs on real workers with starting processes directly.",
    discussion: """
      The two kinds of run alternate, and both start sh -c /bin/true. A run on the cluster is \
      timed from the first enqueue until the cluster reports all executions as completed. Each \
      rate is the median of the repeats.
      """)
  private static let command = "/bin/true"

  @Option(help: "Node addresses, comma-separated.") var endpoints: String
  @Option(help: "Number of processes per run.") var processes = 2_000
  @Option(help: "Concurrency of the direct starts. Use the total slots of all workers.") var slots =
    12
  @Option(help: "Number of runs of each kind.") var repeats = 3
  @Option(name: .shortAndLong, help: "Output format.") var output = LoadCommand.Output.table

  func run() async throws {
    guard (1...1_000_000).contains(processes), (1...1_024).contains(slots),
      (1...100).contains(repeats)
    else {
      throw ValidationError(
        """
        --processes must be between 1 and 1000000, --slots between 1 and 1024, and --repeats \
        between 1 and 100
        """)
    }
    let client = try await CarillonClient(endpoints)
    try await execute(slots * 4, client)
    var (executions, starts): ([Duration], [Duration]) = ([], [])
    for _ in 0..<repeats {
      executions.append(
        try await ContinuousClock().measure { try await execute(processes, client) })
      try await Task.sleep(for: .seconds(1))
      starts.append(try await ContinuousClock().measure { try await startBare() })
    }
    func rate(_ durations: [Duration]) -> Double {
      Double(processes) / (durations.sorted()[repeats / 2] / .seconds(1))
    }
    let (ours, bare) = (rate(executions).rounded(to: 0), rate(starts).rounded(to: 0))
    let ratio = (rate(executions) / rate(starts)).rounded(to: 3)
    print(
      output == .json
        ? #"{"slots":\#(slots),"handlers_per_s":\#(ours),"bare_per_s":\#(bare),"ratio":\#(ratio)}"#
        : """
        concurrency \(slots): \(ours) handlers/s, \(bare) direct process starts/s, ratio \
        \(ratio)
        """)
  }

  private func execute(_ count: Int, _ client: CarillonClient) async throws {
    var job = Job(name: "bench-handlers-\(UInt32.random(in: 0 ... .max))")
    job.command = Self.command
    try await client.ensure(job)
    for first in stride(from: 0, to: count, by: 500) {
      let items = Array(repeating: EnqueueRequest(job: job.name), count: min(500, count - first))
      let _: EnqueueBatchResponse = try await client.call(
        Methods.ExecutionService.enqueueBatch, EnqueueBatchRequest(requests: items))
    }
    var (completed, lastProgress) = (0, ContinuousClock.now)
    while completed < count {
      try await Task.sleep(for: .milliseconds(25))
      job = try await client.call(Methods.JobService.getJob, GetJobRequest(job: job.name))
      if job.count("COMPLETED") > completed {
        (completed, lastProgress) = (job.count("COMPLETED"), .now)
      }
      guard job.count("FAILED") == 0, lastProgress.duration(to: .now) < .seconds(30) else {
        throw BenchFailure("only \(completed) of \(count) executions of \(job.name) have completed")
      }
    }
  }

  /// Starts the processes directly. Each slot needs a thread, because posix_spawn blocks until the
  /// child has executed its program.
  private func startBare() async throws {
    let pool = NIOThreadPool(numberOfThreads: slots)
    pool.start()
    defer { pool.shutdownGracefully { _ in } }
    try await withThrowingTaskGroup(of: Void.self) { group in
      for count in (0..<slots).map({ (processes + $0) / slots }) {
        group.addTask { try await pool.runIfActive { try Self.startInTurn(count) } }
      }
      try await group.waitForAll()
    }
  }

  private static func startInTurn(_ count: Int) throws {
    // The copies end with a null pointer, as posix_spawn needs, and are freed after the last start.
    let words: [String] = ["sh", "-c", Self.command]
    let arguments = unsafe words.map { unsafe strdup($0) } + [nil]
    defer { for index in words.indices { unsafe free(arguments[index]) } }
    for _ in 0..<count {
      var (status, child): (Int32, pid_t) = (0, 0)
      let error = unsafe posix_spawn(&child, "/bin/sh", nil, nil, arguments, [nil])
      guard error == 0 else { throw BenchFailure("cannot start /bin/sh (errno \(error))") }
      guard unsafe waitpid(child, &status, 0) == child, status == 0 else {
        throw BenchFailure("sh -c \(command) failed (wait status \(status))")
      }
    }
  }
}
