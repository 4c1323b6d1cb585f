import ArgumentParser
import Units

/// `bench core`: measures the consensus core alone.
struct CoreCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "core",
    abstract: "Measure how many entries per second the Raft core commits in one thread.",
    discussion: """
      Runs all nodes in one thread, with entry headers only: there are no payloads, network or \
      disks. Measures the CPU time from the proposal until every node has committed the entry. \
      The column `entries/turn` is the number of entries per turn, which lasts about as long as \
      one disk sync. The column `steps` shows whether entries are proposed separately (each), \
      as a real node does, or together (one).
      """)

  @Option(help: "Number of nodes.") var nodes = 3
  @Option(help: "Number of entries per run.") var entries = 2_000_000
  @Option(help: "Numbers of entries per turn, comma-separated.") var batch = "1,16,64,256,1024"
  @Option(help: "Payload size in bytes. Only the size is simulated.")
  var payload: UInt32 = 256

  func validate() throws {
    guard (1...7).contains(nodes), (1...1_000_000_000).contains(entries) else {
      throw ValidationError(
        "--nodes must be between 1 and 7, and --entries between 1 and 1000000000")
    }
    guard payload <= 1_048_576 else { throw ValidationError("--payload must be at most 1048576") }
    _ = try batches()
  }

  func run() throws {
    print("nodes  entries/turn  steps      entries/s   ns/entry  elections")
    for batch in try batches() {
      for together in batch == 1 ? [false] : [false, true] { measure(batch, together) }
    }
  }

  private func batches() throws -> [Int] {
    try batch.split(separator: ",").map { word in
      guard let size = Int(word), (1...65_536).contains(size) else {
        throw ValidationError(
          "invalid value '\(word)' for --batch: use numbers from 1 to 65536, separated by commas")
      }
      return size
    }
  }

  private func measure(_ batch: Int, _ together: Bool) {
    var cluster = CoreCluster(nodes: nodes)
    let first = cluster.committed
    let elections = cluster.elections
    let begun = threadCPU()
    while cluster.committed - first < UInt64(entries) {
      cluster.turn(proposing: batch, ofSize: payload, together: together)
    }
    let seconds = threadCPU() - begun
    let rate = Double(cluster.committed - first) / seconds
    print(
      column(nodes, 5), column(batch, 13), together ? "  one " : "  each",
      column(Int(rate), 15), column(Int(1e9 / rate), 10),
      column(Int(cluster.elections - elections), 10))
  }
}
