/// The results of one run: one kind of work against one system.
struct Statistics {
  var system: String
  var work: String
  var clients: Int
  var payloadBytes: Int
  var hasKeys: Bool
  var operationsPerSecond: Double
  var p50Microseconds: Double
  var p99Microseconds: Double
  /// CPU time per operation, summed over all processes of the system.
  var cpuMicrosecondsPerOperation: Double
  /// Disk flushes per operation, summed over all nodes of the system. Nil if they are not known.
  var flushesPerOperation: Double?
  var errors: Int
  var firstError: String?
  /// CPU time of this load generator, which shares the processors with the nodes.
  var loadMicrosecondsPerOperation = 0.0
  /// CPU time that the system uses after the load until it is idle again, for example for
  /// compaction.
  var laterMicrosecondsPerOperation: Double?
  /// The number of operations in the whole run, including the warm-up.
  var allOperations = 0

  /// Returns the median of each statistic over several runs.
  static func median(of runs: [Statistics]) -> Statistics? {
    guard var result = runs.first else { return nil }
    func middle(_ value: (Statistics) -> Double) -> Double {
      let sorted = runs.map(value).sorted()
      let half = sorted.count / 2
      return sorted.count % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2
    }
    result.operationsPerSecond = middle(\.operationsPerSecond)
    result.p50Microseconds = middle(\.p50Microseconds)
    result.p99Microseconds = middle(\.p99Microseconds)
    result.cpuMicrosecondsPerOperation = middle(\.cpuMicrosecondsPerOperation)
    result.loadMicrosecondsPerOperation = middle(\.loadMicrosecondsPerOperation)
    // Use the mean, because only some runs are followed by a compaction.
    result.laterMicrosecondsPerOperation =
      runs.compactMap(\.laterMicrosecondsPerOperation).reduce(0, +) / Double(runs.count)
    if runs.allSatisfy({ $0.flushesPerOperation != nil }) {
      result.flushesPerOperation = middle { $0.flushesPerOperation ?? 0 }
    }
    result.errors = runs.map(\.errors).reduce(0, +)
    return result
  }

  /// Divides each statistic by the peer's.
  func ratios(to peer: Statistics) -> Statistics {
    func over(_ ours: Double, _ theirs: Double) -> Double { theirs > 0 ? ours / theirs : 0 }
    var result = self
    result.system = "\(system)/\(peer.system)"
    result.operationsPerSecond = over(operationsPerSecond, peer.operationsPerSecond)
    result.p50Microseconds = over(p50Microseconds, peer.p50Microseconds)
    result.p99Microseconds = over(p99Microseconds, peer.p99Microseconds)
    result.cpuMicrosecondsPerOperation = over(
      cpuMicrosecondsPerOperation, peer.cpuMicrosecondsPerOperation)
    result.loadMicrosecondsPerOperation = over(
      loadMicrosecondsPerOperation, peer.loadMicrosecondsPerOperation)
    // No ratio is given, because the peer's value is usually zero.
    result.laterMicrosecondsPerOperation = nil
    result.flushesPerOperation = nil
    if let ours = flushesPerOperation, let theirs = peer.flushesPerOperation {
      result.flushesPerOperation = over(ours, theirs)
    }
    return result
  }

  /// Formats the results as one JSON object, with `digits` decimals per number.
  func json(digits: Int) -> String {
    var fields = [
      "\"system\":\"\(system)\"", "\"work\":\"\(work)\"", "\"clients\":\(clients)",
      "\"payload_bytes\":\(payloadBytes)", "\"keys\":\(hasKeys)",
      "\"ops_per_s\":\(operationsPerSecond.rounded(to: digits))",
      "\"p50_us\":\(p50Microseconds.rounded(to: digits))",
      "\"p99_us\":\(p99Microseconds.rounded(to: digits))",
      "\"cpu_us_per_op\":\(cpuMicrosecondsPerOperation.rounded(to: digits))",
      "\"load_cpu_us_per_op\":\(loadMicrosecondsPerOperation.rounded(to: digits))",
      "\"errors\":\(errors)",
    ]
    if let later = laterMicrosecondsPerOperation {
      fields.append("\"later_cpu_us_per_op\":\(later.rounded(to: digits))")
    }
    if let flushes = flushesPerOperation {
      fields.append("\"flushes_per_op\":\(flushes.rounded(to: 4))")
    }
    return "{\(fields.joined(separator: ","))}"
  }
}

extension Double {
  /// The number as decimal text with at most `digits` decimals.
  func rounded(to digits: Int) -> String {
    var scale = 1.0
    for _ in 0..<digits { scale *= 10 }
    let scaled = (self * scale).rounded() / scale
    return scaled == scaled.rounded() && abs(scaled) < 1e15 ? String(Int64(scaled)) : String(scaled)
  }
}
