package import Raft

extension RaftMutations {
  /// A restart loses the node's vote (section 3.8). This is a bug in the disk, not in the core.
  package static let forgetsVote = RaftMutations(rawValue: 1 << 31)
}

/// A text script. A command begins with `> ` and is followed by its output. Comments and blank
/// lines are preserved.
package struct Script {
  private let lines: [Substring]

  package init(_ text: String) {
    lines = text.split(separator: "\n", omittingEmptySubsequences: false)
  }

  /// Runs the script and returns it with the output of this run.
  package func run(_ mutations: RaftMutations = []) -> String {
    let cluster = ScriptCluster(mutations: mutations)
    var result: [String] = []
    var isOutput = false
    for line in lines {
      if line.hasPrefix("> ") {
        result.append(String(line))
        cluster.run(line.dropFirst(2).split(separator: " ").map(String.init))
        result += cluster.drainOutput().map { "  " + $0.text }
        isOutput = true
      } else if !isOutput || line.isEmpty || line.hasPrefix("#") {
        isOutput = false
        result.append(String(line))
      }
    }
    return result.joined(separator: "\n")
  }
}
