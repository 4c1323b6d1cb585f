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
  /// CPU time of this program, which shares the processors with the nodes.
  var loadMicrosecondsPerOperation = 0.0
  /// CPU time of the system from the end of the load until it rests, as for compaction.
  var laterMicrosecondsPerOperation: Double?
  /// The operations of the whole run, with its warm-up.
  var allOperations = 0

  /// The median of each figure over several runs.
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
    // The mean, because a compaction follows only some of the runs.
    result.laterMicrosecondsPerOperation =
      runs.compactMap(\.laterMicrosecondsPerOperation).reduce(0, +) / Double(runs.count)
    if runs.allSatisfy({ $0.flushesPerOperation != nil }) {
      result.flushesPerOperation = middle { $0.flushesPerOperation ?? 0 }
    }
    result.errors = runs.map(\.errors).reduce(0, +)
    return result
  }

  /// Each of these figures divided by the peer's.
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
    // The peer's is mostly zero.
    result.laterMicrosecondsPerOperation = nil
    result.flushesPerOperation = nil
    if let ours = flushesPerOperation, let theirs = peer.flushesPerOperation {
      result.flushesPerOperation = over(ours, theirs)
    }
    return result
  }

  /// One JSON object; numbers have `digits` decimals.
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
