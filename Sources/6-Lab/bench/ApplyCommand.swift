import ArgumentParser
import Messages
import StateMachine
import Units

/// `bench apply`: measures how long the state machine takes to apply enqueues.
struct ApplyCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "apply",
    abstract: "Measure how many enqueues per second the state machine applies in one thread.",
    discussion: """
      Runs the state machine without a log, network or disks, and measures the CPU time of the \
      thread that applies the entries. The column `slowest` shows the entry that took longest, \
      which is how long a node's event loop would be blocked.
      """)

  @Option(help: "Number of executions per run.") var executions = 200_000
  @Option(help: "Batch sizes, comma-separated. 1 means single enqueues, 64 per log entry.")
  var batch = "1,100,10000"
  @Option(help: "Numbers of labels per execution, comma-separated.") var labels = "0,64"

  func validate() throws {
    guard (1...10_000_000).contains(executions) else {
      throw ValidationError("--executions must be between 1 and 10000000")
    }
    _ = try list(batch, "--batch", 1...10_000)
    _ = try list(labels, "--labels", 0...64)
  }

  func run() throws {
    let batches = try list(batch, "--batch", 1...10_000)
    let labels = try list(labels, "--labels", 0...64)
    print("batch  labels  executions/s   ns/execution  slowest ms")
    for size in batches { for labels in labels { try measure(size, labels) } }
  }

  private func list(_ text: String, _ option: String, _ range: ClosedRange<Int>) throws -> [Int] {
    try text.split(separator: ",").map { word in
      guard let number = Int(word), range.contains(number) else {
        throw ValidationError(
          """
          invalid value '\(word)' for \(option): use numbers from \(range.lowerBound) to \
          \(range.upperBound), separated by commas
          """)
      }
      return number
    }
  }

  private func measure(_ size: Int, _ labels: Int) throws {
    var machine = try AppliedMachine()
    try machine.apply(
      [(.createJob, CreateJobRequest(job: Job(name: "job", handler: "none")).encoded())])
    var request = EnqueueRequest(job: "job", payload: Bytes("{}".utf8))
    request.labels = (0..<labels).map { Label("l\($0)", "a") }
    var commands = Array(repeating: (CommandKind.enqueue, request.encoded()), count: 64)
    if size > 1 {
      var items = try EnqueueItemsCommand.Writer(requests: size, size: 0)
      for _ in 0..<size { try items.add(request) }
      commands = [(.enqueueItems, items.finished())]
    }
    var (done, seconds, slowest) = (0, 0.0, 0.0)
    while done < executions {
      let took = try machine.apply(commands)
      seconds += took.sum
      slowest = max(slowest, took.maximum)
      done += size == 1 ? commands.count : size
    }
    print(
      column(size, 5), column(labels, 7), column(Int(Double(done) / seconds), 13),
      column(Int(seconds * 1e9 / Double(done)), 14), column((slowest * 1_000).rounded(to: 1), 11))
  }
}
