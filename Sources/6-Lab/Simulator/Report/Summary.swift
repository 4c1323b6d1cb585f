import Checkers
import Units

/// The combined results of many runs.
public struct Summary: Sendable {
  public private(set) var seeds = 0
  public private(set) var statistics = Outcome.Statistics()
  public private(set) var coverage = [Int](repeating: 0, count: FaultKind.allCases.count)

  public init() {}

  public mutating func add(_ outcome: Outcome) {
    seeds += 1
    statistics += outcome.statistics
    for index in coverage.indices { coverage[index] += outcome.coverage[index] }
  }

  /// Returns a readable summary. `processor` is the CPU time that the runs took.
  public func text(processor: Duration) -> String {
    let hundredths =
      max(
        1,
        processor.components.seconds * 100 + processor.components.attoseconds
          / 10_000_000_000_000_000)
    let simulated = statistics.milliseconds / 1_000
    let faults = FaultKind.allCases.map { "\($0.name) \(coverage[$0.rawValue])" }
    return """
      \(seeds) seeds passed: \(simulated) simulated seconds, \(simulated * 100 / hundredths) \
      per CPU second
      \(statistics.steps) steps, \(statistics.messages) messages, \(statistics.applied) \
      entries, \(statistics.elections) elections, \(statistics.restarts) starts, \
      \(statistics.snapshots) snapshots, \(statistics.calls) calls, \(statistics.answered) \
      answered, \(statistics.outlasted) attempts survived a loss of contact, \
      \(statistics.undecided) left undecided by checkers
      flows: \(statistics.runs) runs with \(statistics.runParts) parts
      liveness: \(statistics.livenessRuns) runs, in which the longest wait took \
      \(statistics.maxWaitPercent)% of its bound
      consumers: \(statistics.consumers)
      faults: \(faults.joined(separator: ", "))
      """
  }
}

extension FaultKinds {
  /// The names separated by commas, as the command line expects them.
  public var names: String { kinds.map(\.name).joined(separator: ",") }
}

extension SimulatorOptions {
  /// Returns the command that runs a seed again with these options and prints what happened.
  public func command(seed: UInt64) -> String {
    var words = ["tools/simulate --seed \(seed) --replay"]
    if let nodes { words.append("--nodes \(nodes)") }
    if let duration { words.append("--milliseconds \(duration.milliseconds)") }
    if !without.isEmpty { words.append("--without \(without.names)") }
    if !with.isEmpty { words.append("--with \(with.names)") }
    if load != 1_000 { words.append("--load \(load)") }
    if hasFlows { words.append("--flows") }
    if checksLiveness {
      words.append("--liveness")
    } else if SimulatorOptions.isLivenessSeed(seed) {
      words.append("--no-liveness")
    }
    return words.joined(separator: " ")
  }
}
